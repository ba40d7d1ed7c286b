package runtime

// A test can only miss a deadline because of our pauses if it looks at the time after the first pause has begun.
// The core needs to know that when a test hangs (recorded/slow_place/hang.rs). Nothing here changes the run.

// simTestSawTime is set once the test has read the clock, or one of its timers has fired, since the first pause.
var simTestSawTime bool

func simWatchesTime() bool { return SimHasSlowPlace() && !simTestSawTime && !simIsQuiet() }

func simNoteTimeSeen() {
	if simSlow.total > 0 {
		simTestSawTime = true
	}
}

// simRunsForTest also holds inside the functions that the test calls, since it may have passed them a timeout.
func simRunsForTest() bool {
	if !simWatchesTime() {
		return false
	}

	var stack [simDeepestStack]uintptr
	for _, pc := range stack[:callers(1, stack[:])] {
		if simCallerAt(pc).isTesters {
			return true
		}
	}
	return false
}

// simTestSleeps only holds for the test's own sleeps. Any other sleep is part of the work that the test waits for.
func simTestSleeps() bool {
	if !simWatchesTime() {
		return false
	}

	var stack [simDeepestStack]uintptr
	for _, pc := range stack[:callers(1, stack[:])] {
		if caller := simCallerAt(pc); caller.counts {
			return caller.isTesters
		}
	}
	return false
}

func simReadsClock() {
	if simRunsForTest() {
		simNoteTimeSeen()
	}
}

// simTimerFires never hears of a time.After for which nobody waits any longer.
func simTimerFires(t *timer) {
	if t.simIsOfTest {
		simNoteTimeSeen()
	}
}
