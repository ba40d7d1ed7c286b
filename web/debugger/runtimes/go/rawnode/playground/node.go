//go:build go1.21

package playground

import (
	"slices"
	"strconv"
	"strings"

	"playground/host"
)

// What a message is for, whatever its library calls it.
const (
	ofVote, ofVoteResponse     = "vote", "voteResponse"
	ofAppend, ofAppendResponse = "append", "appendResponse"
	ofHeartbeat, ofSnapshot    = "heartbeat", "snapshot"
	ofOther                    = "other"
)

type message struct {
	name, kind     string
	from, to, term uint64
	// The message's own index, or that of its last entry.
	index   uint64
	rejects bool
	// That of its last entry.
	command    string
	hasEntries bool
	// The members in its snapshot.
	members set
	wire    []byte
	// Only while the message is in a Ready.
	own any
}

// All messages of the run. A datagram holds the number of one.
var messages []message

type status struct {
	hardState
	role string
	lead uint64
}

const leader = "leader"

type readState struct {
	context string
	index   uint64
}

type ready struct {
	// Zero if the Ready has none.
	hard               hardState
	snapshot           entry
	entries, committed []entry
	messages           []message
	reads              []readState
}

// A node lives from its start to its crash.
type node struct {
	id   uint64
	disk *disk
	// The number of the last message from each node.
	arrived [maxIDs]uint64
	// Nil before a new member gets its first message, and after its end.
	raft     *rawNode
	hasEnded bool

	seed, ticks, sinceTick uint64
	// How many inputs the next Ready is for, and the last of them if that was a message.
	inputs  int
	request *message
	// The receivers of snapshots that the Raft has not heard about yet.
	sentSnapshots  []uint64
	nextCompaction uint64

	reported    status
	lastInRaft  uint64
	hasReported bool
	trace
}

func (n *node) receive(words []string) {
	if n.sinceTick++; words[0] == "tick" {
		n.ticks, n.sinceTick = n.ticks+1, 0
	}
	reseed(n.seed + n.ticks<<20 + n.sinceTick)
	resetLoops()
	switch {
	case words[0] == "start":
		// A state machine that was only in memory begins again at the last snapshot.
		if d := n.disk; settings.replays {
			d.applied, d.machine = d.base.index, machineAt(d.base.index)
		}
		n.disk.prepared = 0
		if n.hasEnded = n.disk.machine.removed.has(n.id); !n.hasEnded && !n.disk.isBlank() {
			n.open()
		}
	case words[0] == "message":
		n.step(number(words[1]))
	case n.raft == nil:
		if words[0] == "propose" {
			n.refuse(words[1], "it is not a member")
		}
	case words[0] == "tick":
		n.tick()
	case words[0] == "propose":
		n.propose(words[1])
	case words[0] == "read":
		n.input(nil, func() { n.raft.read(words[1]) })
	default:
		n.obey(words)
	}
}

func (n *node) open() {
	host.Begin("opens").Number("applied", n.disk.applied).End()
	n.reportMembers()
	n.raft = newRawNode(n.id, n.disk)
	if settings.traces {
		withoutDraws(n.watch)
	}
	n.reportState(&ready{})
	host.Begin("opened").End()
	n.drain()
}

func (n *node) end() {
	n.raft, n.hasEnded = nil, true
	host.Begin("ends").End()
}

func (n *node) step(nth uint64) {
	m := messages[nth-1]
	if settings.inOrder && nth <= n.arrived[m.from] {
		return
	}
	n.arrived[m.from] = nth
	// Both etcd's transport and TinyKV's store turn away a member that they know to be removed.
	if n.hasEnded || n.disk.machine.removed.has(m.from) || !delivers(&m, n.raft != nil) {
		return
	}
	if n.raft == nil {
		n.open()
	}
	// A request for a vote gets a Ready of its own, which shows the term that the response is for.
	if m.kind == ofVote {
		n.drain()
	}
	n.input(&m, func() { n.raft.step(m.wire) })
}

