package playground

import (
	"reflect"
	"testing"
)

// diskUpTo has a snapshot at index 5, and entries of term 2 after it.
func diskUpTo(last uint64) *disk {
	d := &disk{base: entry{index: 5, term: 1}, applied: 5}
	for index := uint64(6); index <= last; index++ {
		d.append(entry{index: index, term: 2})
	}
	return d
}

func TestAppendReplacesTheRestOfTheLog(t *testing.T) {
	d := diskUpTo(9)
	if !d.append(entry{index: 7, term: 3}) || d.last() != 7 || d.termAt(6) != 2 || d.termAt(7) != 3 {
		t.Errorf("the log is %v", d.log)
	}
}

func TestAppendRejectsAGapAndIgnoresCompactedEntries(t *testing.T) {
	d := diskUpTo(7)
	if d.append(entry{index: 9, term: 2}) {
		t.Error("entry 9 was accepted after entry 7")
	}
	if !d.append(entry{index: 4, term: 1}) || d.last() != 7 {
		t.Errorf("the log is %v", d.log)
	}
}

func TestCompactStopsAtTheAppliedIndex(t *testing.T) {
	d := diskUpTo(9)
	d.applied = 7
	d.compact(8)
	if d.base.index != 5 {
		t.Fatal("an unapplied entry was compacted")
	}
	d.compact(7)
	if d.base.index != 7 || d.termAt(7) != 2 || d.last() != 9 || d.between(8, 10)[0].index != 8 {
		t.Errorf("the base is %v, and the log %v", d.base, d.log)
	}
}

func TestSlowSnapshotHasTheStateOfTheFirstCall(t *testing.T) {
	settings.hasSlowSnapshots = true
	defer func() { settings.hasSlowSnapshots = false }()
	d := diskUpTo(9)
	d.applied = 7
	if _, exists := d.snapshot(); exists {
		t.Fatal("the snapshot was ready at once")
	}
	d.applied = 9
	if last, exists := d.snapshot(); !exists || last.index != 7 {
		t.Errorf("got %v, %v", last, exists)
	}
}

func TestMembershipChangeNeedsAVoterAndAnUnusedID(t *testing.T) {
	m := machine{voters: setOf(1, 2), removed: setOf(3)}
	for c, want := range map[change]bool{
		{voters: setOf(4)}:                      true,
		{learners: setOf(3)}:                    false,
		{removed: setOf(1)}:                     true,
		{removed: setOf(1), learners: setOf(2)}: false,
	} {
		if m.allows(c) != want {
			t.Errorf("%v: want %v", c, want)
		}
	}
}

func TestBodyLeavesOutEmptyFieldsAndShowsBytes(t *testing.T) {
	message := struct {
		Term, Index uint64
		Text, Data  []byte
	}{Term: 2, Text: []byte("v1"), Data: []byte{0, 255}}
	if got, want := jsonOf(reflect.ValueOf(&message)), `{"Term":2,"Text":"v1","Data":"0x00ff"}`; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
