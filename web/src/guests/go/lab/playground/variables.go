//go:build go1.21

package playground

import (
	"bytes"
	"hash/crc32"
	"reflect"
	"slices"
	"strings"
	"unsafe"

	"playground/host"
)

// Raft's variables are guessed from their names. The simulator tests each guess in the baseline run.
var (
	scalarMeanings = [...]string{"term", "role", "votedFor", "commitIndex"}
	// Some solutions never shorten the slice, and keep the end of the log in a field.
	endNames       = []string{"lastlogindex", "lastlogidx", "loglength", "loglen", "logsize", "nextindex", "nextlogindex", "lastindex"}
	entryTermNames = []string{"term", "logterm", "entryterm", "commandterm", "termreceived"}
)

// Places among the scalars.
const ofTerm, ofRole, ofVote, ofCommit = 0, 1, 2, 3

func plainName(name string) string { return strings.ToLower(strings.ReplaceAll(name, "_", "")) }

type field struct {
	name string
	path []int
	kind reflect.Type
	// The last part of its name between dots, as Assigned gets it.
	selector string
	// The same for each struct around it. An assignment to such a struct as a whole changes the field too.
	outerSelectors []string
	// Its value, if no pointer lies on the way to it. Otherwise it is found anew each time, since that pointer may change.
	fixed reflect.Value
	// The same for a field that is an int. Reading it by reflection takes ten times as long.
	word *int
}

func (f *field) in(root reflect.Value) reflect.Value {
	if f.path == nil || f.fixed.IsValid() {
		return f.fixed
	}
	for _, nth := range f.path {
		// An interface on the way may hold another type by now.
		if root = dereferenced(root); root.Kind() != reflect.Struct || nth >= root.NumField() {
			return reflect.Value{}
		}
		root = root.Field(nth)
	}
	if root.Type() != f.kind {
		return reflect.Value{}
	}
	return root
}

func (f *field) integerIn(root reflect.Value) int {
	if f.word != nil {
		return *f.word
	}
	if f.path == nil {
		return -1
	}
	return integer(f.in(root))
}

// fieldsOf lists the fields of a struct, and then those of the structs of the same package in it.
func fieldsOf(root reflect.Value) (all []field) {
	for queue := []field{{}}; len(queue) > 0; queue = queue[1:] {
		outer, value := queue[0], root
		if outer.path != nil {
			value = dereferenced(outer.in(root))
		}
		for nth := 0; nth < value.NumField(); nth++ {
			name := value.Type().Field(nth).Name
			one := field{name: strings.TrimPrefix(outer.name+"."+name, "."), path: append(slices.Clone(outer.path), nth), selector: "." + name + "."}
			one.kind = value.Field(nth).Type()
			if outer.path != nil {
				one.outerSelectors = append(slices.Clone(outer.outerSelectors), outer.selector)
			}
			if root.CanAddr() && (outer.path == nil || outer.fixed.Kind() == reflect.Struct) {
				if one.fixed = value.Field(nth); one.fixed.Kind() == reflect.Int {
					one.word = (*int)(one.fixed.Addr().UnsafePointer())
				}
			}
			all = append(all, one)
			inner := reflect.Indirect(value.Field(nth))
			// Only the log is looked for behind an interface. Others, such as a role's methods, come and go.
			if inner.Kind() == reflect.Interface && fitOf("log", name) >= possible {
				inner = dereferenced(inner)
			}
			if inner.Kind() == reflect.Struct && len(one.path) < 3 && inner.Type() != root.Type() &&
				inner.Type().PkgPath() == root.Type().PkgPath() && inner.Type().Name() != "Persister" {
				queue = append(queue, one)
			}
		}
	}
	return all
}

// Chosen has the fields that a person has pointed at, by their meaning. An empty name says that there is none.
var Chosen map[string]string

// find takes the chosen field, or else one with a usual name, or else one with a possible name.
func find(root reflect.Value, all []field, meaning string, fits func(reflect.Value) bool) field {
	name, isChosen := Chosen[meaning]
	if !isChosen {
		if best := findNamed(root, all, meaning, usual, fits); best.path != nil {
			return best
		}
		return findNamed(root, all, meaning, possible, fits)
	}
	for _, one := range all {
		if one.hasName(name) && fits(one.in(root)) {
			return one
		}
	}
	if name != "" {
		report("noField", "meaning", meaning, "name", name)
	}
	return field{}
}

// hasName accepts a name that leaves out an embedded struct.
func (f *field) hasName(name string) bool { return strings.HasSuffix("."+f.name, "."+name) }

