package runtime

// Some bugs need one goroutine to fall tens of milliseconds behind. Delaying every line that long would break correct code,
// so a run has at most one slow place: a line of the student's that takes a lock, sends, or starts a goroutine.
// cli/go-test/slow-places.ts chooses it.

// The kinds of places.
const (
	simAtLock = "lock"
	simAtSend = "send"
	simAtGo   = "go"
)

const (
	// Out of 1000.
	simSlowChance  = 500
	simLongestSlow = 60 * simMillisecond
	// Beyond this allowance, the pauses cover at most half of a run, so that a backlog always clears.
	simSlowAllowance = simSecond
)

var simSlow struct {
	// listsPlaces reports each place when it is first reached.
	listsPlaces bool
	kind, file  string
	line        int64
	// No pause or short delay begins after the time until, unless that is 0. The test's timeout only starts then.
	until  int64
	random simStream

	// end is when the last pause ends, and total is for how long any goroutine has been paused.
	end, total int64
	// sleepers counts the goroutines that are paused before a lock or a send.
	sleepers int

	seen      [2048]simSeenPlace
	seenCount int
	// The new goroutines that may not start yet. The scheduler cannot allocate, so these are arrays.
	held      [1024]guintptr
	heldCount int
}

type simSeenPlace struct {
	pc     uintptr
	isSlow bool
}

func simStartSlowPlace(seed uint64) {
	s := &simSlow
	s.listsPlaces = simSetting("RAFT_PLAYGROUND_LIST_PLACES") != 0
	s.kind, s.file = gogetenv("RAFT_PLAYGROUND_SLOW_KIND"), gogetenv("RAFT_PLAYGROUND_SLOW_FILE")
	s.line = simSetting("RAFT_PLAYGROUND_SLOW_LINE")
	s.until = simSetting("RAFT_PLAYGROUND_SLOW_UNTIL_MS") * simMillisecond
	s.random = simStream(simMix(seed))
	simLimits.virtualTime += s.until
}

func SimHasSlowPlace() bool { return simSlow.line != 0 }

func simPausesAreOver() bool { return simSlow.until != 0 && simElapsed() > simSlow.until }

// simGroupsDown counts the groups that the sharded lab's tester has shut down. A pause may have kept a shard there.
var simGroupsDown int

func SimGroupStops()  { simGroupsDown++ }
func SimGroupStarts() { simGroupsDown-- }

// simIsSlowPlace takes the address after a call.
func simIsSlowPlace(kind string, pc uintptr) bool {
	s := &simSlow
	if !s.listsPlaces && !SimHasSlowPlace() || !simCallerAt(pc).isStudents {
		return false
	}
	for _, place := range s.seen[:s.seenCount] {
		if place.pc == pc {
			return place.isSlow
		}
	}
	if s.seenCount == len(s.seen) {
		return false
	}

	file, line := funcline1(findfunc(pc-1), pc-1, false)
	if s.listsPlaces {
		print(simReportMark, "place\t", kind, "\t", line, "\t", file, "\n")
	}

	isSlow := kind == s.kind && file == s.file && int64(line) == s.line
	s.seen[s.seenCount] = simSeenPlace{pc, isSlow}
	s.seenCount++
	return isSlow
}

// simDrawPause returns how long this pass through a place has to wait, which is usually 0.
func simDrawPause(kind string, pc uintptr) int64 {
	s, now := &simSlow, simClock.now
	if !simIsSlowPlace(kind, pc) || now < simDelays.resumeAt {
		return 0
	}
	// If the test's call never returns, that must not be because we keep pausing it.
	if simPausesAreOver() || simHasUnansweredCall() {
		return 0
	}
	if s.total > simSlowAllowance+simElapsed()/2 || !s.random.chance(simSlowChance) {
		return 0
	}

	pause := s.random.below(simLongestSlow)
	if added := now + pause - max(now, s.end); added > 0 {
		s.end = now + pause
		s.total += added
	}
	simDelays.end = max(simDelays.end, s.end+simLongestOvershoot)
	return pause
}

// simMayBeSlow is called before a lock or a send.
func simMayBeSlow(kind string, pc uintptr) {
	if simIsQuiet() {
		return
	}
	if pause := simDrawPause(kind, pc); pause > 0 {
		simSlow.sleepers++
		simPause(pause)
		simSlow.sleepers--
	}
}

// simMayStartLate is called for each new goroutine of the program. Its parent goes on meanwhile.
func simMayStartLate(child, parent *g) {
	if parent.sim.id == 0 || parent.sim.quiet > 0 {
		return
	}
	if pause := simDrawPause(simAtGo, child.gopc); pause > 0 {
		child.sim.startsAt = simClock.now + pause
	}
}

// simHolds keeps a goroutine that starts late out of the scheduler's queue.
func simHolds(gp *g) bool {
	s := &simSlow
	if gp.sim.startsAt <= simClock.now || s.heldCount == len(s.held) {
		return false
	}
	s.held[s.heldCount].set(gp)
	s.heldCount++
	return true
}

// simStartHeld starts the goroutines that are due. It returns the next start or timer, whichever comes first, or 0.
func simStartHeld(nextTimer int64) int64 {
	s, remaining := &simSlow, 0
	for _, held := range s.held[:s.heldCount] {
		startsAt := held.ptr().sim.startsAt
		if startsAt <= simClock.now {
			simEnqueue(held.ptr(), false)
			continue
		}

		s.held[remaining] = held
		remaining++
		if nextTimer == 0 || startsAt < nextTimer {
			nextTimer = startsAt
		}
	}
	s.heldCount = remaining
	return nextTimer
}
