// A correct Raft with a RawNode, for the tests. etcd.go or tinykv.go gives it the interface of that library.
//
// Like theirs, it switches its configuration when it applies a change.
package raft

import (
	"errors"
	"math/rand"
	"slices"
)

type StateType uint64

const (
	StateFollower StateType = iota
	StateCandidate
	StateLeader
	StatePreCandidate
)

var (
	ErrCompacted                      = errors.New("compacted")
	ErrUnavailable                    = errors.New("unavailable")
	ErrSnapshotTemporarilyUnavailable = errors.New("snapshot is temporarily unavailable")
	ErrProposalDropped                = errors.New("raft proposal dropped")
)

type entry struct {
	Term, Index uint64
	isChange    bool
	data        []byte
}

type members struct{ voters, outgoing, learners []uint64 }

type snapshot struct {
	index, term uint64
	members     members
}

type message struct {
	Type                                   messageType
	To, From, Term, LogTerm, Index, Commit uint64
	entries                                []entry
	snapshot                               snapshot
	reject                                 bool
}

type hardState struct{ term, vote, commit uint64 }

type Progress struct{ Match, Next, confirmed uint64 }

type read struct {
	context      []byte
	index, round uint64
}

type RaftLog struct {
	// The first entry stands for the snapshot.
	entries                     []entry
	committed, applied, stabled uint64
	pendingSnapshot             *snapshot
}

func (l *RaftLog) base() uint64      { return l.entries[0].Index }
func (l *RaftLog) LastIndex() uint64 { return l.entries[len(l.entries)-1].Index }

func (l *RaftLog) term(index uint64) uint64 {
	if index < l.base() || index > l.LastIndex() {
		return 0
	}
	return l.entries[index-l.base()].Term
}

// between leaves out the entry `after`.
func (l *RaftLog) between(after, last uint64) []entry {
	return slices.Clone(l.entries[after-l.base()+1 : last-l.base()+1])
}

type Raft struct {
	id, Term, Vote, Lead uint64
	State                StateType
	RaftLog              *RaftLog
	Prs                  map[uint64]*Progress
	members              members
	storage              Storage
	votes                map[uint64]bool
	msgs                 []message

	elapsed, timeout              int
	leadTransferee, pendingChange uint64
	round                         uint64
	reads, readStates             []read
}

const electionTicks, heartbeatTicks = 10, 2

func newRaft(config *Config) *Raft {
	hard, all, entries := load(config)
	r := &Raft{id: config.ID, storage: config.Storage, RaftLog: &RaftLog{entries: entries, applied: config.Applied}}
	r.RaftLog.committed, r.RaftLog.stabled = max(hard.commit, config.Applied), r.RaftLog.LastIndex()
	r.Term = hard.term
	r.Vote = hard.vote
	r.configure(all)
	r.becomeFollower(r.Term, 0)
	return r
}

func (r *Raft) configure(all members) {
	before := r.Prs
	r.members, r.Prs = all, map[uint64]*Progress{}
	for _, id := range slices.Concat(all.voters, all.outgoing, all.learners) {
		if r.Prs[id] = before[id]; before[id] == nil {
			r.Prs[id] = &Progress{Next: r.RaftLog.LastIndex() + 1}
		}
	}
	if r.State == StateLeader && !r.isVoter(r.id) {
		r.becomeFollower(r.Term, 0)
	} else if r.State == StateLeader {
		r.maybeCommit()
	}
}

func (r *Raft) isVoter(id uint64) bool {
	return slices.Contains(r.members.voters, id) || slices.Contains(r.members.outgoing, id)
}

func (r *Raft) hasQuorum(has func(id uint64) bool) bool {
	isMajority := func(voters []uint64) bool {
		count := 0
		for _, id := range voters {
			if has(id) {
				count++
			}
		}
		return 2*count > len(voters)
	}
	return isMajority(r.members.voters) && (len(r.members.outgoing) == 0 || isMajority(r.members.outgoing))
}

func (r *Raft) send(m message) {
	m.From, m.Term = r.id, r.Term
	r.msgs = append(r.msgs, m)
}

func (r *Raft) broadcast(send func(to uint64)) {
	for id := range r.Prs {
		if id != r.id {
			send(id)
		}
	}
}

func (r *Raft) becomeFollower(term, lead uint64) {
	if term > r.Term {
		r.Vote = 0
	}
	r.Term = term
	r.State = StateFollower
	r.Lead, r.leadTransferee, r.reads = lead, 0, nil
	r.elapsed, r.timeout = 0, electionTicks+rand.Intn(electionTicks)
}

func (r *Raft) campaign() {
	log := r.RaftLog
	hasChange := slices.ContainsFunc(log.between(log.applied, log.committed), func(e entry) bool { return e.isChange })
	if !r.isVoter(r.id) || hasChange || log.pendingSnapshot != nil {
		return
	}
	r.becomeFollower(r.Term+1, 0)
	r.State = StateCandidate
	r.Vote = r.id
	r.votes = map[uint64]bool{}
	r.broadcast(func(to uint64) {
		r.send(message{Type: msgVote, To: to, Index: log.LastIndex(), LogTerm: log.term(log.LastIndex())})
	})
	r.countVote(r.id)
}

