package runtime

// What `show` needs to look at a run between two of its goroutines. Nothing here changes the run.

var simInspection struct {
	inspect              func()
	after                int64
	isPending, isRunning bool
}

// SimInspectAfter calls the function once, before anything runs after this many virtual nanoseconds. It runs on a goroutine
// of the runtime, and must not block.
func SimInspectAfter(nanoseconds int64, inspect func()) {
	simInspection.inspect, simInspection.after, simInspection.isPending = inspect, nanoseconds, true
}

func simIsInspectionDue() bool {
	return simInspection.isPending && simElapsed() >= simInspection.after && simEnding.reporter != 0
}

// simStartInspection returns the goroutine that inspects.
func simStartInspection() *g {
	simInspection.isPending, simInspection.isRunning = false, true
	return simWakeReporter()
}

func simInspect() {
	simInspection.inspect()
	simInspection.isRunning, simScheduler.isFrozen = false, false
}

func simDueTime(t *timer) int64 {
	if t.when == 0 {
		return -1
	}
	return t.when - simStartTime
}
