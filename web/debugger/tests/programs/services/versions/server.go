// A small key-value service with the interface of MIT's lab from 2025, only for tests. ../../kv-folders.ts changes it by
// replacing texts.
package kvraft

import (
	"bytes"
	"encoding/gob"
	"sync"

	"lab/kvraft1/rsm"
	"lab/kvsrv1/rpc"
	"lab/labrpc"
	tester "lab/tester1"
)

type item struct {
	Value   string
	Version rpc.Tversion
}

type KVServer struct {
	mu    sync.Mutex
	rsm   *rsm.RSM
	store map[string]item
}

func StartKVServer(servers []*labrpc.ClientEnd, gid tester.Tgid, me int, persister *tester.Persister, maxraftstate int) []any {
	kv := &KVServer{store: map[string]item{}}
	kv.rsm = rsm.MakeRSM(servers, me, persister, maxraftstate, kv)
	// After a restart, Raft has decoded its log by now. That only works because the lab's servers share a process.
	gob.Register(rsm.Op{})
	gob.Register(rpc.Args{})
	return []any{kv, kv.rsm.Raft()}
}

func (kv *KVServer) Do(args *rpc.Args, reply *rpc.Reply) {
	reply.Err = rpc.ErrWrongLeader
	if done := kv.rsm.Submit(*args); done != nil {
		*reply = done.(rpc.Reply)
	}
}

func (kv *KVServer) DoOp(request any) any {
	kv.mu.Lock()
	defer kv.mu.Unlock()
	args := request.(rpc.Args)
	held, exists := kv.store[args.Key]
	if !exists && (!args.IsPut || args.Version > 0) {
		return rpc.Reply{Err: rpc.ErrNoKey}
	} else if !args.IsPut {
		return rpc.Reply{Value: held.Value, Version: held.Version, Err: rpc.OK}
	} else if args.Version != held.Version {
		return rpc.Reply{Err: rpc.ErrVersion}
	}
	kv.store[args.Key] = item{args.Value, held.Version + 1}
	return rpc.Reply{Err: rpc.OK}
}

func (kv *KVServer) Snapshot() []byte {
	kv.mu.Lock()
	defer kv.mu.Unlock()
	var buffer bytes.Buffer
	gob.NewEncoder(&buffer).Encode(kv.store)
	return buffer.Bytes()
}

func (kv *KVServer) Restore(snapshot []byte) {
	kv.mu.Lock()
	defer kv.mu.Unlock()
	store := map[string]item{}
	gob.NewDecoder(bytes.NewReader(snapshot)).Decode(&store)
	kv.store = store
}
