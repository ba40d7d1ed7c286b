//go:build go1.21

package playground

import (
	"slices"
	"time"
)

// This file decides when the Raft's variables are reported. A correct Raft is accused if we get either of these wrong:
//
//   - The state must not be stale: a message must not leave before the state behind it is reported.
//   - The state must not be half-made, such as a log that is cut and about to get its new entries.
//
// So we report where a goroutine releases its last lock, and, since a Raft need not use locks, before each message and
// after each step. Only one goroutine runs at a time, so the others have then stopped where they wait. A pause is such a
// stop in the middle of a change: a stall, a slow Save, or the wait for a second lock. Nothing is reported during a pause.

var pauses struct {
	goroutines []uint64
	// How often the variables had changed when the first pause began.
	changes int
	// Whether the unreported changes may include finished ones, on which a message can rest.
	holdsMessages bool
}

// beginPause does nothing if all changes are reported, or are those of another goroutine.
func beginPause() {
	if watched.Refresh() && (watched.LastWriter == nobody || watched.LastWriter == self().id) {
		addPause(true)
	}
}

// beginSave is beginPause for a slow Save. The goroutine that made the changes may be waiting for this one.
func beginSave() {
	switch {
	case !watched.Refresh():
	case !isBeingChanged() && !holdsLock(self().id) && watched.IsSafeBeforeSave():
		reportState(noPlace)
	default:
		// A message that leaves during the first Save of a change may be the Raft's bug, so we must not hold it back.
		addPause(hasUnreportedSave)
	}
}

func addPause(holdsMessages bool) {
	if len(pauses.goroutines) == 0 {
		pauses.changes, pauses.holdsMessages = watched.Changes, false
	}
	pauses.goroutines = append(pauses.goroutines, self().id)
	pauses.holdsMessages = pauses.holdsMessages || holdsMessages
}

func endPause() {
	if nth := slices.Index(pauses.goroutines, self().id); nth >= 0 {
		pauses.goroutines = slices.Delete(pauses.goroutines, nth, nth+1)
	}
}

func isPaused() bool { return len(pauses.goroutines) > 0 }

func isBeingChanged() bool {
	return isPaused() || holdsLock(watched.LastWriter) || watched.LastWriter == nobody && isAnyLockHeld()
}

// Whether unreported changes have reached the disk.
var hasUnreportedSave bool

func reportState(at int) {
	watched.ReportState(at)
	hasUnreportedSave, poll.isDue = false, true
}

func observeAtUnlock() {
	writer := watched.LastWriter
	if isPaused() || holdsLock(writer) || writer == self().id && watched.IsInJob(writer) {
		return
	}
	if watched.Refresh() && !watched.IsOnlyCut() {
		reportState(place())
	}
}

func observeAfterStep() {
	if !isBeingChanged() && watched.Refresh() {
		reportState(noPlace)
	}
}

// A goroutine may wait for a lock as long as it likes, so a message only waits this long for the end of a pause.
const longestHold = 5 * longestStall

// observeBeforeMessage comes before each call, each reply, and each message on applyCh. If the state cannot be reported
// yet, the message waits, as it might in any network. The result is false if the message leaves before its state.
func observeBeforeMessage(at int) (isReported bool) {
	for waited := time.Duration(0); watched.Refresh(); waited += time.Millisecond {
		switch {
		case !isPaused() || waited >= longestHold:
			observeNow(at)
			return true
		case pauses.holdsMessages || pauses.changes != watched.Changes:
			sleep(time.Millisecond)
		default:
			return false
		}
	}
	return true
}

func observeNow(at int) {
	if watched.Refresh() {
		reportState(at)
		pauses.goroutines = nil
	}
}
