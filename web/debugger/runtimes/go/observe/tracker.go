//go:build go1.21

package observe

import (
	"reflect"

	"playground/host"
)

// A Driver connects a Peer to the search or to a recorded test. The driver also decides when the state is reported: the
// search may hold a message back for that, but recording must not change a run.
//
// C identifies a command. Its zero value stands for an entry without one.
type Driver[C comparable] interface {
	// Goroutine is the id of the running goroutine.
	Goroutine() uint64
	// HoldsLock says whether a goroutine holds one of the Raft's locks.
	HoldsLock(goroutine uint64) bool
	// PlaceAbove is the place of the running goroutine, with its innermost line that many lines further up.
	PlaceAbove(breaks int) *SourceLocation
	// CommandIn takes an item of the log, and the interface in it, which may be invalid.
	CommandIn(item, held reflect.Value) C
	// NameOf names the command in a slot for a report: "v12", or "" for none.
	NameOf(slot int, entry Entry[C]) string
	// CountWork gets the cost of reading the log, in rounds of a loop.
	CountWork(rounds int)
	// BeginReport and EndReport write one Report of crate/programs/src/protocols/mit/report.rs.
	BeginReport(kind string) host.Object
	EndReport(report host.Object)
}

// A Peer tracks the state of one result of Make: as it was last read, and as it was last reported.
type Peer[C comparable] struct {
	Layout
	Shown   ShownFields
	Values  [Scalars]int
	Entries []Entry[C]
	// How many entries are as they were last reported.
	Unchanged int
	// How often a scalar or the log has changed, how often the term or the role, and how often the log has lost entries.
	Changes, RoleChanges, Cuts int

	driver      Driver[C]
	peerIndexes []peerIndex
	log         logCopy[C]
	reported    struct {
		values      [Scalars]int
		length, end int
	}
	hasNewSnapshot bool
	// Whether the term, the vote or the log has changed since the last save.
	hasUnsavedChange bool
	// By the id of each place.
	isPlaceReported []bool
	handlerCalls    []*HandlerCall
	blamed
	origins
}

// NewPeer is called before Make.
func NewPeer[C comparable](driver Driver[C]) *Peer[C] {
	return &Peer[C]{driver: driver, origins: newOrigins()}
}

// Watch takes the result of Make, and reads its variables. FindLayout explains chosen.
func (p *Peer[C]) Watch(raft reflect.Value, peers int, chosen map[string]string) {
	p.Layout = FindLayout(raft, chosen)
	p.peerIndexes, p.Shown = findPeerIndexes(p.Root, peers), findShownFields(p.Root)
	for _, missing := range p.Missing {
		p.report("noField", "meaning", missing.Meaning, "name", missing.Name)
	}
	p.report("variables", p.Names()...)
	p.Refresh()
}

// IsWatching is false until Make has returned.
func (p *Peer[C]) IsWatching() bool { return p.Root.IsValid() }

// Refresh reads the variables, and returns whether they have changed since the last report.
func (p *Peer[C]) Refresh() bool {
	if !p.IsWatching() {
		return false
	}
	for nth := range p.Scalars {
		if p.refreshScalar(nth) {
			p.lines[nth] = nil
		}
	}
	p.refreshLog()
	last := &p.reported
	return p.Values != last.values || p.hasNewSnapshot || p.Unchanged < max(last.length, len(p.Entries)) ||
		p.End.IntegerIn(p.Root) != last.end
}

func (p *Peer[C]) refreshScalar(nth int) (hasChanged bool) {
	value := p.Scalars[nth].IntegerIn(p.Root)
	if value == p.Values[nth] {
		return false
	}
	p.Values[nth] = value
	p.Changes++
	if nth == Term || nth == Role {
		p.RoleChanges++
	}
	if nth == Term || nth == Vote {
		p.hasUnsavedChange = true
	}
	return true
}

// IsSafeBeforeSave says whether the variables fit together before their save. A Raft can restart from the term, vote and
// log that it saves. But a cut log may need the snapshot of this save, and the commit index is not saved.
func (p *Peer[C]) IsSafeBeforeSave() bool {
	return p.Unchanged == p.reported.length && p.Values[Commit] == p.reported.values[Commit]
}

// Saved is called after each save. It returns whether the saved state has unreported changes.
func (p *Peer[C]) Saved(hasNewSnapshot bool) (isUnreported bool) {
	if !p.IsWatching() {
		return false
	}
	p.hasNewSnapshot = p.hasNewSnapshot || hasNewSnapshot
	isUnreported = p.Refresh()
	p.log.uncut, p.hasUnsavedChange = nil, false
	p.noteSaveDuringInstall()
	return isUnreported
}

// ReportState reports the variables as they were last read. It takes the Number of a place.
func (p *Peer[C]) ReportState(place int) {
	p.reportObeying()
	if p.log.isMisread {
		p.report("misread")
	}
	added := []byte{'['}
	for slot := p.Unchanged; slot < len(p.Entries); slot++ {
		if slot > p.Unchanged {
			added = append(added, ',')
		}
		added = host.AppendValue(append(added, '['), p.Entries[slot].Term)
		added = host.AppendText(append(added, ','), p.driver.NameOf(slot, p.Entries[slot]))
		added = append(added, ']')
	}
	added = append(added, ']')
	lines := []byte{'['}
	for _, line := range p.lines {
		lines = append(host.AppendValue(lines, p.Number(line)), ',')
	}
	lines[len(lines)-1] = ']'

	p.reported.values, p.reported.length, p.reported.end = p.Values, len(p.Entries), p.End.IntegerIn(p.Root)
	p.report("state", "term", p.Values[Term], "role", p.Values[Role], "vote", p.Values[Vote],
		"commit", p.Values[Commit], "end", p.reported.end, "kept", p.Unchanged, "added", host.Raw(added),
		"place", place, "lines", host.Raw(lines), "isSaved", !p.hasUnsavedChange)
	p.Unchanged, p.hasNewSnapshot, p.log.uncut = len(p.Entries), false, nil
	p.ForgetBlame()
}

func (p *Peer[C]) report(kind string, keysAndValues ...any) {
	p.driver.EndReport(p.driver.BeginReport(kind).With(keysAndValues...))
}
