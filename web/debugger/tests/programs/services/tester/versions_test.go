package kvraft

import (
	"fmt"

	"6.5840/kvsrv1/rpc"
	"6.5840/labrpc"
	"6.5840/raft"
	tester "6.5840/small/tester1"
)

func startService(peers []*labrpc.ClientEnd, me int, persister *raft.Persister, maxraftstate int) (any, *raft.Raft) {
	services := StartKVServer(peers, 0, me, persister, maxraftstate)
	return services[0], services[1].(*raft.Raft)
}

func makeClerk(cfg *config) *Clerk {
	ends, names := cfg.makeEnds()
	client := &tester.Clnt{Ends: map[string]*labrpc.ClientEnd{}}
	for i, name := range names {
		client.Ends[name] = ends[i]
	}
	return MakeClerk(client, names).(*Clerk)
}

// With one writer, ErrMaybe means that an earlier attempt has taken effect.
func write(ck *Clerk, key string, nth int64) (isAccepted bool) {
	err := ck.Put(key, fmt.Sprintf("[%s%d]", key, nth), rpc.Tversion(nth-1))
	return err == rpc.OK || err == rpc.ErrMaybe
}

func readWrites(ck *Clerk, key string) (count int64, isIntact bool) {
	value, version, err := ck.Get(key)
	return int64(version), err == rpc.ErrNoKey || value == fmt.Sprintf("[%s%d]", key, version)
}
