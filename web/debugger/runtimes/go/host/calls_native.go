//go:build go1.21 && !wasip1

package host

// Outside WebAssembly there is no host. Tests of the harnesses play its part with these two variables.
var (
	Write = func(kind Kind, data []byte) {}
	Ask   = func(kind Kind, buffer []byte) int { return 0 }
)
