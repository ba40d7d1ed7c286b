// A small Raft with the interface of MIT's lab, only for tests. ../lab-folders.ts changes it by replacing texts.
package raft

import (
	"bytes"
	"encoding/gob"
	"math/rand"
	"sync"
	"time"

	"lab/labrpc"
	tester "lab/tester1"
)

type ApplyMsg struct {
	CommandValid, SnapshotValid bool
	Command                     interface{}
	CommandIndex, SnapshotIndex int
	Snapshot                    []byte
}

type Entry struct {
	Term    int
	Command interface{}
}

const (
	follower = iota
	candidate
	leader
)

type Raft struct {
	mu        sync.Mutex
	changed   *sync.Cond
	peers     []*labrpc.ClientEnd
	persister *tester.Persister
	me        int

	term, votedFor, role int
	// log[0] stands for the snapshot, and has the index base.
	log                        []Entry
	base, commitIndex, applied int
	snapshot                   []byte
	next, match                []int
	deadline                   time.Time
}

type Args struct {
	Term, From, Index, LogTerm, Commit int
	Entries                            []Entry
	Snapshot                           []byte
	// The search must not take the term in it for that of the message.
	Base Entry
}

type Reply struct {
	Term    int
	Success bool
}

func Make(peers []*labrpc.ClientEnd, me int, persister *tester.Persister, applyCh chan ApplyMsg) *Raft {
	rf := &Raft{peers: peers, me: me, persister: persister, votedFor: -1, log: []Entry{{}}}
	rf.changed = sync.NewCond(&rf.mu)
	decoder := gob.NewDecoder(bytes.NewReader(persister.ReadRaftState()))
	var saved disk
	if decoder.Decode(&saved) == nil {
		rf.term, rf.votedFor, rf.base, rf.log = saved.Term, saved.Vote, saved.Base, saved.Log
	}
	rf.snapshot, rf.commitIndex, rf.applied = persister.ReadSnapshot(), rf.base, rf.base
	rf.wait()
	go rf.tick()
	go rf.apply(applyCh)
	return rf
}

type disk struct {
	Term, Vote, Base int
	Log              []Entry
}

func (rf *Raft) persist() {
	var buffer bytes.Buffer
	gob.NewEncoder(&buffer).Encode(disk{rf.term, rf.votedFor, rf.base, rf.log})
	rf.persister.Save(buffer.Bytes(), rf.snapshot)
}

func (rf *Raft) last() int            { return rf.base + len(rf.log) - 1 }
func (rf *Raft) termAt(index int) int { return rf.log[index-rf.base].Term }
func (rf *Raft) wait() {
	rf.deadline = time.Now().Add(time.Duration(300+rand.Intn(300)) * time.Millisecond)
}

func (rf *Raft) see(term int) {
	if term > rf.term {
		rf.term, rf.votedFor, rf.role = term, -1, follower
		rf.persist()
	}
}

func (rf *Raft) GetState() (int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	return rf.term, rf.role == leader
}

func (rf *Raft) Start(command interface{}) (int, int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if rf.role != leader {
		return -1, rf.term, false
	}
	rf.log = append(rf.log, Entry{rf.term, command})
	rf.persist()
	rf.broadcast()
	return rf.last(), rf.term, true
}

func (rf *Raft) Snapshot(index int, snapshot []byte) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if index > rf.base {
		rf.log, rf.base, rf.snapshot = rf.log[index-rf.base:], index, snapshot
		rf.persist()
	}
}

func (rf *Raft) tick() {
	for {
		time.Sleep(100 * time.Millisecond)
		rf.mu.Lock()
		if rf.role == leader {
			rf.broadcast()
		} else if time.Now().After(rf.deadline) {
			rf.stand()
		}
		rf.mu.Unlock()
	}
}

// send calls a peer, and then handles its reply if the term is still the same.
func (rf *Raft) send(to int, method string, args Args, handle func(success bool)) {
	var reply Reply
	if rf.peers[to].Call("Raft."+method, &args, &reply) {
		rf.mu.Lock()
		defer rf.mu.Unlock()
		if rf.see(reply.Term); rf.term == args.Term {
			handle(reply.Success)
		}
	}
}

