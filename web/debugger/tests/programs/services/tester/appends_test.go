package kvraft

import (
	"fmt"
	"strings"

	"6.5840/labrpc"
	"6.5840/raft"
)

func startService(peers []*labrpc.ClientEnd, me int, persister *raft.Persister, maxraftstate int) (any, *raft.Raft) {
	kv := StartKVServer(peers, me, persister, maxraftstate)
	return kv, kv.rf
}

func makeClerk(cfg *config) *Clerk {
	ends, _ := cfg.makeEnds()
	return MakeClerk(ends)
}

func write(ck *Clerk, key string, nth int64) (isAccepted bool) {
	ck.Append(key, fmt.Sprintf("[%s%d]", key, nth))
	return true
}

func readWrites(ck *Clerk, key string) (count int64, isIntact bool) {
	value, expected := ck.Get(key), ""
	for range strings.Count(value, "[") {
		count++
		expected += fmt.Sprintf("[%s%d]", key, count)
	}
	return count, value == expected
}
