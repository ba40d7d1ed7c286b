package runtime

// A woken goroutine has to wait for a core. Meanwhile its other channels fill up, and it may then
// see events in an order that a prompt goroutine never would. Every second seed has such delays.

const (
	// Outside the labs, many tests give a goroutine just a millisecond to react, so few seeds are slower.
	simShortWakeUp     = 400 * simMicrosecond
	simSlowWakeUpSeeds = 20

	// The odds lengthen with each delay, so a short test gets some, and a long one keeps its pace.
	simFirstWakeUpOdds, simLastWakeUpOdds = 4, 100
	// The delays take at most one part in this many of the time, so that tests of speed still pass.
	simWakeUpSpacing = 20
)

var simWakeUps struct {
	canBeLate, isSlowSeed bool
	// After the time notBefore, one in odds wake-ups is late.
	notBefore, odds int64
}

func simStartWakeUps(seed uint64) {
	simWakeUps.canBeLate = seed%2 == 0
	simWakeUps.isSlowSeed = seed%simSlowWakeUpSeeds == 0
	simWakeUps.odds = simFirstWakeUpOdds
}

// SimWakes is called after a receive, select or Wait that can block.
func SimWakes(pc uintptr) {
	w := &simWakeUps
	if !w.canBeLate || simClock.now < w.notBefore || !simCounts(pc) {
		return
	}
	if simIsLab && !simCallerAt(pc).isStudents || simSchedule.below(w.odds) != 0 {
		return
	}
	longest := int64(simShortWakeUp)
	if simIsLab || w.isSlowSeed {
		longest = simLongestPreemption
	}
	delay := simSchedule.below(longest)
	w.notBefore = simClock.now + simWakeUpSpacing*(delay+simLongestOvershoot)
	w.odds = min(w.odds+1, simLastWakeUpOdds)
	simDelay(delay)
}
