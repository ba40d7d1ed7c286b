package runtime

// What `show` needs to look at a run between two of its goroutines. Nothing here changes the run.

import "unsafe"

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

// SimTimerDue takes a *time.Timer or a *time.Ticker. It returns the virtual time at which that fires, or -1.
func SimTimerDue(pointer unsafe.Pointer) (nanoseconds int64, isKnown bool) {
	// A program may copy a Timer, which leaves the runtime's part behind. But its channel points at that part.
	if channel := *(**hchan)(pointer); channel != nil && channel.timer != nil {
		return simDueTime(channel.timer), true
	}

	// Before Go 1.23, and for AfterFunc, there is no such pointer. The original is then a heap object of the right size.
	base, span, _ := findObject(uintptr(pointer), 0, 0)
	if base != uintptr(pointer) || span.elemsize != roundupsize(unsafe.Sizeof(timeTimer{}), false) {
		return 0, false
	}
	return simDueTime(&(*timeTimer)(pointer).timer), true
}

func simDueTime(t *timer) int64 {
	if t.when == 0 {
		return -1
	}
	return t.when - simStartTime
}
