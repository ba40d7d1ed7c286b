//go:build !playground_sim

package recorder

// Go's own runtime lacks the functions of engine_sim.go. The tests of this package play the engine's part with this variable.
var engine struct {
	now       int64
	goroutine uint64
	tags      [16]uint64
	written   []byte
}

func isRecording() bool   { return true }
func now() int64          { return engine.now }
func goroutine() uint64   { return engine.goroutine }
func tag() *uint64        { return &engine.tags[engine.goroutine] }
func write(lines []byte)  { engine.written = append(engine.written, lines...) }
func quietly(work func()) { work() }
func listen()             {}

func isPolling() bool { return false }

func isTesterFile(string) bool { return true }

func eachGoroutine(func(id, tag uint64, state string, waited int64, callers []uintptr)) {}
