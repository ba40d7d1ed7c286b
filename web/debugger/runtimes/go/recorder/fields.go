//go:build go1.21

package recorder

import (
	"bytes"
	"reflect"
	"slices"
	"strconv"

	"playground/host"
	"playground/observe"
)

// This file records a checksum of each field of a service, so that the core can see which ones a snapshot loses.
//
// A field's name leaves out keys and indexes: "sessions.seq" stands for that field in all items of the map. Zero values
// do not count, since gob does not send them.

type fieldsOfService struct {
	// What was last recorded.
	contents   map[string]content
	isTooLarge bool
	// While the service restores a snapshot from applyCh, the fields are compared after this many more statements.
	statementsToWatch int
}

// A restore may assign each key in a loop.
const maxRestoringStatements = 20

// The kinds are those of FieldKind in crate/programs/src/service/events.rs, in the same order.
const (
	kindSingle = iota
	kindTable
	kindStore
	kindUnreadable
)

var kindNames = [...]string{"single", "table", "store", "unreadable"}

type content struct {
	kind, size int
	// The sum does not depend on the order of a map.
	sum uint32
}

// The state is read once for each command, so a larger one would make the recording slow.
const maxValues = 4000

// A position says where in a field a value lies.
type position struct {
	field string
	// A hash of the keys and indexes on the way.
	keys                    uint32
	depth                   int
	isInTable, isAtTestsKey bool
}

type fieldReader struct {
	contents map[string]content
	values   int
}

// compareFields records the fields that have changed. The place may be nil.
func (l *life) compareFields(at *place) {
	fields := &l.service.fields
	if l.isKilled || fields.isTooLarge || !l.service.root.IsValid() {
		return
	}

	reader := fieldReader{contents: make(map[string]content, len(fields.contents))}
	eachField(l.service.root, func(name string, field reflect.Value) {
		// eachField itself goes into the service's own structs.
		if value := observe.Dereferenced(field); value.Kind() != reflect.Struct || observe.IsSyncMap(value) {
			reader.read(value, position{field: name})
		}
	})
	if reader.values > maxValues {
		fields.isTooLarge = true
		emitService(l, "tooManyValues", nil)
		return
	}

	var changed []string
	add := func(name string, now content) {
		described := list([]string{`"` + kindNames[now.kind] + `"`, strconv.Itoa(now.size), strconv.Itoa(int(now.sum >> 1))})
		changed = append(changed, string(list([]string{string(host.AppendText(nil, name)), string(described)})))
	}
	for name, now := range reader.contents {
		if now != fields.contents[name] {
			add(name, now)
		}
	}
	for name := range fields.contents {
		if _, has := reader.contents[name]; !has {
			add(name, content{})
		}
	}

	fields.contents = reader.contents
	if len(changed) > 0 {
		slices.Sort(changed)
		emitService(l, "fields", at, "changed", list(changed))
	}
}

func (r *fieldReader) read(value reflect.Value, at position) {
	r.values++
	at.depth++
	if r.values > maxValues || at.depth > maxStoreDepth || isServer(value) {
		return
	}

	switch value = observe.Dereferenced(value); {
	case !value.IsValid():
	case observe.IsSyncMap(value):
		r.contents[at.field] = content{kind: kindUnreadable, size: 1}
	case value.Kind() == reflect.Struct:
		r.readStruct(value, at)
	case value.Kind() == reflect.Map:
		r.readMap(value, at)
	case isText(value) || observe.IsScalar(value):
		if hash := hashOf(value); hash != 0 {
			r.add(value, at, hash)
		}
	case value.Kind() == reflect.Slice || value.Kind() == reflect.Array:
		for nth := 0; nth < value.Len() && r.values <= maxValues; nth++ {
			item := at
			item.keys, item.isInTable = mixed(at.keys, uint32(nth)), true
			r.read(value.Index(nth), item)
		}
	}
}

