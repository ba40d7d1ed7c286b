//go:build go1.21

package observe

import (
	"reflect"
	"slices"
	"strconv"

	"playground/host"
)

// This file reports the lines behind a value that only turns out to be wrong later, such as after a restart.

type origins struct {
	// In the order in which each line last ran.
	assignmentsInMake []assignmentInMake
	// By the goroutine of their handler: the open calls of InstallSnapshot, and the open requests whose term was above
	// the Raft's when they arrived.
	installs map[uint64]*Install
	ahead    map[uint64]Request
}

func newOrigins() origins {
	return origins{installs: map[uint64]*Install{}, ahead: map[uint64]Request{}}
}

// An assignment that ran before Make returned, when we did not know the Raft's fields yet.
type assignmentInMake struct {
	selectors string
	at        *SourceLocation
}

// A Make with more lines than this that assign to fields is not followed further.
const maxAssignmentsInMake = 200

func (p *Peer[C]) noteAssignmentInMake(selectors string, breaks int) {
	if selectors == "*" || len(p.assignmentsInMake) >= maxAssignmentsInMake {
		return
	}
	latest := assignmentInMake{selectors, p.driver.PlaceAbove(breaks)}
	if nth := slices.Index(p.assignmentsInMake, latest); nth >= 0 {
		p.assignmentsInMake = slices.Delete(p.assignmentsInMake, nth, nth+1)
	}
	p.assignmentsInMake = append(p.assignmentsInMake, latest)
}

// ReportAssignmentsInMake lists those that name the term, the vote or the log. It follows the first state.
func (p *Peer[C]) ReportAssignmentsInMake() {
	var items []string
	for _, assignment := range p.assignmentsInMake {
		for _, meaning := range p.SavedIn(assignment.selectors) {
			items = append(items, host.List([]string{strconv.Quote(meaning), strconv.Itoa(p.Number(assignment.at))}))
		}
	}
	p.assignmentsInMake = nil
	p.report("made", "assignments", host.Raw(host.List(items)))
}

// An Install is a call of InstallSnapshot that has not returned yet.
type Install struct {
	// The last index that its snapshot covers, and whether that snapshot is on disk now.
	Index   func() int
	IsSaved func() bool

	hasSavedState bool
}

func (p *Peer[C]) BeginInstall(install *Install) { p.installs[p.driver.Goroutine()] = install }

func (p *Peer[C]) noteSaveDuringInstall() {
	open := p.installs[p.driver.Goroutine()]
	if open == nil || open.IsSaved() {
		return
	}
	// A handler saves a higher term before it looks at the snapshot.
	onlySavesTerm := p.Values[Term] != p.reported.values[Term] && p.logWriter == Nobody
	if !onlySavesTerm {
		open.hasSavedState = true
		p.report("unsaved", "snapshot", open.Index(), "hasSavedState", true, "place", p.Number(p.driver.PlaceAbove(0)))
	}
}

// EndInstall is called when any handler has returned.
func (p *Peer[C]) EndInstall(handler *SourceLocation) {
	open := p.installs[p.driver.Goroutine()]
	if open == nil {
		return
	}
	delete(p.installs, p.driver.Goroutine())
	if !open.hasSavedState && !open.IsSaved() {
		p.report("unsaved", "snapshot", open.Index(), "hasSavedState", false, "place", p.Number(handler))
	}
}

// A Request is an RPC that the running goroutine handles.
type Request struct {
	From    int
	Method  string
	Summary host.Raw
	Handler *SourceLocation

	term int
}

func (p *Peer[C]) BeginRequest(request Request, args reflect.Value) {
	if term, has := TermOfArgs(args); has && term > p.Values[Term] {
		request.term = term
		p.ahead[p.driver.Goroutine()] = request
	}
}

// EndRequest is called once the state behind the reply is reported.
func (p *Peer[C]) EndRequest() { delete(p.ahead, p.driver.Goroutine()) }

// reportObeying comes before a state in which a handler has changed the log or the commit index, and left the term below
// that of its request. The reply would come too late to explain what is wrong with that state.
func (p *Peer[C]) reportObeying() {
	if open, is := p.ahead[p.logWriter]; is && open.term > p.Values[Term] {
		p.report("obeys", "from", open.From, "method", open.Method, "args", open.Summary, "place", p.Number(open.Handler))
	}
}
