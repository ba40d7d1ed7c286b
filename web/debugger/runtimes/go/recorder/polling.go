//go:build go1.21

package recorder

import (
	"slices"
	"unsafe"
)

// A loop that polls takes a lock millions of times, and hardly ever does anything while it holds it. So we only remember
// such a lock, and forget it again at the unlock. If anything else is recorded in between, the lock is noted first.

// A lockUse is one goroutine's way from calling Lock to holding the lock.
type lockUse struct {
	goroutine uint64
	mutex     unsafe.Pointer
	// The address after the call.
	caller           uintptr
	isLocked, isRead bool
	lockedAt         int64
}

// postponeLocking is called instead of onLocking for a goroutine that polls.
func postponeLocking(mutex unsafe.Pointer, caller uintptr) {
	if rec.postponed.mutex != nil {
		record(func() {})
	}
	rec.postponed = lockUse{goroutine: goroutine(), mutex: mutex, caller: caller}
}

// isPostponed says whether the running goroutine has done nothing since it asked for this lock.
func isPostponed(mutex unsafe.Pointer) bool {
	return rec.postponed.mutex == mutex && rec.postponed.goroutine == goroutine()
}

// notePostponed catches up, perhaps in another goroutine. The stack is gone by then, so the place has no callers.
func notePostponed() {
	use := rec.postponed
	rec.postponed = lockUse{}
	if !use.isLocked {
		onLocking(use)
		return
	}

	at, isKnown := rec.placeOfPoll[use.caller]
	if !isKnown {
		at = placeOfCallers([]uintptr{use.caller})
		rec.placeOfPoll[use.caller] = at
	}
	onLocked(use, func() *place { return at })
}

// isUntracked says whether an assignment cannot change Raft's own variables. All Rafts of a run have the same fields.
func isUntracked(selectors string) bool {
	if slices.Contains(rec.untracked, selectors) {
		return true
	}
	if l := ownLife(); l == nil || l.state == nil || l.state.Tracks(selectors) {
		return false
	}
	quietly(func() { rec.untracked = append(rec.untracked, selectors) })
	return true
}