func (n *node) tick() {
	for _, to := range n.sentSnapshots {
		// A sender can time out although its snapshot has arrived, and cannot know that the receiver has dropped it.
		n.input(nil, func() { n.raft.reportSnapshot(to, random()%2 == 0) })
		n.sentSnapshots = n.sentSnapshots[1:]
	}
	n.input(nil, func() {
		n.isTicking = true
		n.raft.tick()
		n.isTicking = false
	})
	if d := n.disk; settings.compactEvery > 0 && d.applied > d.base.index+settings.compactEvery && n.ticks >= n.nextCompaction {
		n.nextCompaction = n.ticks + 3
		n.compact()
	}
}

const compactCommand = "compact "

func (n *node) compact() {
	if !compactsByCommand {
		n.disk.compact(n.disk.applied)
	} else if n.raft != nil && n.raft.status().role == leader {
		command := compactCommand + strconv.FormatUint(n.disk.applied-1, 10)
		n.input(nil, func() { _ = n.raft.propose(command) })
	}
}

func (n *node) propose(command string) {
	if !forwardsProposals && n.raft.status().role != leader {
		n.refuse(command, "it does not lead")
		return
	}
	n.input(nil, func() {
		if err := n.raft.propose(command); err != nil {
			n.refuse(command, err.Error())
		}
	})
}

func (n *node) refuse(command, why string) {
	host.Begin("refused").Text("command", command).Text("why", why).End()
}

// obey carries out what an operator asks for.
func (n *node) obey(words []string) {
	if n.drain(); n.raft == nil {
		return
	}
	switch leads := n.raft.status().role == leader; {
	case words[0] == "compact":
		n.compact()
	case words[0] == "transfer" && leads:
		n.input(nil, func() { n.raft.transfer(number(words[1])) })
	case words[0] == "change" && leads:
		c := change{set(number(words[1])), set(number(words[2])), set(number(words[3]))}
		n.input(nil, func() { n.raft.proposeChange(c, n.disk) })
	}
}

// input makes one call. Its Ready is handled at once, or together with the next inputs.
func (n *node) input(request *message, call func()) {
	if n.raft == nil {
		return
	}
	call()
	n.inputs, n.request = n.inputs+1, request
	// The rules must see each leader, also one that steps down at its next input.
	now := n.raft.status()
	hasWon := now.role == leader && (n.reported.role != leader || n.reported.term != now.term)
	if !settings.batches || hasWon || request != nil && request.kind == ofVote || random()%3 == 0 {
		n.drain()
	}
}

// A Raft whose Advance forgets something may have a Ready for ever. The next input then gets its turn.
const maxReadies = 200

// drain saves, sends, applies and advances. No input reaches the Raft meanwhile.
func (n *node) drain() {
	request := n.request
	if n.inputs != 1 {
		request = nil
	}
	n.inputs, n.request = 0, nil
	for round, idle := 0, 0; n.raft != nil && round < maxReadies && idle < 2; round++ {
		rd, exists := n.raft.ready()
		applied := n.disk.applied
		if !n.save(&rd) || !exists {
			return
		}
		for _, m := range rd.messages {
			n.send(m, request)
		}
		for _, read := range rd.reads {
			host.Begin("read").Text("context", read.context).Number("index", read.index).JSON("place", n.lines.read).End()
		}
		for _, e := range rd.committed {
			if n.apply(e); n.raft == nil {
				return
			}
		}
		n.isAdvancing = true
		n.raft.advance()
		n.isAdvancing, request = false, nil
		if idle++; n.disk.applied > applied || len(rd.messages) > 0 {
			idle = 0
		}
	}
}

// save writes the snapshot, the entries and the HardState as one. It ends the node if they do not fit its disk.
func (n *node) save(rd *ready) bool {
	fits := true
	if rd.snapshot.index > 0 {
		n.disk.install(rd.snapshot)
		n.reportMembers()
	}
	rd.entries = slices.DeleteFunc(rd.entries, func(e entry) bool { return e.index <= n.disk.base.index })
	for _, e := range rd.entries {
		fits = fits && n.disk.append(e)
	}
	if rd.hard != (hardState{}) {
		n.disk.hard = rd.hard
	}
	if n.reportState(rd); !fits {
		n.end()
	}
	return fits
}

