//go:build go1.21

package playground

import (
	"fmt"
	"reflect"
	"strconv"

	pb "library/pb"
	raft "library/raft"
)

// The calls of TinyKV's package raft. Where the course's skeleton has the application, in kv/raftstore, we do the same.

const (
	library               = "tinykv"
	firstIndex, firstTerm = 5, 5

	forwardsProposals, compactsByCommand, reportsSnapshots = false, true, false

	typeField, entriesField, snapshotField = "MsgType", "RaftLog.entries", "RaftLog.pendingSnapshot"
)

type libraryEntry = pb.Entry

type rawNode struct {
	*raft.RawNode
	handled raft.Ready
	// The course's tests read RaftLog.committed, so every solution has it.
	log       *raft.RaftLog
	committed reflect.Value
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}

// implementedPart starts as the store does. A solution that ends with 2A need not cope with that, so it gets a second
// try, which starts as the tests of 2A do.
func implementedPart() string {
	defer func(was bool) { settings.startsEmpty = was }(settings.startsEmpty)
	if part, panics := probe(false); part > "2A" && !panics {
		return part
	}
	part, _ := probe(true)
	return part
}

// probe tries a snapshot and a change of members on a node of its own. A panic shows that there is code.
func probe(startsEmpty bool) (part string, panics bool) {
	settings.startsEmpty = startsEmpty
	found()
	reacts := func(try func(r *rawNode) bool) (does bool) {
		defer func() {
			if recover() != nil {
				does, panics = true, true
			}
		}()
		return try(newRawNode(1, firstDisk(1)))
	}
	exists := reacts(func(r *rawNode) bool { return r.RawNode != nil && r.Raft != nil && r.Raft.RaftLog != nil })
	takesSnapshots := func(r *rawNode) bool {
		about := &pb.SnapshotMetadata{Index: 9, Term: 6, ConfState: &pb.ConfState{Nodes: history[0].voters.ids()}}
		_ = r.Step(pb.Message{MsgType: pb.MessageType_MsgHeartbeat, From: 2, To: 1, Term: 6})
		_ = r.Step(pb.Message{MsgType: pb.MessageType_MsgSnapshot, From: 2, To: 1, Term: 6, Snapshot: &pb.Snapshot{Metadata: about}})
		rd, _ := r.ready()
		return rd.snapshot.index > 0
	}
	addsNodes := func(r *rawNode) bool {
		return setOf(r.ApplyConfChange(pb.ConfChange{ChangeType: pb.ConfChangeType_AddNode, NodeId: 9}).Nodes...).has(9)
	}
	switch {
	case !exists || !reacts(func(r *rawNode) bool { return r.Campaign() == nil && r.HasReady() }):
		part = ""
	case !reacts(takesSnapshots):
		part = "2A"
	case !reacts(addsNodes):
		part = "2C"
	default:
		part = "3A"
	}
	return part, panics
}

// delivers follows the store. It creates a peer only for a heartbeat or a request for a vote, and drops a snapshot
// whose members lack the receiver.
func delivers(m *message, hasPeer bool) bool {
	if !hasPeer {
		return m.kind == ofHeartbeat || m.kind == ofVote
	}
	return m.kind != ofSnapshot || m.members.has(m.to)
}

func newRawNode(id uint64, d *disk) *rawNode {
	config := &raft.Config{ID: id, ElectionTick: 10, HeartbeatTick: 2, Storage: storage{d}, Applied: d.applied}
	if settings.startsEmpty {
		raft.PlaygroundSetPeers(config, d.machine.voters.ids())
	}
	own, err := raft.NewRawNode(config)
	must(err)
	return &rawNode{RawNode: own}
}

func (r *rawNode) tick()                        { r.Tick() }
func (r *rawNode) propose(command string) error { return r.Propose([]byte(command)) }
func (r *rawNode) transfer(to uint64)           { r.TransferLeader(to) }
func (r *rawNode) advance()                     { r.Advance(r.handled) }
func (r *rawNode) read(string)                  {}
func (r *rawNode) reportSnapshot(uint64, bool)  {}

