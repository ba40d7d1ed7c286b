//go:build go1.21

package playground

import (
	"google.golang.org/protobuf/proto"

	pb "library/pb"
)

// Since 3.7, etcd passes its messages and their fields as pointers.

type (
	libraryEntry     = *pb.Entry
	libraryHardState = *pb.HardState
	libraryConfState = *pb.ConfState
	librarySnapshot  = *pb.Snapshot
	librarySingle    = *pb.ConfChangeSingle
)

const retriesWithSameContext = true

func wrap[T any](value T) *T { return &value }

func unwrap[T any](value *T) (orZero T) {
	if value == nil {
		return orZero
	}
	return *value
}

func pointer[T any](value *T) *T { return value }

func marshal(m proto.Message) []byte {
	wire, err := proto.Marshal(m)
	must(err)
	return wire
}

func unmarshal(wire []byte, m proto.Message) { must(proto.Unmarshal(wire, m)) }

func sizeOf(e *pb.Entry) int { return proto.Size(e) }

func single(kind pb.ConfChangeType, id uint64) pb.ConfChangeSingle {
	return pb.ConfChangeSingle{Type: &kind, NodeId: &id}
}

func nodeOf(step librarySingle) uint64 { return step.GetNodeId() }
