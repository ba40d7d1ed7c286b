package kvraft

import (
	"time"

	"lab/kvsrv1/rpc"
	kvtest "lab/kvtest1"
	tester "lab/tester1"
)

type Clerk struct {
	client  *tester.Clnt
	servers []string
	leader  int
}

func MakeClerk(client *tester.Clnt, servers []string) kvtest.IKVClerk {
	return &Clerk{client: client, servers: servers}
}

func (ck *Clerk) Get(key string) (string, rpc.Tversion, rpc.Err) {
	reply, _ := ck.send(rpc.Args{Key: key})
	return reply.Value, reply.Version, reply.Err
}

func (ck *Clerk) Put(key, value string, version rpc.Tversion) rpc.Err {
	reply, tries := ck.send(rpc.Args{IsPut: true, Key: key, Value: value, Version: version})
	if reply.Err == rpc.ErrVersion && tries > 1 {
		return rpc.ErrMaybe
	}
	return reply.Err
}

func (ck *Clerk) send(args rpc.Args) (rpc.Reply, int) {
	for tries := 1; ; tries++ {
		var reply rpc.Reply
		ok := ck.client.Call(ck.servers[ck.leader], "KVServer.Do", &args, &reply)
		if ok && reply.Err != rpc.ErrWrongLeader {
			return reply, tries
		}
		ck.leader = (ck.leader + 1) % len(ck.servers)
		time.Sleep(10 * time.Millisecond)
	}
}
