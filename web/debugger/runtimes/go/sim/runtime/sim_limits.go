package runtime

// The limits of a run, and the garbage collector, which enforces the one on memory.

var simLimits struct {
	virtualTime, processorTime int64
	memory                     uint64

	// nextCollection is the size of the heap at which the collector runs.
	nextCollection uint64
	// nextCheck is the earliest real time at which the processor time could be used up.
	nextCheck int64
	sleeps    uint32

	// collect is simCollect. A direct call from the allocator would be an initialization cycle.
	collect func()
}

// simSpareHeap is small enough for a run to stay in the processor's cache.
const simSpareHeap = 8 << 20

func simStartLimits() {
	simLimits.virtualTime = simSetting("RAFT_PLAYGROUND_VIRTUAL_MS") * simMillisecond
	simLimits.processorTime = simSetting("RAFT_PLAYGROUND_PROCESSOR_MS") * simMillisecond
	simLimits.memory = uint64(simSetting("RAFT_PLAYGROUND_MEMORY_MB")) << 20
	simLimits.nextCollection = simSpareHeap
	simLimits.collect = simCollect
	simRealStart = nanotime1()
}

var simRealStart int64

// SimProcessorLimit returns the limit in nanoseconds.
func SimProcessorLimit() int64 { return simLimits.processorTime }

// simProcessorTime falls back on real time, because WebAssembly has no clock for processor time.
func simProcessorTime() int64 {
	if SimSystem.ProcessorTime == nil {
		return nanotime1() - simRealStart
	}
	return SimSystem.ProcessorTime()
}

func simCheckProcessorTime() {
	now := nanotime1()
	if now < simLimits.nextCheck {
		return
	}
	left := simLimits.processorTime - simProcessorTime()
	if left <= 0 {
		simEnd("limit", "processor time")
	}
	simLimits.nextCheck = now + left
}

// simSleeps is called by time.Sleep, which every long loop reaches through SimWork.
func simSleeps() {
	simMeasureComputing()
	simLimits.sleeps++
	if simLimits.sleeps%64 == 0 && getg().sim.id != 0 {
		simCheckProcessorTime()
	}
}

func simHeapIsFull() bool {
	return simScheduler.isOn && gcController.heapLive.Load() >= simLimits.nextCollection
}

// simCollect replaces the start of a concurrent collection. Collections depend on what the program allocates, so they
// must not affect the schedule: the goroutine that filled the heap waits for the whole collection, and so do all others.
func simCollect() {
	gp := getg()
	if gp.sim.id == 0 || gp.m.locks > 0 || gp.m.preemptoff != "" {
		// A later allocation tries again.
		return
	}
	GC()
	if simLiveMemory() > simLimits.memory {
		simEnd("limit", "memory")
	}
	simCheckProcessorTime()
}

func simLiveMemory() uint64 {
	// All memory that is in use and is not the heap's is mostly stacks.
	mapped := gcController.mappedReady.Load()
	heap := gcController.heapInUse.load() + gcController.heapFree.load()
	return gcController.heapMarked + mapped - min(mapped, heap)
}

// simFreeze makes the current goroutine one of the runtime's own until simThaw, and stops all others.
func simFreeze() (id uint64) {
	self := &getg().sim
	id, self.id = self.id, 0
	if id != 0 {
		simScheduler.isFrozen = true
	}
	return id
}

func simThaw(id uint64) {
	if id != 0 {
		getg().sim.id, simScheduler.isFrozen = id, false
	}
	// The heap may double, but should not grow far beyond the limit.
	live := gcController.heapMarked
	growth := min(live+2*gcController.lastStackScan.Load(), simLimits.memory/4)
	simLimits.nextCollection = live + growth + simSpareHeap
}
