//go:build go1.21

package playground

import (
	"math/bits"
	"strconv"
	"strings"
)

// A set has a bit for each id.
type set uint64

func setOf(ids ...uint64) (all set) {
	for _, id := range ids {
		all |= 1 << (id - 1)
	}
	return all
}

func (s set) has(id uint64) bool { return s&setOf(id) != 0 }

func (s set) ids() (all []uint64) {
	for ; s != 0; s &= s - 1 {
		all = append(all, uint64(bits.TrailingZeros64(uint64(s)))+1)
	}
	return all
}

// A machine is the state machine. Commands do not change it, so it only holds the members.
type machine struct {
	voters, outgoing, learners, learnersNext set
	autoLeave                                bool
	// An id is never used again.
	removed set
	// The index of the last change.
	version uint64
}

func (m machine) members() set { return m.voters | m.outgoing | m.learners }

// The machine after each change, from the first node that has applied it. It stands for the data of all snapshots.
var history []machine

func found() { history = []machine{{voters: 1<<settings.founders - 1, version: firstIndex}} }

func machineAt(index uint64) (last machine) {
	for _, one := range history {
		if one.version <= index {
			last = one
		}
	}
	return last
}

// A change of members. The one that leaves a joint configuration is empty.
type change struct{ voters, learners, removed set }

// allows depends only on the state machine, so all nodes reject the same changes.
func (m machine) allows(c change) bool {
	return (c.voters|c.learners)&m.removed == 0 && (m.voters|c.voters)&^(c.learners|c.removed) != 0
}

func (c change) String() string {
	var parts []string
	add := func(what string, ids set) {
		for _, id := range ids.ids() {
			parts = append(parts, what+strconv.FormatUint(id, 10))
		}
	}
	add("add ", c.voters)
	add("add learner ", c.learners)
	add("remove ", c.removed)
	if parts == nil {
		return "leave joint"
	}
	return strings.Join(parts, ", ")
}
