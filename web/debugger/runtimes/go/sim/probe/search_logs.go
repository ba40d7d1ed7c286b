package probe

// Searching the whole log after each append would take longer than the run. So we keep a copy of the entries that did not
// hold the value, and compare their bytes.

import (
	"reflect"
	"unsafe"
)

// A shorter list is searched each time, and does not replace the copy of the log.
const shortestCopiedLog = 64

type logKey struct {
	replica         *replica
	entry           reflect.Type
	comparesNumbers bool
}

var searchedLogs = map[logKey]reflect.Value{}

// isLongLog accepts a list of structs that refer to nothing but strings and commands, which do not change.
func isLongLog(list reflect.Value) bool {
	if list.Kind() != reflect.Slice || list.Len() < shortestCopiedLog || list.Index(0).Kind() != reflect.Struct {
		return false
	}

	entry := list.Index(0)
	for nth := range entry.NumField() {
		if kind := entry.Field(nth).Kind(); kind > reflect.Float64 && kind != reflect.String && kind != reflect.Interface {
			return false
		}
	}
	return true
}

func bytesOf(list reflect.Value, items int) string {
	return unsafe.String((*byte)(list.UnsafePointer()), items*int(list.Type().Elem().Size()))
}

func logHolds(log reflect.Value, comparesNumbers bool, depth int) bool {
	key := logKey{ownLife().replica, log.Type().Elem(), comparesNumbers}
	// Reflection does not copy from a field that is not exported.
	log = reflect.SliceAt(key.entry, log.UnsafePointer(), log.Len())

	searched, isKnown := searchedLogs[key]
	if !isKnown || searched.Len() > log.Len() || bytesOf(searched, searched.Len()) != bytesOf(log, searched.Len()) {
		searched = reflect.Zero(log.Type())
	}

	slot := searched.Len()
	for slot < log.Len() && !holds(log.Index(slot), comparesNumbers, depth+1) {
		slot++
	}

	searchedLogs[key] = reflect.AppendSlice(searched, log.Slice(searched.Len(), slot))
	return slot < log.Len()
}
