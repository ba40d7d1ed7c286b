//go:build go1.21

package playground

import (
	"runtime"
	"time"
	_ "unsafe" // for go:linkname

	"playground/host"
	"playground/observe"
)

// Virtual time only passes while all goroutines wait. This file lets time pass for a loop that polls, and reports a
// loop that never ends.

// goroutine has the layout of playgroundGoroutine in ../../patches/runtime.go.
type goroutine struct {
	id uint64
	// The rounds in which it has polled since it last waited for anything but a lock.
	polls int
	// Whether it has read the clock, or run a select with a default, in this round.
	hasPolled bool
}

//go:linkname self runtime.playgroundSelf
func self() *goroutine

//go:linkname watchStarts runtime.playgroundWatchStarts
func watchStarts(onStart func())

// allocated is the number of bytes since the start of the process.
//
//go:linkname allocated runtime.playgroundAllocated
func allocated() uint64

// Work is counted in rounds of a loop, since the start of the step. The host counts the work of printing.
const (
	maxWork         = 3_000_000
	workOfLock      = 20
	workOfCall      = 200
	workOfSave      = 200
	workOfGoroutine = 200
	// A loop that keeps what it allocates reaches the limit of memory first.
	bytesPerWork = 256
	// How many further rounds show which loop is the outermost, and how much work they may take.
	sampledRounds = 1000
	sampledWork   = maxWork / 4
)

// A loop may poll for free at first. Then each pollsPerNap rounds take one nap, and after longestPolling it is a busy loop.
const (
	freePolls      = 1000
	pollsPerNap    = 32
	nap            = time.Millisecond
	longestPolling = 2 * time.Second
	maxPolls       = freePolls + pollsPerNap*int(longestPolling/nap)
)

var (
	work, rounds int
	// The allocated bytes that work includes.
	countedBytes uint64
	spin         struct {
		samples, depth, line, firstWork int
		stack                           observe.Stack
		isReported                      bool
	}
)

func resetWork() { work, countedBytes = 0, allocated() }

// maySpin is true once a step has done unusually much, or a goroutine polls. A stall would then hide a busy loop.
func maySpin() bool { return work >= maxWork/100 || self().polls > freePolls }

// Loop is called in each round of the Raft's loops. It lets others run, and ends a loop that never waits.
func Loop() {
	work++
	own := self()
	if own.hasPolled {
		own.hasPolled = false
		if own.polls++; own.polls > freePolls && own.polls < maxPolls && own.polls%pollsPerNap == 0 {
			// Naps end together, which saves steps.
			stall(nap - time.Duration(nanotime())%nap)
		}
	}
	if rounds++; rounds%64 == 0 {
		bytes := allocated()
		work += host.Ask(host.Work, nil) + int((bytes-countedBytes)/bytesPerWork)
		countedBytes = bytes
	}
	if rounds%4096 == 0 && !holdsLock(own.id) {
		yield()
	}
	if work >= maxWork || own.polls >= maxPolls {
		sampleSpin()
	}
}

// spend counts work. It also ends what goes on for ever without a loop, such as a goroutine that starts itself again.
func spend(amount int) {
	if work += amount; work >= 2*maxWork {
		sampleSpin()
	}
}

// sampleSpin looks for the outermost loop that spins, reports it, and from then on stops each of its callers for good.
func sampleSpin() {
	var stack observe.Stack
	runtime.Callers(3, stack.Callers[:capturedFrames])
	own := places.OwnFrames(stack)
	if len(own) == 0 {
		return
	}
	if spin.samples == 0 {
		spin.firstWork = work
	}
	if spin.samples == 0 || len(own) < spin.depth || len(own) == spin.depth && own[0].Line < spin.line {
		spin.depth, spin.line, spin.stack = len(own), own[0].Line, stack
	}
	spin.samples++
	if !spin.isReported && (spin.samples == sampledRounds || work > spin.firstWork+sampledWork) {
		spin.isReported = true
		report("spins", "place", watched.Number(places.Of(spin.stack)))
	}
	if spin.isReported {
		select {}
	}
}
