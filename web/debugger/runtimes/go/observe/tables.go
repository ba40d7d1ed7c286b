//go:build go1.21

package observe

import (
	"reflect"
	"slices"
	"strings"
	"sync"
	"unsafe"
)

// This file finds the tables of a service above Raft, and reads them. In the search, each loop over a map draws a random
// number, so one more loop here changes its runs.

// A Table is a map of plain data in a service, such as its store or its table of duplicates.
type Table struct {
	// Name is a path such as "machine.store".
	Name  string
	value reflect.Value
}

// EachField follows this many structs below the service's own.
const maxStructDepth = 3

// EachField visits the fields of an addressable struct, and those of the structs in it that isOwn accepts.
func EachField(root reflect.Value, isOwn func(inner reflect.Value) bool, visit func(name string, field reflect.Value)) {
	seen := []unsafe.Pointer{root.Addr().UnsafePointer()}

	var walk func(outer reflect.Value, prefix string)
	walk = func(outer reflect.Value, prefix string) {
		for nth := 0; nth < outer.NumField(); nth++ {
			// Without this detour, reflection refuses to call the methods of a field that is not exported.
			field := reflect.NewAt(outer.Field(nth).Type(), outer.Field(nth).Addr().UnsafePointer()).Elem()
			name := prefix + outer.Type().Field(nth).Name
			visit(name, field)

			inner := Dereferenced(field)
			if inner.Kind() != reflect.Struct || !inner.CanAddr() || !isOwn(inner) || strings.Count(name, ".") >= maxStructDepth {
				continue
			}
			if at := inner.Addr().UnsafePointer(); field.Kind() == reflect.Struct || !slices.Contains(seen, at) {
				seen = append(seen, at)
				walk(inner, name+".")
			}
		}
	}
	walk(root, "")
}

var syncMap = reflect.TypeOf(sync.Map{})

// TableIn takes a field that EachField visits.
func TableIn(name string, field reflect.Value) (table Table, isTable bool) {
	value := reflect.Indirect(field)
	isPlainMap := value.Kind() == reflect.Map && isPlain(value.Type().Elem(), 0)
	return Table{name, value}, isPlainMap || IsSyncMap(value)
}

func IsSyncMap(value reflect.Value) bool { return value.IsValid() && value.Type() == syncMap }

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

// MayLock says whether reading the table may take a lock, as that of a sync.Map does.
func (t Table) MayLock() bool { return IsSyncMap(t.value) }

// Item is invalid if the table lacks the key.
func (t Table) Item(key string) reflect.Value {
	if t.MayLock() {
		found, _ := t.value.Addr().Interface().(*sync.Map).Load(key)
		return reflect.ValueOf(found)
	}
	return ItemOf(t.value, key)
}

// ItemOf is invalid if the map lacks the key, or has keys that are no strings.
func ItemOf(table reflect.Value, key string) reflect.Value {
	if of := table.Type().Key(); of.Kind() == reflect.String {
		return table.MapIndex(reflect.ValueOf(key).Convert(of))
	}
	return reflect.Value{}
}

// Read returns the table's size. It only visits all items if there are at most maxItems.
func (t Table) Read(maxItems int, visit func(key, value reflect.Value)) (size int) {
	if t.MayLock() {
		t.value.Addr().Interface().(*sync.Map).Range(func(key, value any) bool {
			if size++; size <= maxItems {
				visit(reflect.ValueOf(key), reflect.ValueOf(value))
			}
			return true
		})
		return size
	}

	if size = t.value.Len(); size <= maxItems {
		for each := t.value.MapRange(); each.Next(); {
			visit(each.Key(), each.Value())
		}
	}
	return size
}
