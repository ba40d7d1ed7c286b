package runtime

// Two reasons to end a run before its timeout: the test has already failed, or the service no longer answers it.
//
// Servers that poll each other fill their logs while the test waits, and the processor time grows with the square of that.
// So once all replies only repeat, we delay those polls. Any new reply ends the delay, which lets a slow run recover.

const (
	// simAfterFailure leaves a failed test time for its cleanup. The lab's network can hold a call for 7 s.
	simAfterFailure = 10 * simSecond
	// simUntilRepeating is how long the test must have waited without a new reply to anyone.
	simUntilRepeating = 8 * simSecond
	simPollDelay      = 10 * simSecond
	// simLastChance is the time before the limit in which polls run again, in case the service has recovered.
	simLastChance = 3 * simSecond
	// simShortDelay is less than the lab's unreliable network may take.
	simShortDelay = 20 * simMillisecond
)

var simStuck struct {
	// limit is how long the test may wait without any answer. With 0 there is no limit, and no poll is delayed.
	limit int64
	// The goroutines that are in one of the test's calls, the oldest call first.
	callers []uint64
	// since is when one of the test's calls last returned, or when the test began to wait.
	since int64
	// replies has the hashes of the replies since then, and lastNews the time of the last new one.
	replies     []uint64
	lastNews    int64
	isRepeating bool
	failedAt    int64
}

// SimServiceCall is called at the start of a clerk's method, and its result at the end. Only the test's own calls count,
// since servers and clerks use clerks too.
func SimServiceCall() func() {
	if _, file, _, _ := Caller(2); !SimIsTesterFile(file) {
		return func() {}
	}
	s := &simStuck
	if s.since == 0 {
		s.limit = simSetting("RAFT_PLAYGROUND_STUCK_MS") * simMillisecond
	}
	if len(s.callers) == 0 {
		simBeginWait()
	}
	s.callers = append(s.callers, getg().sim.id)
	return simEndServiceCall
}

func simEndServiceCall() {
	s, remaining := &simStuck, 0
	for _, id := range s.callers {
		if id != getg().sim.id {
			s.callers[remaining] = id
			remaining++
		}
	}
	s.callers = s.callers[:remaining]
	simBeginWait()
}

// simHasUnansweredCall reports whether the test has long been waiting for the service.
func simHasUnansweredCall() bool {
	return len(simStuck.callers) > 0 && simClock.now-simStuck.since > simUntilRepeating
}

func simBeginWait() {
	simStuck.since, simStuck.replies = simClock.now, simStuck.replies[:0]
	simNoteNews()
}

func simNoteNews() {
	if simStuck.isRepeating {
		print(simReportMark, "resumed\n")
	}
	simStuck.lastNews, simStuck.isRepeating = simClock.now, false
}

// SimDelayPoll is called at the start of labrpc's Call. Raft is only slowed a little, which is enough for one that retries
// without a pause. So is the test's oldest call at first, since it may need many attempts.
func SimDelayPoll(method string) {
	s := &simStuck
	if !s.isRepeating {
		return
	}
	until := simClock.now + simPollDelay
	if simServiceOf(method) == "Raft" || getg().sim.id == s.callers[0] && simClock.now-s.lastNews < s.limit/2 {
		until = 0
	}
	timeSleep(simShortDelay)
	for s.isRepeating && simClock.now < min(until, s.since+s.limit-simLastChance) {
		timeSleep(10 * simShortDelay)
	}
}

// SimReplied takes the encoded reply in labrpc's Call, and returns it.
func SimReplied(method string, reply []byte) []byte {
	const maxReplies = 1000
	s := &simStuck
	if len(s.callers) == 0 || simServiceOf(method) == "Raft" {
		return reply
	}
	// The order of the bytes must not count, since gob writes a map in any order.
	hash := uint64(len(method))
	for _, one := range reply {
		mixed := (uint64(one) + 1) * 0x9e3779b97f4a7c15
		hash += mixed * (mixed ^ mixed>>29)
	}
	for _, known := range s.replies {
		if known == hash {
			return reply
		}
	}
	if len(s.replies) < maxReplies {
		s.replies = append(s.replies, hash)
	}
	simNoteNews()
	return reply
}

func simNoteFailure() {
	if simStuck.failedAt == 0 {
		simStuck.failedAt = simClock.now
		print(simReportMark, "failed\t", simElapsed()/simMillisecond, "\n")
	}
}

// simEarlyEnd returns why the run ends now, or "".
func simEarlyEnd() string {
	s := &simStuck
	if s.failedAt != 0 && simClock.now-s.failedAt > simAfterFailure {
		return "after failure"
	}
	if len(s.callers) == 0 || s.limit == 0 {
		return ""
	}
	if !s.isRepeating && simClock.now-s.lastNews > simUntilRepeating {
		s.isRepeating = true
		print(simReportMark, "repeats\t", simElapsed()/simMillisecond, "\t", hex(simScheduler.traceHash), "\n")
	}
	if simClock.now-s.since > s.limit {
		return "stuck call"
	}
	return ""
}