// findNamed takes the shallowest field whose name has this fit, and among those the shortest name.
func findNamed(root reflect.Value, all []field, meaning string, fit int32, fits func(reflect.Value) bool) (best field) {
	for _, one := range all {
		isBetter := best.path == nil || len(one.path) == len(best.path) && len(one.selector) < len(best.selector)
		if isBetter && fits(one.in(root)) && fitOf(meaning, one.selector) == fit {
			best = one
		}
	}
	return best
}

func findEnd(root reflect.Value, all []field) field {
	for _, name := range endNames {
		for _, one := range all {
			if plainName(strings.Trim(one.selector, ".")) == name && isInteger(one.in(root)) {
				return one
			}
		}
	}
	return field{}
}

// termIn returns the number of the field that holds the term in a slice's entries, or -1 if this is no slice of entries.
func termIn(log reflect.Value) int {
	if log.Kind() != reflect.Slice {
		return -1
	}
	item := log.Type().Elem()
	if item.Kind() == reflect.Pointer {
		item = item.Elem()
	}
	if item.Kind() != reflect.Struct {
		return -1
	}
	term, has := item.FieldByNameFunc(func(name string) bool { return slices.Contains(entryTermNames, plainName(name)) })
	if !has {
		term, has = item.FieldByNameFunc(func(name string) bool { return fitOf("term", name) >= possible })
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
		case !isInteger(reflect.Zero(one.Type)):
			return -1
		case !strings.Contains(plainName(one.Name), "index"):
			numbers = append(numbers, nth)
		}
	}
	if commands != 1 || len(numbers) != 1 {
		return -1
	}
	return numbers[0]
}

// isPreallocated recognises a slice such as make([]Entry, 10000). Its length is not that of the log, and reading it after
// each assignment would take as much work as a busy loop.
func isPreallocated(log reflect.Value) bool {
	return log.Len() > 2 && log.Index(log.Len()-1).IsZero() && log.Index(log.Len()-2).IsZero()
}

func dereferenced(value reflect.Value) reflect.Value {
	for value.Kind() == reflect.Pointer || value.Kind() == reflect.Interface {
		value = value.Elem()
	}
	return value
}

func isInteger(value reflect.Value) bool { return value.CanInt() || value.CanUint() }

func isAtomic(value reflect.Value) bool {
	return value.Kind() == reflect.Struct && value.Type().PkgPath() == "sync/atomic"
}

func isScalar(value reflect.Value) bool {
	return isInteger(value) || isAtomic(value) || value.Kind() == reflect.String || value.Kind() == reflect.Bool
}

// integer gives each value of a scalar its own number, and -1 to anything else.
func integer(value reflect.Value) int {
	switch value = dereferenced(value); {
	case value.CanInt():
		return int(value.Int())
	case value.CanUint():
		return int(value.Uint())
	case value.Kind() == reflect.String:
		return int(crc32.ChecksumIEEE([]byte(value.String())))
	case value.Kind() == reflect.Bool && value.Bool():
		return 1
	case isAtomic(value):
		return integer(value.Field(value.NumField() - 1))
	}
	return -1
}

// commandIn finds one of the simulator's commands, such as "v12", in an entry.
func commandIn(value reflect.Value, depth int) string {
	if above.commandIn != nil {
		return above.commandIn(value)
	}
	switch value = dereferenced(value); value.Kind() {
	case reflect.String:
		if digits, is := strings.CutPrefix(value.String(), "v"); is && number(digits) > 0 {
			return value.String()
		}
	case reflect.Struct:
		for nth := 0; nth < value.NumField() && depth < 2; nth++ {
			if command := commandIn(value.Field(nth), depth+1); command != "" {
				return command
			}
		}
	}
	return ""
}

type entry struct {
	term    int
	command string
}

type variables struct {
	root      reflect.Value
	scalars   [len(scalarMeanings)]field
	log, end  field
	entryTerm int
	// Only if the log is kept in two slices. Then log is the slice of terms.
	split *splitLog
	// The size of the log's items, and whether they are pointers to entries.
	entrySize   int
	hasPointers bool

	values  [len(scalarMeanings)]int
	entries []entry
	// A copy of the slice's bytes, and its commands, so that the collector does not reuse their addresses.
	memory []byte
	pinned []reflect.Value
	// How many entries are as they were last reported.
	kept     int
	reported struct {
		values                [len(scalarMeanings)]int
		snapshot, length, end int
	}
	// Counts the changes of the scalars and the log.
	version int
	// The goroutine of the last unreported assignment, and whether it made any without a lock.
	writer             uint64
	wasWrittenUnlocked bool
	// The goroutine of the last unreported assignment to the log or the commit index.
	logWriter uint64
	// How often the log has lost entries.
	cuts int
	// Whether the term, the vote or the log has changed since the last Save.
	hasUnsavedChange bool
	// Whether unreported changes have reached the disk.
	hasUnreportedSave bool
	// The log before it lost its tail, as long as that is all that has happened to it since.
	uncut []entry
	// Since then, the assignments that have changed each scalar, have cut the log, and have added to it.
	lines [len(scalarMeanings) + 2]int
}

