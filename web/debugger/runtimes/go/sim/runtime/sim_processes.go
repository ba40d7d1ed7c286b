package runtime

// From 2026 on, MIT's tester runs each server as a process. Here a process is a goroutine with all that it starts, and
// these never run again once the process is killed. The test itself is process 0.

var simProcesses struct {
	last     int32
	isKilled [1 << 16]bool
}

// SimProcess returns the process of the current goroutine.
func SimProcess() int32 { return getg().sim.process }

// SimNewProcess returns the number for a new process. Its first goroutine then calls SimJoinProcess.
func SimNewProcess() int32 {
	simProcesses.last++
	if int(simProcesses.last) == len(simProcesses.isKilled) {
		SimCannot("starts more than 65,535 servers")
	}
	return simProcesses.last
}

func SimJoinProcess(process int32) {
	getg().sim.process = process
	simStopIfKilled()
}

// SimKill ends a process and closes its sockets. It does not return to a goroutine of that process.
func SimKill(process int32) {
	if !simProcesses.isKilled[process] {
		simProcesses.isKilled[process] = true
		simNotifyKill(process)
		if SimSystem.CloseSockets != nil {
			SimSystem.CloseSockets(process)
		}
	}
	simStopIfKilled()
}

// simIsKilled lets a goroutine go on until it has released the package-level mutexes. Real processes would each have
// their own, but here the survivors would wait for them forever.
func simIsKilled(gp *g) bool { return simProcesses.isKilled[gp.sim.process] && gp.sim.globalLocks == 0 }

func simStopIfKilled() {
	if simIsKilled(getg()) {
		block()
	}
}

// simMeasuresMemory is called by ReadMemStats, which cannot tell one server's memory from another's.
func simMeasuresMemory() {
	if SimProcess() != 0 {
		SimCannot("measures the memory of one server process")
	}
}
