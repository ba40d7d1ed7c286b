package runtime

// Who holds which lock, for the report on a run that hangs or exits. Nothing here changes the run.

type simHeldLock struct {
	mutex, takenAt uintptr
	holder         uint64
}

// simHeldLocks has the oldest lock first. A lock that does not fit has no known holder.
var simHeldLocks struct {
	all   [256]simHeldLock
	count int
}

func simNoteLocked(mutex, caller uintptr, isExclusive bool) {
	h := &simHeldLocks
	// The garbage collector may have freed a locked mutex at the same address.
	for isExclusive && simHeldLockAt(mutex) != nil {
		simNoteUnlocking(mutex)
	}

	if h.count < len(h.all) {
		h.all[h.count] = simHeldLock{mutex, caller, getg().sim.id}
		h.count++
	}
}

// simNoteUnlocking prefers the goroutine's own hold, since a read lock can have several. Any goroutine may unlock.
func simNoteUnlocking(mutex uintptr) {
	h, found := &simHeldLocks, -1
	for nth, held := range h.all[:h.count] {
		if held.mutex == mutex && (found < 0 || held.holder == getg().sim.id) {
			found = nth
		}
	}

	if found >= 0 {
		copy(h.all[found:], h.all[found+1:h.count])
		h.count--
	}
}

func simHeldLockAt(mutex uintptr) *simHeldLock {
	h := &simHeldLocks
	for nth := range h.count {
		if h.all[nth].mutex == mutex {
			return &h.all[nth]
		}
	}
	return nil
}

func simGoroutineWith(id uint64) *g {
	for _, gp := range allGsSnapshot() {
		if gp.sim.id == id && readgstatus(gp) != _Gdead {
			return gp
		}
	}
	return nil
}

// simAwaitedLock returns nil unless the goroutine is blocked on a lock whose holder is known.
func simAwaitedLock(id uint64) *simHeldLock {
	gp := simGoroutineWith(id)
	if gp == nil || readgstatus(gp) != _Gwaiting || !gp.waitreason.isMutexWait() {
		return nil
	}
	return simHeldLockAt(gp.sim.awaitedLock)
}

func simPrintAwaitedLock(id uint64) {
	held := simAwaitedLock(id)
	if held == nil {
		return
	}

	hasEnded := simGoroutineWith(held.holder) == nil
	frame, _ := CallersFrames([]uintptr{held.takenAt}).Next()
	print(simReportMark, "holder\t", held.holder, "\t", hasEnded, "\n")
	print(simReportMark, "taken\t", frame.Function, "\t", frame.Line, "\t", frame.File, "\n")
}
