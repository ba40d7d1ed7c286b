//go:build go1.21

package observe

import (
	"reflect"
	"slices"
	"strings"
	"unsafe"
)

// Raft's variables are guessed from their names. The core tests each guess against what the Raft does.
var (
	scalarMeanings = [Scalars]string{"term", "role", "votedFor", "commitIndex"}
	// Some solutions never shorten the slice, and keep the end of the log in a field.
	endNames = []string{"lastlogindex", "lastlogidx", "loglength", "loglen", "logsize", "nextindex", "nextlogindex", "lastindex"}
	// In a preallocated slice, such a field has the last slot in use, or the number of slots in use.
	lastSlotNames  = []string{"lastlogindex", "lastlogidx", "lastindex", "lastidx", "lastentry", "lastentryindex", "last"}
	slotCountNames = []string{"loglength", "loglen", "logsize", "nextlogindex", "length", "size", "count"}
	entryTermNames = []string{"term", "logterm", "entryterm", "commandterm", "termreceived"}
)

// The places of the scalars in a Layout, and their number.
const (
	Term = iota
	Role
	Vote
	Commit
	Scalars
)

// A Layout says which fields of one Raft hold its state.
type Layout struct {
	Root     reflect.Value
	Scalars  [Scalars]Field
	Log, End Field
	// Only found if the log is kept in two slices of the same length. Then Log is the slice of terms.
	Commands Field
	// Only found if the log is preallocated. Its value plus usedOffset is the number of slots in use.
	Used       Field
	usedOffset int
	// The number of the field that holds the term in an entry.
	EntryTerm int
	// Whether the log's items are pointers to entries.
	HasPointers bool
	Locks       []Lock
	// The chosen fields that the Raft does not have.
	Missing []Choice
}

// A Lock is a mutex among the Raft's fields.
type Lock struct {
	Name    string
	Address unsafe.Pointer
}

type Choice struct{ Meaning, Name string }

// FindLayout takes a pointer to a Raft. chosen has the fields that a person has pointed at, by their meaning. An empty name
// there says that there is none.
func FindLayout(raft reflect.Value, chosen map[string]string) Layout {
	root := raft.Elem()
	near := FieldsOf(root)
	layout := layoutAmong(root, near, chosen)
	if layout.logRank() == 2 {
		return layout
	}

	// Deeper fields only count if they have a better log, since each is another chance to guess wrong. The near ones are
	// not tried twice, because reflect would make more maps, which changes the search's runs.
	deep := deepFieldsOf(root)
	isNear := func(one Field) bool {
		return slices.ContainsFunc(near, func(other Field) bool { return other.Name == one.Name })
	}
	trial := Layout{Root: root}
	trial.findLog(slices.DeleteFunc(slices.Clone(deep), isNear), chosen)
	if trial.logRank() > layout.logRank() {
		return layoutAmong(root, deep, chosen)
	}
	return layout
}

func layoutAmong(root reflect.Value, all []Field, chosen map[string]string) Layout {
	l := Layout{Root: root}
	for nth, meaning := range scalarMeanings {
		// Only the role can be a bool: "voted" must not win against "votedFor".
		l.Scalars[nth] = l.find(all, chosen, meaning, func(value reflect.Value) bool {
			return IsScalar(value) && (nth == Role || value.Kind() != reflect.Bool)
		})
	}
	l.End = findInteger(l.Root, all, endNames)
	l.findLog(all, chosen)
	if l.EntryTerm = termIn(l.Log.In(l.Root)); l.EntryTerm >= 0 {
		l.HasPointers = l.Log.kind.Elem().Kind() == reflect.Pointer
	}
	for _, one := range all {
		// An RWMutex begins with the Mutex of its writers.
		if lock := reflect.Indirect(one.In(l.Root)); lock.Kind() == reflect.Struct && strings.HasSuffix(lock.Type().Name(), "Mutex") {
			l.Locks = append(l.Locks, Lock{one.Name, lock.Addr().UnsafePointer()})
		}
	}
	return l
}

// logRank is 2 for a log that is named like one, 1 for any other, and 0 for none.
func (l *Layout) logRank() int {
	switch {
	case !l.Log.IsFound():
		return 0
	case l.Commands.IsFound() || FitOf("log", l.Log.Selector) >= Possible:
		return 2
	}
	return 1
}

// Names has the keys and values of the report "variables".
func (l *Layout) Names() (keysAndValues []any) {
	for nth, meaning := range scalarMeanings {
		keysAndValues = append(keysAndValues, meaning, l.Scalars[nth].Name)
	}
	return append(keysAndValues, "log", l.Log.Name)
}

// SavedIn lists which of the term, the vote and the log an assignment names, by their meanings.
func (l *Layout) SavedIn(selectors string) (meanings []string) {
	add := func(meaning string, field *Field) {
		if field.IsFound() && strings.Contains(selectors, field.Selector) {
			meanings = append(meanings, meaning)
		}
	}
	add("term", &l.Scalars[Term])
	add("votedFor", &l.Scalars[Vote])
	add("log", &l.Log)
	return meanings
}

func (l *Layout) findLog(all []Field, chosen map[string]string) {
	isLog := func(value reflect.Value) bool { return termIn(value) >= 0 && !isPreallocated(value) }
	firstLog := slices.IndexFunc(all, func(one Field) bool { return isLog(one.In(l.Root)) })
	name, isChosen := chosen["log"]
	// A slice of entries goes first, unless a person has pointed at one of the two slices.
	terms, commands := findSplitLog(l.Root, all)
	isSplitMeant := firstLog < 0
	if isChosen {
		isSplitMeant = terms.hasName(name) || commands.hasName(name)
	}
	if terms.IsFound() && isSplitMeant {
		l.Log, l.Commands = terms, commands
		return
	}
	l.Log = l.find(all, chosen, "log", isLog)
	if !l.Log.IsFound() && !isChosen && firstLog >= 0 {
		l.Log = all[firstLog]
	}
	if !l.Log.IsFound() {
		l.findPreallocatedLog(all, chosen)
	}
}

