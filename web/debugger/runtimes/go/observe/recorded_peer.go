//go:build go1.21

package observe

import (
	"reflect"
	"slices"
	"strconv"
	"strings"

	"playground/host"
)

// A RecordedPeer also finds the lines that set lastApplied in Make, and those at which the handler of a vote request sets a
// time or a timer. They accuse nobody: the core only marks them if the run shows harm.
//
// The search does without these, because any further allocation there changes the runs that its seeds have had.
type RecordedPeer[C comparable] struct {
	*Peer[C]
	timeFields []Field
	// The last assignment to one of them in each open handler.
	timeAssignments []timeAssignment

	fieldWrites []fieldWrite
	timeWrites  []timeWrite
}

type timeAssignment struct {
	goroutine uint64
	at        *SourceLocation
}

func (p *RecordedPeer[C]) Watch(raft reflect.Value, peers int, chosen map[string]string) {
	p.Peer.Watch(raft, peers, chosen)

	for _, one := range FieldsOf(p.Root) {
		of := one.kind
		if of.Kind() == reflect.Pointer {
			of = of.Elem()
		}
		if of.PkgPath() == "time" && (of.Name() == "Time" || of.Name() == "Timer") {
			p.timeFields = append(p.timeFields, one)
		}
	}
	p.watchWrites()
}

// ReportAssignmentsInMake also lists those that name what may be lastApplied.
func (p *RecordedPeer[C]) ReportAssignmentsInMake() {
	item := func(name string, assignment assignmentInMake) string {
		return host.List([]string{strconv.Quote(name), strconv.Itoa(p.Number(assignment.at))})
	}

	var saved, applied []string
	for _, assignment := range p.assignmentsInMake {
		for _, meaning := range p.SavedIn(assignment.selectors) {
			saved = append(saved, item(meaning, assignment))
		}
		for _, field := range p.Shown.fields {
			if strings.Contains(assignment.selectors, field.Selector) && FitOf("lastApplied", field.Selector) >= Possible {
				applied = append(applied, item(field.Name, assignment))
			}
		}
	}

	p.assignmentsInMake = nil
	p.report("made", "assignments", host.Raw(host.List(saved)), "lastApplied", host.Raw(host.List(applied)))
}

func (p *RecordedPeer[C]) Assigned(selectors string, breaks int) {
	p.Peer.Assigned(selectors, breaks)
	p.noteWrites(selectors, breaks)

	isAssigned := func(field Field) bool { return strings.Contains(selectors, field.Selector) }
	if !slices.ContainsFunc(p.timeFields, isAssigned) {
		return
	}

	self := p.driver.Goroutine()
	handlesVote := func(open *HandlerCall) bool {
		return open.goroutine == self && strings.Contains(open.method, "Vote")
	}
	if !slices.ContainsFunc(p.handlerCalls, handlesVote) {
		return
	}

	p.takeTimeAssignment()
	p.timeAssignments = append(p.timeAssignments, timeAssignment{self, p.driver.PlaceAbove(breaks)})
}

// EndRequest comes right before the reply is reported.
func (p *RecordedPeer[C]) EndRequest() {
	p.Peer.EndRequest()
	if at := p.takeTimeAssignment(); at != nil {
		p.report("setsTime", "place", p.Number(at))
	}
}

// takeTimeAssignment returns nil unless the running goroutine has made one.
func (p *RecordedPeer[C]) takeTimeAssignment() *SourceLocation {
	for nth, one := range p.timeAssignments {
		if one.goroutine == p.driver.Goroutine() {
			p.timeAssignments = slices.Delete(p.timeAssignments, nth, nth+1)
			return one.at
		}
	}
	return nil
}
