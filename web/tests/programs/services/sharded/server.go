// A tiny sharded store with one shard. Group 0 is the controller: its key "owner" names the group that has the shard.
package shardkv

import (
	"maps"
	"sync"
	"time"

	"6.5840/labgob"
	"6.5840/labrpc"
	"6.5840/raft"
)

// bug names the one mistake that is turned on.
var bug string

type Args struct {
	Kind, Key, Value string
	Clerk, Serial    int
	Data             map[string]string
	Seen             map[int]int
}

type Reply struct {
	Err, Value string
	Data       map[string]string
	Seen       map[int]int
}

type waiter struct {
	clerk, serial int
	done          chan Reply
}

type ShardKV struct {
	mu      sync.Mutex
	rf      *raft.Raft
	serving bool
	data    map[string]string
	seen    map[int]int
	waiting map[int]waiter
}

func (kv *ShardKV) Do(args *Args, reply *Reply) {
	reply.Err = "ErrWrongLeader"
	done := make(chan Reply, 1)
	kv.mu.Lock()
	if bug == "StaleRead" && args.Kind == "Get" {
		*reply = kv.execute(*args)
		kv.mu.Unlock()
		return
	}
	index, _, leads := kv.rf.Start(*args)
	if leads {
		kv.waiting[index] = waiter{args.Clerk, args.Serial, done}
	}
	kv.mu.Unlock()
	if leads {
		select {
		case *reply = <-done:
		case <-time.After(time.Second):
		}
	}
}

func (kv *ShardKV) execute(op Args) Reply {
	ignoresFreeze := bug == "ReadsAfterFreeze" && op.Kind == "Get" || bug == "WritesAfterFreeze" && op.Kind == "Append"
	switch {
	case op.Kind == "Freeze":
		kv.serving = false
		return Reply{Err: "OK", Data: maps.Clone(kv.data), Seen: maps.Clone(kv.seen)}
	case op.Kind == "Install":
		kv.install(op)
	case !kv.serving && !ignoresFreeze:
		return Reply{Err: "ErrWrongGroup"}
	case op.Kind == "Get":
		return Reply{Err: "OK", Value: kv.data[op.Key]}
	case op.Kind == "Create" && kv.data[op.Key] != "":
		return Reply{Err: "ErrVersion"}
	case bug == "SkipsWrite" && op.Value == "[2]":
	case op.Serial > kv.seen[op.Clerk]:
		kv.seen[op.Clerk] = op.Serial
		if op.Kind == "Put" {
			delete(kv.data, op.Key)
		}
		kv.data[op.Key] += op.Value
	}
	return Reply{Err: "OK"}
}

func (kv *ShardKV) install(op Args) {
	if kv.serving && bug != "InstallsAgain" {
		return
	}
	if bug != "DataNotMoved" {
		maps.Copy(kv.data, op.Data)
	}
	if bug != "TableNotMoved" {
		maps.Copy(kv.seen, op.Seen)
	}
	kv.serving = bug != "NeverServes" && bug != "ServesLate"
	if bug == "ServesLate" {
		time.AfterFunc(15*time.Second, func() {
			kv.mu.Lock()
			defer kv.mu.Unlock()
			kv.serving = true
		})
	}
}

func (kv *ShardKV) run(in chan raft.ApplyMsg) {
	for message := range in {
		op := message.Command.(Args)
		kv.mu.Lock() // to apply
		reply := kv.execute(op)
		if w, ok := kv.waiting[message.CommandIndex]; ok && w.clerk == op.Clerk && w.serial == op.Serial {
			w.done <- reply
		}
		delete(kv.waiting, message.CommandIndex)
		if bug == "KeepsLock" && op.Kind == "Freeze" {
			continue
		}
		kv.mu.Unlock()
	}
}

// watch polls the controller, as the servers of the sharded lab do.
func (kv *ShardKV) watch(ck *Clerk) {
	for {
		ck.owner()
		time.Sleep(time.Second)
	}
}

func StartServer(peers []*labrpc.ClientEnd, me int, persister *raft.Persister, gid int, ck *Clerk) *ShardKV {
	labgob.Register(Args{})
	kv := &ShardKV{serving: gid < 2, data: map[string]string{}, seen: map[int]int{}, waiting: map[int]waiter{}}
	in := make(chan raft.ApplyMsg)
	kv.rf = raft.Make(peers, me, persister, in)
	go kv.run(in)
	if gid > 0 {
		go kv.watch(ck)
	}
	return kv
}
