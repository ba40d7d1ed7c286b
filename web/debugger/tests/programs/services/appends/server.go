// A small key-value service with the interface of MIT's lab up to 2024, only for tests. ../../kv-folders.ts changes it by
// replacing texts.
package kvraft

import (
	"bytes"
	"encoding/gob"
	"sync"
	"time"

	"lab/labrpc"
	"lab/raft"
)

type Op struct {
	Kind, Key, Value string
	Clerk, Seq       int64
}

type Reply struct {
	Err, Value string
}

type result struct {
	op    Op
	value string
}

type KVServer struct {
	mu        sync.Mutex
	rf        *raft.Raft
	persister *raft.Persister
	limit     int

	store   map[string]string
	lastSeq map[int64]int64
	waiting map[int]chan result
}

func StartKVServer(servers []*labrpc.ClientEnd, me int, persister *raft.Persister, maxraftstate int) *KVServer {
	gob.Register(Op{})
	kv := &KVServer{persister: persister, limit: maxraftstate, waiting: map[int]chan result{}}
	kv.restore(persister.ReadSnapshot())
	applyCh := make(chan raft.ApplyMsg)
	kv.rf = raft.Make(servers, me, persister, applyCh)
	go kv.read(applyCh)
	return kv
}

func (kv *KVServer) Do(op *Op, reply *Reply) {
	reply.Value, reply.Err = kv.submit(*op)
}

func (kv *KVServer) submit(op Op) (string, string) {
	applied := make(chan result, 1)
	kv.mu.Lock()
	index, _, leads := kv.rf.Start(op)
	if leads {
		kv.waiting[index] = applied
	}
	kv.mu.Unlock()
	if !leads {
		return "", "ErrWrongLeader"
	}
	select {
	case done := <-applied:
		if done.op == op {
			return done.value, "OK"
		}
	case <-time.After(time.Second):
	}
	return "", "ErrWrongLeader"
}

func (kv *KVServer) read(applyCh chan raft.ApplyMsg) {
	for message := range applyCh {
		kv.mu.Lock()
		if message.SnapshotValid {
			kv.restore(message.Snapshot)
		} else {
			op := message.Command.(Op)
			kv.notify(message.CommandIndex, result{op, kv.apply(op)})
			kv.compact(message.CommandIndex)
		}
		kv.mu.Unlock()
	}
}

func (kv *KVServer) apply(op Op) string {
	if op.Kind != "Get" && op.Seq > kv.lastSeq[op.Clerk] {
		kv.lastSeq[op.Clerk] = op.Seq
		if op.Kind == "Append" {
			op.Value = kv.store[op.Key] + op.Value
		}
		kv.store[op.Key] = op.Value
	}
	if op.Kind == "Get" {
		return kv.store[op.Key]
	}
	return ""
}

func (kv *KVServer) notify(index int, done result) {
	if applied, waits := kv.waiting[index]; waits {
		delete(kv.waiting, index)
		applied <- done
	}
}

type state struct {
	Store   map[string]string
	LastSeq map[int64]int64
}

func (kv *KVServer) compact(index int) {
	if kv.limit >= 0 && len(kv.persister.ReadRaftState()) >= kv.limit {
		var buffer bytes.Buffer
		gob.NewEncoder(&buffer).Encode(state{kv.store, kv.lastSeq})
		kv.rf.Snapshot(index, buffer.Bytes())
	}
}

func (kv *KVServer) restore(snapshot []byte) {
	saved := state{map[string]string{}, map[int64]int64{}}
	gob.NewDecoder(bytes.NewReader(snapshot)).Decode(&saved)
	kv.store, kv.lastSeq = saved.Store, saved.LastSeq
}
