package shardkv

import "6.5840/raft"

// A ShardCtrler only answers Query, and each server has its own opinion.
type ShardCtrler struct{ me int }

type Config struct {
	Num            int
	Shards, Groups []int
}

type QueryReply struct{ Config Config }

func (sc *ShardCtrler) Query(_ *Args, reply *QueryReply) {
	reply.Config = Config{1, []int{sc.me}, []int{0, 1, 2}}
}

// An RSM never gives up on its index.
type RSM struct{ rf *raft.Raft }

func (rsm *RSM) Submit(request Args) {
	rsm.rf.Start(request)
	<-make(chan bool)
}

// From 2026, the lab's tests reach Submit through a type of this name.
type rsmSrv struct{ rsm *RSM }

func (rs *rsmSrv) Submit(request Args) { rs.rsm.Submit(request) }
