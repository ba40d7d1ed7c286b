//go:build go1.21

package playground

import (
	"slices"
	"strings"

	"playground/host"
)

// This file remembers who has taken each of the Raft's locks, and where, to explain a deadlock.

// The names of the fields in locks.
var lockNames []string

const noLock = -1

type hold struct {
	goroutine uint64
	lock      int
	isRead    bool
	// The lock that the goroutine now waits for.
	awaits  int
	takenAt *seenStack
}

var (
	holds []hold
	// The goroutine that calls GetState. Only goroutine and awaits are used.
	poller = hold{awaits: noLock}
)

func noteWait(lock int) {
	id := self().id
	if poller.goroutine == id {
		poller.awaits = lock
	}
	for nth := range holds {
		if holds[nth].goroutine == id {
			holds[nth].awaits = lock
		}
	}
}

func noteLock(lock int, isRead bool) {
	noteWait(noLock)
	holds = append(holds, hold{goroutine: self().id, lock: lock, isRead: isRead, awaits: noLock, takenAt: here()})
}

func noteUnlock(lock int, isRead bool) {
	fits := func(one hold) bool { return one.lock == lock && one.isRead == isRead }
	nth := slices.IndexFunc(holds, func(one hold) bool { return fits(one) && one.goroutine == self().id })
	// Go lets one goroutine unlock what another has locked.
	if nth < 0 {
		nth = slices.IndexFunc(holds, fits)
	}
	if nth >= 0 {
		holds = slices.Delete(holds, nth, nth+1)
	}
}

// holderOf prefers a reader, since a writer that still waits for readers already holds the mutex of the writers.
func holderOf(lock int) int {
	if nth := slices.IndexFunc(holds, func(one hold) bool { return one.lock == lock && one.isRead }); nth >= 0 {
		return nth
	}
	return slices.IndexFunc(holds, func(one hold) bool { return one.lock == lock })
}

// awaited also knows a writer that has got the mutex of the writers, and still waits for readers.
func (h hold) awaited() int {
	for _, own := range holds {
		if h.awaits == noLock && own.goroutine == h.goroutine && !own.isRead && holds[holderOf(own.lock)].isRead {
			return own.lock
		}
	}
	return h.awaits
}

// reportHolds follows the locks from the one that a goroutine waits for. hasAllStacks says that no goroutine's stack was cut off.
func reportHolds(waiter hold, hasAllStacks bool) {
	var seen []int
	var chain []string
	for nth := holderOf(waiter.awaited()); nth >= 0 && !slices.Contains(seen, nth); nth = holderOf(holds[nth].awaited()) {
		one, awaits := holds[nth], ""
		if lock := one.awaited(); lock != noLock {
			awaits = lockNames[lock]
		}
		text := host.AppendObject(nil, "lock", lockNames[one.lock], "isRead", one.isRead, "goroutine", int(one.goroutine),
			"place", watched.Number(one.takenAt.place(0)), "awaits", awaits)
		seen, chain = append(seen, nth), append(chain, string(text))
	}
	report("held", "holds", host.Raw("["+strings.Join(chain, ",")+"]"), "hasAllStacks", hasAllStacks)
}
