package playground

import (
	"reflect"
	"testing"
	"time"
)

type lowerEntry struct {
	Index int
	term  int
}

type lowerArgs struct{ Entries []lowerEntry }

type timedArgs struct {
	Sent time.Time
	Next *timedArgs
}

func TestLowerCaseFieldIsLostOnlyIfItHasAValue(t *testing.T) {
	if !warnOfLowerCase(reflect.TypeOf(&lowerArgs{})) {
		t.Fatal("the field inside the slice was missed")
	}
	for term, want := range []string{"", "lowerEntry.term"} {
		args := &lowerArgs{[]lowerEntry{{1, term}}}
		if got := lostField(reflect.ValueOf(args), 0); got != want {
			t.Errorf("with term %d: got %q, want %q", term, got, want)
		}
	}
}

func TestTypeThatEncodesItselfLosesNothing(t *testing.T) {
	if warnOfLowerCase(reflect.TypeOf(timedArgs{})) {
		t.Error("a time.Time does arrive")
	}
}
