//go:build go1.21

package playground

import (
	"reflect"
	"slices"
	"strings"
	"unsafe"

	"playground/host"
	"playground/observe"
)

// This file reads the service's own state, without knowing its types. That state explains a bug, and never accuses.

// The store is any map with one of these keys. KEYS in crate/programs/src/protocols/kv/history.rs has the same.
var keys = [...]string{"x", "y", "z"}

var state struct {
	root reflect.Value
	// A restore may replace the struct that holds a table, so each change of a pointer makes us look for them anew.
	tables   []observe.Table
	pointers []pointerField
	// What was last reported: the value of each key, and the items of each table.
	values     [len(keys)]string
	items      map[string]string
	hasChanged bool
	isReading  bool
	// The service's mutexes. Their numbers follow those of the Raft's.
	locks []unsafe.Pointer
}

type pointerField struct {
	field  reflect.Value
	target unsafe.Pointer
}

func targetOf(field reflect.Value) unsafe.Pointer {
	if value := observe.Dereferenced(field); value.CanAddr() {
		return value.Addr().UnsafePointer()
	}
	return nil
}

func watchService(service reflect.Value) {
	if state.root = observe.Dereferenced(service); state.root.Kind() != reflect.Struct {
		state.root = reflect.Value{}
		return
	}
	state.items, state.hasChanged = map[string]string{}, true
	visitFields(func(name string, field reflect.Value) {
		if lock := reflect.Indirect(field); lock.Kind() == reflect.Struct && lock.Type().PkgPath() == "sync" && strings.HasSuffix(lock.Type().Name(), "Mutex") {
			state.locks = append(state.locks, lock.Addr().UnsafePointer())
			lockNames = append(lockNames, name+" of the service")
		}
	})
	findTables()
	reportStore(false, 0)
}

// visitFields visits the fields of the service, and those of the structs in it that are neither Raft's nor Go's.
func visitFields(visit func(name string, field reflect.Value)) {
	observe.EachField(state.root, isOfService, visit)
}

func isOfService(inner reflect.Value) bool {
	of := inner.Type()
	isIn := func(folder string) bool { return strings.HasSuffix("/"+of.PkgPath(), "/"+folder) }
	return of.Name() == "" || slices.ContainsFunc(kv.Folders[1:], isIn)
}

func findTables() {
	state.tables, state.pointers = nil, nil
	visitFields(func(name string, field reflect.Value) {
		if field.Kind() == reflect.Pointer || field.Kind() == reflect.Interface {
			state.pointers = append(state.pointers, pointerField{field, targetOf(field)})
		}
		if table, isTable := observe.TableIn(name, field); isTable {
			state.tables = append(state.tables, table)
		}
	})
}

// ServiceAssigned is called after each assignment to a field or an item. Its statement begins that many line breaks above.
func ServiceAssigned(breaks int) {
	state.hasChanged = true
	if kv.isRestoring {
		if at := placeAbove(breaks); at != kv.restoresAt {
			kv.restoresAt = at
			report("assigns", "place", at)
		}
	}
	reportStore(true, breaks)
	if own := ownHandling(); own != nil {
		if text := observe.TextOf(own.reply); text != own.text {
			own.text, own.place = text, placeAbove(breaks)
		}
	}
}

// reportStore reports the keys whose values have changed. isAssigned says that the service's own code has called.
func reportStore(isAssigned bool, breaks int) {
	if !state.root.IsValid() || state.isReading {
		return
	}
	state.isReading = true
	if slices.ContainsFunc(state.pointers, func(one pointerField) bool { return targetOf(one.field) != one.target }) {
		findTables()
	}
	for nth, key := range keys {
		text := ""
		for _, one := range state.tables {
			text += observe.TextOfAll(one.Item(key))
		}
		if text != state.values[nth] {
			at := noPlace
			if isAssigned {
				at = placeAbove(breaks)
			}
			state.values[nth], state.hasChanged = text, true
			report("stored", "key", key, "value", text, "place", at)
		}
	}
	state.isReading = false
}

// Of a larger table, only the size is reported.
const maxItems = 40

func itemsOf(table observe.Table) (size int, items []string) {
	size = table.Read(maxItems, func(key, value reflect.Value) {
		item := host.AppendValue(append(host.AppendValue([]byte{'['}, observe.TextOfAll(key)), ','), observe.TextOfAll(value))
		items = append(items, string(append(item, ']')))
	})
	if size > maxItems {
		return size, nil
	}
	slices.Sort(items)
	return size, items
}

func reportTables() {
	if !state.root.IsValid() || !state.hasChanged {
		return
	}
	reportStore(false, 0)
	state.hasChanged = false
	for _, one := range state.tables {
		size, items := itemsOf(one)
		list := "[" + strings.Join(items, ",") + "]"
		if text := string(host.AppendValue([]byte(list), size)); text != state.items[one.Name] {
			state.items[one.Name] = text
			report("table", "name", one.Name, "size", size, "items", host.Raw(list))
		}
	}
}

// The goroutines that wait for a lock of the service, the oldest first. Only goroutine and awaits are used.
var lockWaiters []hold

// onAnyLock lets goroutines give way at the service's locks too. Raft's variables are not read there.
func onAnyLock(mutex unsafe.Pointer, moment int) {
	nth := slices.Index(state.locks, mutex)
	if nth < 0 {
		onLock(mutex, moment)
		return
	}
	switch nth += len(locks); moment {
	case afterLock, afterReadLock:
		lockWaiters = slices.DeleteFunc(lockWaiters, func(one hold) bool { return one.goroutine == self().id })
		noteLock(nth, moment == afterReadLock)
	case beforeUnlock, beforeReadUnlock:
		noteUnlock(nth, moment == beforeReadUnlock)
	default:
		if spend(workOfLock); !maySpin() {
			giveWay()
		}
		if moment != afterUnlock {
			noteWait(nth)
			lockWaiters = append(lockWaiters, hold{goroutine: self().id, awaits: nth})
		}
	}
}
