//go:build go1.21

package playground

import (
	"runtime"
	"slices"
	"time"
	"unsafe"

	"playground/observe"
)

// WebAssembly has no preemption. So goroutines give way where they take or release the Raft's locks, by the seed.

//go:linkname watchLocks sync.playgroundWatch
func watchLocks(hook func(mutex unsafe.Pointer, moment int))

//go:linkname configureRuntime runtime.playgroundConfigure
func configureRuntime(nextShare uint32, channel unsafe.Pointer, onSend func())

// The moments that the patched package sync tells of.
const (
	beforeLock = iota
	afterLock
	beforeUnlock
	afterUnlock
	beforeReadLock
	afterReadLock
	beforeReadUnlock
)

var style struct {
	nextShare uint32
	// Of 1000.
	yields, stalls, slowSaves int
	// How much longer than the least a call may wait for its reply.
	extraWait time.Duration
}

var randomState uint32

func below(bound int) int {
	randomState = randomState*747796405 + 2891336453
	return int(uint64(randomState) * uint64(bound) >> 32)
}

func oneOf[T any](all ...T) T { return all[below(len(all))] }

func drawStyle(seed uint32) {
	randomState = seed
	style.nextShare = oneOf[uint32](0, 128, 250)
	style.yields, style.stalls = oneOf(20, 100, 400), oneOf(0, 0, 10, 40)
	style.extraWait = oneOf(0, longestExtraWait, longestExtraWait)
	style.slowSaves = oneOf(0, 0, 0, 250)
	lastCall = int(seed) << 20
}

const longestStall = 10 * time.Millisecond

func giveWay() {
	if isPolling {
		return
	}
	if drawn := below(1000); drawn < style.stalls {
		stall(time.Duration(below(int(longestStall))))
	} else if drawn < style.yields {
		yield()
	}
}

func yield() {
	beginPause()
	runtime.Gosched()
	endPause()
}

func stall(duration time.Duration) {
	beginPause()
	sleep(duration)
	endPause()
}

// How many goroutines we have put to sleep.
var sleepers int

// sleep does not count as a wait of the Raft's own.
func sleep(duration time.Duration) {
	before := *self()
	sleepers++
	time.Sleep(duration)
	sleepers--
	*self() = before
}

// AwaitDisk comes before each Save. Meanwhile other goroutines run, and the process may crash.
func AwaitDisk() {
	if !isPolling && !maySpin() && below(1000) < style.slowSaves {
		beginSave()
		sleep(time.Duration(below(int(longestStall))))
		endPause()
	}
	spend(workOfSave)
}

var (
	// The mutexes among the Raft's fields.
	locks []unsafe.Pointer
	// The goroutine that holds each of them, or nobody.
	holders []uint64
	// The lab's skeleton has a mutex, which an event loop may never take.
	usesLocks bool
)

const nobody = observe.Nobody

func holdsLock(id uint64) bool { return id != nobody && slices.Contains(holders, id) }

func isAnyLockHeld() bool { return slices.ContainsFunc(holders, holdsLock) }

func onLock(mutex unsafe.Pointer, moment int) {
	nth := slices.Index(locks, mutex)
	if nth < 0 {
		return
	}
	switch moment {
	case afterReadLock:
		noteLock(nth, true)
	case beforeReadUnlock:
		noteUnlock(nth, true)
	case afterLock:
		noteLock(nth, false)
		endPause()
		holders[nth], usesLocks = self().id, true
	case beforeUnlock:
		noteUnlock(nth, false)
		holders[nth] = nobody
		if !holdsLock(self().id) {
			observeAtUnlock()
			showFields(true)
		}
	default:
		if spend(workOfLock); !maySpin() {
			giveWay()
		}
		if moment != afterUnlock {
			noteWait(nth)
		}
		if moment == beforeLock && holders[nth] != nobody && watched.LastWriter == self().id {
			beginPause()
		}
	}
}
