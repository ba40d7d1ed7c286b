package probe

// In a search, each start of a replica is its own process, and a service's clerks share another. web/debugger/cli/lab/show/process.ts
// calls the exports, and ../../lab/probed.ts makes the harness call the other functions.

import (
	"encoding/json"
	"reflect"
	"runtime"
	"unsafe"
)

//go:wasmimport playground read
func readFromHost(kind int32, data unsafe.Pointer, size int32) int32

//go:wasmimport playground write
func writeToHost(kind int32, data unsafe.Pointer, size int32)

// ofProbe is the kind of data after those in ../../patches/decisions.go.
const ofProbe = 17

var process struct {
	Watch string
	// Name is empty for the clerks' process.
	Name             string
	Replicas, Clerks []string
}

func writeFacts(facts []byte) { writeToHost(ofProbe, unsafe.Pointer(&facts[0]), int32(len(facts))) }

func startProcess() {
	runtime.SimBeginQuiet()
	defer runtime.SimEndQuiet()

	text := make([]byte, readFromHost(ofProbe, nil, 0))
	readFromHost(ofProbe, unsafe.Pointer(&text[0]), int32(len(text)))
	if err := json.Unmarshal(text, &process); err != nil {
		panic(err)
	}

	start([]byte(process.Watch))
	runtime.SimFollow()
	runtime.SimProcess.Skew = runtime.SimClock() - runtime.SimNow()
	if process.Name != "" {
		runtime.SimProcess.Tag = newLife(process.Name).tag
	}
	// The student's init functions may have given this goroutine a tag already.
	*runtime.SimTag() = runtime.SimProcess.Tag
}

// beforeStep takes the last step's number, since all processes count together.
//
//go:wasmexport probeBeforeStep
func beforeStep(microseconds, last float64) {
	runtime.SimProcess.Now, lastStep = int64(microseconds)*1000, int64(last)
	if nobody == nil {
		startProcess()
	}
}

//go:wasmexport probeLastStep
func lastStepForHost() float64 { return float64(lastStep) }

//go:wasmexport probeFinish
func finishForHost(isCrash int32) {
	runtime.SimBeginQuiet()
	defer runtime.SimEndQuiet()

	if isCrash != 0 {
		ownLife().noteCrash()
	}
	finish()
}

// Making has nothing to do, since the process already is the new life.
func Making(any, int) {}

// CallingPeer begins ClientEnd.Call, and its result ends it.
func CallingPeer(peer int, method string, args, reply any) func(ok *bool) {
	return calling(shortMethod(method), process.Replicas[peer], args, reply)
}

// Handling takes a negative sender for a clerk, whose request does not name it.
func Handling(name string, sender int, args, reply reflect.Value) func() {
	if sender < 0 {
		return ownLife().handling(name, "a clerk", args, reply)
	}
	return ownLife().handling(name, process.Replicas[sender], args, reply)
}

// Operating makes the running goroutine work for a clerk.
func Operating(clerk int) {
	l := replicaNamed(process.Clerks[clerk]).life
	if l == nil {
		l = newLife(process.Clerks[clerk])
	}
	*runtime.SimTag() = l.tag
}
