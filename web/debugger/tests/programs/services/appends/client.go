package kvraft

import (
	"sync/atomic"

	"lab/labrpc"
)

// This only gives each clerk an id of its own because all clerks share a process.
var clerks int64

type Clerk struct {
	servers []*labrpc.ClientEnd
	id, seq int64
	leader  int
}

func MakeClerk(servers []*labrpc.ClientEnd) *Clerk {
	return &Clerk{servers: servers, id: atomic.AddInt64(&clerks, 1)}
}

func (ck *Clerk) Get(key string) string    { return ck.send("Get", key, "") }
func (ck *Clerk) Put(key, value string)    { ck.send("Put", key, value) }
func (ck *Clerk) Append(key, value string) { ck.send("Append", key, value) }

func (ck *Clerk) send(kind, key, value string) string {
	ck.seq++
	for {
		var reply Reply
		op := Op{kind, key, value, ck.id, ck.seq}
		ok := ck.servers[ck.leader].Call("KVServer.Do", &op, &reply)
		if ok && reply.Err == "OK" {
			return reply.Value
		}
		ck.leader = (ck.leader + 1) % len(ck.servers)
	}
}
