package playground

import (
	"reflect"
	"strings"
	"testing"

	"playground/observe"
)

func TestSummaryHasNumbersFlagsAndTheLastCommand(t *testing.T) {
	type Header struct{ Term int }
	args := struct {
		Header
		Prev_Index int64
		IsFirst    bool
		Entries    []wireEntry
		Snapshot   Header
		unsent     int
	}{Header{3}, 7, true, []wireEntry{{1, "v1"}, {3, "v2"}}, Header{1}, 9}
	want := `{"numbers":{"term":3,"previndex":7},"flags":{"isfirst":true},"command":"v2"}`
	if got := string(summary(&args, false, false)); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestRepliesThatDifferOnlyInATextHaveDifferentSummaries(t *testing.T) {
	type reply struct {
		Success bool
		Err     string
	}
	plain, qualified := summary(reply{true, ""}, false, true), summary(reply{true, "stale"}, false, true)
	if plain == qualified || !strings.Contains(string(qualified), `"(others)":-`) {
		t.Errorf("got %s and %s", plain, qualified)
	}
}

func TestTermIsOnlyTheFieldOfThatName(t *testing.T) {
	if _, has := observe.TermOfArgs(reflect.ValueOf(struct{ LastLogTerm int }{2})); has {
		t.Error("LastLogTerm was taken for the term")
	}
	if term, has := observe.TermOfArgs(reflect.ValueOf(&struct{ LastLogTerm, Term int }{2, 5})); !has || term != 5 {
		t.Errorf("got %d, %v", term, has)
	}
}
