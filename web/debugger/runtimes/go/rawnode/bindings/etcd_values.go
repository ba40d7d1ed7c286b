//go:build go1.21

package playground

import pb "library/pb"

// Up to 3.6, etcd passes its messages and their fields as values.

type (
	libraryEntry     = pb.Entry
	libraryHardState = pb.HardState
	libraryConfState = pb.ConfState
	librarySnapshot  = pb.Snapshot
	librarySingle    = pb.ConfChangeSingle
)

// The documentation of 3.6 forbids a retry of ReadIndex with the same context.
const retriesWithSameContext = false

func wrap[T any](value T) T { return value }

func unwrap[T any](value T) T { return value }

func pointer[T any](value T) *T { return &value }

func marshal(m interface{ Marshal() ([]byte, error) }) []byte {
	wire, err := m.Marshal()
	must(err)
	return wire
}

func unmarshal(wire []byte, m interface{ Unmarshal([]byte) error }) { must(m.Unmarshal(wire)) }

func sizeOf(e *pb.Entry) int { return e.Size() }

func single(kind pb.ConfChangeType, id uint64) pb.ConfChangeSingle {
	return pb.ConfChangeSingle{Type: kind, NodeID: id}
}

func nodeOf(step librarySingle) uint64 { return step.NodeID }
