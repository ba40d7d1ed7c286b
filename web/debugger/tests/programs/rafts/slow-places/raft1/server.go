package raft

import "log"

// rfsrv has the names that MIT's tester of 2025 uses.
type rfsrv struct{ lastApplied int }

func (rs *rfsrv) Kill() {}

func (rs *rfsrv) applier(applyCh chan int) {
	for index := range applyCh {
		if index != rs.lastApplied+1 {
			log.Fatalf("apply error: server 0 apply out of order %d", index)
		}
		rs.lastApplied = index
	}
}