const cutLine, addLine = len(scalarMeanings), len(scalarMeanings) + 1

// watched is nil until Make has returned.
var watched *variables

func findVariables(raft reflect.Value) *variables {
	v := &variables{root: raft.Elem()}
	v.forgetLines()
	all := fieldsOf(v.root)
	for nth, meaning := range scalarMeanings {
		// Only the role can be a bool: "voted" must not win against "votedFor".
		v.scalars[nth] = find(v.root, all, meaning, func(value reflect.Value) bool {
			return isScalar(value) && (nth == ofRole || value.Kind() != reflect.Bool)
		})
	}
	v.end = findEnd(v.root, all)
	isLog := func(value reflect.Value) bool { return termIn(value) >= 0 && !isPreallocated(value) }
	chosenLog, isChosen := Chosen["log"]
	// A slice of entries goes first, unless a person has pointed at one of the two slices.
	isMeant := func(terms, commands field) bool {
		if isChosen {
			return terms.hasName(chosenLog) || commands.hasName(chosenLog)
		}
		return !slices.ContainsFunc(all, func(one field) bool { return isLog(one.in(v.root)) })
	}
	if terms, commands := findSplitLog(v.root, all); terms.path != nil && isMeant(terms, commands) {
		v.log, v.split = terms, &splitLog{commands: commands}
	} else {
		v.log = find(v.root, all, "log", isLog)
	}
	for _, one := range all {
		if v.log.path == nil && !isChosen && isLog(one.in(v.root)) {
			v.log = one
		}
	}
	if v.entryTerm = termIn(v.log.in(v.root)); v.entryTerm >= 0 {
		item := v.log.in(v.root).Type().Elem()
		v.entrySize, v.hasPointers = int(item.Size()), item.Kind() == reflect.Pointer
	}
	for _, one := range all {
		// An RWMutex begins with the Mutex of its writers.
		if lock := reflect.Indirect(one.in(v.root)); lock.Kind() == reflect.Struct && strings.HasSuffix(lock.Type().Name(), "Mutex") {
			locks = append(locks, lock.Addr().UnsafePointer())
			holders, lockNames = append(holders, nobody), append(lockNames, one.name)
		}
	}
	report("variables", "term", v.scalars[0].name, "role", v.scalars[1].name, "votedFor", v.scalars[2].name,
		"commitIndex", v.scalars[3].name, "log", v.log.name)
	return v
}

func (v *variables) forgetLines() {
	for nth := range v.lines {
		v.lines[nth] = noPlace
	}
}

// Assigning is called before an assignment through a pointer or a slice, which may change any field.
func Assigning() { watched.refresh() }

// Assigned is called after each assignment to a field, with the names on its left: ".term.votedFor.", or "*" for any.
// The statement begins that many line breaks above the call.
func Assigned(selectors string, breaks int) {
	v := watched
	if v == nil {
		noteAssignmentInMake(selectors, breaks)
		return
	}
	at := noPlace
	blame := func(line int) {
		if at == noPlace {
			at = placeAbove(breaks)
		}
		v.lines[line] = at
		id := self().id
		if line >= ofCommit {
			v.logWriter = id
		}
		v.writer, v.wasWrittenUnlocked = id, v.writer == id && v.wasWrittenUnlocked || !holdsLock(id)
	}
	for nth := range v.scalars {
		if scalar := &v.scalars[nth]; scalar.isAmong(selectors) && v.refreshScalar(nth) {
			blame(nth)
		}
	}
	if v.log.isAmong(selectors) || v.split != nil && v.split.commands.isAmong(selectors) {
		hasCut, hasAdded := v.refreshLog()
		if hasCut {
			blame(cutLine)
		}
		if hasAdded {
			blame(addLine)
		}
	}
	v.reportPeerIndexes(selectors, breaks)
}

func (f *field) isAmong(selectors string) bool {
	if f.path == nil {
		return false
	}
	if selectors == "*" || strings.Contains(selectors, f.selector) {
		return true
	}
	for _, outer := range f.outerSelectors {
		if strings.Contains(selectors, outer) {
			return true
		}
	}
	return false
}

