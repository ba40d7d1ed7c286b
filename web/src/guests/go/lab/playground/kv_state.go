//go:build go1.21

package playground

import (
	"reflect"
	"slices"
	"strings"
	"sync"
	"unsafe"

	"playground/host"
	"playground/observe"
)

// This file reads the service's own state, without knowing its types. That state explains a bug, and never accuses.

// The store is any map with one of these keys. KEYS in crate/programs/src/guest/protocols/kv/history.rs has the same.
var keys = [...]string{"x", "y", "z"}

// A table is a map of plain data in the service, such as its store or its table of duplicates.
type table struct {
	name  string
	value reflect.Value
}

var state struct {
	root reflect.Value
	// A restore may replace the struct that holds a table, so each change of a pointer makes us look for them anew.
	tables   []table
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
	seen := []unsafe.Pointer{state.root.Addr().UnsafePointer()}
	var walk func(outer reflect.Value, prefix string)
	walk = func(outer reflect.Value, prefix string) {
		for nth := 0; nth < outer.NumField(); nth++ {
			// Without this detour, reflection refuses to call the methods of a field that is not exported.
			field := reflect.NewAt(outer.Field(nth).Type(), outer.Field(nth).Addr().UnsafePointer()).Elem()
			name, inner := prefix+outer.Type().Field(nth).Name, observe.Dereferenced(field)
			visit(name, field)
			if inner.Kind() != reflect.Struct || !inner.CanAddr() || !isOfService(inner.Type()) || strings.Count(name, ".") > 2 {
				continue
			}
			if at := inner.Addr().UnsafePointer(); field.Kind() == reflect.Struct || !slices.Contains(seen, at) {
				seen = append(seen, at)
				walk(inner, name+".")
			}
		}
	}
	walk(state.root, "")
}

func isOfService(of reflect.Type) bool {
	isIn := func(folder string) bool { return strings.HasSuffix("/"+of.PkgPath(), "/"+folder) }
	return of.Name() == "" || slices.ContainsFunc(kv.Folders[1:], isIn)
}

var syncMap = reflect.TypeOf(sync.Map{})

func findTables() {
	state.tables, state.pointers = nil, nil
	visitFields(func(name string, field reflect.Value) {
		if field.Kind() == reflect.Pointer || field.Kind() == reflect.Interface {
			state.pointers = append(state.pointers, pointerField{field, targetOf(field)})
		}
		if value := reflect.Indirect(field); value.Kind() == reflect.Map && isPlain(value.Type().Elem(), 0) || value.IsValid() && value.Type() == syncMap {
			state.tables = append(state.tables, table{name, value})
		}
	})
}

// isPlain is false for the items of a map of waiting handlers, which no snapshot holds.
func isPlain(of reflect.Type, depth int) bool {
	switch of.Kind() {
	case reflect.Chan, reflect.Func:
		return false
	case reflect.Pointer, reflect.Slice, reflect.Map:
		return depth > 4 || isPlain(of.Elem(), depth+1)
	case reflect.Struct:
		for nth := 0; nth < of.NumField(); nth++ {
			if !isPlain(of.Field(nth).Type, depth+1) {
				return false
			}
		}
		return of.Name() != "Cond"
	}
	return true
}

func (t table) valueOf(key string) reflect.Value {
	if t.value.Kind() != reflect.Map {
		found, _ := t.value.Addr().Interface().(*sync.Map).Load(key)
		return reflect.ValueOf(found)
	}
	if of := t.value.Type().Key(); of.Kind() == reflect.String {
		return t.value.MapIndex(reflect.ValueOf(key).Convert(of))
	}
	return reflect.Value{}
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
			text += observe.TextOfAll(one.valueOf(key))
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

func (t table) items() (size int, items []string) {
	add := func(key, value reflect.Value) {
		item := host.AppendValue(append(host.AppendValue([]byte{'['}, observe.TextOfAll(key)), ','), observe.TextOfAll(value))
		items = append(items, string(append(item, ']')))
	}
	if t.value.Kind() != reflect.Map {
		t.value.Addr().Interface().(*sync.Map).Range(func(key, value any) bool {
			if size++; size <= maxItems {
				add(reflect.ValueOf(key), reflect.ValueOf(value))
			}
			return true
		})
	} else if size = t.value.Len(); size <= maxItems {
		for each := t.value.MapRange(); each.Next(); {
			add(each.Key(), each.Value())
		}
	}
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
		size, items := one.items()
		list := "[" + strings.Join(items, ",") + "]"
		if text := string(host.AppendValue([]byte(list), size)); text != state.items[one.name] {
			state.items[one.name] = text
			report("table", "name", one.name, "size", size, "items", host.Raw(list))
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
