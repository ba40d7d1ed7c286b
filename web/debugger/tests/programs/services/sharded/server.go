// A tiny sharded store with one shard. Group 0 is the controller: its key "owner" names the group that has the shard.
package shardkv

import (
	"encoding/json"
	"maps"
	"strings"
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
	ClerkID, Serial  int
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
	// With MergesShard, the data as of each time that the shard has arrived.
	copies    map[int]map[string]string
	persister *raft.Persister
	applyCh   chan raft.ApplyMsg
	// No snapshot needs these: a counter, and a cache of the replies by their indexes.
	applied int
	replies map[int]Reply
}

type image struct {
	Data    map[string]string
	Seen    map[int]int
	Serving bool
}

func (kv *ShardKV) Do(args *Args, reply *Reply) {
	reply.Err = "ErrWrongLeader"
	done, patience := make(chan Reply, 1), time.Second
	switch bug {
	case "SendsToNobody":
		done = make(chan Reply)
	case "TrustsIndex", "MissesWakeUp":
		patience = time.Hour
	}
	kv.rf.CountRequest()
	kv.mu.Lock()
	if bug == "CopiesEarly" && args.Kind == "Freeze" {
		args.Data = maps.Clone(kv.data)
		defer func() { reply.Data = args.Data }()
		kv.mu.Unlock()
		time.Sleep(time.Second)
		kv.mu.Lock()
	}
	if bug == "StaleRead" && args.Kind == "Get" {
		*reply = kv.execute(*args)
		kv.mu.Unlock()
		return
	}
	index, _, leads := kv.rf.Start(*args)
	if leads && !(bug == "MissesWakeUp" && args.Value == "[2]") {
		kv.waiting[index] = waiter{args.ClerkID, args.Serial, done}
	}
	kv.mu.Unlock()
	if leads && (bug == "RepliesEarly" && args.Kind == "Get" || bug == "SendsToNobody" && args.Value == "[2]") {
		reply.Err = "OK"
	} else if leads {
		select {
		case *reply = <-done:
		case <-time.After(patience):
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
	case op.Kind == "Delete":
		delete(kv.data, "a") // the shard
	case op.Kind == "Get" && bug == "GetHasNoValue":
	case op.Kind == "Get" && bug == "DuplicateGetHasNoValue" && op.Serial <= kv.seen[op.ClerkID]:
	case op.Kind == "Get":
		if bug == "DuplicateGetHasNoValue" {
			kv.seen[op.ClerkID] = op.Serial
		}
		return Reply{Err: "OK", Value: kv.data[op.Key]}
	case op.Kind == "Create" && kv.data[op.Key] != "":
		return Reply{Err: "ErrVersion"}
	case bug == "SkipsWrite" && op.Value == "[2]":
	case op.Serial > kv.seen[op.ClerkID]:
		kv.seen[op.ClerkID] = op.Serial
		if op.Kind == "Put" {
			delete(kv.data, op.Key)
		}
		kv.data[op.Key] += op.Value
		if bug == "AddsText" {
			kv.data[op.Key] += "?"
		}
	}
	return Reply{Err: "OK"}
}

func (kv *ShardKV) install(op Args) {
	if kv.serving && bug != "InstallsAgain" && bug != "AsksFormerOwner" {
		return
	}
	if bug == "MergesShard" {
		kv.data = maps.Clone(kv.data)
		kv.copies[len(kv.copies)] = kv.data
		kv.data["a"] += op.Data["a"]
	} else if bug != "DataNotMoved" {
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
		if message.SnapshotValid {
			kv.restore(message.Snapshot)
			continue
		}
		op := message.Command.(Args)
		if bug == "StopsReading" && op.Kind == "Freeze" {
			return
		}
		kv.mu.Lock() // to apply
		w, isAwaited := kv.waiting[message.CommandIndex]
		var reply Reply
		if isAwaited || bug != "OnlyLeaderApplies" || op.Value != "[2]" {
			reply = kv.execute(op)
		}
		if isAwaited && (w.clerk == op.ClerkID && w.serial == op.Serial || bug == "TrustsIndex") {
			w.done <- reply
		}
		if strings.HasPrefix(bug, "Snapshot") && op.Kind == "Append" {
			kv.applied++
			kv.replies[message.CommandIndex] = reply
			kv.rf.Snapshot(message.CommandIndex, kv.snapshot())
		}
		delete(kv.waiting, message.CommandIndex)
		if bug == "KeepsLock" && op.Kind == "Freeze" {
			continue
		}
		kv.mu.Unlock()
	}
}

func (kv *ShardKV) snapshot() []byte {
	state := image{kv.data, kv.seen, kv.serving}
	if strings.HasPrefix(bug, "SnapshotLacksData") {
		state.Data = map[string]string{}
	} else if bug == "SnapshotLacksTable" {
		state.Seen = map[int]int{}
	}
	encoded, _ := json.Marshal(state)
	return encoded
}

func (kv *ShardKV) restore(encoded []byte) {
	kv.mu.Lock()
	defer kv.mu.Unlock()
	var state image
	if json.Unmarshal(encoded, &state) == nil {
		kv.data, kv.seen = state.Data, state.Seen
		if bug != "SnapshotLacksShardState" {
			kv.serving = state.Serving
		}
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
	kv := &ShardKV{serving: gid < 2 || bug == "ServesEarly", data: map[string]string{}, seen: map[int]int{}, waiting: map[int]waiter{}}
	if bug == "MergesShard" {
		kv.copies = map[int]map[string]string{0: kv.data}
	}
	kv.replies = map[int]Reply{}
	kv.persister, kv.applyCh = persister, make(chan raft.ApplyMsg)
	kv.restore(persister.ReadSnapshot())
	kv.rf = raft.Make(peers, me, persister, kv.applyCh)
	go kv.run(kv.applyCh)
	if gid > 0 {
		go kv.watch(ck)
	}
	return kv
}
