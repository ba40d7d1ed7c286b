//go:build go1.21

package observe

import (
	"bytes"
	"reflect"
	"runtime"
	"slices"
	"unsafe"
)

// An Entry is one slot of the log's slice.
type Entry[C comparable] struct {
	Term    int
	Command C
}

// A logCopy lets us read only the slots whose bytes have changed, since a log may have thousands of entries.
type logCopy[C comparable] struct {
	items, commands memory
	// The address of each command, so that the collector does not reuse it.
	pinned []unsafe.Pointer
	// Whether our reading cannot be right: the log is kept in two slices whose lengths differ, or it is preallocated and
	// seems to end with an unused slot.
	isMisread bool
	// The log before it lost its tail, as long as that is all that has happened to it since.
	uncut []Entry[C]
}

// IsOnlyCut says that the log may be about to get its tail back. A log with a lock of its own is cut in one critical
// section, and refilled in the next ones.
func (p *Peer[C]) IsOnlyCut() bool { return p.log.uncut != nil }

// isLogAmong says whether an assignment may have changed the log. See Field.IsAmong.
func (p *Peer[C]) isLogAmong(selectors string) bool {
	return p.Log.IsAmong(selectors) || p.Commands.IsAmong(selectors) || p.Used.IsAmong(selectors)
}

func (p *Peer[C]) refreshLog() (hasCut, hasAdded bool) {
	items := p.Log.In(p.Root)
	if !items.IsValid() {
		return false, false
	}
	length, unchanged := p.compareSlots(items)
	before := p.Entries
	if unchanged == length && length == len(before) {
		return false, false
	}
	same := unchanged
	var added []Entry[C]
	p.log.pinned = p.log.pinned[:unchanged]
	for slot := unchanged; slot < length; slot++ {
		entry, address := p.entryAt(items, slot)
		p.log.pinned = append(p.log.pinned, address)
		if slot == same && slot < len(before) && before[slot] == entry {
			same++
		} else {
			added = append(added, entry)
		}
	}
	hasCut, hasAdded = same < len(before), len(added) > 0
	if hasCut {
		p.Cuts++
		// Clipping keeps the next append from overwriting uncut.
		p.Entries = slices.Clip(before[:same])
	}
	if hasCut || hasAdded {
		p.Entries, p.Unchanged = append(p.Entries, added...), min(p.Unchanged, same)
		p.Changes++
		p.hasUnsavedChange = true
		p.log.noteChange(before, p.Entries)
	}
	return hasCut, hasAdded
}

func (l *logCopy[C]) noteChange(before, after []Entry[C]) {
	if l.uncut == nil {
		l.uncut = before
	}
	if len(after) >= len(l.uncut) || !slices.Equal(after, l.uncut[:len(after)]) {
		l.uncut = nil
	}
}

// compareSlots returns the log's length, and how many slots at its start need not be read again.
func (p *Peer[C]) compareSlots(items reflect.Value) (length, unchanged int) {
	length = items.Len()
	if p.Used.IsFound() {
		used := p.Used.IntegerIn(p.Root) + p.usedOffset
		// The first slot may be a dummy entry.
		p.log.isMisread = used < 0 || used > length || used > 1 && items.Index(used-1).IsZero()
		length = max(0, min(used, length))
	}
	unchanged = length
	if p.Commands.IsFound() {
		commands := p.Commands.In(p.Root)
		p.log.isMisread = !commands.IsValid() || commands.Len() != length
		if !commands.IsValid() {
			return len(p.Entries), len(p.Entries)
		}
		length = min(length, commands.Len())
		unchanged = p.log.commands.update(commands, length)
	}
	unchanged = min(unchanged, p.log.items.update(items, length))
	if p.HasPointers {
		unchanged = p.unchangedBehindPointers(items, unchanged)
	}
	work := (len(p.log.items) + len(p.log.commands)) / 128
	if p.HasPointers || unchanged < len(p.Entries) {
		work += 4 * length
	}
	p.driver.CountWork(work)
	return length, unchanged
}

// unchangedBehindPointers looks for an entry that was changed in place, among the slots whose pointers are the same.
func (p *Peer[C]) unchangedBehindPointers(items reflect.Value, slots int) int {
	for slot, known := range p.Entries[:slots] {
		item := items.Index(slot).Elem()
		if !item.IsValid() {
			continue
		}
		held := CommandOf(item)
		if Integer(item.Field(p.EntryTerm)) != known.Term || WordsOf(held)[1] != p.log.pinned[slot] {
			return slot
		}
		// A command outside of an interface has no address to compare.
		if !held.IsValid() && p.driver.CommandIn(item, held) != known.Command {
			return slot
		}
	}
	return slots
}

func (p *Peer[C]) entryAt(items reflect.Value, slot int) (entry Entry[C], address unsafe.Pointer) {
	if p.Commands.IsFound() {
		held := p.Commands.In(p.Root).Index(slot)
		return Entry[C]{Integer(items.Index(slot)), p.driver.CommandIn(held, held)}, WordsOf(held)[1]
	}
	item := reflect.Indirect(items.Index(slot))
	if !item.IsValid() {
		return Entry[C]{}, nil
	}
	held := CommandOf(item)
	return Entry[C]{Integer(item.Field(p.EntryTerm)), p.driver.CommandIn(item, held)}, WordsOf(held)[1]
}

// WordsOf returns the type and the data of an interface. Both are nil if it has no address.
func WordsOf(held reflect.Value) (words [2]unsafe.Pointer) {
	if held.Kind() == reflect.Interface && held.CanAddr() {
		words = *(*[2]unsafe.Pointer)(unsafe.Pointer(held.UnsafeAddr()))
	}
	return words
}

// A memory is a copy of the bytes of a slice's first items.
type memory []byte

// update returns how many items at the start of the slice are as they were.
func (m *memory) update(slice reflect.Value, items int) (unchanged int) {
	size := int(slice.Type().Elem().Size())
	latest := unsafe.Slice((*byte)(slice.UnsafePointer()), items*size)
	same := commonLength(latest, *m)
	*m = append((*m)[:same], latest[same:]...)
	return same / size
}

// commonLength is the length of the common prefix.
func commonLength(one, other []byte) int {
	length, same := min(len(one), len(other)), 0
	// In WebAssembly, bytes.Equal compares one byte at a time.
	if runtime.GOARCH != "wasm" && bytes.Equal(one[:length], other[:length]) {
		return length
	}
	words := func(data []byte) []uint64 {
		return unsafe.Slice((*uint64)(unsafe.Pointer(unsafe.SliceData(data))), length/8)
	}
	otherWords := words(other)
	for nth, word := range words(one) {
		if word != otherWords[nth] {
			break
		}
		same += 8
	}
	for same < length && one[same] == other[same] {
		same++
	}
	return same
}