// lastIndex shows entries that were removed in memory. The disk keeps them until others take their place.
func (r *rawNode) lastIndex(d *disk) uint64 {
	return min(max(r.Raft.RaftLog.LastIndex(), d.base.index), d.last())
}

func (r *rawNode) step(wire []byte) {
	var m pb.Message
	must(m.Unmarshal(wire))
	_ = r.Step(m)
}

func (r *rawNode) status() status {
	own, role := r.Raft, "candidate"
	switch own.State {
	case raft.StateLeader:
		role = leader
	case raft.StateFollower:
		role = "follower"
	}
	if r.log != own.RaftLog {
		withoutDraws(r.findCommitted)
	}
	return status{hardState{own.Term, own.Vote, numberIn(r.committed)}, role, own.Lead}
}

func (r *rawNode) findCommitted() {
	r.log, r.committed = r.Raft.RaftLog, field(reflect.ValueOf(r.Raft.RaftLog), "committed")
}

// match does without GetProgress, which is empty until the role has changed.
func (r *rawNode) match(id uint64) (uint64, bool) {
	all := field(reflect.ValueOf(r.Raft), "Prs")
	if all.Kind() != reflect.Map || all.Type().Key() != reflect.TypeOf(id) {
		return 0, false
	}
	match := field(all.MapIndex(reflect.ValueOf(id)), "Match")
	return numberIn(match), match.IsValid()
}

func (r *rawNode) progress() map[uint64]string {
	texts := map[uint64]string{}
	for id, own := range r.GetProgress() {
		texts[id] = fmt.Sprintf("Match=%d Next=%d", own.Match, own.Next)
	}
	return texts
}

// proposeChange waits for the last change, since many solutions leave that to their store. The context stands for the
// region's epoch.
func (r *rawNode) proposeChange(c change, d *disk) {
	for _, e := range d.log {
		if e.isChange && e.index > d.applied {
			return
		}
	}
	own := pb.ConfChange{ChangeType: pb.ConfChangeType_AddNode, Context: strconv.AppendUint(nil, d.machine.version, 10)}
	if c.removed != 0 {
		own.ChangeType = pb.ConfChangeType_RemoveNode
	}
	if ids := (c.voters | c.removed).ids(); len(ids) == 1 {
		own.NodeId = ids[0]
		_ = r.ProposeConfChange(own)
	}
}

func changeIn(e pb.Entry) (own pb.ConfChange, c change) {
	must(own.Unmarshal(e.Data))
	if own.ChangeType == pb.ConfChangeType_RemoveNode {
		return own, change{removed: setOf(own.NodeId)}
	}
	return own, change{voters: setOf(own.NodeId)}
}

// applyChange skips a change with a stale epoch, and one that changes nothing.
func (r *rawNode) applyChange(e entry, before machine) (machine, bool) {
	own, c := changeIn(e.own)
	voters := (before.voters | c.voters) &^ c.removed
	if number(string(own.Context)) != before.version || !before.allows(c) || voters == before.voters {
		return before, false
	}
	r.ApplyConfChange(own)
	return machine{voters: voters}, true
}

func entryOf(own pb.Entry) entry {
	e := entry{index: own.Index, term: own.Term, text: string(own.Data), own: own}
	if e.isChange = own.EntryType == pb.EntryType_EntryConfChange; e.isChange {
		_, c := changeIn(own)
		e.text = c.String()
	}
	return e
}

var kinds = map[pb.MessageType]string{
	pb.MessageType_MsgRequestVote: ofVote, pb.MessageType_MsgRequestVoteResponse: ofVoteResponse,
	pb.MessageType_MsgAppend: ofAppend, pb.MessageType_MsgAppendResponse: ofAppendResponse,
	pb.MessageType_MsgHeartbeat: ofHeartbeat, pb.MessageType_MsgSnapshot: ofSnapshot,
}

