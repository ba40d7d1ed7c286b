//go:build go1.21

package observe

import "slices"

// This file finds the line and the goroutine behind each change, and the line behind each reply.

// Nobody is no goroutine's id.
const Nobody = 0

// What is known about the changes since the last report.
type blamed struct {
	// The assignments that have changed each scalar, have cut the log, and have added to it.
	lines [Scalars + 2]*SourceLocation
	// The goroutines that have made them, and those of them that made one without a lock.
	Writers, unlockedWriters []uint64
	// The goroutine of the last assignment, and of the last one to the log or the commit index.
	LastWriter, logWriter uint64
}

const cutLine, addLine = Scalars, Scalars + 1

func (b *blamed) ForgetBlame() {
	*b = blamed{Writers: b.Writers[:0], unlockedWriters: b.unlockedWriters[:0]}
}

// IsInJob says whether a goroutine has made unreported changes without a lock. An event loop may take a lock for a detail
// in the middle of a job, and releasing that lock does not end the job's changes.
func (b *blamed) IsInJob(goroutine uint64) bool { return slices.Contains(b.unlockedWriters, goroutine) }

// Assigned is called after each assignment to a field, with the names on its left: ".term.votedFor.", or "*" for any.
// The statement begins that many line breaks above the call.
func (p *Peer[C]) Assigned(selectors string, breaks int) {
	if !p.IsWatching() {
		p.noteAssignmentInMake(selectors, breaks)
		return
	}
	changed := make([]int, 0, len(p.lines))
	for nth := range p.Scalars {
		if p.Scalars[nth].IsAmong(selectors) && p.refreshScalar(nth) {
			changed = append(changed, nth)
		}
	}
	if p.isLogAmong(selectors) {
		length := len(p.Entries)
		hasCut, hasAdded := p.refreshLog()
		// After a cut, many Rafts fill in their dummy entry. That line removes nothing.
		if hasCut && (len(p.Entries) != length || p.lines[cutLine] == nil) {
			changed = append(changed, cutLine)
		}
		if hasAdded {
			changed = append(changed, addLine)
		}
	}
	if len(changed) > 0 {
		p.blame(changed, p.driver.PlaceAbove(breaks))
	}
	for nth := range p.peerIndexes {
		if index := &p.peerIndexes[nth]; index.isAmong(selectors) {
			p.reportPeerIndex(index, breaks)
		}
	}
}

// Tracks says whether Assigned has anything to do for these names.
func (p *Peer[C]) Tracks(selectors string) bool {
	for nth := range p.Scalars {
		if p.Scalars[nth].IsAmong(selectors) {
			return true
		}
	}
	for nth := range p.peerIndexes {
		if p.peerIndexes[nth].isAmong(selectors) {
			return true
		}
	}
	return p.isLogAmong(selectors)
}

func (p *Peer[C]) blame(changed []int, at *SourceLocation) {
	self := p.driver.Goroutine()
	for _, line := range changed {
		p.lines[line] = at
		if line >= Commit {
			p.logWriter = self
		}
	}
	p.LastWriter = self
	if !slices.Contains(p.Writers, self) {
		p.Writers = append(p.Writers, self)
	}
	if !p.driver.HoldsLock(self) && !p.IsInJob(self) {
		p.unlockedWriters = append(p.unlockedWriters, self)
	}
}

func (p *Peer[C]) reportPeerIndex(index *peerIndex, breaks int) {
	for peer := range index.values {
		if value, isNew := index.refresh(p.Root, peer); isNew {
			p.report("tracks", "index", index.meaning, "peer", peer, "value", value,
				"unreported", max(0, len(p.Entries)-p.reported.length), "place", p.Number(p.driver.PlaceAbove(breaks)))
		}
	}
}

// A HandlerCall is a call of an RPC handler that has not returned yet.
type HandlerCall struct {
	goroutine  uint64
	method     string
	returnedAt int
}

func (p *Peer[C]) BeginHandler(method string, firstLine *SourceLocation) *HandlerCall {
	call := &HandlerCall{p.driver.Goroutine(), method, p.Number(firstLine)}
	p.handlerCalls = append(p.handlerCalls, call)
	return call
}

// Leaving is called before each return of a method that may be a handler.
func (p *Peer[C]) Leaving(method string) {
	for _, open := range p.handlerCalls {
		if open.goroutine == p.driver.Goroutine() && open.method == method {
			open.returnedAt = p.Number(p.driver.PlaceAbove(0))
		}
	}
}

// EndHandler numbers the place of the return that the handler took. If it ran to its end, that is its first line.
func (p *Peer[C]) EndHandler(call *HandlerCall) int {
	nth := slices.Index(p.handlerCalls, call)
	p.handlerCalls = slices.Delete(p.handlerCalls, nth, nth+1)
	return call.returnedAt
}
