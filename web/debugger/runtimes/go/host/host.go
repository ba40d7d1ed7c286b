//go:build go1.21

// Package host is how our Go talks to the TypeScript that runs it, ../process.ts or ../rawnode/guest.ts.
// The harnesses of the lab and of a RawNode share it.
package host

// Kind says what a piece of data is. The numbers must stay, because stored builds use them.
type Kind int32

const (
	// Datagram is a step's input when it is read, and a report when it is written.
	Datagram Kind = iota
	State
	Snapshot
	Stacks
	Fields
	_ // ../patches/os.go reports an exit.
	Work
	_ // ../patches/net.go reports a socket.
	FitOfName
	Types
)

// Read returns all data of a kind that the host has for us.
func Read(kind Kind) []byte {
	data := make([]byte, Ask(kind, nil))
	Ask(kind, data)
	return data
}
