//go:build go1.21

package playground

import (
	"fmt"
	"path"
	"reflect"
	"runtime"
	"slices"
	"strings"

	raft "library/raft"

	"playground/host"
)

// This file finds the line behind each change and message, and what the page shows of a node. It reads private fields
// by reflection, so a Raft that has renamed one only loses those lines.

// Each line is a SourceLocation in JSON, or empty.
type lines struct {
	term, role, vote, commit, snapshot, applied, read, transferee string
	// The lines that have shortened the log, written to it, and replaced a vote.
	cut, written, unvoted string
}

type sentAt struct {
	name  string
	to    uint64
	place string
}

type trace struct {
	lines       lines
	sent        []sentAt
	isAdvancing bool
	// The first assignment in a follower's Tick counts toward its election timeout, and is reported once.
	isTicking, hasReportedTick bool
	// The Raft's fields, and what they held at the last assignment.
	outboxes                                  []reflect.Value
	entries, snapshot, readStates, transferee reflect.Value
	lastStatus                                status
	lastEntry, lastTransferee                 uint64
	outboxSizes                               [2]int
	lastMatches                               [maxIDs]uint64
	shown                                     string
}

// field follows names such as "raft.raftLog" through pointers, in any case. The result is invalid if one is missing.
func field(value reflect.Value, names string) reflect.Value {
	for _, name := range strings.Split(names, ".") {
		if value = reflect.Indirect(value); value.Kind() != reflect.Struct {
			return reflect.Value{}
		}
		value = value.FieldByNameFunc(func(own string) bool { return strings.EqualFold(own, name) })
	}
	return value
}

func numberIn(value reflect.Value) uint64 {
	if value = reflect.Indirect(value); value.CanUint() {
		return value.Uint()
	}
	return 0
}

func lengthOf(value reflect.Value) int {
	if value.Kind() != reflect.Slice {
		return 0
	}
	return value.Len()
}

func (n *node) watch() {
	own := field(reflect.ValueOf(n.raft.RawNode), "raft")
	n.outboxes = []reflect.Value{field(own, "msgs"), field(own, "msgsAfterAppend")}
	n.entries, n.snapshot = field(own, entriesField), field(own, snapshotField)
	n.readStates, n.transferee = field(own, "readStates"), field(own, "leadTransferee")
	n.lastStatus, n.lastEntry = n.raft.status(), n.lastEntryInMemory()
}

func (n *node) lastEntryInMemory() uint64 {
	if count := lengthOf(n.entries); count > 0 {
		return numberIn(field(n.entries.Index(count-1), "Index"))
	}
	return 0
}

// assigned runs after each assignment to these fields, such as ".RaftLog.committed.".
func assigned(fields string, breaks int) {
	n, known := current, ""
	here := func() string {
		if known == "" {
			known = place(breaks)
		}
		return known
	}
	names := func(name string) bool { return strings.HasSuffix(fields, "."+name+".") }
	if n == nil {
		return
	} else if n.raft == nil {
		// The constructor's last word on the vote may be to forget it.
		if names("Vote") {
			n.lines.unvoted = here()
		}
		return
	}
	note := func(line *string, hasChanged bool) {
		if hasChanged {
			*line = here()
		}
	}
	before, now, last := n.lastStatus, n.raft.status(), n.lastEntryInMemory()
	if n.isTicking && !n.hasReportedTick && before.role != leader {
		n.hasReportedTick = true
		host.Begin("ticks").JSON("place", here()).End()
	}
	note(&n.lines.term, now.term != before.term)
	note(&n.lines.role, now.role != before.role)
	note(&n.lines.vote, now.vote != before.vote)
	note(&n.lines.unvoted, now.vote != before.vote && before.vote != 0)
	note(&n.lines.commit, now.commit != before.commit)
	note(&n.lines.cut, last < n.lastEntry && !n.isAdvancing)
	note(&n.lines.written, names("entries") && !n.isAdvancing)
	note(&n.lines.snapshot, (names("snapshot") || names("pendingSnapshot")) && n.snapshot.IsValid() && !n.snapshot.IsZero())
	note(&n.lines.applied, names("applied") || names("applying"))
	note(&n.lines.read, names("readStates") && lengthOf(n.readStates) > 0)
	n.lastStatus, n.lastEntry = now, last
	if to := numberIn(n.transferee); to != n.lastTransferee {
		n.lastTransferee, n.lines.transferee = to, here()
	}
	for nth, outbox := range n.outboxes {
		for size := lengthOf(outbox); n.outboxSizes[nth] < size; n.outboxSizes[nth]++ {
			m := outbox.Index(n.outboxSizes[nth])
			n.sent = append(n.sent, sentAt{nameOfType(field(m, typeField)), numberIn(field(m, "To")), here()})
		}
		n.outboxSizes[nth] = lengthOf(outbox)
	}
	if strings.Contains(fields, ".Match.") || strings.Contains(fields, ".Prs.") {
		for id := uint64(1); id < maxIDs; id++ {
			if match, isKnown := n.raft.match(id); isKnown && match != n.lastMatches[id] {
				n.lastMatches[id] = match
				host.Begin("matches").Number("follower", id).Number("index", match).JSON("place", here()).End()
			}
		}
	}
}

