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

func isPolling() bool { return runtime.SimIsPolling() }

func isTesterFile(path string) bool { return runtime.SimIsTesterFile(path) }

func eachGoroutine(visit func(id, tag uint64, state string, waited int64, callers []uintptr)) {
	runtime.SimEachGoroutine(visit)
}

func listen() {
	if runtime.SimHasSlowPlace() {
		longestGap = longestGapWithSlowPlace
	}

	hooks := &runtime.SimHooks
	hooks.Lock = onLockEvent
	hooks.Pause = func(begins bool) { record(func() { onPause(begins) }) }
	hooks.Send = func(channel, element unsafe.Pointer) { record(func() { onSend(channel, element) }) }
	hooks.Receive = func(channel, element unsafe.Pointer) { record(func() { onReceive(channel, element) }) }
	hooks.Print = func(text []byte) { record(func() { onPrint(text) }) }
	hooks.Fail = func() { onFail("test") }
	hooks.End = onEnd
}

func onLockEvent(event int, mutex unsafe.Pointer, caller uintptr) {
	isRead := event == runtime.SimRLocked
	switch event {
	case runtime.SimLocking:
		if isPolling() {
			postponeLocking(mutex, caller)
		} else {
			record(func() { onLocking(lockUse{goroutine: goroutine(), mutex: mutex}) })
		}

	case runtime.SimLocked, runtime.SimRLocked:
		if isPostponed(mutex) {
			rec.postponed.isLocked, rec.postponed.isRead, rec.postponed.lockedAt = true, isRead, now()
		} else {
			record(func() { onLocked(lockUse{goroutine(), mutex, caller, true, isRead, now()}, here) })
		}

	case runtime.SimUnlocking, runtime.SimRUnlocking:
		if isPostponed(mutex) {
			rec.postponed = lockUse{}
		} else if event == runtime.SimUnlocking {
			record(func() { onUnlocking(mutex) })
		}
	}
}
