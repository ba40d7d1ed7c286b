//go:build go1.21

package observe

import (
	"reflect"
	"slices"
	"strconv"
	"strings"
	"unsafe"

	"playground/host"
)

// ShownFields follows the simple fields of a Raft, which the page shows.
type ShownFields struct {
	root   reflect.Value
	fields []shownField
	spare  []int
}

type shownField struct {
	Field
	numbers []int
}

func findShownFields(root reflect.Value) ShownFields {
	shown := ShownFields{root: root}
	for _, one := range FieldsOf(root) {
		// Times change with every heartbeat.
		name := PlainName(one.Selector)
		isTime := one.kind.PkgPath() == "time" || strings.Contains(name, "time") || strings.Contains(name, "deadline")
		if !isTime && isShown(one.kind) {
			shown.fields = append(shown.fields, shownField{Field: one})
		}
	}
	return shown
}

func isShown(of reflect.Type) bool {
	if of.Kind() == reflect.Slice {
		item := reflect.Zero(of.Elem())
		return item.CanInt() && of.Elem().PkgPath() != "time" || item.Kind() == reflect.Bool
	}
	value := reflect.Zero(of)
	if IsAtomic(value) {
		return IsInteger(value.Field(value.NumField() - 1))
	}
	return IsScalar(value)
}

// Changes lists the name and the value of each field that has changed since the last call. It is empty if none has.
func (s *ShownFields) Changes() host.Raw {
	var changes []byte
	for nth := range s.fields {
		if one := &s.fields[nth]; s.refresh(one) {
			changes = append(host.AppendText(append(changes, ",["...), one.Name), ',')
			changes = append(host.AppendText(changes, shownText(one.In(s.root))), ']')
		}
	}
	if changes == nil {
		return ""
	}
	changes[0] = '['
	return host.Raw(append(changes, ']'))
}

func (s *ShownFields) refresh(f *shownField) (hasChanged bool) {
	now := s.spare[:0]
	if f.word != nil {
		now = append(now, *f.word)
	} else if value := f.In(s.root); value.Kind() == reflect.Slice && value.Type().Elem().Kind() == reflect.Int {
		now = append(now, unsafe.Slice((*int)(value.UnsafePointer()), value.Len())...)
	} else if value.Kind() == reflect.Slice {
		for nth := 0; nth < value.Len(); nth++ {
			now = append(now, Integer(value.Index(nth)))
		}
	} else {
		now = append(now, Integer(value))
	}
	s.spare = now
	if hasChanged = f.numbers == nil || !slices.Equal(now, f.numbers); hasChanged {
		f.numbers = append([]int{}, now...)
	}
	return hasChanged
}

func shownText(value reflect.Value) string {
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
	return strconv.Itoa(Integer(value))
}
