//go:build go1.21

package recorder

import (
	"bytes"
	"reflect"
	"slices"
	"strings"

	"playground/host"
	"playground/names"
	"playground/observe"
)

// This file follows the test's keys through each server. A store is any map that has those keys, whatever it is called and
// however deep it lies. The core decides which field is the real store, and which ones hold copies.

// A service is the server above one life.
type service struct {
	// root is invalid until the tester has registered the server's handlers.
	root   reflect.Value
	stored map[storedKey]string
	// The goroutine that last received from applyCh.
	applier uint64
	// The last command had a shard's data, and the line that handles it was already recorded.
	hasShard, hasEmittedInstall bool
	lastError                   chosenError
	fields                      fieldsOfService
}

type storedKey struct{ field, key string }

func (l *life) watchService(receiver reflect.Value) {
	if rec.byRaft[addressOf(receiver)] == nil && !l.service.root.IsValid() {
		l.service.root, l.service.stored = receiver, map[storedKey]string{}
		l.compareStore(nil)
	}
}

// Changed is called after a statement of the service that may have changed its store, and begins that many lines above.
func (Calls) Changed(statement string, breaks int) {
	record(func() {
		l := ownLife()
		if t := ownTask(); l == nil || l.isKilled || t != nil && t.operation != 0 {
			return
		}
		at := func() *place { return above(breaks) }
		switch s := &l.service; {
		case goroutine() != s.applier:
		case !s.hasShard:
			rec.isOrdinary[statement] = true
		case !s.hasEmittedInstall && !rec.isOrdinary[statement]:
			s.hasEmittedInstall = true
			emitService(l, "installs", at())
		}
		l.compareStore(at)

		if s := &l.service; s.fields.statementsToWatch > 0 && goroutine() == s.applier {
			s.fields.statementsToWatch--
			l.compareFields(at())
		}
	})
}

// compareStore records the keys that have changed. at is nil if the statement is not known.
func (l *life) compareStore(at func() *place) {
	s := &l.service
	if l.isKilled || !s.root.IsValid() || len(rec.keys) == 0 {
		return
	}
	current := make(map[storedKey]string, len(s.stored))
	hasCopies := map[storedKey]bool{}
	numbers := map[storedKey]int{}
	eachStored(s.root, "", 0, 0, func(where storedKey, number int, value string) {
		// A store that keeps a copy for each configuration serves from the newest one.
		switch other, has := current[where]; {
		case !has || number > numbers[where]:
			current[where], numbers[where], hasCopies[where] = value, number, false
		case number == numbers[where] && other != value:
			current[where], hasCopies[where] = max(value, other), true
		}
	})
	var changed []storedKey
	for where, value := range current {
		if before, had := s.stored[where]; !had || before != value {
			changed = append(changed, where)
		}
	}
	for where := range s.stored {
		if _, has := current[where]; !has {
			changed = append(changed, where)
		}
	}
	slices.SortFunc(changed, func(one, other storedKey) int { return strings.Compare(one.field+one.key, other.field+other.key) })
	var line *place
	if at != nil && len(changed) > 0 {
		line = at()
	}
	for _, where := range changed {
		fields := []any{"field", where.field, "key", where.key}
		if value, has := current[where]; has {
			// Values grow by appends, so recording each one whole would take quadratic space.
			added, extends := strings.CutPrefix(value, s.stored[where])
			fields = append(fields, "text", added, "extends", extends)
		}
		if hasCopies[where] {
			fields = append(fields, "hasCopies", true)
		}
		if at != nil && s.applier != 0 && goroutine() != s.applier {
			fields = append(fields, "isByOther", true)
		}
		emitService(l, "stored", line, fields...)
	}
	s.stored = current
}

const maxStoreDepth = 8

