package runtime

// The scheduler, the clock and the collector all depend on a build's exact code, so a build with the sites of `show` would
// take another run. It therefore follows the decisions that the search's own build records. ../decisions.ts is the host.
//
// Seeds only keep their runs while the search's build keeps its number of functions, their order and their frames. So
// playgroundDecide is this file's only function, and takes the place of Go's nanotime1, which the linker now drops.

import "unsafe"

// playgroundExchange is `read` in ../host.
//
//go:linkname playgroundExchange
var playgroundExchange func(kind int32, data unsafe.Pointer, size int32) int32

// These continue the kinds in ../host/host.go.
const (
	playgroundOfRole = 10 + iota
	playgroundOfTurn
	playgroundOfNextTurn
	playgroundOfClock
	playgroundOfAllocation
	playgroundOfSelect
	playgroundOfNewGoroutine
)

// In a search, a process has neither role.
const (
	playgroundRecords = 1 + iota
	playgroundFollows
)

var playgroundDecisions struct {
	role  int32
	quiet int
	// The goroutine that begins a step, while it may be running the collector.
	beginner guintptr

	// Only a follower has these, from follower.go.
	timeForTimers func() int64
	nextGoroutine func(pp *p) *g
}

type playgroundRandom = [unsafe.Sizeof(m{}.chacha8)]byte

// A turn lasts until its goroutine waits or yields.
var playgroundTurn struct {
	// The timers up to this time have fired.
	timersUntil int64
	goroutine   uint64
	random      playgroundRandom
}

// playgroundDecide records the data, or overwrites it with what was recorded. For a turn or a new goroutine, it takes the g.
// Recording must not grow a goroutine's stack, which would change the run.
//
//go:nosplit
//go:noinline
func playgroundDecide(kind, size int32, data unsafe.Pointer) {
	decisions, own := &playgroundDecisions, getg()
	if decisions.role == 0 {
		return
	}

	if kind != playgroundOfTurn && kind != playgroundOfNewGoroutine {
		if decisions.quiet == 0 && own == own.m.curg && own.goid == playgroundTurn.goroutine {
			playgroundExchange(kind, noescape(data), size)
		}
		return
	}

	// A follower leaves out the collector's work.
	gp := (*g)(noescape(data))
	if gp == decisions.beginner.ptr() || gp != own && isSystemGoroutine(gp, false) {
		return
	}

	if kind == playgroundOfNewGoroutine {
		playgroundExchange(kind, unsafe.Pointer(&gp.goid), 8)
	} else if decisions.role == playgroundRecords {
		playgroundTurn.goroutine, playgroundTurn.random = gp.goid, *(*playgroundRandom)(unsafe.Pointer(&own.m.chacha8))
		playgroundExchange(kind, unsafe.Pointer(&playgroundTurn), int32(unsafe.Sizeof(playgroundTurn)))
	}
}
