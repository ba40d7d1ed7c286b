package sync

import "unsafe"

var playgroundHook func(mutex unsafe.Pointer, moment int)

//go:linkname playgroundWatch
func playgroundWatch(hook func(mutex unsafe.Pointer, moment int)) { playgroundHook = hook }

func playgroundTell(mutex *Mutex, moment int) {
	if playgroundHook != nil {
		playgroundHook(unsafe.Pointer(mutex), moment)
	}
}
