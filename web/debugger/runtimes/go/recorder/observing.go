//go:build go1.21

package recorder

import (
	"slices"
	"time"

	"playground/observe"
)

// This file decides when the variables are reported. As ../lab/playground/observing.go explains, a state must be neither
// stale when a message leaves, nor half-made. So it is reported where a goroutine releases its last lock, and before each
// message. If another goroutine is then in the middle of a change, the state goes into a gap before that message.

const nobody = observe.Nobody

// A goroutine may wait as long as it likes while it holds a lock, so a gap stays open only this long.
var longestGap = int64(50 * time.Millisecond)

// A slow place may pause a goroutine several times in the middle of one change.
const longestGapWithSlowPlace = int64(2 * time.Second)

type lock struct {
	observe.Lock
	life    *life
	holder  uint64
	since   int64
	takenAt *place
	waiters []uint64
}

func (s *state) holdsLock(id uint64) bool {
	return slices.ContainsFunc(s.locks, func(one *lock) bool { return one.holder == id })
}

// isBeingChangedByOthers says whether another goroutine has stopped in the middle of a change. One that waits of its own
// accord and without a lock has finished its job.
func (l *life) isBeingChangedByOthers() bool {
	s, self := l.state, goroutine()
	if len(s.Writers) == 0 {
		return slices.ContainsFunc(s.locks, func(one *lock) bool { return one.holder != nobody && one.holder != self })
	}
	return slices.ContainsFunc(s.Writers, func(writer uint64) bool {
		return writer != self && (s.holdsLock(writer) || rec.isPaused[writer] || rec.waitsForLock[writer])
	})
}

// Assigning is called before an assignment through a pointer or a slice, which may change any field.
func (Calls) Assigning() {
	record(func() {
		for _, l := range writtenLives() {
			if l.state != nil {
				l.state.Refresh()
			}
		}
	})
}

// Assigned is called after each assignment to a field. observe.Peer.Assigned explains its arguments.
func (Calls) Assigned(selectors string, breaks int) {
	if isPolling() && isUntracked(selectors) {
		return
	}
	record(func() {
		for _, l := range writtenLives() {
			if l.state != nil {
				l.state.Assigned(selectors, breaks)
				if len(l.state.Writers) > 0 {
					rec.changed = with(rec.changed, l)
				}
			} else if !l.isKilled && l == ownLife() {
				l.tracker.Assigned(selectors, breaks)
			}
		}
	})
}

// Leaving is called before each return of a method that may be a handler.
func (Calls) Leaving(method string) {
	record(func() {
		if l := ownLife(); l != nil && l.state != nil {
			l.state.Leaving(method)
		}
	})
}

// writtenLives has those that the running goroutine may have written to. A timer's goroutine does not know its life.
func writtenLives() []*life {
	if l := ownLife(); l != nil {
		return rec.lives[l.id-1 : l.id]
	}
	return rec.living
}

func (l *life) observeAtUnlock() {
	s := l.state
	if s.IsInJob(goroutine()) || l.isBeingChangedByOthers() {
		return
	}
	if !s.Refresh() {
		l.forgetChanges()
	} else if !s.IsOnlyCut() {
		l.reportState(here())
	}
	l.reportFields()
}

// observeBeforeMessage comes before each call, each reply, and each message on applyCh.
func (l *life) observeBeforeMessage(at *place) {
	observeFinishedJobs()
	switch {
	case l.state == nil || !l.state.Refresh():
	case l.isBeingChangedByOthers():
		l.openGap()
	default:
		l.reportState(at)
		l.reportFields()
	}
}

// observeFinishedJobs reports what other goroutines have changed without a lock, and fills the gaps that are overdue.
func observeFinishedJobs() {
	for nth := len(rec.changed) - 1; nth >= 0; nth-- {
		if l := rec.changed[nth]; !slices.Contains(l.state.Writers, goroutine()) && !l.isBeingChangedByOthers() {
			l.observeNow()
		}
	}
	for len(rec.gaps) > 0 && now() > rec.gaps[0].at+longestGap {
		rec.gaps[0].life.observeNow()
	}
}

func (l *life) observeNow() {
	if l.state.Refresh() {
		l.reportState(nil)
		l.reportFields()
	} else {
		l.forgetChanges()
	}
}
