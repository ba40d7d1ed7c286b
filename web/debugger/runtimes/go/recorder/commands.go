//go:build go1.21

package recorder

import (
	"hash/fnv"
	"reflect"
	"strconv"
	"unsafe"

	"playground/observe"
)

// The rules need each entry to have a command of its own, but tests and clerks repeat theirs. So each entry that a leader
// creates gets a name such as "v12". On other peers it is known by its term and its command, and if those repeat, by its
// index. Only a call of Start can give them a second name. So a log that we place wrongly shows a known name at another
// index, which the core notices, and never a name that no other peer has.

// A command stands for all values that gob would send alike.
type command struct{ text string }

type commands struct {
	commandOfHash map[uint64]*command
	// Writing out a command is slow, so they are also kept by the two words of their interface.
	commandOfWords map[[2]unsafe.Pointer]*command
}

const maxRememberedWords = 100_000

func newCommands() commands { return commands{map[uint64]*command{}, map[[2]unsafe.Pointer]*command{}} }

// commandIn is nil if the value is invalid or a nil interface.
func commandIn(held reflect.Value) *command {
	if !held.IsValid() || held.Kind() == reflect.Interface && held.IsNil() {
		return nil
	}
	words := observe.WordsOf(held)
	if known := rec.commandOfWords[words]; known != nil {
		return known
	}
	text, hash := observe.TextOf(held), fnv.New64a()
	hash.Write([]byte(text))
	found := rec.commandOfHash[hash.Sum64()]
	if found == nil {
		found = &command{shortened(text)}
		rec.commandOfHash[hash.Sum64()] = found
	}
	if len(rec.commandOfWords) >= maxRememberedWords {
		clear(rec.commandOfWords)
	}
	if words[0] != nil {
		rec.commandOfWords[words] = found
	}
	return found
}

// A name belongs to one entry that a leader has created.
type name struct {
	entry
	index int
	text  string
}

type applied struct {
	index   int
	command *command
}

// The names of one group.
type commandNames struct {
	count   int
	ofEntry map[entry][]*name
	// The latest name of each command at each index, and the name under which it was first applied there.
	ofCreated, ofApplied map[applied]*name
}

func newCommandNames() commandNames {
	return commandNames{ofEntry: map[entry][]*name{}, ofCreated: map[applied]*name{}, ofApplied: map[applied]*name{}}
}

// nameAt returns the name of an entry at exactly this index, which may be a new one.
func (g *group) nameAt(named entry, index int) *name {
	if known := g.nearestName(named, index); known != nil && known.index == index {
		return known
	}
	g.count++
	created := &name{named, index, "v" + strconv.Itoa(g.count)}
	g.ofEntry[named] = append(g.ofEntry[named], created)
	g.ofCreated[applied{index, named.Command}] = created
	define("command", "group", g.id, "name", created.text, "text", named.Command.text)
	return created
}

// nearestName is nil if the entry has no name at any index.
func (g *group) nearestName(named entry, index int) (nearest *name) {
	distance := func(one *name) int { return max(one.index-index, index-one.index) }
	known := g.ofEntry[named]
	for nth := len(known) - 1; nth >= 0 && (nearest == nil || nearest.index != index); nth-- {
		if nearest == nil || distance(known[nth]) < distance(nearest) {
			nearest = known[nth]
		}
	}
	return nearest
}

// nameOfSlot is nil for an entry without a command.
func (l *life) nameOfSlot(slot entry, index int) *name {
	if slot.Command == nil {
		return nil
	}
	nearest := l.group.nearestName(slot, index)
	if nearest != nil && nearest.index == index {
		return nearest
	}
	for _, open := range l.starts {
		if open.name == nil && open.command == slot.Command {
			open.name = l.group.nameAt(slot, index)
			return open.name
		}
	}
	if nearest != nil {
		return nearest
	}
	return l.group.nameAt(slot, index)
}

// indexOfFirstSlot assumes the usual form of a log: a dummy slot or none, and then the entries after the saved snapshot.
func (l *life) indexOfFirstSlot() int {
	covered, entries := l.saved.index, l.state.Entries
	if covered <= 0 {
		return 1 - l.group.dummies
	}
	if len(entries) == 0 {
		return covered + 1
	}
	if entries[0].Command == nil {
		return covered
	}
	hasNameAt := func(index int) bool {
		known := l.group.nearestName(entries[0], index)
		return known != nil && known.index == index
	}
	// The dummy may be a copy of the snapshot's last entry. If the next entry is alike, the form of the first log decides.
	if hasNameAt(covered) && (!hasNameAt(covered+1) || l.group.dummies > 0) {
		return covered
	}
	return covered + 1
}

// nameOfApplied gives the same name to all peers that apply this command at this index, since they do agree.
func (l *life) nameOfApplied(key applied) *name {
	g := l.group
	if g.ofApplied[key] != nil {
		return g.ofApplied[key]
	}
	found := l.nameInLog(key)
	if found == nil {
		found = g.ofCreated[key]
	}
	if found == nil {
		found = g.nameAt(entry{Term: -1, Command: key.command}, key.index)
	}
	g.ofApplied[key] = found
	return found
}

// nameInLog looks at the index, and then after it, since applyCh may not count a Raft's own entries. It may return nil.
func (l *life) nameInLog(key applied) *name {
	if l.state == nil || key.index < l.state.first {
		return nil
	}
	for slot := key.index - l.state.first; slot < len(l.state.names); slot++ {
		if one := l.state.names[slot]; one != nil && one.Command == key.command {
			return one
		}
	}
	return nil
}