// placeOfMessage also forgets the messages that a node has sent to itself.
func (n *node) placeOfMessage(m *message) string {
	n.sent = slices.DeleteFunc(n.sent, func(one sentAt) bool { return one.to == n.id })
	nth := slices.IndexFunc(n.sent, func(one sentAt) bool { return one.name == m.name && one.to == m.to })
	if nth < 0 {
		return ""
	}
	place := n.sent[nth].place
	n.sent = slices.Delete(n.sent, nth, nth+1)
	return place
}

func (n *node) takeLines() string {
	if !settings.traces {
		return ""
	}
	l := n.lines
	n.lines = lines{applied: l.applied, read: l.read, transferee: l.transferee}
	all := host.NewObject().JSON("term", l.term).JSON("role", l.role).JSON("vote", l.vote).JSON("commit", l.commit)
	return all.JSON("cut", l.cut).JSON("written", l.written).JSON("snapshot", l.snapshot).JSON("unvoted", l.unvoted).Closed()
}

// show reports the variables of a node, if they have changed.
func (n *node) show() {
	if n.raft == nil {
		return
	}
	now, d, progress := n.raft.status(), n.disk, host.NewObject()
	fields := host.NewObject().Text("Term", fmt.Sprint(now.term)).Text("Vote", fmt.Sprint(now.vote))
	fields = fields.Text("Lead", fmt.Sprint(now.lead)).Text("Commit", fmt.Sprint(now.commit))
	fields = fields.Text("Applied", fmt.Sprint(d.applied)).Text("FirstIndex", fmt.Sprint(d.base.index+1))
	fields = fields.Text("LastIndex", fmt.Sprint(d.last())).Text("Voters", fmt.Sprint(d.machine.voters.ids()))
	if forwardsProposals {
		fields = fields.Text("VotersOutgoing", fmt.Sprint(d.machine.outgoing.ids()))
		fields = fields.Text("Learners", fmt.Sprint(d.machine.learners.ids()))
	}
	transferee := numberIn(n.transferee)
	fields = fields.Text("leadTransferee", fmt.Sprint(transferee))
	if now.role == leader {
		all := n.raft.progress()
		for id := uint64(1); id < maxIDs; id++ {
			if text, has := all[id]; has {
				progress = progress.Text(fmt.Sprint(id), text)
			}
		}
	}
	if shown := string(fields) + string(progress); shown != n.shown {
		n.shown = shown
		report := host.Begin("shows").JSON("fields", fields.Closed()).JSON("progress", progress.Closed())
		if transferee != 0 {
			report = report.Number("transferee", transferee).JSON("place", n.lines.transferee)
		}
		report.End()
	}
}

type stack [20]uintptr

var places = map[stack]string{}

var raftPackage = reflect.TypeOf((*raft.RawNode)(nil)).Elem().PkgPath()

// place is the Raft's own lines on the stack. The innermost is `breaks` lines further up.
func place(breaks int) string {
	var callers stack
	runtime.Callers(3, callers[:])
	if known, is := places[callers]; is {
		return known
	}
	var own []host.Object
	for frames, more := runtime.CallersFrames(callers[:]), true; more; {
		var frame runtime.Frame
		frame, more = frames.Next()
		name, isOwn := strings.CutPrefix(frame.Function, raftPackage+".")
		if _, method, is := strings.Cut(name, ")."); is {
			name = method
		}
		if file := path.Base(frame.File); isOwn && !strings.HasPrefix(file, "playground_") {
			// All messages pass through send, so its caller says more.
			if name != "send" || own != nil {
				own = append(own, host.NewObject().Text("file", file).Number("line", uint64(frame.Line-breaks)).Text("function", name))
			}
			breaks = 0
		}
	}
	if own != nil {
		var above []string
		for _, caller := range own[1:] {
			above = append(above, caller.Closed())
		}
		places[callers] = own[0].JSON("callers", host.List(above)).Closed()
	}
	return places[callers]
}

var isWatching bool

func watchRaft() {
	if settings.traces {
		raft.PlaygroundAssigned = func(fields string, breaks int) {
			// Reading the status runs the Raft's code, which has assignments of its own.
			if !isWatching {
				isWatching = true
				withoutDraws(func() { assigned(fields, breaks) })
				isWatching = false
			}
		}
	}
	raft.PlaygroundSpins = func() {
		host.Begin("spins").JSON("place", place(0)).End()
		spins = true
		panic("the loop never ends")
	}
}

// Whether a loop of the Raft has gone round millions of times in this step.
var spins bool

func resetLoops() { raft.PlaygroundRounds = 0 }

// endLoop ends a node whose loop never ends. Any other panic goes on, and the host reads its stack.
func endLoop() {
	if spins && current != nil {
		spins, _ = false, recover()
		current.end()
	}
}
