package runtime

// Virtual time.

const (
	simMicrosecond = 1000
	simMillisecond = 1000 * simMicrosecond
	simSecond      = 1000 * simMillisecond

	// The runtime takes a clock that shows 0 for a broken one.
	simStartTime = simSecond

	// What things cost on average, in nanoseconds.
	simCostOfSwitch = 200
	simCostOfLock   = 20
	simCostOfWait   = 5 * simMicrosecond
	simCostOfRPC    = 100 * simMicrosecond

	simCostOfReading = 13
	// simLongestLead is how far the program's readings may be ahead of the scheduler's clock.
	simLongestLead = simMicrosecond
	// simLongestOvershoot is how far an idle machine may sleep past a timer.
	simLongestOvershoot = 500 * simMicrosecond
)

var simClock = struct {
	now int64
	// reading is the latest time that the program has seen.
	reading int64
	// epoch is the Unix time at which now was 0.
	epoch int64
	// lastWait is when a goroutine last waited for something other than a lock.
	lastWait int64
}{now: simStartTime}

// simStartClock picks a date in the winter of 2023, since programs seed their generators with it.
func simStartClock() {
	simClock.epoch = 1_700_000_000*simSecond + simSchedule.below(10_000_000*simSecond)
}

func simElapsed() int64 { return simClock.now - simStartTime }

// simWallClock never shows the same time twice, because programs use it for seeds and IDs. A few
// readings in a row leave the scheduler's clock alone, so timing some code does not change the run.
func simWallClock() (seconds int64, nanoseconds int32, monotonic int64) {
	if !simIsQuiet() {
		simMeasureComputing()
		simReadsClock()
		simClock.reading = max(simClock.now, simClock.reading+simCostOfReading)
		simClock.now = max(simClock.now, simClock.reading-simLongestLead)
	}
	monotonic = max(simClock.now, simClock.reading)
	wall := simClock.epoch + monotonic
	return wall / simSecond, int32(wall % simSecond), monotonic
}

// simJumpTo wakes up a little late, as a real machine does. That lets several timers fire together.
func simJumpTo(timer int64) {
	justAfterTimeout := simStartTime + simLimits.virtualTime + 1
	simClock.now = max(simClock.now, min(timer, justAfterTimeout)) + simSchedule.below(simLongestOvershoot)
}

// simLate delays each timer on its own, by up to 2% and 2 ms. Otherwise two peers with equal timeouts would stay in
// step forever, which they never do on a real machine.
func simLate(when int64) int64 {
	duration := when - simClock.now
	if duration <= 0 || when > maxWhen/2 || simIsQuiet() {
		return when
	}
	delay := min(duration/50, 2*simMillisecond) * simSchedule.below(1<<20) >> 20
	// Without the lead, a timer could seem to fire early.
	return when + simLongestLead + delay
}

// SimDeliverRPC is called for each request in MIT's labrpc. It stands for the time that encoding takes.
func SimDeliverRPC() { timeSleep(simCostOfRPC) }

// simClientPause is the least time between two requests of a key-value client to one server.
var simClientPause int64

// SimEncodesSlice slows the clients down as the log grows. On a real machine, saving a long log does that. Here it takes
// no virtual time, so the log would keep growing at full speed, and the processor time with its square.
func SimEncodesSlice(length int) {
	const (
		// The speed tests stop at 1,000 operations, and are not affected.
		freeEntries   = 1200
		pausePerEntry = 50 * simMicrosecond
		// A clerk that times its calls must not give up on them.
		longestPause = 40 * simMillisecond
	)
	if !simIsQuiet() {
		simClientPause = max(simClientPause, min(int64(length-freeEntries)*pausePerEntry, longestPause))
	}
}

// SimPaceClient is called at the start of labrpc's Call, with a field that we add to ClientEnd.
//
// The key-value tests run their clients flat out for a fixed time. Each operation costs real processor time but hardly
// any virtual time, so these tests would be slower here than in plain Go. A slower client is always legal, and the
// pause does not add to an operation that takes longer anyway, so the tests of speed keep their verdicts.
func SimPaceClient(method string, lastCall *int64) {
	switch simServiceOf(method) {
	case "KVServer", "RaftKV":
		timeSleep(*lastCall + simClientPause - simClock.now)
		*lastCall = simClock.now
	case "ShardKV":
		// Up to 2024 these clients make a new ClientEnd for each call. That lab has no test of speed.
		timeSleep(simClientPause)
	}
}

func simServiceOf(method string) string {
	for i := range len(method) {
		if method[i] == '.' {
			return method[:i]
		}
	}
	return ""
}
