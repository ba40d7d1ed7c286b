//go:build go1.21

package observe

import (
	"reflect"
	"slices"
	"strings"
)

// This file finds the line at which the handler of a vote request sets a time or a timer. That accuses nobody: it only
// gives the core a line to mark if denied votes postpone elections.

type timers struct {
	timeFields []Field
	// The last such assignment of each open handler.
	timeAssignments []timeAssignment
}

type timeAssignment struct {
	goroutine uint64
	at        *SourceLocation
}

func findTimeFields(root reflect.Value) (found []Field) {
	for _, one := range FieldsOf(root) {
		of := one.kind
		if of.Kind() == reflect.Pointer {
			of = of.Elem()
		}
		if of.PkgPath() == "time" && (of.Name() == "Time" || of.Name() == "Timer") {
			found = append(found, one)
		}
	}
	return found
}

func (p *Peer[C]) noteTimeAssigned(selectors string, breaks int) {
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

// takeTimeAssignment returns nil unless the running goroutine has made one.
func (p *Peer[C]) takeTimeAssignment() *SourceLocation {
	for nth, one := range p.timeAssignments {
		if one.goroutine == p.driver.Goroutine() {
			p.timeAssignments = slices.Delete(p.timeAssignments, nth, nth+1)
			return one.at
		}
	}
	return nil
}
