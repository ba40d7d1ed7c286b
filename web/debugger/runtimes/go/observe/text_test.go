package observe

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
		if got, want := TextOf(reflect.ValueOf(op)), "{Key:x Seen:{1:false 2:true}}"; got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}
