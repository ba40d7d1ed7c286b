package runtime

// The scheduler of a process that follows another's decisions. The linker drops this file from the search's own build.

import "unsafe"

// SimFollow must come before the first step.
func SimFollow() {
	playgroundDecisions.timeForTimers = playgroundTimeForTimers
	playgroundDecisions.nextGoroutine = playgroundNextGoroutine
}

func playgroundRandomState() *playgroundRandom {
	return (*playgroundRandom)(unsafe.Pointer(&getg().m.chacha8))
}

func playgroundReadTurn(kind int32) bool {
	return playgroundExchange(kind, unsafe.Pointer(&playgroundTurn), int32(unsafe.Sizeof(playgroundTurn))) != 0
}

// playgroundTimeForTimers is never 0, which would make the scheduler read the clock.
func playgroundTimeForTimers() int64 {
	playgroundReadTurn(playgroundOfNextTurn)
	return max(playgroundTurn.timersUntil, 1)
}

// playgroundNextGoroutine is called once the timers have fired.
func playgroundNextGoroutine(pp *p) *g {
	// A follower never reads the run queues.
	pp.runnext, pp.runqhead, sched.runq = 0, pp.runqtail, gQueue{}
	if !playgroundReadTurn(playgroundOfTurn) {
		throw("the recorded step has no further turn")
	}

	for _, gp := range allgs {
		if gp.goid != playgroundTurn.goroutine {
			continue
		}
		if gp == playgroundWaiter.ptr() {
			playgroundWaiter = 0
			casgstatus(gp, _Gwaiting, _Grunnable)
		}
		if readgstatus(gp) == _Grunnable {
			*playgroundRandomState() = playgroundTurn.random
			playgroundNoteTurn(gp)
			return gp
		}
	}
	throw("the recorded goroutine cannot run")
	return nil
}
