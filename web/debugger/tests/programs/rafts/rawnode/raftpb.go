// The messages of etcd-io/raft 3.6.
package pb

const (
	MsgApp MessageType = iota + 3
	MsgAppResp
	MsgVote
	MsgVoteResp
	MsgSnap
	MsgHeartbeat
	MsgHeartbeatResp
	MsgTimeoutNow
)

var MessageType_name = map[int32]string{
	3: "MsgApp", 4: "MsgAppResp", 5: "MsgVote", 6: "MsgVoteResp", 7: "MsgSnap", 8: "MsgHeartbeat", 9: "MsgHeartbeatResp", 10: "MsgTimeoutNow",
}

const EntryConfChangeV2 EntryType = 2

const (
	ConfChangeAddNode ConfChangeType = iota
	ConfChangeRemoveNode
	ConfChangeAddLearnerNode
)

type Entry struct {
	Term, Index uint64
	Type        EntryType
	Data        []byte
}

func (e *Entry) Size() int { return 6 + len(e.Data) }

type ConfState struct {
	Voters, Learners, VotersOutgoing, LearnersNext []uint64
	AutoLeave                                      bool
}

type SnapshotMetadata struct {
	ConfState   ConfState
	Index, Term uint64
}

type Snapshot struct {
	Data     []byte
	Metadata SnapshotMetadata
}

type Message struct {
	Type                                   MessageType
	To, From, Term, LogTerm, Index, Commit uint64
	Entries                                []Entry
	Snapshot                               *Snapshot
	Reject                                 bool
}

func (m *Message) pass(w *wire) {
	number(w, &m.Type)
	numbers(w, &m.To, &m.From, &m.Term, &m.LogTerm, &m.Index, &m.Commit)
	flag(w, &m.Reject)
	list(w, &m.Entries, func(w *wire, e *Entry) {
		numbers(w, &e.Term, &e.Index)
		number(w, &e.Type)
		list(w, &e.Data, number)
	})
	optional(w, &m.Snapshot, func(w *wire, own *Snapshot) {
		numbers(w, &own.Metadata.Index, &own.Metadata.Term)
		all := &own.Metadata.ConfState
		for _, ids := range []*[]uint64{&all.Voters, &all.VotersOutgoing, &all.Learners} {
			list(w, ids, number)
		}
	})
}

type ConfChangeSingle struct {
	Type   ConfChangeType
	NodeID uint64
}

type ConfChangeV2 struct{ Changes []ConfChangeSingle }

func (c *ConfChangeV2) pass(w *wire) {
	list(w, &c.Changes, func(w *wire, step *ConfChangeSingle) {
		number(w, &step.Type)
		number(w, &step.NodeID)
	})
}

func (c *ConfChangeV2) Marshal() ([]byte, error)    { return marshal(c.pass) }
func (c *ConfChangeV2) Unmarshal(data []byte) error { return unmarshal(data, c.pass) }