func (rf *Raft) stand() {
	rf.term, rf.votedFor, rf.role = rf.term+1, rf.me, candidate
	rf.persist()
	rf.wait()
	votes, args := 1, Args{Term: rf.term, From: rf.me, Index: rf.last(), LogTerm: rf.termAt(rf.last())}
	count := func(granted bool) {
		if granted {
			votes++
		}
		if rf.role == candidate && 2*votes > len(rf.peers) {
			rf.role, rf.next, rf.match = leader, make([]int, len(rf.peers)), make([]int, len(rf.peers))
			for to := range rf.peers {
				rf.next[to] = rf.last() + 1
			}
			rf.broadcast()
		}
	}
	for to := range rf.peers {
		if to != rf.me {
			go rf.send(to, "RequestVote", args, count)
		}
	}
}

func (rf *Raft) RequestVote(args *Args, reply *Reply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.see(args.Term)
	own := rf.termAt(rf.last())
	isUpToDate := args.LogTerm > own || args.LogTerm == own && args.Index >= rf.last()
	if args.Term == rf.term && (rf.votedFor == -1 || rf.votedFor == args.From) && isUpToDate {
		rf.votedFor, reply.Success = args.From, true
		rf.persist()
		rf.wait()
	}
	reply.Term = rf.term
}

func (rf *Raft) broadcast() {
	for to := range rf.peers {
		if to != rf.me {
			rf.replicate(to)
		}
	}
}

func (rf *Raft) replicate(to int) {
	method, args := "AppendEntries", Args{Term: rf.term, From: rf.me, Index: rf.next[to] - 1, Commit: rf.commitIndex}
	if args.Index < rf.base {
		method, args.Index, args.Snapshot = "InstallSnapshot", rf.base, rf.snapshot
	} else {
		args.Entries = append(args.Entries, rf.log[args.Index+1-rf.base:]...)
	}
	args.LogTerm, args.Base.Term = rf.termAt(args.Index), rf.log[0].Term+100
	go rf.send(to, method, args, func(success bool) {
		if end := args.Index + len(args.Entries); success && end > rf.match[to] {
			rf.match[to] = end
			rf.commit()
		}
		rf.next[to] = rf.match[to] + 1
	})
}

func (rf *Raft) commit() {
	for index := rf.last(); index > rf.commitIndex && rf.termAt(index) == rf.term; index-- {
		holders := 1
		for _, match := range rf.match {
			if match >= index {
				holders++
			}
		}
		if 2*holders > len(rf.peers) {
			rf.commitIndex = index
			rf.changed.Signal()
		}
	}
}

func (rf *Raft) obeys(args *Args, reply *Reply) bool {
	rf.see(args.Term)
	if reply.Term = rf.term; args.Term == rf.term {
		rf.role = follower
		rf.wait()
	}
	return args.Term == rf.term
}

func (rf *Raft) holds(index, term int) bool {
	return index <= rf.base || index <= rf.last() && rf.termAt(index) == term
}

func (rf *Raft) AppendEntries(args *Args, reply *Reply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if !rf.obeys(args, reply) || !rf.holds(args.Index, args.LogTerm) {
		return
	}
	for nth, entry := range args.Entries {
		if index := args.Index + 1 + nth; !rf.holds(index, entry.Term) {
			rf.log = append(rf.log[:index-rf.base], args.Entries[nth:]...)
			rf.persist()
			break
		}
	}
	commit := args.Index + len(args.Entries)
	if args.Commit < commit {
		commit = args.Commit
	}
	if reply.Success = true; commit > rf.commitIndex {
		rf.commitIndex = commit
		rf.changed.Signal()
	}
}

func (rf *Raft) InstallSnapshot(args *Args, reply *Reply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if reply.Success = rf.obeys(args, reply); !reply.Success || args.Index <= rf.commitIndex {
		return
	}
	log := []Entry{{Term: args.LogTerm}}
	if rf.holds(args.Index, args.LogTerm) {
		log = rf.log[args.Index-rf.base:]
	}
	rf.log, rf.base, rf.commitIndex, rf.snapshot = log, args.Index, args.Index, args.Snapshot
	rf.persist()
	rf.changed.Signal()
}

func (rf *Raft) apply(applyCh chan ApplyMsg) {
	rf.mu.Lock()
	for {
		for rf.applied >= rf.commitIndex {
			rf.changed.Wait()
		}
		var message ApplyMsg
		if rf.applied < rf.base {
			rf.applied = rf.base
			message = ApplyMsg{SnapshotValid: true, SnapshotIndex: rf.base, Snapshot: rf.snapshot}
		} else {
			rf.applied++
			message = ApplyMsg{CommandValid: true, CommandIndex: rf.applied, Command: rf.log[rf.applied-rf.base].Command}
		}
		rf.mu.Unlock()
		applyCh <- message
		rf.mu.Lock()
	}
}
