package os

// What package os does differently in the simulation, apart from the scratch copy.

import (
	"runtime"
	"sync/atomic"
	"syscall"
)

func init() {
	if path, _ := syscall.Getenv("RAFT_PLAYGROUND_RECORDING"); path != "" {
		recording, err := Create(path)
		if err != nil {
			runtime.SimCannot("cannot be recorded: " + err.Error())
		}
		runtime.SimSystem.WriteRecording = func(data []byte) {
			if _, err := recording.Write(data); err != nil {
				runtime.SimSystem.WriteRecording = func([]byte) {}
				runtime.SimCannot("cannot be recorded: " + err.Error())
			}
		}
	}
}

// A simulated Unix socket has no file. Removing its name works, but little else does.
func simRemovesSocket(name string) bool {
	return runtime.SimSystem.HasSocketFile != nil && runtime.SimSystem.HasSocketFile(name, true)
}

func simRemoveSocketsBelow(path string) {
	if runtime.SimSystem.RemoveSocketFiles != nil && path != "" {
		runtime.SimSystem.RemoveSocketFiles(path)
	}
}

func simRejectSocket(name string) {
	if runtime.SimSystem.HasSocketFile != nil && runtime.SimSystem.HasSocketFile(name, false) {
		runtime.SimCannot("uses a Unix socket as a file")
	}
}

var simTemporaryNames atomic.Uint32

// simTemporaryName counts, so that a name that is taken leads to another one and draws no random number.
func simTemporaryName() uint64 { return 1_000_000_000 + uint64(simTemporaryNames.Add(1)) }

// simExit ends only the server that calls os.Exit, as it would if that were a real process.
func simExit() {
	if process := runtime.SimProcess(); process != 0 {
		runtime.SimKill(process)
	}
}

// A test may assign to Stdout and Stderr.
var simStdout, simStderr = Stdout, Stderr

func simWrites(file *File, data []byte) {
	if file == simStdout || file == simStderr {
		runtime.SimPrints(data)
	}
}

func simCannot(reason string) { runtime.SimCannot(reason) }
