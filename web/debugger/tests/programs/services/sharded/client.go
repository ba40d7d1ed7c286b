package shardkv

import (
	"strconv"
	"time"

	"6.5840/labrpc"
)

type Clerk struct {
	groups          [3][]*labrpc.ClientEnd
	leader          [3]int
	id, serial, gid int
	// If this is set, the clerk acts as if the next success were lost, and calls it before the retry.
	losesReply func()
}

func (ck *Clerk) stamp(args Args) Args {
	ck.serial++
	args.ClerkID, args.Serial = ck.id, ck.serial
	return args
}

func (ck *Clerk) send(gid int, args Args) Reply {
	for {
		var reply Reply
		if ck.groups[gid][ck.leader[gid]].Call("ShardKV.Do", &args, &reply) && reply.Err != "ErrWrongLeader" {
			return reply
		}
		ck.leader[gid] = (ck.leader[gid] + 1) % 3
		time.Sleep(50 * time.Millisecond)
	}
}

func (ck *Clerk) owner() int {
	gid, _ := strconv.Atoi(ck.send(0, ck.stamp(Args{Kind: "Get", Key: "owner"})).Value)
	return max(gid, 1)
}

func (ck *Clerk) ask(kind, key, value string) Reply {
	args := ck.stamp(Args{Kind: kind, Key: key, Value: value})
	for {
		reply := ck.send(ck.gid, args)
		if meanwhile := ck.losesReply; meanwhile != nil && reply.Err == "OK" {
			ck.losesReply = nil
			meanwhile()
		} else if reply.Err != "ErrWrongGroup" || bug == "GivesUp" || bug == "ReturnsWrongGroup" {
			return reply
		}
		if bug == "ClerkBlocks" {
			<-make(chan bool)
		}
		if bug == "NewSerial" {
			args = ck.stamp(args)
		}
		time.Sleep(100 * time.Millisecond)
		ck.gid = ck.owner()
	}
}

func (ck *Clerk) Get(key string) string {
	reply := ck.ask("Get", key, "")
	if bug == "ClerkDropsValue" {
		return ""
	}
	return reply.Value
}

func (ck *Clerk) Append(key, value string) { ck.ask("Append", key, value) }

// Put has the signature of 2025, but only knows version 0.
func (ck *Clerk) Put(key, value string, version uint64) string {
	return ck.ask("Create", key, value).Err
}

// Move hands the shard to the other group.
func (ck *Clerk) Move() {
	from := ck.owner()
	frozen := ck.send(from, ck.stamp(Args{Kind: "Freeze"}))
	ck.send(3-from, ck.stamp(Args{Kind: "Install", Data: frozen.Data, Seen: frozen.Seen}))
	ck.send(0, ck.stamp(Args{Kind: "Put", Key: "owner", Value: strconv.Itoa(3 - from)}))
}