// eachStored visits the test's keys in all maps below a value. A field's name leaves out indexes: "shards.data".
// The number is the sum of the integer keys on the way, so of two copies of a shard, the later configuration's is greater.
func eachStored(value reflect.Value, field string, number, depth int, visit func(where storedKey, number int, value string)) {
	if value = observe.Dereferenced(value); !value.IsValid() || depth > maxStoreDepth || !mayHoldKeys(value.Type()) {
		return
	}
	switch value.Kind() {
	case reflect.Struct:
		for nth, name := range observe.FieldNames(value.Type()) {
			if inner := value.Field(nth); mayHoldKeys(inner.Type()) && !isServer(inner) {
				eachStored(inner, field+"."+name, number, depth+1, visit)
			}
		}
	case reflect.Slice, reflect.Array:
		for nth := 0; nth < min(value.Len(), maxKeys); nth++ {
			eachStored(value.Index(nth), field, number, depth+1, visit)
		}
	case reflect.Map:
		if value.Type().Key().Kind() == reflect.String {
			eachKeyIn(value, func(key string, item reflect.Value) { visit(storedKey{field, key}, number, textIn(item, key)) })
		} else if value.Len() <= maxKeys {
			for each := value.MapRange(); each.Next(); {
				inner := number
				if observe.IsInteger(each.Key()) {
					inner += observe.Integer(each.Key())
				}
				eachStored(each.Value(), field, inner, depth+1, visit)
			}
		}
	}
}

// tableItems lists the items of a server's small maps, such as its table of duplicates. They show which fields of a
// request the server goes by.
func tableItems(root reflect.Value) host.Raw {
	var items []string
	eachField(root, func(name string, field reflect.Value) {
		table, isTable := observe.TableIn(name, field)
		if !isTable || table.MayLock() {
			return
		}
		table.Read(maxKeys, func(key, value reflect.Value) {
			// The values of the store are long, and say nothing about requests.
			if text := observe.TextOfAll(key); !rec.isKey[text] || key.Kind() != reflect.String {
				items = append(items, string(texts([]string{text, shortened(observe.TextOfAll(value))})))
			}
		})
	})
	slices.Sort(items)
	return list(items)
}

// eachField visits nothing if the service is not known.
func eachField(root reflect.Value, visit func(name string, field reflect.Value)) {
	isOwn := func(inner reflect.Value) bool {
		return isOwnState(inner.Type()) && rec.byRaft[inner.Addr().UnsafePointer()] == nil
	}
	if root = observe.Dereferenced(root); root.Kind() == reflect.Struct && root.CanAddr() {
		observe.EachField(root, isOwn, visit)
	}
}

// isServer recognizes a pointer back to a service, or to its Raft.
func isServer(value reflect.Value) bool {
	if value.Kind() == reflect.Interface {
		value = value.Elem()
	}
	return rec.byReceiver[addressOf(value)] != nil
}

func eachKeyIn(store reflect.Value, visit func(key string, item reflect.Value)) {
	if store.Len() <= len(rec.keys) {
		for each := store.MapRange(); each.Next(); {
			if key := each.Key().String(); rec.isKey[key] {
				visit(key, each.Value())
			}
		}
		return
	}
	for _, key := range rec.keys {
		if item := observe.ItemOf(store, key); item.IsValid() {
			visit(key, item)
		}
	}
}

// valueFields has the field in which each type of item holds its value, once a written value has shown that.
var valueFields = map[reflect.Type]int{}

// textIn returns the value in an item of a store, which may also have a version, its own key and other texts.
func textIn(item reflect.Value, key string) string {
	if item = observe.Dereferenced(item); item.Kind() == reflect.String {
		return item.String()
	} else if item.Kind() != reflect.Struct {
		return ""
	}
	if nth, isKnown := valueFields[item.Type()]; isKnown {
		return item.Field(nth).String()
	}

	var texts []string
	for nth := 0; nth < item.NumField(); nth++ {
		field := item.Field(nth)
		if field.Kind() != reflect.String {
			continue
		}
		if text := field.String(); text != key && rec.isWritten[startOf(text)] {
			valueFields[item.Type()] = nth
			return text
		}
		texts = append(texts, field.String())
	}

	// Until then, only an item's own key can be told from its value.
	if nth := slices.Index(texts, key); nth >= 0 && len(texts) > 1 {
		texts = slices.Delete(texts, nth, nth+1)
	}
	if len(texts) == 1 {
		return texts[0]
	}
	return ""
}