func (r *Raft) countVote(from uint64) {
	r.votes[from] = true
	if !r.hasQuorum(func(id uint64) bool { return r.votes[id] }) {
		return
	}
	r.State = StateLeader
	r.Lead, r.elapsed, r.pendingChange = r.id, 0, r.RaftLog.LastIndex()
	for id := range r.Prs {
		r.Prs[id] = &Progress{Next: r.RaftLog.LastIndex() + 1}
	}
	_ = r.propose(entry{})
}

func (r *Raft) tick() {
	r.elapsed++
	switch {
	case r.State != StateLeader && r.elapsed >= r.timeout:
		r.elapsed = 0
		r.campaign()
	case r.State == StateLeader && r.elapsed%heartbeatTicks == 0:
		if r.elapsed >= electionTicks {
			r.elapsed, r.leadTransferee = 0, 0
		}
		r.broadcast(r.sendHeartbeat)
		r.leaveJoint()
	}
}

func (r *Raft) leaveJoint() {
	if len(r.members.outgoing) > 0 && r.pendingChange <= r.RaftLog.applied {
		_ = r.propose(entry{isChange: true})
	}
}

// The index of a heartbeat is its round, which the response repeats.
func (r *Raft) sendHeartbeat(to uint64) {
	r.send(message{Type: msgHeartbeat, To: to, Index: r.round, Commit: min(r.Prs[to].Match, r.RaftLog.committed)})
}

func (r *Raft) propose(e entry) error {
	log := r.RaftLog
	if r.State != StateLeader || r.leadTransferee != 0 || e.isChange && r.pendingChange > log.applied {
		return ErrProposalDropped
	}
	if e.Term, e.Index = r.Term, log.LastIndex()+1; e.isChange {
		r.pendingChange = e.Index
	}
	log.entries = append(log.entries, e)
	r.broadcast(r.sendAppend)
	r.maybeCommit()
	return nil
}

func (r *Raft) sendAppend(to uint64) {
	log, before := r.RaftLog, r.Prs[to].Next-1
	if before >= log.base() {
		entries := log.between(before, log.LastIndex())
		r.send(message{Type: msgAppend, To: to, Index: before, LogTerm: log.term(before), entries: entries, Commit: log.committed})
	} else if own, exists := snapshotIn(r.storage); exists {
		r.send(message{Type: msgSnapshot, To: to, snapshot: own})
	}
}

func (r *Raft) maybeCommit() {
	log := r.RaftLog
	for index := log.LastIndex(); index > log.committed && log.term(index) == r.Term; index-- {
		if r.hasQuorum(func(id uint64) bool { return id == r.id || r.Prs[id].Match >= index }) {
			log.committed = index
		}
	}
}

func (r *Raft) transfer(to uint64) {
	if r.State == StateLeader && to != r.id && r.isVoter(to) {
		r.leadTransferee, r.elapsed = to, 0
		if r.Prs[to].Match == r.RaftLog.LastIndex() {
			r.send(message{Type: msgTimeoutNow, To: to})
		}
	}
}

func (r *Raft) read(context []byte) {
	if log := r.RaftLog; r.State == StateLeader && log.term(log.committed) == r.Term {
		r.round++
		r.reads = append(r.reads, read{context, log.committed, r.round})
		r.confirmReads()
	}
}

func (r *Raft) confirmReads() {
	isConfirmed := func(id uint64) bool { return id == r.id || r.Prs[id].confirmed >= r.reads[0].round }
	for len(r.reads) > 0 && r.hasQuorum(isConfirmed) {
		r.readStates = append(r.readStates, r.reads[0])
		r.reads = r.reads[1:]
	}
}

func (r *Raft) step(m message) {
	isFromLeader := m.Type == msgAppend || m.Type == msgHeartbeat || m.Type == msgSnapshot
	if m.Term < r.Term {
		if isFromLeader {
			r.send(message{Type: msgAppendResponse, To: m.From, reject: true})
		}
		return
	}
	if isFromLeader {
		r.becomeFollower(m.Term, m.From)
	} else if m.Term > r.Term {
		// A node with a short log must not keep the others from standing.
		elapsed := r.elapsed
		r.becomeFollower(m.Term, 0)
		r.elapsed = elapsed
	}
	switch progress := r.Prs[m.From]; {
	case m.Type == msgVote:
		r.handleVote(m)
	case m.Type == msgVoteResponse && r.State == StateCandidate && !m.reject:
		r.countVote(m.From)
	case m.Type == msgAppend:
		r.handleAppend(m)
	case m.Type == msgSnapshot:
		r.handleSnapshot(m)
	case m.Type == msgHeartbeat:
		r.RaftLog.committed = max(r.RaftLog.committed, m.Commit)
		r.send(message{Type: msgHeartbeatResponse, To: m.From, Index: m.Index})
	case m.Type == msgTimeoutNow && r.State == StateFollower:
		r.campaign()
	case r.State != StateLeader || progress == nil:
	case m.Type == msgAppendResponse:
		r.handleAppendResponse(m, progress)
	case m.Type == msgHeartbeatResponse:
		progress.confirmed = max(progress.confirmed, m.Index)
		if r.confirmReads(); progress.Match < r.RaftLog.LastIndex() {
			r.sendAppend(m.From)
		}
	}
}