// refresh reads the variables, and returns whether they have changed since the last report.
func (v *variables) refresh() bool {
	if v == nil {
		return false
	}
	for nth := range v.scalars {
		if v.refreshScalar(nth) {
			v.lines[nth] = noPlace
		}
	}
	v.refreshLog()
	last := &v.reported
	return v.values != last.values || saved.index != last.snapshot || v.kept < max(last.length, len(v.entries)) ||
		v.end.integerIn(v.root) != last.end
}

func (v *variables) refreshScalar(nth int) (hasChanged bool) {
	before := v.values[nth]
	v.values[nth] = v.scalars[nth].integerIn(v.root)
	if hasChanged = v.values[nth] != before; hasChanged {
		v.version++
		v.hasUnsavedChange = v.hasUnsavedChange || nth == ofTerm || nth == ofVote
	}
	return hasChanged
}

func (v *variables) refreshLog() (hasCut, hasAdded bool) {
	log := v.log.in(v.root)
	if !log.IsValid() {
		return
	}
	if v.split != nil {
		return v.takeEntries(v.split.read(log, v.split.commands.in(v.root), v.entries))
	}
	memory := unsafe.Slice((*byte)(log.UnsafePointer()), log.Len()*v.entrySize)
	// Reading the log takes time too, which counts for a loop that appends for ever.
	work += len(memory) / 128
	entries := v.entries
	if v.hasPointers || !beginsWith(memory, v.memory) {
		entries, v.memory, v.pinned = make([]entry, 0, log.Len()), v.memory[:0], v.pinned[:0]
		work += 4 * log.Len()
	}
	same := len(entries)
	v.memory = append(v.memory, memory[len(v.memory):]...)
	for nth := same; nth < log.Len(); nth++ {
		entries = append(entries, entry{})
		if one := reflect.Indirect(log.Index(nth)); one.IsValid() {
			entries[nth] = entry{integer(one.Field(v.entryTerm)), commandIn(one, 0)}
			for at := 0; at < one.NumField(); at++ {
				if one.Field(at).Kind() == reflect.Interface {
					v.pinned = append(v.pinned, one.Field(at).Elem())
				}
			}
		}
	}
	return v.takeEntries(entries, same)
}

// takeEntries compares the log as it is now with what it was. The first entries, up to same, are known to be unchanged.
func (v *variables) takeEntries(entries []entry, same int) (hasCut, hasAdded bool) {
	for same < min(len(entries), len(v.entries)) && entries[same] == v.entries[same] {
		same++
	}
	hasCut, hasAdded = same < len(v.entries), same < len(entries)
	if hasCut {
		v.cuts++
	}
	if hasCut || hasAdded {
		v.version++
		v.hasUnsavedChange = true
		v.noteCut(entries)
	}
	v.entries, v.kept = entries, min(v.kept, same)
	return
}

// beginsWith is bytes.HasPrefix, which in WebAssembly compares one byte at a time.
func beginsWith(all, head []byte) bool {
	if len(all) < len(head) {
		return false
	}
	words := func(data []byte) []uint64 {
		return unsafe.Slice((*uint64)(unsafe.Pointer(unsafe.SliceData(data))), len(head)/8)
	}
	rest := len(head) &^ 7
	return slices.Equal(words(all), words(head)) && bytes.HasPrefix(all[rest:], head[rest:])
}

func (v *variables) report(place int) {
	reportObeying(v.logWriter, v.values[ofTerm])
	v.logWriter = nobody
	if v.split != nil && v.split.isUneven {
		report("misread")
	}
	added := []byte{'['}
	for nth, one := range v.entries[v.kept:] {
		if nth > 0 {
			added = append(added, ',')
		}
		added = append(host.AppendValue(append(host.AppendValue(append(added, '['), one.term), ','), one.command), ']')
	}
	lines := []byte{'['}
	for _, line := range v.lines {
		lines = append(host.AppendValue(lines, line), ',')
	}
	lines[len(lines)-1] = ']'
	v.reported.end = v.end.integerIn(v.root)
	report("state", "term", v.values[0], "role", v.values[1], "vote", v.values[2], "commit", v.values[3],
		"end", v.reported.end, "kept", v.kept, "added", host.Raw(append(added, ']')), "place", place, "lines", host.Raw(lines),
		"isSaved", !v.hasUnsavedChange)
	v.reported.values, v.reported.snapshot, v.reported.length = v.values, saved.index, len(v.entries)
	v.writer, v.wasWrittenUnlocked, v.hasUnreportedSave, v.uncut = nobody, false, false, nil
	v.forgetLines()
	v.kept, poll.isDue = len(v.entries), true
}
