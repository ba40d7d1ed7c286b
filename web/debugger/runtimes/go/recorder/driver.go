//go:build go1.21

package recorder

import (
	"reflect"
	"slices"

	"playground/host"
	"playground/observe"
)

// An entry's command is nil if it has none.
type entry = observe.Entry[*command]

// A state is the tracker of a running Raft, with what only the recorder keeps.
type state struct {
	observe.RecordedPeer[*command]
	locks []*lock
	// The name of each reported slot, which is nil for one without a command, and the index of the first slot.
	names []*name
	first int
}

// driver is the observe.Driver of one life.
type driver struct{ *life }

func (driver) Goroutine() uint64                        { return goroutine() }
func (d driver) HoldsLock(id uint64) bool               { return d.state.holdsLock(id) }
func (driver) PlaceAbove(breaks int) *place             { return above(breaks) }
func (driver) CommandIn(_, held reflect.Value) *command { return commandIn(held) }
func (d driver) BeginReport(kind string) host.Object    { return d.beginEarly(kind) }
func (d driver) EndReport(report host.Object)           { d.endEarly(report) }

// CountWork ignores the work, since recording must take no virtual time.
func (driver) CountWork(int) {}

func (d driver) NameOf(slot int, _ entry) string {
	if named := d.state.names[slot]; named != nil {
		return named.text
	}
	return ""
}

// reportState reports the variables as they were last read.
func (l *life) reportState(at *place) {
	s := l.state
	// Entries that look the same may be others once a snapshot has shifted the slots.
	if first := l.indexOfFirstSlot(); first != s.first {
		s.first, s.Unchanged = first, 0
	}
	s.names = s.names[:s.Unchanged]
	for slot := s.Unchanged; slot < len(s.Entries); slot++ {
		s.names = append(s.names, l.nameOfSlot(s.Entries[slot], s.first+slot))
	}
	s.ReportState(l.number(at))
	l.forgetChanges()
}

func (l *life) forgetChanges() {
	l.state.ForgetBlame()
	if nth := slices.Index(rec.changed, l); nth >= 0 {
		rec.changed = slices.Delete(rec.changed, nth, nth+1)
	}
	l.closeGap()
}

// reportFields reports the simple fields and the times that have changed.
func (l *life) reportFields() {
	if changes := l.state.Shown.Changes(); changes != "" {
		l.report("fields", "changes", changes, "place", observe.NoPlace, "places", l.state.PlacesOf(changes))
	}

	l.state.EachChangedTime(rec.startTime, func(name, text string, at *place) {
		l.report("time", "name", name, "text", text, "place", l.number(at))
	})
}