func (r *fieldReader) readStruct(value reflect.Value, at position) {
	if !isOwnState(value.Type()) {
		return
	}
	for nth, name := range observe.FieldNames(value.Type()) {
		inner := at
		inner.field += "." + name
		r.read(value.Field(nth), inner)
	}
}

func (r *fieldReader) readMap(table reflect.Value, at position) {
	of := table.Type().Elem()

	// Many services never remove the channels of their handlers.
	if of.Kind() == reflect.Chan {
		return
	}

	// In a set, or in a map of times, the key is all that we can read.
	hasOnlyKeys := of.Kind() == reflect.Struct && (of.NumField() == 0 || !isOwnState(of))

	for each := table.MapRange(); r.values <= maxValues && each.Next(); {
		key, item := each.Key(), at
		item.keys, item.isInTable = mixed(at.keys, hashOf(key)), true
		item.isAtTestsKey = at.isAtTestsKey || key.Kind() == reflect.String && rec.isKey[key.String()]
		r.read(each.Value(), item)
		if hasOnlyKeys {
			r.add(each.Value(), item, 1)
		}
	}
}

func (r *fieldReader) add(value reflect.Value, at position, hash uint32) {
	kind := kindSingle
	switch {
	case at.isAtTestsKey && isText(value):
		kind = kindStore
	case at.isInTable:
		kind = kindTable
	case observe.IsInteger(value) || observe.IsAtomic(value):
		// A single number may be a counter, which no snapshot needs.
		return
	}

	before := r.contents[at.field]
	r.contents[at.field] = content{max(kind, before.kind), before.size + 1, before.sum + mixed(at.keys, hash)}
}

func isText(value reflect.Value) bool {
	return value.Kind() == reflect.String || value.Kind() == reflect.Slice && value.Type().Elem().Kind() == reflect.Uint8
}

// hashOf is 0 for a zero value. Of a long text it takes the length and the end, where an Append changes it.
func hashOf(value reflect.Value) uint32 {
	var text string
	switch {
	case value.IsZero():
		return 0
	case observe.IsInteger(value) || observe.IsAtomic(value):
		number := uint64(observe.Integer(value))
		return mixed(uint32(number>>32), uint32(number)) | 1
	case value.Kind() == reflect.String:
		text = value.String()
	default:
		text = observe.TextOfAll(value)
	}

	hash := uint32(len(text))
	for nth := max(0, len(text)-longestText); nth < len(text); nth++ {
		hash = hash*31 + uint32(text[nth])
	}
	return hash
}

// mixed is not symmetric, so that swapping two values changes a sum.
func mixed(first, second uint32) uint32 {
	hash := (first*0x9e3779b1 + second + 1) * 0x85ebca6b
	hash = (hash ^ hash>>15) * 0xc2b2ae35
	return hash ^ hash>>16
}

// number is what the core knows a snapshot's bytes by.
func (c checksum) number() int { return int(mixed(uint32(c.length), c.sum) >> 1) }

// recordSnapshot is called when the service calls Snapshot.
func (l *life) recordSnapshot(index int, data []byte) {
	if len(rec.tasks) == 0 {
		return
	}
	l.compareFields(nil)
	emitService(l, "takesSnapshot", here(), "index", index, "sum", checksumOf(data).number(), "hasValues", l.hasValues(data))
}

// hasValues says whether a snapshot visibly holds a value of the store. Gob and JSON keep strings as they are.
func (l *life) hasValues(snapshot []byte) bool {
	const shortest = 3
	for _, value := range l.service.stored {
		if start := startOf(value); len(start) >= shortest && bytes.Contains(snapshot, []byte(start)) {
			return true
		}
	}
	return false
}

// recordRestore is called when the service starts with a saved snapshot, or has to install one from applyCh.
func (l *life) recordRestore(sum checksum, isSaved bool) {
	if len(rec.tasks) > 0 && sum.length > 0 {
		emitService(l, "restores", nil, "sum", sum.number(), "isSaved", isSaved)
	}
}
