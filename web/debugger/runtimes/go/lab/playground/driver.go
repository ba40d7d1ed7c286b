//go:build go1.21

package playground

import (
	"reflect"
	"strings"

	"playground/host"
	"playground/observe"
)

// Chosen has the fields that a person has pointed at, by their meaning. An empty name says that there is none.
var Chosen map[string]string

// commandIn finds one of the simulator's commands, such as "v12", in an entry.
func commandIn(value reflect.Value, depth int) string {
	if above.commandIn != nil {
		return above.commandIn(value)
	}
	switch value = observe.Dereferenced(value); value.Kind() {
	case reflect.String:
		if digits, is := strings.CutPrefix(value.String(), "v"); is && number(digits) > 0 {
			return value.String()
		}
	case reflect.Struct:
		for nth := 0; nth < value.NumField() && depth < 2; nth++ {
			if command := commandIn(value.Field(nth), depth+1); command != "" {
				return command
			}
		}
	}
	return ""
}

// watched tracks the Raft of this process.
var watched = observe.NewPeer[string](driver{})

// driver is the search's observe.Driver.
type driver struct{}

func (driver) Goroutine() uint64                                { return self().id }
func (driver) HoldsLock(id uint64) bool                         { return holdsLock(id) }
func (driver) PlaceAbove(breaks int) *observe.SourceLocation    { return here().place(breaks) }
func (driver) CommandIn(item, _ reflect.Value) string           { return commandIn(item, 0) }
func (driver) NameOf(_ int, entry observe.Entry[string]) string { return entry.Command }
func (driver) BeginReport(kind string) host.Object              { return host.Begin(kind) }

func (driver) EndReport(report host.Object) {
	reportsSinceCollection++
	report.End()
}

// CountWork matters for a loop that appends forever.
func (driver) CountWork(rounds int) { work += rounds }

// Assigning is called before an assignment through a pointer or a slice, which may change any field.
func Assigning() { watched.Refresh() }

// Assigned is called after each assignment to a field. observe.Peer.Assigned explains its arguments.
func Assigned(selectors string, breaks int) { watched.Assigned(selectors, breaks) }

// showFields reports the simple fields that have changed, for the page. Every run does that, and the host drops what nobody
// looks at: any difference in what a process allocates could change its run. atCaller says whether the Raft has called.
func showFields(atCaller bool) {
	changes := watched.Shown.Changes()
	if changes == "" {
		return
	}
	at := noPlace
	if atCaller {
		at = place()
	}
	reportsSinceCollection++
	host.Write(host.Fields, append(host.AppendObject([]byte(`{"fields":`), "changes", changes, "place", at), '}'))
}
