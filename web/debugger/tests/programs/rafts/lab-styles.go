// Correct ways to guard and save the state of lab-raft.go. ../go-runtime.test.ts joins the two files.
package raft

import (
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

func has(style string) bool { return strings.Contains(variant(), style) }

type durable struct {
	term, votedFor int
	log            []Entry
}

type wrappedLock struct{ sync.Locker }

type styles struct {
	rw             sync.RWMutex
	logMu, otherMu sync.Mutex
	wrapped        wrappedLock
	token          chan bool
	jobs, saves    chan func()
	// Twice the term, plus 1 for a leader.
	published atomic.Int64
}

func (rf *Raft) begin() {
	rf.wrapped = wrappedLock{new(sync.Mutex)}
	rf.token, rf.jobs, rf.saves = make(chan bool, 1), make(chan func(), 100), make(chan func(), 1000)
	rf.publish()
	go rf.serve()
	go func() {
		for save := range rf.saves {
			save()
		}
	}()
	if has("a lock that is always held") {
		go func() {
			rf.otherMu.Lock()
			select {}
		}()
	}
	if has("a slow Make") {
		time.Sleep(150 * time.Millisecond)
	}
}

func (rf *Raft) serve() {
	for job := range rf.jobs {
		if has("batches") {
			rf.mu.Lock()
		}
		for job(); has("batches") && len(rf.jobs) > 0; {
			(<-rf.jobs)()
		}
		// The job's reply leaves during this Save.
		if has("saves again") {
			rf.persist()
		}
		if has("batches") {
			rf.mu.Unlock()
		}
	}
}

func run(queue chan func(), job func()) {
	done := make(chan bool)
	queue <- func() { job(); close(done) }
	<-done
}

// do runs a job while no other one runs.
func (rf *Raft) do(change func()) {
	job := func() { change(); rf.publish() }
	switch {
	case has("event loop"):
		run(rf.jobs, job)
	case has("channel as lock"):
		rf.token <- true
		job()
		<-rf.token
	case has("wrapped lock"):
		rf.wrapped.Lock()
		job()
		rf.wrapped.Unlock()
	case has("RWMutex"):
		rf.rw.Lock()
		job()
		rf.rw.Unlock()
	default:
		rf.mu.Lock()
		job()
		rf.mu.Unlock()
	}
}

func (rf *Raft) publish() {
	state := 2 * rf.term
	if rf.role == leader {
		state++
	}
	rf.published.Store(int64(state))
}

func (rf *Raft) save(state, snapshot []byte) {
	save := func() { rf.persister.Save(state, snapshot) }
	switch {
	case has("saves later"):
		rf.saves <- save
	case has("persister goroutine"):
		run(rf.saves, save)
	default:
		save()
	}
}

// flush comes before each message.
func (rf *Raft) flush() {
	if has("saves later") {
		run(rf.saves, func() {})
	}
}

// replace may cut entries that it then appends again, which is safe within one job.
func (rf *Raft) replace(args *Args, from int) {
	if !has("log lock") {
		rf.log = append(rf.log[:args.Index+1+from-rf.base], args.Entries[from:]...)
		return
	}
	from = max(0, rf.base-args.Index)
	rf.logMu.Lock()
	rf.log = rf.log[:args.Index+1+from-rf.base]
	rf.logMu.Unlock()
	for _, entry := range args.Entries[from:] {
		rf.logMu.Lock()
		rf.log = append(rf.log, entry)
		rf.logMu.Unlock()
	}
}

func (rf *Raft) GetState() (term int, leads bool) {
	switch {
	case has("atomics"):
		state := rf.published.Load()
		return int(state / 2), state%2 == 1
	case has("RWMutex"):
		rf.rw.RLock()
		defer rf.rw.RUnlock()
		return rf.getState()
	}
	rf.do(func() { term, leads = rf.getState() })
	return
}

func (rf *Raft) Start(command interface{}) (index, term int, leads bool) {
	rf.do(func() { index, term, leads = rf.start(command) })
	return
}

func (rf *Raft) Snapshot(index int, snapshot []byte) { rf.do(func() { rf.compact(index, snapshot) }) }

func (rf *Raft) RequestVote(args *Args, reply *Reply) {
	rf.do(func() { rf.requestVote(args, reply) })
	rf.flush()
}

func (rf *Raft) AppendEntries(args *Args, reply *Reply) {
	rf.do(func() { rf.appendEntries(args, reply) })
	rf.flush()
}

func (rf *Raft) InstallSnapshot(args *Args, reply *Reply) {
	rf.do(func() { rf.installSnapshot(args, reply) })
	rf.flush()
}

func (rf *Raft) send(to int, method string, args Args, handle func(success bool)) {
	var reply Reply
	if rf.flush(); rf.peers[to].Call("Raft."+method, &args, &reply) {
		rf.do(func() {
			if rf.see(reply.Term); rf.term == args.Term {
				handle(reply.Success)
			}
		})
	}
}

func (rf *Raft) tick() {
	setUp(rf)
	for range time.Tick(100 * time.Millisecond) {
		beforeTick(rf)
		rf.do(func() {
			if rf.role == leader {
				rf.broadcast()
			} else if time.Now().After(rf.deadline) {
				rf.stand()
			}
		})
	}
}

// signal is a condition variable that needs no lock.
type signal chan bool

func (changed signal) Signal() {
	select {
	case changed <- true:
	default:
	}
}

func (rf *Raft) apply(applyCh chan ApplyMsg) {
	for range rf.changed {
		var messages []ApplyMsg
		rf.do(func() {
			if rf.applied < rf.base {
				rf.applied = rf.base
				messages = append(messages, ApplyMsg{SnapshotValid: true, SnapshotIndex: rf.base, Snapshot: rf.snapshot})
			}
			for ; rf.applied < rf.commitIndex; rf.applied++ {
				command := rf.log[rf.applied+1-rf.base].Command
				messages = append(messages, ApplyMsg{CommandValid: true, CommandIndex: rf.applied + 1, Command: command})
			}
		})
		for _, message := range messages {
			applyCh <- message
		}
	}
}
