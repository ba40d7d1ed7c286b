package runtime

// On a busy machine, a goroutine can lose its core for long enough that whole RPCs overtake it. Many rare failures in MIT's
// labs need that, and a yield cannot produce it, because it takes no virtual time. So every fourth seed preempts goroutines.

const (
	simBusySeeds = 4
	// Out of 1000.
	simPreemptionChance  = 30
	simLongestPreemption = 5 * simMillisecond
)

var simIsBusySeed bool

// simIsLab is set once the test uses labrpc. Other packages have timeouts that are too short for preemption.
var simIsLab bool

// SimStartLab is called when labrpc makes a network.
func SimStartLab() { simIsLab = true }

// simIsSpeedTest turns a lab's delays off. They are far more frequent than on a real machine, and a correct service may
// lose a whole timeout to each one.
var simIsSpeedTest bool

// SimStartSpeedTest is called at the start of each test whose name begins with TestSpeed.
func SimStartSpeedTest() { simIsSpeedTest = true }

// simMayPreempt is called before a goroutine takes a lock or sends on a channel. The lab's own code is never
// preempted, since it has races that are not the student's fault.
func simMayPreempt(kind string, caller uintptr) {
	SimMayPublish()
	simMayBeSlow(kind, caller)
	if simIsBusySeed && simIsLab && !simIsQuiet() && simCallerAt(caller).isStudents && simSchedule.chance(simPreemptionChance) {
		simDelay(simSchedule.below(simLongestPreemption))
	}
}

var simDelays struct {
	// end is when the last delayed goroutine can run again. No delay begins before resumeAt.
	end, resumeAt int64
	// areOff is set for a run that shows whether a test also fails without our delays.
	areOff bool
}

// simDelay stands for the time in which a goroutine has no core.
func simDelay(nanoseconds int64) {
	areOff := simDelays.areOff || simPausesAreOver() || simIsLab && simIsSpeedTest
	if !areOff && simClock.now >= simDelays.resumeAt {
		simDelays.end = max(simDelays.end, simClock.now+nanoseconds+simLongestOvershoot)
		simPause(nanoseconds)
	}
}

// SimAfterKill lets a killed Raft finish what it was doing. MIT's tester would credit a late ApplyMsg
// to the restarted peer, and fail a correct Raft with "apply out of order". On a real machine that
// race is very rare, but here a restart takes no time, and delays are common.
func SimAfterKill() {
	if !simIsLab || simIsQuiet() {
		return
	}
	deadline := max(simClock.now, simSlow.end) + 4*simLongestPreemption
	simDelays.resumeAt = deadline
	simNotifyPause(true)
	timeSleep(simDelays.end - simClock.now)
	// A timer is late in proportion to its length, so a long pause can outlast that sleep.
	for simSlow.sleepers > 0 && simClock.now < deadline {
		timeSleep(simLongestOvershoot)
	}
	for simOthersCanRun() && simClock.now < deadline {
		simGosched()
	}
	simNotifyPause(false)
	simDelays.resumeAt = 0
}
