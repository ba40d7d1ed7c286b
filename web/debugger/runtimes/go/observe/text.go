//go:build go1.21

package observe

import (
	"reflect"
	"slices"
	"strconv"
	"strings"
)

// TextOf writes what gob would send of a value, so a command has the same text on every server: {Key:x Seq:3}.
func TextOf(value reflect.Value) string { return string(appendText(nil, value, true, 0)) }

// TextOfAll also writes the fields that are not exported.
func TextOfAll(value reflect.Value) string { return string(appendText(nil, value, false, 0)) }

func appendText(text []byte, value reflect.Value, onlySent bool, depth int) []byte {
	switch value = Dereferenced(value); {
	case !value.IsValid() || depth > 6:
		return text
	case value.CanInt():
		return strconv.AppendInt(text, value.Int(), 10)
	case value.CanUint():
		return strconv.AppendUint(text, value.Uint(), 10)
	case value.Kind() == reflect.Bool:
		return strconv.AppendBool(text, value.Bool())
	case value.Kind() == reflect.String:
		return append(text, value.String()...)
	case value.Kind() == reflect.Slice && value.Type().Elem().Kind() == reflect.Uint8:
		return append(text, value.Bytes()...)
	}
	start := len(text) + 1
	text = append(text, '{')
	separate := func() {
		if len(text) > start {
			text = append(text, ' ')
		}
	}
	switch value.Kind() {
	case reflect.Slice, reflect.Array:
		for nth := 0; nth < value.Len(); nth++ {
			separate()
			text = appendText(text, value.Index(nth), onlySent, depth+1)
		}
	case reflect.Map:
		var items []string
		for each := value.MapRange(); each.Next(); {
			key := append(appendText(nil, each.Key(), onlySent, depth+1), ':')
			items = append(items, string(appendText(key, each.Value(), onlySent, depth+1)))
		}
		slices.Sort(items)
		text = append(text, strings.Join(items, " ")...)
	case reflect.Struct:
		for nth, name := range FieldNames(value.Type()) {
			field := value.Field(nth)
			isSent := ExportedNames(value.Type())[nth] != "" && field.Kind() != reflect.Chan && field.Kind() != reflect.Func
			// Gob turns a pointer to a zero value into nil.
			isLost := field.Kind() == reflect.Pointer && (field.IsNil() || field.Elem().IsZero())
			if isSent && !isLost || !onlySent {
				separate()
				text = appendText(append(append(text, name...), ':'), field, onlySent, depth+1)
			}
		}
	}
	return append(text, '}')
}

var fieldNamesOfType = map[reflect.Type][]string{}

func FieldNames(of reflect.Type) []string {
	names, known := fieldNamesOfType[of]
	for nth := 0; !known && nth < of.NumField(); nth++ {
		names = append(names, of.Field(nth).Name)
		fieldNamesOfType[of] = names
	}
	return names
}