func (n *node) send(m message, request *message) {
	place := n.placeOfMessage(&m)
	if m.to == 0 || m.to >= maxIDs || n.disk.machine.removed.has(m.to) {
		return
	}
	if m.kind == ofSnapshot && reportsSnapshots {
		n.sentSnapshots = append(n.sentSnapshots, m.to)
	}
	report := host.Begin("sends").Number("number", uint64(len(messages)+1)).Number("to", m.to).Text("name", m.name)
	report = report.Text("kind", m.kind).Number("term", m.term).Number("index", m.index).JSON("place", place)
	if m.rejects {
		report = report.Flag("rejects", true)
	}
	if m.command != "" {
		report = report.Text("command", m.command)
	}
	if request != nil && request.from == m.to && (m.kind == ofVoteResponse || m.kind == ofAppendResponse) {
		asked := host.NewObject().Text("kind", request.kind).Number("term", request.term).Number("index", request.index)
		report = report.JSON("request", asked.Flag("hasEntries", request.hasEntries).Text("command", request.command).Closed())
	}
	if settings.traces {
		report = report.Text("body", bodyOf(m.own))
	}
	report.End()
	m.from, m.own = n.id, nil
	messages = append(messages, m)
}

func (n *node) apply(e entry) {
	d := n.disk
	host.Begin("applies").JSON("entry", e.json()).JSON("place", n.lines.applied).End()
	if e.index <= d.applied {
		return
	} else if e.index > d.applied+1 {
		n.end()
		return
	}
	if e.isChange {
		// ApplyConfChange may ask for a snapshot, whose index and members must agree. So both change after that call.
		if next, isApplied := n.raft.applyChange(e, d.machine); isApplied {
			next.removed, next.version = d.machine.removed|d.machine.members()&^next.members(), e.index
			if d.machine = next; e.index > history[len(history)-1].version {
				history = append(history, next)
			}
			n.reportMembers()
			n.reportState(&ready{})
		}
	}
	d.applied = e.index
	if index, is := strings.CutPrefix(e.text, compactCommand); is {
		d.compact(number(index))
	}
	if d.machine.removed.has(n.id) {
		n.end()
	}
}

func (e entry) json() string {
	return host.NewObject().Number("index", e.index).Number("term", e.term).Text("text", e.text).Closed()
}

func (n *node) reportMembers() {
	m := n.disk.machine
	report := host.Begin("members").Number("voters", uint64(m.voters)).Number("outgoing", uint64(m.outgoing))
	report.Number("learners", uint64(m.learners)).Number("removed", uint64(m.removed)).Number("version", m.version).End()
}

// reportState tells what the Raft has in memory and what was just saved, if any of it is new.
func (n *node) reportState(rd *ready) {
	now, last := n.raft.status(), n.raft.lastIndex(n.disk)
	isEmpty := rd.hard == hardState{} && rd.snapshot.index == 0 && len(rd.entries) == 0
	if n.hasReported && now == n.reported && last == n.lastInRaft && isEmpty {
		return
	}
	n.reported, n.lastInRaft, n.hasReported = now, last, true
	report := host.Begin("state").Number("term", now.term).Number("vote", now.vote).Number("commit", now.commit)
	report = report.Text("role", now.role).Number("last", last)
	if hard := rd.hard; hard != (hardState{}) {
		report = report.JSON("saved", host.NewObject().Number("term", hard.term).Number("vote", hard.vote).Number("commit", hard.commit).Closed())
	}
	if rd.snapshot.index > 0 {
		report = report.JSON("snapshot", rd.snapshot.json())
	}
	if len(rd.entries) > 0 {
		entries := make([]string, len(rd.entries))
		for nth, e := range rd.entries {
			entries[nth] = e.json()
		}
		report = report.JSON("entries", host.List(entries))
	}
	report.JSON("lines", n.takeLines()).End()
}
