//go:build playground_sim

// The engine in ../sim adds these functions to Go's runtime. overlay.ts removes the build tag.

package recorder

import (
	"runtime"
	"unsafe"
)

func isRecording() bool   { return runtime.SimIsRecording() }
func now() int64          { return runtime.SimNow() }
func goroutine() uint64   { return runtime.SimGoroutine() }
func tag() *uint64        { return runtime.SimTag() }
func write(lines []byte)  { runtime.SimRecord(lines) }
func quietly(work func()) { runtime.SimQuietly(work) }

func isTesterFile(path string) bool { return runtime.SimIsTesterFile(path) }

func eachGoroutine(visit func(id, tag uint64, state string, waited int64, callers []uintptr)) {
	runtime.SimEachGoroutine(visit)
}

func listen() {
	hooks := &runtime.SimHooks
	hooks.Lock = func(event int, mutex unsafe.Pointer, caller uintptr) {
		record(func() {
			switch event {
			case runtime.SimLocking:
				onLocking(mutex)
				rec.awaitedLock[goroutine()] = mutex
			case runtime.SimLocked, runtime.SimRLocked:
				onLocked(mutex, event == runtime.SimRLocked)
				rec.noteLocked(mutex, caller, event == runtime.SimRLocked)
			case runtime.SimUnlocking:
				onUnlocking(mutex)
				delete(rec.lockHolder, mutex)
			}
		})
	}
	hooks.Pause = func(begins bool) { record(func() { onPause(begins) }) }
	hooks.Send = func(channel, element unsafe.Pointer) { record(func() { onSend(channel, element) }) }
	hooks.Receive = func(channel, element unsafe.Pointer) { record(func() { onReceive(channel, element) }) }
	hooks.Print = func(text []byte) { record(func() { onPrint(text) }) }
	hooks.Fail = func() { onFail("test") }
	hooks.End = onEnd
}
