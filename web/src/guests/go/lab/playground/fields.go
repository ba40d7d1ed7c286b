//go:build go1.21

package playground

import (
	"reflect"
	"slices"
	"strconv"
	"strings"
	"unsafe"

	"playground/host"
)

// The simple fields of the Raft are reported for the page. Every run does that, also one of the search, and the host
// drops what nobody looks at: any difference in what a process allocates could change its run.
type shownField struct {
	field
	numbers []int
}

var (
	shownFields []shownField
	numbersNow  []int
)

func findShownFields(root reflect.Value) {
	for _, one := range fieldsOf(root) {
		value := one.in(root)
		// Times change with every heartbeat.
		name := plainName(one.selector)
		isTime := value.Type().PkgPath() == "time" || strings.Contains(name, "time") || strings.Contains(name, "deadline")
		if isTime || !isShown(value.Type()) {
			continue
		}
		shownFields = append(shownFields, shownField{field: one})
	}
}

func isShown(of reflect.Type) bool {
	if of.Kind() == reflect.Slice {
		item := reflect.Zero(of.Elem())
		return item.CanInt() && of.Elem().PkgPath() != "time" || item.Kind() == reflect.Bool
	}
	value := reflect.Zero(of)
	if isAtomic(value) {
		return isInteger(value.Field(value.NumField() - 1))
	}
	return isScalar(value)
}

// showFields reports those that have changed. atCaller says whether the Raft's own code has called.
func showFields(atCaller bool) {
	var changes []byte
	for nth := range shownFields {
		one := &shownFields[nth]
		if one.refresh() {
			changes = append(host.AppendValue(append(changes, ",["...), one.name), ',')
			changes = append(host.AppendValue(changes, one.text(one.in(watched.root))), ']')
		}
	}
	if changes == nil {
		return
	}
	at := noPlace
	if atCaller {
		at = place()
	}
	changes[0] = '['
	reportsSinceCollection++
	host.Write(host.Fields, append(host.AppendObject([]byte(`{"fields":`), "changes", host.Raw(append(changes, ']')), "place", at), '}'))
}

func (f *shownField) refresh() (hasChanged bool) {
	now := numbersNow[:0]
	if f.word != nil {
		now = append(now, *f.word)
	} else if value := f.in(watched.root); value.Kind() == reflect.Slice && value.Type().Elem().Kind() == reflect.Int {
		now = append(now, unsafe.Slice((*int)(value.UnsafePointer()), value.Len())...)
	} else if value.Kind() == reflect.Slice {
		for nth := 0; nth < value.Len(); nth++ {
			now = append(now, integer(value.Index(nth)))
		}
	} else {
		now = append(now, integer(value))
	}
	numbersNow = now
	if hasChanged = f.numbers == nil || !slices.Equal(now, f.numbers); hasChanged {
		f.numbers = append([]int{}, now...)
	}
	return hasChanged
}

func (f *shownField) text(value reflect.Value) string {
	if value.Kind() != reflect.Slice {
		return scalarText(value)
	}
	items := make([]string, min(value.Len(), 20))
	for nth := range items {
		items[nth] = scalarText(value.Index(nth))
	}
	if len(items) < value.Len() {
		items = append(items, "…")
	}
	return "[" + strings.Join(items, " ") + "]"
}

func scalarText(value reflect.Value) string {
	switch value.Kind() {
	case reflect.String:
		return value.String()
	case reflect.Bool:
		return strconv.FormatBool(value.Bool())
	}
	return strconv.Itoa(integer(value))
}
