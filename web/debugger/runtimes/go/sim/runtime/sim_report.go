package runtime

// How a run ends. The report goes to standard error, in lines that cli/go-test/engine/report.ts takes out again.

// simReportMark begins each line of the report. Tabs separate its fields.
const simReportMark = "\x1eraft-playground\t"

// simMostGoroutines limits the report. A deadlock can collect a goroutine for each heartbeat.
const simMostGoroutines = 2000

const simDeepestStack = 64

var simEnding struct {
	// reporter waits for a hang, because the scheduler itself may not allocate.
	reporter   guintptr
	isDeadlock bool
	isFinished bool
	hasError   bool
}

// SimCannot ends a run that we cannot simulate faithfully. The reason completes the sentence "The test ...".
func SimCannot(reason string) { simEnd("not tried", reason) }

// SimBeforeError marks the first message of t.Error or t.Fatal, which looks just like one of t.Log.
func SimBeforeError() {
	if !simEnding.hasError {
		simEnding.hasError = true
		print(simReportMark, "error\n")
	}
}

func simAwaitHang() {
	simEnding.reporter.set(getg())
	gopark(nil, nil, waitReasonZero, traceBlockForever, 1)
	if simInspection.isRunning {
		simInspect()
		gopark(nil, nil, waitReasonZero, traceBlockForever, 1)
	}

	if simGroupsDown > 0 {
		print(simReportMark, "group down\n")
	}
	if simTestSawTime {
		print(simReportMark, "saw time\n")
	}
	if simHasUnansweredCall() {
		print(simReportMark, "unanswered\n")
	}

	switch {
	case simEnding.isDeadlock:
		simEnd("hang", "deadlock")
	case simClock.now-simClock.lastWait > min(simLimits.virtualTime, simElapsed())/2 && simHasBusyGoroutine():
		simEnd("hang", "busy loop")
	case simEarlyEnd() != "":
		simEnd("hang", simEarlyEnd())
	default:
		simEnd("hang", "timeout")
	}
}

// simHangs returns the goroutine that reports the hang.
func simHangs(isDeadlock bool) *g {
	simEnding.isDeadlock = isDeadlock
	return simWakeReporter()
}

func simWakeReporter() *g {
	simScheduler.isFrozen = true
	reporter := simEnding.reporter.ptr()
	casgstatus(reporter, _Gwaiting, _Grunnable)
	return reporter
}

func simIsAlive(gp *g) bool { return gp.sim.id != 0 && readgstatus(gp) != _Gdead && !simIsKilled(gp) }

func simHasBusyGoroutine() bool {
	for _, gp := range allGsSnapshot() {
		if simIsAlive(gp) && gp.sim.isPayingForWork {
			return true
		}
	}
	return false
}

func simEnd(kind, detail string) {
	id := simFreeze()
	print(simReportMark, "end\t", kind, "\t", detail, "\n")
	if id != 0 {
		stack := make([]uintptr, simDeepestStack)
		simPrintGoroutine(id, "running", 0, stack[:callers(1, stack)])
	}
	if kind == "hang" {
		simPrintGoroutines()
	}
	simFinish(kind)
	exit(3)
}

func simPrintGoroutines() {
	count := 0
	SimEachGoroutine(func(id, _ uint64, state string, waited int64, stack []uintptr) {
		if count++; count <= simMostGoroutines {
			simPrintGoroutine(id, state, waited, stack)
		}
	})
}

func simPrintGoroutine(id uint64, state string, waited int64, stack []uintptr) {
	print(simReportMark, "goroutine\t", id, "\t", state, "\t", waited/simMillisecond, "\n")
	simPrintAwaitedLock(id)

	frames := CallersFrames(stack)
	for hasMore := len(stack) > 0; hasMore; {
		var frame Frame
		frame, hasMore = frames.Next()
		if !simIsInLibrary(frame.File) {
			print(simReportMark, "frame\t", frame.Function, "\t", frame.Line, "\t", frame.File, "\n")
		}
	}
}

func simExits(status int) {
	if status == 0 {
		simFinish("passed")
	} else {
		simPrintExit()
		simFinish("exit")
	}
}

// simPrintExit lists the goroutine that exits, as in log.Fatal, and those that have long been waiting for a lock.
func simPrintExit() {
	const mainGoroutine, mostWaiters = 1, 100
	self := &getg().sim
	if simEnding.isFinished || self.id <= mainGoroutine {
		return
	}

	print(simReportMark, "exit\t", self.readsKilledPeer, "\n")
	stack := make([]uintptr, simDeepestStack)
	simPrintGoroutine(self.id, "running", 0, stack[:callers(1, stack)])

	count := 0
	SimEachGoroutine(func(id, _ uint64, state string, waited int64, stack []uintptr) {
		if count < mostWaiters && waited >= simSecond && simAwaitedLock(id) != nil {
			simPrintGoroutine(id, state, waited, stack)
			count++
		}
	})
}

// simFinish is called before every exit, including a panic.
func simFinish(how string) {
	gp := getg()
	if simEnding.isFinished || gp != gp.m.curg || gp.m.locks > 0 {
		return
	}
	simEnding.isFinished = true
	simUpdateLag()
	print(simReportMark, "lag\t", simComputing.longestLag/simMillisecond, "\n")
	simNotifyEnd(how)
	simFlushRecording()
	virtual, processor := simElapsed()/simMicrosecond, simProcessorTime()/simMicrosecond
	print(simReportMark, "summary\t", virtual, "\t", processor, "\t", hex(simScheduler.traceHash), "\n")
}