func (r *Raft) handleVote(m message) {
	last := r.RaftLog.LastIndex()
	isUpToDate := m.LogTerm > r.RaftLog.term(last) || m.LogTerm == r.RaftLog.term(last) && m.Index >= last
	grants := isUpToDate && (r.Vote == 0 || r.Vote == m.From)
	if grants {
		r.Vote, r.elapsed = m.From, 0
	}
	r.send(message{Type: msgVoteResponse, To: m.From, reject: !grants})
}

func (r *Raft) handleAppend(m message) {
	log := r.RaftLog
	if m.Index < log.committed {
		r.send(message{Type: msgAppendResponse, To: m.From, Index: log.committed})
		return
	} else if m.Index > log.LastIndex() || log.term(m.Index) != m.LogTerm {
		r.send(message{Type: msgAppendResponse, To: m.From, Index: log.committed, reject: true})
		return
	}
	for _, e := range m.entries {
		if log.term(e.Index) != e.Term {
			log.entries = append(log.entries[:e.Index-log.base()], e)
			log.stabled = min(log.stabled, e.Index-1)
		}
	}
	last := m.Index + uint64(len(m.entries))
	log.committed = max(log.committed, min(m.Commit, last))
	r.send(message{Type: msgAppendResponse, To: m.From, Index: last})
}

func (r *Raft) handleAppendResponse(m message, progress *Progress) {
	if m.reject {
		progress.Next = max(progress.Match, m.Index) + 1
	} else if m.Index > progress.Match {
		progress.Match, progress.Next = m.Index, m.Index+1
		r.maybeCommit()
	}
}

func (r *Raft) handleSnapshot(m message) {
	log, own := r.RaftLog, m.snapshot
	if own.index > log.committed && log.term(own.index) == own.term {
		log.committed = own.index
	} else if own.index > log.committed {
		log.pendingSnapshot = &own
		log.entries = []entry{{Term: own.term, Index: own.index}}
		log.committed, log.applied, log.stabled = own.index, own.index, own.index
		r.configure(own.members)
	}
	r.send(message{Type: msgAppendResponse, To: m.From, Index: log.committed})
}

type RawNode struct {
	Raft  *Raft
	saved hardState
}

func NewRawNode(config *Config) (*RawNode, error) {
	rn := &RawNode{Raft: newRaft(config)}
	rn.saved = rn.hardState()
	return rn, nil
}

func (rn *RawNode) hardState() hardState {
	return hardState{rn.Raft.Term, rn.Raft.Vote, rn.Raft.RaftLog.committed}
}

func (rn *RawNode) Tick()                     { rn.Raft.tick() }
func (rn *RawNode) Campaign() error           { rn.Raft.campaign(); return nil }
func (rn *RawNode) Propose(data []byte) error { return rn.Raft.propose(entry{data: data}) }
func (rn *RawNode) TransferLeader(to uint64)  { rn.Raft.transfer(to) }

func (rn *RawNode) HasReady() bool {
	r, log := rn.Raft, rn.Raft.RaftLog
	return len(r.msgs)+len(r.readStates) > 0 || rn.hardState() != rn.saved || log.stabled < log.LastIndex() || log.applied < log.committed
}

type work struct {
	hard               hardState
	snapshot           *snapshot
	entries, committed []entry
	messages           []message
	reads              []read
}

func (rn *RawNode) takeWork() (w work) {
	r, log := rn.Raft, rn.Raft.RaftLog
	if rn.hardState() != rn.saved {
		w.hard, rn.saved = rn.hardState(), rn.hardState()
	}
	w.entries, w.committed = log.between(log.stabled, log.LastIndex()), log.between(log.applied, log.committed)
	w.snapshot, w.messages, w.reads = log.pendingSnapshot, r.msgs, r.readStates
	log.pendingSnapshot, r.msgs, r.readStates = nil, nil, nil
	return w
}

func (rn *RawNode) Advance(rd Ready) {
	log := rn.Raft.RaftLog
	log.stabled += uint64(len(rd.Entries))
	log.applied += uint64(len(rd.CommittedEntries))
	if first, _ := rn.Raft.storage.FirstIndex(); first > log.base()+1 {
		log.entries = log.entries[first-1-log.base():]
	}
}

func mapped[From, To any](all []From, convert func(From) To) (converted []To) {
	for _, one := range all {
		converted = append(converted, convert(one))
	}
	return converted
}

func without(ids []uint64, id uint64) []uint64 {
	return slices.DeleteFunc(slices.Clone(ids), func(one uint64) bool { return one == id })
}
