//go:build go1.21

package playground

import "playground/host"

type entry struct {
	index, term uint64
	// The command, or the change in words.
	text     string
	isChange bool
	own      libraryEntry
}

type hardState struct{ term, vote, commit uint64 }

// A disk survives a crash. Each binding makes its library's Storage of it.
type disk struct {
	hard hardState
	// The last compacted entry.
	base    entry
	log     []entry
	applied uint64
	machine machine
	// The index of the slow snapshot that was asked for, or 0.
	prepared uint64
}

// firstDisk gives the founders a snapshot with the members, which is how both libraries want a cluster to begin.
func firstDisk(id uint64) *disk {
	if id > settings.founders {
		return &disk{}
	} else if settings.startsEmpty {
		return &disk{machine: history[0]}
	}
	base := entry{index: firstIndex, term: firstTerm}
	return &disk{hard: hardState{firstTerm, 0, firstIndex}, base: base, applied: firstIndex, machine: history[0]}
}

// isBlank is true for a new member that has saved nothing yet.
func (d *disk) isBlank() bool { return d.hard == hardState{} && d.machine.members() == 0 }

func (d *disk) last() uint64 { return d.base.index + uint64(len(d.log)) }

// termAt needs an index from the base to the last entry.
func (d *disk) termAt(index uint64) uint64 {
	if index == d.base.index {
		return d.base.term
	}
	return d.log[index-d.base.index-1].term
}

func (d *disk) between(low, high uint64) []entry {
	return d.log[low-d.base.index-1 : high-d.base.index-1]
}

// append discards the entries from this index on. It returns false if the entry would leave a gap.
func (d *disk) append(e entry) bool {
	if e.index > d.base.index && e.index <= d.last()+1 {
		d.log = append(d.log[:e.index-d.base.index-1], e)
	}
	return e.index <= d.last()
}

// install empties the log.
func (d *disk) install(snapshot entry) {
	d.base, d.log, d.applied, d.machine = snapshot, nil, snapshot.index, machineAt(snapshot.index)
}

func (d *disk) compact(index uint64) {
	if index > d.base.index && index <= min(d.applied, d.last()) {
		d.base, d.log = entry{index: index, term: d.termAt(index)}, d.log[index-d.base.index:]
		if settings.traces {
			host.Begin("compacted").Number("index", index).End()
		}
	}
}

// snapshot is the last entry of the snapshot that Storage has now, if it has one. A slow snapshot is of
// the state at the first call, and is made again if a compaction or a change of members has outdated it.
func (d *disk) snapshot() (last entry, exists bool) {
	index := d.applied
	if settings.hasSlowSnapshots {
		index, d.prepared = d.prepared, 0
		if index == 0 || index < max(d.base.index, d.machine.version) || index > d.applied {
			d.prepared = d.applied
			return last, false
		}
	}
	if index == 0 || index > d.last() {
		return last, false
	}
	return entry{index: index, term: d.termAt(index)}, true
}
