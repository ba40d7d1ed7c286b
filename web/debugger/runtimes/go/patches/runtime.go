package runtime

import "unsafe"

var (
	playgroundWaiter    guintptr
	playgroundNextTimer int64
	playgroundChannel   *hchan
	playgroundOnSend    func()
	playgroundOnStart   func()
	// Of 256. Natively, a goroutine that was just woken almost always runs next.
	playgroundNextShare uint32
)

// playgroundAwaitIdle returns once no other goroutine can run, with the time of the next timer or 0.
//
//go:linkname playgroundAwaitIdle
func playgroundAwaitIdle() int64 {
	playgroundWaiter.set(getg())
	gopark(nil, nil, waitReasonZero, traceBlockGeneric, 1)
	return playgroundNextTimer
}

func beforeIdle(_, nextTimer int64) (*g, bool) {
	waiter := playgroundWaiter.ptr()
	playgroundWaiter, playgroundNextTimer = 0, nextTimer
	return waiter, false
}

//go:linkname playgroundConfigure
func playgroundConfigure(nextShare uint32, channel unsafe.Pointer, onSend func()) {
	playgroundNextShare, playgroundChannel, playgroundOnSend = nextShare, (*hchan)(channel), onSend
	// Most goroutines encode something, and would have to grow a smaller stack several times.
	startingStackSize, debug.adaptivestackstart = 16<<10, 0
}

// playgroundReseed decides the next numbers of math/rand, and the order in which maps are walked.
//
//go:linkname playgroundReseed
func playgroundReseed(seed uint64) { getg().m.chacha8.Init64([4]uint64{seed}) }

// playgroundWithoutDraws runs work, and then takes back the random numbers that it has drawn. Each new map draws one.
//
//go:linkname playgroundWithoutDraws
func playgroundWithoutDraws(work func()) {
	state := getg().m.chacha8
	work()
	getg().m.chacha8 = state
}

func playgroundRunsNext() bool { return cheaprandn(256) < playgroundNextShare }

func playgroundSends(channel *hchan) {
	if channel != nil && channel == playgroundChannel {
		playgroundOnSend()
	}
}

// playgroundGoroutine is a field of each g. The type goroutine in ../lab/playground/loops.go has the same layout.
type playgroundGoroutine struct {
	id        uint64
	polls     int
	hasPolled bool
}

//go:linkname playgroundSelf
func playgroundSelf() *playgroundGoroutine {
	gp := getg()
	// Go reuses the g of a goroutine that has ended.
	if gp.playground.id != gp.goid {
		gp.playground = playgroundGoroutine{id: gp.goid}
	}
	return &gp.playground
}

//go:linkname playgroundPolls
func playgroundPolls() { playgroundSelf().hasPolled = true }

// playgroundParks ends a goroutine's polling, unless it only waits for a lock.
func playgroundParks(reason waitReason) {
	if !reason.isMutexWait() {
		getg().playground.polls = 0
	}
}

//go:linkname playgroundWatchStarts
func playgroundWatchStarts(onStart func()) { playgroundOnStart = onStart }

func playgroundStarts() {
	// Timers and the collector start goroutines where the hook could not allocate or wait.
	if gp := getg(); playgroundOnStart != nil && gp == gp.m.curg && gp.m.locks == 0 {
		playgroundOnStart()
	}
}

//go:linkname playgroundAllocated
func playgroundAllocated() uint64 {
	// Each step asks right after its collection. A follower now takes the turns that other goroutines had during that.
	if getg() == playgroundDecisions.beginner.ptr() {
		playgroundDecisions.beginner = 0
		playgroundDecide(playgroundOfTurn, 0, unsafe.Pointer(getg()))
		if playgroundDecisions.role == playgroundFollows {
			mcall(gosched_m)
		}
	}

	bytes := gcController.totalAlloc.Load()
	playgroundDecide(playgroundOfAllocation, 8, unsafe.Pointer(&bytes))
	return bytes
}

// playgroundAwaitNote replaces a wait that spins, and so would never let a step end. os/signal and the profiler use it.
func playgroundAwaitNote(n *note) bool {
	for n.key == 0 {
		timeSleep(1e9)
	}
	return true
}

var playgroundClock struct {
	now               int64
	isKept, isCurrent bool
}

// playgroundStepBegins lets the process keep the time until the next step. The scheduler reads the clock at every switch,
// and a call to the host is slow.
//
//go:linkname playgroundStepBegins
//go:nosplit
func playgroundStepBegins() {
	if !playgroundClock.isKept && playgroundExchange != nil {
		playgroundDecisions.role = playgroundExchange(playgroundOfRole, nil, 0)
	}
	if playgroundDecisions.role != 0 {
		playgroundDecisions.beginner.set(getg())
		playgroundTurn.goroutine = 0
	}

	playgroundClock.isKept, playgroundClock.isCurrent = true, false
}

// playgroundTime moves with each reading, as the clock in ../process.ts does.
//
//go:nosplit
func playgroundTime() int64 {
	clock := &playgroundClock
	if clock.now += 100; !clock.isCurrent {
		var ofHost timestamp
		clock_time_get(clockMonotonic, 0, &ofHost)
		clock.now, clock.isCurrent = max(clock.now, int64(ofHost)), clock.isKept
	}

	if playgroundDecisions.role != 0 {
		playgroundDecide(playgroundOfClock, 8, unsafe.Pointer(&clock.now))
	}
	return clock.now
}

var playgroundOnReceive func(message unsafe.Pointer)

// playgroundWatchReceives shows the hook each message of the watched channel, in the goroutine that has received it. A
// relay between Raft and service would add a buffer, and so hide deadlocks.
//
//go:linkname playgroundWatchReceives
func playgroundWatchReceives(hook func(message unsafe.Pointer)) { playgroundOnReceive = hook }

func playgroundReceived(channel *hchan, message unsafe.Pointer, hasMessage bool) {
	if hasMessage && playgroundOnReceive != nil && channel == playgroundChannel && message != nil {
		// The message may lie on a stack, which can move.
		copied := newobject(channel.elemtype)
		typedmemmove(channel.elemtype, copied, message)
		playgroundOnReceive(copied)
	}
}