// findPreallocatedLog needs a field beside the slice that says where the log ends. The slots cannot show that, since a
// Raft that removes entries only lowers that field.
func (l *Layout) findPreallocatedLog(all []Field, chosen map[string]string) {
	name, isChosen := chosen["log"]
	for _, log := range all {
		isMeant := isChosen && log.hasName(name) || !isChosen && FitOf("log", log.Selector) >= Possible
		if !isMeant || termIn(log.In(l.Root)) < 0 {
			continue
		}

		beside := slices.DeleteFunc(slices.Clone(all), func(one Field) bool {
			return !slices.Equal(one.outerSelectors, log.outerSelectors)
		})
		used, offset := findInteger(l.Root, beside, lastSlotNames), 1
		if !used.IsFound() {
			used, offset = findInteger(l.Root, beside, slotCountNames), 0
		}
		if used.IsFound() {
			l.Log, l.Used, l.usedOffset = log, used, offset
			l.Missing = slices.DeleteFunc(l.Missing, func(one Choice) bool { return one.Meaning == "log" })
			return
		}
	}
}

// findSplitLog returns two fields of the same struct, or two empty fields.
func findSplitLog(root reflect.Value, all []Field) (terms, commands Field) {
	for _, terms := range all {
		numbers := terms.In(root)
		if numbers.Kind() != reflect.Slice || !IsInteger(reflect.Zero(numbers.Type().Elem())) ||
			!strings.Contains(PlainName(terms.Selector), "term") || isPreallocated(numbers) {
			continue
		}
		for _, commands := range all {
			values := commands.In(root)
			if values.Kind() == reflect.Slice && values.Type().Elem().Kind() == reflect.Interface &&
				values.Len() == numbers.Len() && slices.Equal(terms.outerSelectors, commands.outerSelectors) {
				return terms, commands
			}
		}
	}
	return Field{}, Field{}
}

// find takes the chosen field, or else one with a usual name, or else one with a possible name.
func (l *Layout) find(all []Field, chosen map[string]string, meaning string, fits func(reflect.Value) bool) Field {
	name, isChosen := chosen[meaning]
	if !isChosen {
		if best := findNamed(l.Root, all, meaning, Usual, fits); best.IsFound() {
			return best
		}
		return findNamed(l.Root, all, meaning, Possible, fits)
	}
	for _, one := range all {
		if one.hasName(name) && fits(one.In(l.Root)) {
			return one
		}
	}
	if name != "" {
		l.Missing = append(l.Missing, Choice{meaning, name})
	}
	return Field{}
}

func findInteger(root reflect.Value, all []Field, names []string) Field {
	for _, name := range names {
		for _, one := range all {
			if PlainName(strings.Trim(one.Selector, ".")) == name && IsInteger(one.In(root)) {
				return one
			}
		}
	}
	return Field{}
}

// termIn returns the number of the field that holds the term in a slice's entries, or -1 if this is no slice of entries.
func termIn(log reflect.Value) int {
	if log.Kind() != reflect.Slice {
		return -1
	}
	return TermInEntry(log.Type().Elem())
}

// TermInEntry returns the number of the field that holds the term, or -1 if this is neither an entry nor a pointer to one.
func TermInEntry(item reflect.Type) int {
	if item.Kind() == reflect.Pointer {
		item = item.Elem()
	}
	if item.Kind() != reflect.Struct {
		return -1
	}
	term, has := item.FieldByNameFunc(func(name string) bool { return slices.Contains(entryTermNames, PlainName(name)) })
	if !has {
		term, has = item.FieldByNameFunc(func(name string) bool { return FitOf("term", name) >= Possible })
	}
	if !has {
		return termBesideCommand(item)
	}
	if len(term.Index) > 1 {
		return -1
	}
	return term.Index[0]
}

// termBesideCommand takes the only number of an entry that is no index, whatever its name. It returns -1 for an ApplyMsg,
// and for a struct without a command.
func termBesideCommand(entry reflect.Type) int {
	var numbers []int
	commands := 0
	for nth := 0; nth < entry.NumField(); nth++ {
		switch one := entry.Field(nth); {
		case one.Type.Kind() == reflect.Interface:
			commands++
		case !IsInteger(reflect.Zero(one.Type)):
			return -1
		case !strings.Contains(PlainName(one.Name), "index"):
			numbers = append(numbers, nth)
		}
	}
	if commands != 1 || len(numbers) != 1 {
		return -1
	}
	return numbers[0]
}

// isPreallocated recognizes a slice such as make([]Entry, 10000). Its length is not that of the log, and reading all of
// it after each assignment would take as much work as a busy loop.
func isPreallocated(log reflect.Value) bool {
	return log.Len() > 2 && log.Index(log.Len()-1).IsZero() && log.Index(log.Len()-2).IsZero()
}

// CommandOf returns the first interface in an entry that is not nil. The result is invalid if there is none.
func CommandOf(entry reflect.Value) reflect.Value {
	if entry = Dereferenced(entry); entry.Kind() != reflect.Struct {
		return reflect.Value{}
	}
	for nth := 0; nth < entry.NumField(); nth++ {
		field := entry.Field(nth)
		if field.Kind() == reflect.Struct {
			if inner := CommandOf(field); inner.IsValid() {
				return inner
			}
		}
		if field.Kind() == reflect.Interface && !field.IsNil() {
			return field
		}
	}
	return reflect.Value{}
}
