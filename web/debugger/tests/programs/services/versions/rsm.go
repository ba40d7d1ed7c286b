// A small replicated state machine in the design of MIT's lab from 2025, only for tests.
package rsm

import (
	"math/rand"
	"sync"
	"time"

	"lab/labrpc"
	raft "lab/raft1"
	tester "lab/tester1"
)

type Op struct {
	Id  int64
	Req any
}

type StateMachine interface {
	DoOp(request any) any
	Snapshot() []byte
	Restore(snapshot []byte)
}

type result struct {
	id    int64
	reply any
}

type RSM struct {
	mu        sync.Mutex
	rf        *raft.Raft
	persister *tester.Persister
	limit     int
	machine   StateMachine
	waiting   map[int]chan result
}

func MakeRSM(servers []*labrpc.ClientEnd, me int, persister *tester.Persister, maxraftstate int, machine StateMachine) *RSM {
	rsm := &RSM{persister: persister, limit: maxraftstate, machine: machine, waiting: map[int]chan result{}}
	rsm.restore(persister.ReadSnapshot())
	applyCh := make(chan raft.ApplyMsg)
	rsm.rf = raft.Make(servers, me, persister, applyCh)
	go rsm.read(applyCh)
	return rsm
}

func (rsm *RSM) Raft() *raft.Raft { return rsm.rf }

// Submit returns nil if this server does not lead, or no longer does.
func (rsm *RSM) Submit(request any) any {
	op, applied := Op{rand.Int63(), request}, make(chan result, 1)
	rsm.mu.Lock()
	index, term, leads := rsm.rf.Start(op)
	if leads {
		rsm.waiting[index] = applied
	}
	rsm.mu.Unlock()
	for leads {
		select {
		case done := <-applied:
			if done.id == op.Id {
				return done.reply
			}
			return nil
		case <-time.After(200 * time.Millisecond):
			now, _ := rsm.rf.GetState()
			leads = now == term
		}
	}
	return nil
}

func (rsm *RSM) read(applyCh chan raft.ApplyMsg) {
	for message := range applyCh {
		if message.SnapshotValid {
			rsm.restore(message.Snapshot)
			continue
		}
		op := message.Command.(Op)
		rsm.notify(message.CommandIndex, result{op.Id, rsm.machine.DoOp(op.Req)})
		rsm.compact(message.CommandIndex)
	}
}

func (rsm *RSM) notify(index int, done result) {
	rsm.mu.Lock()
	defer rsm.mu.Unlock()
	if applied, waits := rsm.waiting[index]; waits {
		delete(rsm.waiting, index)
		applied <- done
	}
}

func (rsm *RSM) compact(index int) {
	if rsm.limit >= 0 && rsm.persister.RaftStateSize() >= rsm.limit {
		rsm.rf.Snapshot(index, rsm.machine.Snapshot())
	}
}

func (rsm *RSM) restore(snapshot []byte) {
	if len(snapshot) > 0 {
		rsm.machine.Restore(snapshot)
	}
}
