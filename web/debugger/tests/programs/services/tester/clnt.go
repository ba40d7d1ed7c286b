// Package tester has what the service in ../versions imports from MIT's tester1 and kvtest1.
package tester

import (
	"6.5840/labrpc"
	"6.5840/raft"
)

type (
	IKVClerk  any
	Persister = raft.Persister
	Tgid      int
)

type Clnt struct{ Ends map[string]*labrpc.ClientEnd }

func (client *Clnt) Call(server, method string, args, reply any) bool {
	return client.Ends[server].Call(method, args, reply)
}