func nameOfType(value reflect.Value) string {
	if !value.CanInt() {
		return ""
	}
	return pb.MessageType(value.Int()).String()
}

func messageOf(own *pb.Message) message {
	wire, err := own.Marshal()
	must(err)
	m := message{
		name: own.MsgType.String(), kind: kinds[own.MsgType], to: own.To, term: own.Term, index: own.Index,
		rejects: own.Reject, wire: wire, own: own,
	}
	if count := len(own.Entries); m.kind == "" {
		m.kind = ofOther
	} else if count > 0 && own.Entries[count-1] != nil {
		last := entryOf(*own.Entries[count-1])
		m.index, m.command, m.hasEntries = last.index, last.text, true
	}
	if snapshot := own.Snapshot; snapshot != nil && snapshot.Metadata != nil {
		m.members = machineAt(snapshot.Metadata.Index).voters
	}
	return m
}

func (r *rawNode) ready() (rd ready, exists bool) {
	if !r.HasReady() {
		return rd, false
	}
	own := r.Ready()
	r.handled, rd.hard = own, hardState{own.HardState.Term, own.HardState.Vote, own.HardState.Commit}
	if about := own.Snapshot.Metadata; about != nil {
		rd.snapshot = entry{index: about.Index, term: about.Term}
	}
	for _, e := range own.Entries {
		rd.entries = append(rd.entries, entryOf(e))
	}
	for _, e := range own.CommittedEntries {
		rd.committed = append(rd.committed, entryOf(e))
	}
	for nth := range own.Messages {
		rd.messages = append(rd.messages, messageOf(&own.Messages[nth]))
	}
	return rd, true
}

// A storage answers as PeerStorage does. Its errors have the same words, since solutions match them. After an empty
// start it answers as MemoryStorage, which is all that part 2A knows.
type storage struct{ *disk }

func (s storage) InitialState() (pb.HardState, pb.ConfState, error) {
	hard := pb.HardState{Term: s.hard.term, Vote: s.hard.vote, Commit: s.hard.commit}
	if settings.startsEmpty {
		return hard, pb.ConfState{}, nil
	}
	return hard, pb.ConfState{Nodes: s.machine.voters.ids()}, nil
}

func (s storage) FirstIndex() (uint64, error) { return s.base.index + 1, nil }
func (s storage) LastIndex() (uint64, error)  { return s.last(), nil }

func (s storage) checkRange(low, high uint64) error {
	switch {
	case low > high:
		return fmt.Errorf("low %d is greater than high %d", low, high)
	case low <= s.base.index:
		return raft.ErrCompacted
	case high > s.last()+1 && settings.startsEmpty:
		return raft.ErrUnavailable
	case high > s.last()+1:
		return fmt.Errorf("entries' high %d is out of bound, lastIndex %d", high, s.last())
	}
	return nil
}

func (s storage) Term(index uint64) (uint64, error) {
	if err := s.checkRange(index, index+1); err != nil && index != s.base.index {
		return 0, err
	}
	return s.termAt(index), nil
}

func (s storage) Entries(low, high uint64) ([]pb.Entry, error) {
	if err := s.checkRange(low, high); err != nil || low == high {
		return nil, err
	}
	entries := make([]pb.Entry, 0, high-low)
	for _, e := range s.between(low, high) {
		entries = append(entries, e.own)
	}
	return entries, nil
}

func (s storage) Snapshot() (pb.Snapshot, error) {
	last, exists := s.snapshot()
	if !exists {
		return pb.Snapshot{}, raft.ErrSnapshotTemporarilyUnavailable
	}
	members := &pb.ConfState{Nodes: s.machine.voters.ids()}
	about := &pb.SnapshotMetadata{Index: last.index, Term: last.term, ConfState: members}
	return pb.Snapshot{Data: []byte("state"), Metadata: about}, nil
}
