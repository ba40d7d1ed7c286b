package runtime

// Virtual time only passes when goroutines wait. So that a loop cannot stop the clock, the instrumenter calls this file
// in each iteration, and the goroutine pays for its work by sleeping. Meanwhile the others run, as on other cores.

// simWorkload is what a goroutine has done since it last waited for something other than a lock.
type simWorkload struct {
	// unpaid is the virtual time that it has yet to sleep.
	unpaid int64
	polls  int64
	// hasLocked is set if it has taken a lock since the last iteration began.
	hasLocked       bool
	isPayingForWork bool
}

const (
	simCostOfIteration = 2
	simCostOfPoll      = 100
	simCostOfSparePoll = 5
	// A loop that has polled this often is probably waiting for another goroutine or for the clock. Its further iterations
	// cost far more than they really take, since it would otherwise use a real second for each virtual one.
	simCheapPolls     = 100_000
	simCostOfLatePoll = 30 * simMicrosecond

	simSmallestPayment = 500 * simMicrosecond
)

// simSparePolls postpones that for the first long loops of a run, which may be doing real work, such
// as emptying a queue under a lock. In a lab they are busy waits, and get no spare polls.
var simSparePolls = 30_000_000

// SimCount begins each iteration of a loop that counts to a limit, and so waits for nothing.
func SimCount() { SimWork(simCostOfIteration) }

// SimLoop begins each iteration of any other loop that looks like a computation.
func SimLoop() {
	if getg().sim.hasLocked {
		SimPoll()
	} else {
		SimWork(simCostOfIteration)
	}
}

// SimPoll begins each iteration of a loop that may be waiting for something.
func SimPoll() {
	if simIsQuiet() {
		return
	}
	self := &getg().sim
	self.hasLocked = false
	self.polls++
	switch {
	case self.polls <= simCheapPolls:
		SimWork(simCostOfPoll)
	case simSparePolls > 0 && !simIsLab:
		simSparePolls--
		SimWork(simCostOfSparePoll)
	default:
		SimWork(simCostOfLatePoll)
	}
}

// SimWork charges the current goroutine for a computation.
func SimWork(nanoseconds int64) {
	if simIsQuiet() {
		return
	}
	self := &getg().sim
	self.unpaid += nanoseconds
	if self.unpaid >= simSmallestPayment {
		simComputing.paid += self.unpaid
		simPause(self.unpaid)
		self.unpaid = 0
	}
}

// simPause lets virtual time pass for a goroutine that still counts as running.
func simPause(nanoseconds int64) {
	self := &getg().sim
	simNotifyPause(true)
	self.isPayingForWork = true
	timeSleep(nanoseconds)
	self.isPayingForWork = false
	simNotifyPause(false)
}
