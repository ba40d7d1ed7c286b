package observe

import (
	"reflect"
	"slices"
	"strings"
	"sync"
	"testing"
)

func init() {
	usual := map[string]string{"term": "currentTerm", "role": "state", "votedFor": "votedFor", "log": "entries", "next": "next"}
	FitOf = func(meaning, name string) int {
		if usual[meaning] == strings.Trim(name, ".") {
			return Usual
		}
		return 0
	}
}

type testEntry struct {
	Term    int
	Command any
}

type progress struct{ next int }

type nestedRaft struct {
	mu         sync.RWMutex
	persistent *struct{ unused int }
	saved      savedState
	state      string
	epoch      int
	peers      map[int]*progress
}

type savedState struct {
	currentTerm uint64
	votedFor    int
	entries     []*testEntry
}

func TestLayoutFindsFieldsInAnInnerStruct(t *testing.T) {
	raft := &nestedRaft{saved: savedState{currentTerm: 7}}
	layout := FindLayout(reflect.ValueOf(raft), nil)
	want := []any{"term", "saved.currentTerm", "role", "state", "votedFor", "saved.votedFor", "commitIndex", "", "log", "saved.entries"}
	if !slices.Equal(layout.Names(), want) {
		t.Errorf("got %v", layout.Names())
	}
	if term := layout.Scalars[Term].IntegerIn(layout.Root); term != 7 || !layout.HasPointers || len(layout.Locks) != 1 {
		t.Errorf("the term is %d, and the layout is %+v", term, layout)
	}
}

func TestChosenFieldWinsAndAMissingOneIsNamed(t *testing.T) {
	layout := FindLayout(reflect.ValueOf(&nestedRaft{}), map[string]string{"term": "epoch", "role": "", "log": "journal"})
	if layout.Scalars[Term].Name != "epoch" || layout.Scalars[Role].IsFound() || layout.Log.IsFound() {
		t.Errorf("got %v", layout.Names())
	}
	if !slices.Equal(layout.Missing, []Choice{{"log", "journal"}}) {
		t.Errorf("got %v", layout.Missing)
	}
}

func TestPeerIndexTellsEachNewValueOnce(t *testing.T) {
	raft := &nestedRaft{peers: map[int]*progress{1: {next: 1}}}
	root := reflect.ValueOf(raft).Elem()
	index := &findPeerIndexes(root, 3)[0]
	raft.peers[1].next = 4
	if value, isNew := index.refresh(root, 1); value != 4 || !isNew || !index.isAmong(".next.") || index.isAmong(".state.") {
		t.Errorf("got %d, %v", value, isNew)
	}
	for peer := range 3 {
		if _, isNew := index.refresh(root, peer); isNew {
			t.Errorf("peer %d has no new value", peer)
		}
	}
}

type link struct {
	back  *link
	saved *savedState
}

type deepRaft struct {
	pending []testEntry
	storage struct {
		disk struct{ file struct{ link *link } }
	}
}

func TestLayoutFindsALogAtAnyDepthDespiteACycle(t *testing.T) {
	raft, inner := &deepRaft{}, &link{saved: &savedState{currentTerm: 4}}
	raft.storage.disk.file.link, inner.back = inner, inner

	layout := FindLayout(reflect.ValueOf(raft), nil)
	if layout.Log.Name != "storage.disk.file.link.saved.entries" || layout.Scalars[Term].IntegerIn(layout.Root) != 4 {
		t.Errorf("got %v", layout.Names())
	}
}

type roomyRaft struct {
	size  int
	store struct {
		entries   []testEntry
		lastEntry int
	}
}

// quietDriver only lets a Peer read its log.
type quietDriver struct{ Driver[bool] }

func (quietDriver) CommandIn(_, held reflect.Value) bool { return held.IsValid() }
func (quietDriver) CountWork(int)                        {}

func TestPreallocatedLogEndsWhereItsFieldSays(t *testing.T) {
	raft := &roomyRaft{}
	raft.store.entries, raft.store.lastEntry = make([]testEntry, 100), -1
	peer := NewPeer[bool](quietDriver{})
	peer.Layout = FindLayout(reflect.ValueOf(raft), nil)
	copy(raft.store.entries, []testEntry{{1, "a"}, {1, "b"}})

	for _, want := range []struct {
		last, entries int
		isMisread     bool
	}{{-1, 0, false}, {1, 2, false}, {0, 1, false}, {2, 3, true}, {100, 100, true}} {
		raft.store.lastEntry = want.last
		peer.refreshLog()
		if len(peer.Entries) != want.entries || peer.log.isMisread != want.isMisread {
			t.Errorf("got %d entries and %v, want %+v", len(peer.Entries), peer.log.isMisread, want)
		}
	}
}
