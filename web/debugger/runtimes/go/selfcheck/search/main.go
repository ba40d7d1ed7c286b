// This program uses the hooks that ../../patches add to Go's library, to show that they work with a new Go.
package main

import (
	_ "encoding/gob" // Its patch must compile.
	_ "net"          // So must this one's.
	"sync"
	"time"
	"unsafe"
)

//go:linkname awaitIdle runtime.playgroundAwaitIdle
func awaitIdle() int64

//go:linkname configure runtime.playgroundConfigure
func configure(nextShare uint32, channel unsafe.Pointer, onSend func())

//go:linkname watchStarts runtime.playgroundWatchStarts
func watchStarts(onStart func())

//go:linkname watchReceives runtime.playgroundWatchReceives
func watchReceives(hook func(message unsafe.Pointer))

//go:linkname watchLocks sync.playgroundWatch
func watchLocks(hook func(mutex unsafe.Pointer, moment int))

var (
	mutex                                       sync.Mutex
	channel                                     = make(chan int)
	starts, sends, received, value, lockMoments int
)

// begin returns 1 if both goroutines have started, and wait for a timer.
//
//go:wasmexport begin
func begin() int32 {
	configure(128, *(*unsafe.Pointer)(unsafe.Pointer(&channel)), func() { sends++ })
	watchStarts(func() { starts++ })
	watchReceives(func(message unsafe.Pointer) { received = *(*int)(message) })
	watchLocks(func(locked unsafe.Pointer, _ int) {
		if locked == unsafe.Pointer(&mutex) {
			lockMoments++
		}
	})
	go func() { value = <-channel }()
	go func() {
		time.Sleep(time.Minute)
		mutex.Lock()
		defer mutex.Unlock()
		channel <- 7
	}()
	if awaitIdle() > 0 && starts == 2 && sends == 0 {
		return 1
	}
	return 0
}

// finish is called after the timer is due. It returns 1 if each hook has seen what happened.
//
//go:wasmexport finish
func finish() int32 {
	awaitIdle()
	if sends == 1 && received == 7 && value == 7 && lockMoments == 4 {
		return 1
	}
	return 0
}

func main() {}
