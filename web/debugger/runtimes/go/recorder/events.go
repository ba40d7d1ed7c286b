//go:build go1.21

package recorder

import (
	"slices"
	"strings"
	"unsafe"

	"playground/host"
)

// The engine's runtime calls these functions.

func onLocking(use lockUse) {
	rec.awaitedLock[use.goroutine] = use.mutex
	if len(rec.changed) > 0 {
		rec.waitsForLock[use.goroutine] = true
	}
	if one := rec.byLock[use.mutex]; one != nil {
		one.waiters = with(one.waiters, use.goroutine)
	}
}

func onLocked(use lockUse, where func() *place) {
	rec.noteLocked(use, where)
	delete(rec.waitsForLock, use.goroutine)
	one := rec.byLock[use.mutex]
	if one == nil {
		return
	}
	one.waiters = slices.DeleteFunc(one.waiters, func(waiter uint64) bool { return waiter == use.goroutine })
	if !use.isRead {
		one.holder, one.since, one.takenAt = use.goroutine, use.lockedAt, where()
	}
}

// onUnlocking reads the variables again. After a poll it only does so if an assignment has changed one of Raft's own.
func onUnlocking(mutex unsafe.Pointer) {
	if one := rec.byLock[mutex]; one != nil && one.holder != nobody {
		one.holder = nobody
		s := one.life.state
		if !s.holdsLock(goroutine()) && (!isPolling() || len(s.Writers) > 0) {
			one.life.observeAtUnlock()
		}
	}
	delete(rec.lockHolder, mutex)
}

// onPause is called when the engine lets other goroutines go first, and when this one goes on.
func onPause(begins bool) {
	if !begins {
		delete(rec.isPaused, goroutine())
	} else if len(rec.changed) > 0 {
		rec.isPaused[goroutine()] = true
	}
}

const longestPrint = 2000

func onPrint(text []byte) {
	observeFinishedJobs()
	// The lines of one write stay apart, since host.AppendText has no line breaks.
	shown := string(text[:min(len(text), longestPrint)])
	quoted := []byte{'"'}
	for nth, line := range strings.Split(strings.ReplaceAll(shown, "\r\n", "\n"), "\n") {
		if nth > 0 {
			quoted = append(quoted, `\n`...)
		}
		one := host.AppendText(nil, line)
		quoted = append(quoted, one[1:len(one)-1]...)
	}
	emit(ownLife(), "print", "text", host.Raw(append(quoted, '"')))
}

// onFail is called when the test fails, and when the process ends in any other way than by passing.
func onFail(how string) {
	if rec.hasFailed {
		return
	}
	rec.hasFailed = true
	record(func() {
		observeFinishedJobs()
		reportWaits()
		reportServiceWaits()
	})
	emitLast(ownLife(), "failed", "how", how)
}

func onEnd(how string) {
	if how != "passed" && how != "not tried" {
		onFail(how)
	}
	// A state that is still half-made is left out.
	for len(rec.gaps) > 0 {
		rec.gaps[0].life.closeGap()
	}
	emitLast(nil, "ended")
	rec.isOn = false
}

// A Raft may have thousands of goroutines that wait for the same lock.
const maxGoroutines = 200

// reportWaits says where the goroutines of each life wait, and who holds its locks.
func reportWaits() {
	waits := map[*life][]string{}
	eachGoroutine(func(id, tag uint64, state string, waited int64, callers []uintptr) {
		l, at := lifeOfTag(tag), placeOfCallers(callers)
		if l == nil || l.state == nil || at == nil || len(waits[l]) >= maxGoroutines && !l.state.holdsLock(id) {
			return
		}
		waits[l] = append(waits[l], string(object("id", int(id), "state", state, "waitedMs", int(waited/1e6), "place", at.WithCallers())))
	})
	for _, l := range rec.living {
		if l.state == nil {
			continue
		}
		l.report("lists")
		l.report("blocked", "goroutines", list(waits[l]))
		for _, one := range l.state.locks {
			if one.holder != nobody {
				emit(l, "held", "lock", one.Name, "goroutine", int(one.holder), "since", int(one.since/1000),
					"place", l.number(one.takenAt), "sendsAt", l.number(l.sendOf(one.holder)), "waiters", len(one.waiters))
			}
		}
	}
}
