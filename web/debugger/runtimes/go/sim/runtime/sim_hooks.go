package runtime

// What the recorder uses to watch a run without changing it, and what packages os and net do for the runtime.

import "unsafe"

// SimSystem is filled in by packages that the runtime cannot import. Each function may be nil.
var SimSystem struct {
	// ProcessorTime is in nanoseconds.
	ProcessorTime  func() int64
	WriteRecording func(data []byte)
	CloseSockets   func(process int32)
	// HasSocketFile reports whether a Unix socket listens at the path. It can also remove that name.
	HasSocketFile func(path string, removes bool) bool
	// RemoveSocketFiles removes the names of the Unix sockets at the path and below it.
	RemoveSocketFiles func(path string)
}

// SimHooks are called quietly, and never from quiet code. They must not block.
var SimHooks struct {
	// Lock sees the operations on each Mutex and RWMutex outside Go's library, and those of Cond.Wait.
	Lock func(event int, mutex unsafe.Pointer, callerPC uintptr)
	// Send is called before a send outside a select. The element may be on a stack, so the hook must not keep it.
	Send func(channel, element unsafe.Pointer)
	// Receive is called in the receiver after it got a value, unless it discards the value.
	Receive func(channel, element unsafe.Pointer)
	// Print sees what is written to os.Stdout and os.Stderr, even by quiet code such as a debug print.
	Print func(text []byte)
	Kill  func(process int32)
	// Pause is called before and after each switch that the simulation adds at a lock or in a loop.
	Pause func(begins bool)
	// Fail is called when a test is marked as failed, once for the test and once for each test around it.
	Fail func()
	// End is called before the process exits, with "passed", "exit", "panic", "hang", "limit" or "not tried". After a
	// hang it runs on a goroutine of the runtime, and otherwise on the one that ends the process.
	End func(how string)
}

// SimNow returns the virtual nanoseconds since the start.
func SimNow() int64 { return simElapsed() }

// SimGoroutine identifies the current goroutine. Unlike Go's own number, it is the same in each replay.
func SimGoroutine() uint64 { return getg().sim.id }

// SimTag is the recorder's word in the current goroutine. The goroutines and timers that it starts get a copy.
func SimTag() *uint64 { return &getg().sim.tag }

// SimIsPolling reports whether the current goroutine has long been in a loop that waits for nothing but locks.
func SimIsPolling() bool { return getg().sim.polls > 1000 }

// SimBeginQuiet starts code that leaves no trace in the run, as long as it neither blocks nor starts or wakes a
// goroutine. Its locks and loops take no time and cause no switch, and its random numbers come from elsewhere.
func SimBeginQuiet() { getg().sim.quiet++ }

func SimEndQuiet() { getg().sim.quiet-- }

func SimQuietly(work func()) {
	SimBeginQuiet()
	defer SimEndQuiet()
	work()
}

var simRecording []byte

func SimIsRecording() bool { return SimSystem.WriteRecording != nil }

// SimRecord appends to the run's recording.
func SimRecord(data []byte) {
	if !SimIsRecording() {
		return
	}
	simRecording = append(simRecording, data...)
	if len(simRecording) >= 64<<10 {
		simFlushRecording()
	}
}

func simFlushRecording() {
	if len(simRecording) > 0 {
		SimBeginQuiet()
		SimSystem.WriteRecording(simRecording)
		SimEndQuiet()
		simRecording = simRecording[:0]
	}
}

func simNotifyLock(event int, mutex unsafe.Pointer, caller uintptr) {
	if SimHooks.Lock != nil {
		SimBeginQuiet()
		SimHooks.Lock(event, mutex, caller)
		SimEndQuiet()
	}
}

func simNotifyChannel(hook func(channel, element unsafe.Pointer), channel *hchan, element unsafe.Pointer) {
	if hook != nil && channel != nil && element != nil && !simIsQuiet() {
		SimBeginQuiet()
		hook(unsafe.Pointer(channel), noescape(element))
		SimEndQuiet()
	}
}

func simSends(channel *hchan, element unsafe.Pointer) {
	simNotifyChannel(SimHooks.Send, channel, element)
}

func simReceived(channel *hchan, element unsafe.Pointer, hasValue bool) {
	if hasValue {
		simNotifyChannel(SimHooks.Receive, channel, element)
	}
}

// simIsInPrintHook keeps a hook that prints from calling itself.
var simIsInPrintHook bool

// SimPrints is called by package os.
func SimPrints(text []byte) {
	if SimHooks.Print != nil && !simIsInPrintHook {
		simIsInPrintHook = true
		SimBeginQuiet()
		SimHooks.Print(unsafe.Slice((*byte)(noescape(unsafe.Pointer(unsafe.SliceData(text)))), len(text)))
		SimEndQuiet()
		simIsInPrintHook = false
	}
}

func simNotifyKill(process int32) {
	if SimHooks.Kill != nil {
		SimBeginQuiet()
		SimHooks.Kill(process)
		SimEndQuiet()
	}
}

func simNotifyPause(begins bool) {
	if SimHooks.Pause != nil {
		SimBeginQuiet()
		SimHooks.Pause(begins)
		SimEndQuiet()
	}
}

// SimTestFails is called by package testing.
func SimTestFails() {
	simNoteFailure()
	if SimHooks.Fail != nil {
		SimQuietly(SimHooks.Fail)
	}
}

func simNotifyEnd(how string) {
	if SimHooks.End != nil {
		SimBeginQuiet()
		SimHooks.End(how)
		SimEndQuiet()
	}
}

// SimEachGoroutine visits the program's goroutines, except the current one and those of killed processes. The state is
// Go's own word for what the goroutine waits for, or "running". The stack is only valid during the visit.
func SimEachGoroutine(visit func(id, tag uint64, state string, waitedNs int64, stack []uintptr)) {
	stack := make([]uintptr, simDeepestStack)
	for _, gp := range allGsSnapshot() {
		if gp == getg() || !simIsAlive(gp) {
			continue
		}
		state, waited := gp.waitreason.String(), simClock.now-gp.sim.waitingSince
		if gp.sim.isPayingForWork || readgstatus(gp) != _Gwaiting {
			state, waited = "running", 0
		}
		visit(gp.sim.id, gp.sim.tag, state, waited, stack[:gcallers(gp, 0, stack)])
	}
}