var holdsKeys = map[reflect.Type]bool{}

func mayHoldKeys(of reflect.Type) bool {
	holds, isKnown := holdsKeys[of]
	if isKnown {
		return holds
	}
	// A type may contain itself.
	holdsKeys[of] = true
	switch of.Kind() {
	case reflect.Interface:
		holds = true
	case reflect.Pointer, reflect.Slice, reflect.Array:
		holds = mayHoldKeys(of.Elem())
	case reflect.Map:
		holds = of.Key().Kind() == reflect.String || mayHoldKeys(of.Elem())
	case reflect.Struct:
		for nth := 0; nth < of.NumField() && isOwnState(of); nth++ {
			holds = holds || mayHoldKeys(of.Field(nth).Type)
		}
	}
	holdsKeys[of] = holds
	return holds
}

// isOwnState is false for the structs that a service only uses.
func isOwnState(of reflect.Type) bool {
	isOfGo := slices.Contains([]string{"sync", "time", "os", "context", "testing"}, of.PkgPath())
	return !isOfGo && !names.IsOnlyUsed(of.Name())
}

// carriedKeys lists the test's keys that a message or a command has as part of a store: in a map, or encoded in bytes.
func carriedKeys(message reflect.Value) (keys []string) {
	eachStored(message, "", 0, 0, func(where storedKey, _ int, _ string) { keys = append(keys, where.key) })
	eachBytes(message, 0, func(data []byte) {
		for _, key := range rec.keys {
			// Gob puts a string's length before it. A key of one letter would also match by chance.
			inGob := len(key) > 1 && bytes.Contains(data, append([]byte{byte(len(key))}, key...))
			if inGob && bytes.Contains(data, gobMapOfStrings) || bytes.Contains(data, []byte(`"`+key+`":`)) {
				keys = append(keys, key)
			}
		}
	})
	slices.Sort(keys)
	return slices.Compact(keys)
}

// gobMapOfStrings is how gob's description of a map type says that the keys are strings.
var gobMapOfStrings = []byte{0, 1, 12, 1}

func eachBytes(value reflect.Value, depth int, visit func(data []byte)) {
	switch value = observe.Dereferenced(value); {
	case value.Kind() == reflect.Slice && value.Type().Elem().Kind() == reflect.Uint8 && value.Len() > 0:
		visit(value.Bytes())
	case value.Kind() == reflect.Struct && depth < maxValueDepth:
		for nth := 0; nth < value.NumField(); nth++ {
			eachBytes(value.Field(nth), depth+1, visit)
		}
	}
}

func texts(items []string) host.Raw {
	quoted := make([]string, len(items))
	for nth, item := range items {
		quoted[nth] = string(host.AppendText(nil, item))
	}
	return list(quoted)
}

// emitDelivery is called when the service has received from applyCh, before that is reported.
func (l *life) emitDelivery(message reflect.Value, isCommand bool, sentAt *place) {
	s := &l.service
	if len(rec.tasks) == 0 {
		return
	}
	l.compareStore(nil)
	l.compareFields(nil)
	s.fields.statementsToWatch = 0
	s.applier, s.hasShard, s.hasEmittedInstall = goroutine(), false, false
	if isCommand {
		if keys := carriedKeys(message.FieldByName("Command")); len(keys) > 0 {
			s.hasShard = true
			emitService(l, "shard", nil, "keys", texts(keys))
		}
		return
	}
	// Up to 2020, students design this message themselves.
	isSnapshot, index := isMarkedAsSnapshot(message), 0
	eachBytes(message, 0, func([]byte) { isSnapshot = true })
	for nth, name := range observe.FieldNames(message.Type()) {
		if names.MayHoldSnapshotIndex(name) && observe.IsInteger(message.Field(nth)) {
			index = max(index, observe.Integer(message.Field(nth)))
		}
	}
	if isSnapshot {
		s.fields.statementsToWatch = maxRestoringStatements
		emitService(l, "snapshot", sentAt, "index", index)
	}
}
