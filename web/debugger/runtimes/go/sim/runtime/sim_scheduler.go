package runtime

// The program's goroutines run one at a time, from a queue of our own, and a seed makes every choice. No choice depends
// on what the program prints or allocates, so a run stays the same with debug prints and with the recorder.
//
// The runtime's own goroutines stay in Go's queues. They always run first, and take no virtual time.

// simGoroutine is a field of each g. It holds no pointers, because the scheduler may not use write barriers.
type simGoroutine struct {
	// id is 0 for the runtime's own goroutines.
	id uint64
	simInherited
	// quiet counts the open calls of SimBeginQuiet.
	quiet int32
	// globalLocks counts the package-level mutexes that the goroutine holds or waits for.
	globalLocks int32
	// waitingSince is the time at which it last began to wait.
	waitingSince int64
	// startsAt is set if the goroutine was started at the slow place.
	startsAt int64
	// awaitedLock is the address of the mutex that it is about to take, or 0.
	awaitedLock uintptr
	// readsFor is the address of the tester's server whose applyCh it reads, or 0.
	readsFor        uintptr
	readsKilledPeer bool
	simWorkload
}

// simInherited passes from a goroutine to the goroutines and timers that it starts.
type simInherited struct {
	process int32
	tag     uint64
}

// simQueueSize is a power of two, so that the positions in the queue may wrap around.
const simQueueSize = 1 << 22

var simScheduler struct {
	isOn bool
	// isFrozen stops the program and its clock during a garbage collection and after the end.
	isFrozen bool
	// runsTimers is only set inside simPick, so that timers fire at no other moment.
	runsTimers bool

	// The seed chooses these chances, each out of 1000. They make some runs orderly and others rough.
	runsNextChance, shuffleChance, yieldChance int64

	lastID, steps, traceHash uint64

	head, tail uint32
	queue      [simQueueSize]guintptr
}

// simStart runs on the main goroutine, before the first package is initialized.
func simStart() {
	seed := uint64(simSetting("RAFT_PLAYGROUND_SEED"))
	simSeed(seed)
	simIsBusySeed = seed%simBusySeeds == 0
	simStartWakeUps(seed)
	simDelays.areOff = simSetting("RAFT_PLAYGROUND_NO_DELAYS") != 0
	simSwapAES()
	simStartClock()
	simStartLimits()
	simStartSlowPlace(seed)
	simFindLibrary()

	s := &simScheduler
	s.runsNextChance = simSchedule.oneOf(0, 500, 900)
	s.shuffleChance = simSchedule.oneOf(16, 100, 1000)
	s.yieldChance = simSchedule.oneOf(10, 50, 300)
	simClientPause = simSchedule.oneOf(2, 5, 10) * simMillisecond

	// Most goroutines encode something, and would have to grow a smaller stack several times.
	startingStackSize, debug.adaptivestackstart = 8<<10, 0
	debug.asyncpreemptoff = 1
	MemProfileRate = 0

	go simAwaitHang()
	s.isOn, s.lastID = true, 1
	getg().sim.id = s.lastID
}

// simStartMain runs after the last package is initialized.
func simStartMain() {
	simStartMaps()
	simStartMeasuring()
}

// simCores is what the program is told, so that a run is the same on each machine.
const simCores = 4

var simMaxProcs = simCores

// simSetMaxProcs replaces GOMAXPROCS, and only remembers the number.
func simSetMaxProcs(count int) (previous int) {
	previous = simMaxProcs
	if count > 0 {
		simMaxProcs = count
	}
	return previous
}

// simSetting reads a number from the environment.
func simSetting(name string) int64 {
	var number int64
	for _, digit := range []byte(gogetenv(name)) {
		number = number*10 + int64(digit-'0')
	}
	return number
}

// simIsQuiet reports whether the current goroutine must leave no trace in the run.
//
//go:nosplit
func simIsQuiet() bool {
	self := &getg().sim
	return self.id == 0 || self.quiet > 0
}

