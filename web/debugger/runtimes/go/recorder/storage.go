//go:build go1.21

package recorder

import (
	"bytes"
	"hash/crc32"
	"reflect"
	"slices"
	"unsafe"

	"playground/observe"
)

// This file follows a life's Persister. The service makes the snapshots, so we cannot read their index from their bytes.
// We know it from the call of Snapshot that had the same bytes.

// persister is a method that the instrumenter adds to the lab's Persister.
type persister interface {
	PlaygroundContents() (state, snapshot []byte)
}

type checksum struct {
	length int
	sum    uint32
}

func checksumOf(data []byte) checksum { return checksum{len(data), crc32.ChecksumIEEE(data)} }

// A snapshot's index is 0 for none, and unknownIndex for bytes that no call of Snapshot has had.
type snapshot struct {
	checksum
	index int
}

const unknownIndex = -1

type storage struct {
	persister           any
	isRestart, hasSaved bool
	saved               snapshot
	savedBytes          []byte
	// The snapshots that this life was given and may yet save. A store that only serves reads has the same bytes at several
	// indexes, and these tell them apart.
	offers []snapshot

	// A tester may call Kill first and copy the Persister later. The snapshots that the Raft saves in between reach its next
	// life, so we follow them without reporting them. killedRaft is only set during that time.
	wasCopied  bool
	killedRaft unsafe.Pointer
}

const maxOffers = 16

func (l *life) boot(given any) {
	if contents, is := given.(persister); is && !reflect.ValueOf(given).IsNil() {
		_, data := contents.PlaygroundContents()
		l.persister, rec.byStorage[given] = given, l
		l.saved, l.savedBytes = l.snapshotOf(checksumOf(data)), data
	}
	l.report("boots", "snapshot", l.saved.index)
	l.recordRestore(l.saved.checksum, true)
}

// releaseStorage is called once nothing that a killed life saves can reach the next one.
func (l *life) releaseStorage() {
	delete(rec.byStorage, l.persister)
	l.killedRaft = nil
}

// killedLifeOf is nil unless the Raft was killed, and its saves may still reach its next life.
func killedLifeOf(raft any) *life {
	address := addressOf(reflect.ValueOf(raft))
	for _, l := range rec.lives {
		if address != nil && l.killedRaft == address {
			return l
		}
	}
	return nil
}

func (l *life) offer(given snapshot) {
	l.offers = append(l.offers[max(0, len(l.offers)-maxOffers):], given)
}

// snapshotOf takes the highest index under which this life was given these bytes, or else the group's latest.
func (l *life) snapshotOf(sum checksum) snapshot {
	if sum.length == 0 {
		return snapshot{}
	}
	found := snapshot{sum, unknownIndex}
	if l.saved.checksum == sum {
		found = l.saved
	}
	for _, offered := range l.offers {
		if offered.checksum == sum {
			found.index = max(found.index, offered.index)
		}
	}
	if indexes := l.group.snapshots[sum]; found.index == unknownIndex && len(indexes) > 0 {
		found.index = slices.Max(indexes)
	}
	return found
}

// noteSnapshotIn looks for a known snapshot in the arguments of an RPC, and for its index beside it.
func (l *life) noteSnapshotIn(args reflect.Value) (found snapshot) {
	if args = observe.Dereferenced(args); args.Kind() != reflect.Struct {
		return found
	}
	for nth := 0; nth < args.NumField(); nth++ {
		data := args.Field(nth)
		if data.Kind() != reflect.Slice || data.Type().Elem().Kind() != reflect.Uint8 {
			continue
		}
		sum := checksumOf(data.Bytes())
		if index, has := numberNamed(args, "index", "idx"); has && slices.Contains(l.group.snapshots[sum], index) {
			found = snapshot{sum, index}
			l.offer(found)
		}
	}
	return found
}

// Saved is called at the end of each method that changes a Persister. The first state and each new snapshot are reported.
func (Calls) Saved(given any) {
	record(func() {
		l := rec.byStorage[given]
		if l == nil {
			return
		}
		state, data := given.(persister).PlaygroundContents()
		sum := l.saved.checksum
		if !bytes.Equal(data, l.savedBytes) {
			sum = checksumOf(data)
		}
		latest := l.snapshotOf(sum)
		isNew := latest != l.saved
		l.saved, l.savedBytes = latest, data
		if l.isKilled {
			return
		}

		if isNew || len(state) > 0 && !l.hasSaved {
			l.hasSaved = true
			l.reportEarly("saved", "snapshot", latest.index, "place", l.number(here()))
		}
		l.tracker.Saved(isNew)
	})
}

// Copied is called at the end of the Persister's Copy or Checkpoint. The tester crashes a server by taking it off the
// network, and then copying its Persister. Nothing that the Raft does afterward reaches its next life.
func (Calls) Copied(given any) {
	record(func() {
		l := rec.byStorage[given]
		if l == nil {
			return
		}

		l.wasCopied = true
		if l.isKilled {
			l.releaseStorage()
		} else if l.isOffNetwork {
			l.kill()
		}
	})
}

func (l *life) noteSnapshot(index int, data []byte) {
	sum := checksumOf(data)
	l.group.snapshots[sum] = with(l.group.snapshots[sum], index)
	l.offer(snapshot{sum, index})
}

// Snapshotting is called at the start of Snapshot, and its result at the end.
func (Calls) Snapshotting(raft any, index int, data []byte) func() {
	var call visit
	record(func() {
		if l := lifeOf(raft); l != nil {
			call = l.beginVisit()
			l.noteSnapshot(index, data)
			l.recordSnapshot(index, data)
			l.report("snapshot", "index", index, "returned", false)
		} else if killed := killedLifeOf(raft); killed != nil {
			killed.noteSnapshot(index, data)
		}
	})
	return func() {
		record(func() {
			if call.end() {
				call.life.report("snapshot", "index", index, "returned", true)
			}
		})
	}
}
