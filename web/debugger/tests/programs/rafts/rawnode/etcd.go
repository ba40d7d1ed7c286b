// As much of the interface of etcd-io/raft 3.6 as an application needs. This Raft ignores the options of Config.
package raft

import (
	"fmt"
	"slices"

	pb "example.com/etcd/raftpb"
)

type messageType = pb.MessageType

const (
	msgVote, msgVoteResponse           = pb.MsgVote, pb.MsgVoteResp
	msgAppend, msgAppendResponse       = pb.MsgApp, pb.MsgAppResp
	msgHeartbeat, msgHeartbeatResponse = pb.MsgHeartbeat, pb.MsgHeartbeatResp
	msgSnapshot, msgTimeoutNow         = pb.MsgSnap, pb.MsgTimeoutNow

	SnapshotFinish, SnapshotFailure = 1, 2
)

type Config struct {
	ID, Applied                                                        uint64
	ElectionTick, HeartbeatTick, MaxInflightMsgs                       int
	MaxSizePerMsg, MaxCommittedSizePerReady, MaxUncommittedEntriesSize uint64
	PreVote, CheckQuorum, StepDownOnRemoval                            bool
	Storage                                                            Storage
	Logger                                                             any
}

type Storage interface {
	InitialState() (pb.HardState, pb.ConfState, error)
	Entries(low, high, maxSize uint64) ([]pb.Entry, error)
	Term(index uint64) (uint64, error)
	LastIndex() (uint64, error)
	FirstIndex() (uint64, error)
	Snapshot() (pb.Snapshot, error)
}

type ReadState struct {
	Index      uint64
	RequestCtx []byte
}

type Ready struct {
	pb.HardState
	Entries, CommittedEntries []pb.Entry
	Snapshot                  pb.Snapshot
	Messages                  []pb.Message
	ReadStates                []ReadState
}

type Status struct {
	pb.HardState
	Lead      uint64
	RaftState StateType
	Progress  map[uint64]*Progress
}

func (p *Progress) String() string { return fmt.Sprintf("match=%d next=%d", p.Match, p.Next) }

func IsEmptySnap(own pb.Snapshot) bool { return own.Metadata.Index == 0 }

func entryIn(e pb.Entry) entry { return entry{e.Term, e.Index, e.Type == pb.EntryConfChangeV2, e.Data} }

func entryOut(e entry) pb.Entry {
	if e.isChange {
		return pb.Entry{Term: e.Term, Index: e.Index, Type: pb.EntryConfChangeV2, Data: e.data}
	}
	return pb.Entry{Term: e.Term, Index: e.Index, Data: e.data}
}

func membersIn(all pb.ConfState) members {
	return members{all.Voters, all.VotersOutgoing, all.Learners}
}

func membersOut(all members) pb.ConfState {
	return pb.ConfState{Voters: all.voters, VotersOutgoing: all.outgoing, Learners: all.learners}
}

func snapshotOf(own pb.Snapshot) snapshot {
	return snapshot{own.Metadata.Index, own.Metadata.Term, membersIn(own.Metadata.ConfState)}
}

func snapshotOut(own snapshot) *pb.Snapshot {
	return &pb.Snapshot{Metadata: pb.SnapshotMetadata{Index: own.index, Term: own.term, ConfState: membersOut(own.members)}}
}

func snapshotIn(storage Storage) (snapshot, bool) {
	own, err := storage.Snapshot()
	return snapshotOf(own), err == nil
}

func load(config *Config) (hardState, members, []entry) {
	storage := config.Storage
	hard, all, _ := storage.InitialState()
	first, _ := storage.FirstIndex()
	last, _ := storage.LastIndex()
	term, _ := storage.Term(first - 1)
	entries, _ := storage.Entries(first, last+1, 1<<30)
	log := append([]entry{{Term: term, Index: first - 1}}, mapped(entries, entryIn)...)
	return hardState{hard.Term, hard.Vote, hard.Commit}, membersIn(all), log
}

func (rn *RawNode) Step(m pb.Message) error {
	own := message{m.Type, m.To, m.From, m.Term, m.LogTerm, m.Index, m.Commit, mapped(m.Entries, entryIn), snapshot{}, m.Reject}
	if m.Snapshot != nil {
		own.snapshot = snapshotOf(*m.Snapshot)
	}
	rn.Raft.step(own)
	return nil
}

func messageOut(m message) pb.Message {
	own := pb.Message{Type: m.Type, To: m.To, From: m.From, Term: m.Term, LogTerm: m.LogTerm, Index: m.Index, Commit: m.Commit}
	if own.Entries, own.Reject = mapped(m.entries, entryOut), m.reject; m.Type == msgSnapshot {
		own.Snapshot = snapshotOut(m.snapshot)
	}
	return own
}

func (rn *RawNode) Ready() Ready {
	w := rn.takeWork()
	rd := Ready{HardState: pb.HardState{Term: w.hard.term, Vote: w.hard.vote, Commit: w.hard.commit}}
	rd.Entries, rd.CommittedEntries = mapped(w.entries, entryOut), mapped(w.committed, entryOut)
	rd.Messages = mapped(w.messages, messageOut)
	rd.ReadStates = mapped(w.reads, func(one read) ReadState { return ReadState{one.index, one.context} })
	if w.snapshot != nil {
		rd.Snapshot = *snapshotOut(*w.snapshot)
	}
	return rd
}

// BasicStatus assigns to fields, as etcd's does.
func (rn *RawNode) BasicStatus() (status Status) {
	r := rn.Raft
	status.HardState = pb.HardState{Term: r.Term, Vote: r.Vote, Commit: r.RaftLog.committed}
	status.Lead, status.RaftState, status.Progress = r.Lead, r.State, r.Prs
	return status
}

func (rn *RawNode) Status() Status             { return rn.BasicStatus() }
func (rn *RawNode) ReadIndex(context []byte)   { rn.Raft.read(context) }
func (rn *RawNode) ReportSnapshot(uint64, int) {}

func (rn *RawNode) ProposeConfChange(change *pb.ConfChangeV2) error {
	if len(rn.Raft.members.outgoing) > 0 {
		return ErrProposalDropped
	}
	data, _ := change.Marshal()
	return rn.Raft.propose(entry{isChange: true, data: data})
}

// ApplyConfChange leaves a joint configuration for a change without steps, and enters one for several steps.
func (rn *RawNode) ApplyConfChange(change *pb.ConfChangeV2) *pb.ConfState {
	before := rn.Raft.members
	all := members{voters: before.voters, learners: before.learners}
	if len(change.Changes) > 1 {
		all.outgoing = slices.Clone(before.voters)
	}
	for _, step := range change.Changes {
		all.voters, all.learners = without(all.voters, step.NodeID), without(all.learners, step.NodeID)
		if step.Type == pb.ConfChangeAddNode {
			all.voters = append(all.voters, step.NodeID)
		} else if step.Type == pb.ConfChangeAddLearnerNode {
			all.learners = append(all.learners, step.NodeID)
		}
	}
	rn.Raft.configure(all)
	state := membersOut(all)
	return &state
}
