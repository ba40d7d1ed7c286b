package playground

import (
	"reflect"
	"testing"
)

type textOp struct{ Key string }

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
