//go:build go1.21

package playground

import (
	"crypto/rand"
	"reflect"
	"strconv"
	"strings"

	pb "library/pb"
	raft "library/raft"
)

// The calls of etcd-io/raft. Its doc.go, and the comments on Ready, Node and Storage, state what an application must do.

const (
	library               = "etcd"
	firstIndex, firstTerm = 1, 1

	forwardsProposals, compactsByCommand, reportsSnapshots = true, false, true

	typeField, entriesField, snapshotField = "Type", "raftLog.unstable.entries", "raftLog.unstable.snapshot"
)

type rawNode struct {
	*raft.RawNode
	handled raft.Ready
}

// etcd draws its election timeouts from crypto/rand.
type seededReader struct{}

func (seededReader) Read(bytes []byte) (int, error) {
	for nth := range bytes {
		bytes[nth] = byte(random())
	}
	return len(bytes), nil
}

func init() { rand.Reader = seededReader{} }

func must(err error) {
	if err != nil {
		panic(err)
	}
}

func implementedPart() string { return "3A" }

func delivers(*message, bool) bool { return true }

func newRawNode(id uint64, d *disk) *rawNode {
	config := &raft.Config{
		ID: id, ElectionTick: 10, HeartbeatTick: 2, Storage: storage{d}, Applied: d.applied,
		MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 256,
		PreVote: settings.preVote, CheckQuorum: settings.checkQuorum, StepDownOnRemoval: true,
		Logger: raft.PlaygroundLogger{Prints: settings.records},
	}
	if settings.smallLimits {
		config.MaxSizePerMsg, config.MaxCommittedSizePerReady = 1+random()%2*30, 1+random()%2*30
		config.MaxInflightMsgs, config.MaxUncommittedEntriesSize = 1+int(random()%2), 100
	}
	own, err := raft.NewRawNode(config)
	must(err)
	return &rawNode{RawNode: own}
}

func (r *rawNode) tick()                        { r.Tick() }
func (r *rawNode) propose(command string) error { return r.Propose([]byte(command)) }
func (r *rawNode) transfer(to uint64)           { r.TransferLeader(to) }
func (r *rawNode) advance()                     { r.Advance(r.handled) }
func (r *rawNode) lastIndex(d *disk) uint64     { return d.last() }
func (r *rawNode) match(uint64) (uint64, bool)  { return 0, false }

func (r *rawNode) step(wire []byte) {
	var m pb.Message
	unmarshal(wire, &m)
	_ = r.Step(wrap(m))
}

var reads uint64

func (r *rawNode) read(context string) {
	if reads++; !retriesWithSameContext {
		context += " " + strconv.FormatUint(reads, 10)
	}
	r.ReadIndex([]byte(context))
}

func (r *rawNode) reportSnapshot(to uint64, hasFailed bool) {
	if hasFailed {
		r.ReportSnapshot(to, raft.SnapshotFailure)
	} else {
		r.ReportSnapshot(to, raft.SnapshotFinish)
	}
}

func hardStateOf(own libraryHardState) hardState {
	hard := unwrap(own)
	return hardState{unwrap(hard.Term), unwrap(hard.Vote), unwrap(hard.Commit)}
}

func (r *rawNode) status() status {
	own, role := r.BasicStatus(), "follower"
	switch own.RaftState {
	case raft.StateLeader:
		role = leader
	case raft.StateCandidate:
		role = "candidate"
	case raft.StatePreCandidate:
		role = "pre-candidate"
	}
	return status{hardStateOf(own.HardState), role, own.Lead}
}

func (r *rawNode) progress() map[uint64]string {
	texts := map[uint64]string{}
	for id, own := range r.Status().Progress {
		texts[id] = own.String()
	}
	return texts
}

// proposeChange leaves it to the Raft to refuse a second change. More than one step makes a joint configuration.
func (r *rawNode) proposeChange(c change, _ *disk) {
	var steps []librarySingle
	add := func(ids set, kind pb.ConfChangeType) {
		for _, id := range ids.ids() {
			steps = append(steps, wrap(single(kind, id)))
		}
	}
	add(c.voters, pb.ConfChangeAddNode)
	add(c.learners, pb.ConfChangeAddLearnerNode)
	add(c.removed, pb.ConfChangeRemoveNode)
	_ = r.ProposeConfChange(&pb.ConfChangeV2{Changes: steps})
}

func changeIn(e libraryEntry) (own *pb.ConfChangeV2, c change) {
	own = &pb.ConfChangeV2{}
	unmarshal(e.Data, own)
	for _, step := range own.Changes {
		switch ids := setOf(nodeOf(step)); unwrap(step.Type) {
		case pb.ConfChangeAddNode:
			c.voters |= ids
		case pb.ConfChangeAddLearnerNode:
			c.learners |= ids
		case pb.ConfChangeRemoveNode:
			c.removed |= ids
		}
	}
	return own, c
}

