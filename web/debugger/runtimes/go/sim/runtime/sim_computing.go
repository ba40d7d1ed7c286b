package runtime

// Computing takes almost no virtual time, so code that is too slow for a test's deadline can pass.
// Each run measures how far a real processor would have fallen behind the virtual clock. If that is
// far, cli/go-test/computing.ts asks for a timed run, in which goroutines pay for their processor time.
// A timed run cannot be replayed.

// simMeasuringInterval is in real time. Asking for the processor time takes a system call.
const simMeasuringInterval = 2 * simMillisecond

var simComputing struct {
	isOn, isTimed bool
	// The three clocks at the last measurement.
	real, processor, virtual int64
	// paid is the virtual time that loops have cost since then.
	paid int64

	lag, longestLag int64
}

func simStartMeasuring() {
	simComputing.isOn = true
	simComputing.isTimed = simSetting("RAFT_PLAYGROUND_TIMED") != 0
	simComputing.processor = simProcessorTime()
}

// simUpdateLag returns the unpaid processor time since the last measurement.
func simUpdateLag() int64 {
	c := &simComputing
	real := nanotime1()
	if !c.isOn || real-c.real < simMeasuringInterval {
		return 0
	}
	processor := simProcessorTime()
	used := processor - c.processor
	c.lag = max(0, c.lag-(simClock.now-c.virtual)) + used
	c.longestLag = max(c.longestLag, c.lag)
	unpaid := used - c.paid
	c.real, c.processor, c.virtual, c.paid = real, processor, simClock.now, 0
	return unpaid
}

// simMeasureComputing is called when a goroutine reads the clock or sleeps.
func simMeasureComputing() {
	if simIsQuiet() || getg().sim.isPayingForWork || getg().m.locks > 0 {
		return
	}
	if unpaid := simUpdateLag(); simComputing.isTimed && unpaid > 0 {
		simPause(unpaid)
	}
}

// SimMayPublish is called before a goroutine can pass on the result of a computation.
func SimMayPublish() {
	if simComputing.isTimed {
		simMeasureComputing()
	}
}
