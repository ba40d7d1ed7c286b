package playground

import (
	"reflect"
	"testing"
)

type textOp struct {
	Key    string
	Seen   map[int]bool
	Retry  *int
	Done   chan bool
	server int
}

func TestCommandHasTheSameTextOnEveryServer(t *testing.T) {
	seen := map[int]bool{2: true, 1: false}
	onLeader := textOp{Key: "x", Seen: seen, Retry: new(int), Done: make(chan bool), server: 3}
	afterGob := textOp{Key: "x", Seen: seen}
	for _, op := range []textOp{onLeader, afterGob} {
		if got, want := textOf(reflect.ValueOf(op)), "{Key:x Seen:{1:false 2:true}}"; got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestEntryIsNamedByItsCommand(t *testing.T) {
	type entry struct {
		Term    int
		Command any
	}
	log := reflect.ValueOf([]entry{{0, nil}, {1, textOp{Key: "x"}}, {2, textOp{Key: "x"}}, {2, textOp{Key: "y"}}})
	name := func(index int) string { return commandOfEntry(log.Index(index)) }
	if name(0) != "" || name(1) == "" || name(1) != name(2) || name(2) == name(3) {
		t.Errorf("the names are %q, %q, %q and %q", name(0), name(1), name(2), name(3))
	}
}