func simCreated(child, parent *g) {
	child.sim = simGoroutine{simInherited: parent.sim.simInherited}
	if simScheduler.isOn && !isSystemGoroutine(child, false) {
		simScheduler.lastID++
		child.sim.id = simScheduler.lastID
		simMayStartLate(child, parent)
	}
}

// simEnqueue makes a goroutine runnable. Go sets next for one that was just started or woken.
func simEnqueue(gp *g, next bool) {
	if simHolds(gp) {
		return
	}
	s := &simScheduler
	if s.tail-s.head == simQueueSize {
		throw("out of memory for runnable goroutines")
	}
	if next && simSchedule.chance(s.runsNextChance) {
		s.head--
		s.queue[s.head%simQueueSize].set(gp)
	} else {
		s.queue[s.tail%simQueueSize].set(gp)
		s.tail++
	}
}

func simDequeue() *g {
	s := &simScheduler
	front := &s.queue[s.head%simQueueSize]
	if length := s.tail - s.head; length > 1 && simSchedule.chance(s.shuffleChance) {
		position := s.head + uint32(simSchedule.below(int64(length)))
		other := &s.queue[position%simQueueSize]
		*front, *other = *other, *front
	}
	s.head++
	if s.head == s.tail {
		// Starting over keeps most pages of the queue untouched.
		s.head, s.tail = 0, 0
	}
	return front.ptr()
}

// simPick chooses the next goroutine. If none can run, the clock jumps to the next timer.
func simPick(pp *p) *g {
	s := &simScheduler
	if !s.isOn || s.isFrozen {
		return nil
	}
	for {
		if simIsInspectionDue() {
			return simStartInspection()
		}
		if simElapsed() > simLimits.virtualTime || simEarlyEnd() != "" {
			return simHangs(false)
		}
		s.runsTimers = true
		nextTimer := simRunTimers(pp)
		s.runsTimers = false
		nextTimer = simStartHeld(nextTimer)

		// A timer may have woken a finalizer, which runs on one of the runtime's own goroutines.
		if gp, _ := runqget(pp); gp != nil {
			return gp
		}
		if s.head == s.tail {
			if nextTimer == 0 || nextTimer == maxWhen {
				return simHangs(true)
			}
			simJumpTo(nextTimer)
			continue
		}
		gp := simDequeue()
		if simIsKilled(gp) {
			continue
		}
		simClock.now += simSchedule.below(2 * simCostOfSwitch)
		s.steps++
		simResetMapCounts()
		s.traceHash = simMix(s.traceHash ^ gp.sim.id ^ uint64(simClock.now)<<20)
		return gp
	}
}

// simParks is called whenever a goroutine begins to wait.
func simParks(reason waitReason) {
	self := &getg().sim
	if self.id == 0 {
		return
	}
	self.waitingSince = simClock.now
	// A loop that only ever waits for locks is still a busy loop.
	if reason.isMutexWait() || self.isPayingForWork {
		return
	}
	self.simWorkload = simWorkload{}
	simClock.now += simSchedule.below(2 * simCostOfWait)
	simClock.lastWait = simClock.now
}

// simGosched replaces Gosched, which would use Go's global queue.
func simGosched() {
	if !simIsQuiet() {
		simClock.now += simMicrosecond
		goyield()
	}
}

// simMayYield stands for another core that gets ahead of this goroutine.
func simMayYield() {
	if simOthersCanRun() && simSchedule.chance(simScheduler.yieldChance) {
		simNotifyPause(true)
		goyield()
		simNotifyPause(false)
	}
}

func simOthersCanRun() bool {
	if simScheduler.head != simScheduler.tail {
		return true
	}
	nextTimer := getg().m.p.ptr().timers.wakeTime()
	return nextTimer != 0 && nextTimer <= simClock.now
}