// applyChange does not call ApplyConfChange for a change that the application rejects.
func (r *rawNode) applyChange(e entry, before machine) (machine, bool) {
	own, c := changeIn(e.own)
	if !before.allows(c) {
		return before, false
	}
	state := r.ApplyConfChange(own)
	return machine{
		voters: setOf(state.Voters...), outgoing: setOf(state.VotersOutgoing...), autoLeave: unwrap(state.AutoLeave),
		learners: setOf(state.Learners...), learnersNext: setOf(state.LearnersNext...),
	}, true
}

func entryOf(own libraryEntry) entry {
	e := entry{index: unwrap(own.Index), term: unwrap(own.Term), text: string(own.Data), own: own}
	if e.isChange = unwrap(own.Type) == pb.EntryConfChangeV2; e.isChange {
		_, c := changeIn(own)
		e.text = c.String()
	}
	return e
}

var kinds = map[pb.MessageType]string{
	pb.MsgVote: ofVote, pb.MsgVoteResp: ofVoteResponse, pb.MsgApp: ofAppend, pb.MsgAppResp: ofAppendResponse,
	pb.MsgHeartbeat: ofHeartbeat, pb.MsgSnap: ofSnapshot,
}

func nameOfType(value reflect.Value) string {
	if value = reflect.Indirect(value); !value.CanInt() {
		return ""
	}
	return pb.MessageType_name[int32(value.Int())]
}

func messageOf(own *pb.Message) message {
	m := message{
		name: pb.MessageType_name[int32(unwrap(own.Type))], kind: kinds[unwrap(own.Type)], to: unwrap(own.To),
		term: unwrap(own.Term), index: unwrap(own.Index), rejects: unwrap(own.Reject), wire: marshal(own), own: own,
	}
	if m.kind == "" {
		m.kind = ofOther
	} else if count := len(own.Entries); count > 0 {
		last := entryOf(own.Entries[count-1])
		m.index, m.command, m.hasEntries = last.index, last.text, true
	}
	return m
}

func (r *rawNode) ready() (rd ready, exists bool) {
	if !r.HasReady() {
		return rd, false
	}
	own := r.Ready()
	r.handled, rd.hard = own, hardStateOf(own.HardState)
	if !raft.IsEmptySnap(own.Snapshot) {
		rd.snapshot = entry{index: unwrap(own.Snapshot.Metadata.Index), term: unwrap(own.Snapshot.Metadata.Term)}
	}
	for _, e := range own.Entries {
		rd.entries = append(rd.entries, entryOf(e))
	}
	for _, e := range own.CommittedEntries {
		rd.committed = append(rd.committed, entryOf(e))
	}
	for _, m := range own.Messages {
		rd.messages = append(rd.messages, messageOf(pointer(m)))
	}
	for _, read := range own.ReadStates {
		context, _, _ := strings.Cut(string(read.RequestCtx), " ")
		rd.reads = append(rd.reads, readState{context, read.Index})
	}
	return rd, true
}

// A storage answers as MemoryStorage does.
type storage struct{ *disk }

func (s storage) confState() libraryConfState {
	m := s.machine
	return wrap(pb.ConfState{
		Voters: m.voters.ids(), VotersOutgoing: m.outgoing.ids(), AutoLeave: wrap(m.autoLeave),
		Learners: m.learners.ids(), LearnersNext: m.learnersNext.ids(),
	})
}

func (s storage) InitialState() (libraryHardState, libraryConfState, error) {
	return wrap(pb.HardState{Term: wrap(s.hard.term), Vote: wrap(s.hard.vote), Commit: wrap(s.hard.commit)}), s.confState(), nil
}

func (s storage) FirstIndex() (uint64, error) { return s.base.index + 1, nil }
func (s storage) LastIndex() (uint64, error)  { return s.last(), nil }

func (s storage) Term(index uint64) (uint64, error) {
	if index < s.base.index {
		return 0, raft.ErrCompacted
	} else if index > s.last() {
		return 0, raft.ErrUnavailable
	}
	return s.termAt(index), nil
}

func (s storage) Entries(low, high, maxSize uint64) (entries []libraryEntry, _ error) {
	if low <= s.base.index {
		return nil, raft.ErrCompacted
	} else if high > s.last()+1 || low > high || len(s.log) == 0 {
		return nil, raft.ErrUnavailable
	}
	size := uint64(0)
	for _, e := range s.between(low, high) {
		if size += uint64(sizeOf(pointer(e.own))); size > maxSize && entries != nil {
			break
		}
		entries = append(entries, e.own)
	}
	return entries, nil
}

func (s storage) Snapshot() (none librarySnapshot, _ error) {
	last, exists := s.snapshot()
	if !exists {
		return none, raft.ErrSnapshotTemporarilyUnavailable
	}
	about := pb.SnapshotMetadata{Index: wrap(last.index), Term: wrap(last.term), ConfState: s.confState()}
	return wrap(pb.Snapshot{Data: []byte("state"), Metadata: wrap(about)}), nil
}
