//go:build go1.21

package recorder

import (
	"reflect"
	"slices"
	"strconv"
	"strings"

	"playground/host"
	"playground/observe"
)

// How much of a message is recorded.
const (
	longestText = 200
	// A list of numbers, such as the group of each shard, is shown whole up to this length. So is a map.
	maxNumbers = 16
	// Of a longer list, this many items at each end.
	itemsAtEachEnd = 2
	maxValueDepth  = 6
)

// shortened keeps both ends of a long text, since a value grows at its end.
func shortened(text string) string {
	if len(text) <= longestText {
		return text
	}
	return strings.ToValidUTF8(text[:longestText/2]+"…"+text[len(text)-longestText/2:], "")
}

// bodyOf writes the exported fields of a message as JSON.
func bodyOf(message reflect.Value) host.Raw { return host.Raw(appendBody(nil, message, 0)) }

func appendBody(text []byte, value reflect.Value, depth int) []byte {
	switch value = observe.Dereferenced(value); {
	case !value.IsValid():
		return append(text, "null"...)
	case value.CanInt():
		return strconv.AppendInt(text, value.Int(), 10)
	case value.CanUint():
		return strconv.AppendUint(text, value.Uint(), 10)
	case value.CanFloat():
		return host.AppendText(text, strconv.FormatFloat(value.Float(), 'g', -1, 64))
	case value.Kind() == reflect.Bool:
		return strconv.AppendBool(text, value.Bool())
	case value.Kind() == reflect.String:
		return host.AppendText(text, shortened(value.String()))
	case depth >= maxValueDepth:
		return host.AppendText(text, "…")
	}
	switch value.Kind() {
	case reflect.Slice, reflect.Array:
		return appendList(text, value, depth)
	case reflect.Map:
		return appendMap(text, value, depth)
	case reflect.Struct:
		return appendStruct(text, value, depth)
	}
	return append(text, "null"...)
}

func appendList(text []byte, items reflect.Value, depth int) []byte {
	if items.Type().Elem().Kind() == reflect.Uint8 {
		return host.AppendText(text, strconv.Itoa(items.Len())+" bytes")
	}
	limit := 2*itemsAtEachEnd + 1
	if observe.IsScalar(reflect.Zero(items.Type().Elem())) {
		limit = maxNumbers
	}
	text = append(text, '[')
	for nth := 0; nth < items.Len(); nth++ {
		if nth > 0 {
			text = append(text, ',')
		}
		if nth == itemsAtEachEnd && items.Len() > limit {
			skipped := items.Len() - 2*itemsAtEachEnd
			text = append(host.AppendText(text, "… "+strconv.Itoa(skipped)+" more"), ',')
			nth += skipped
		}
		text = appendBody(text, items.Index(nth), depth+1)
	}
	return append(text, ']')
}

func appendMap(text []byte, items reflect.Value, depth int) []byte {
	type item struct {
		key   string
		value reflect.Value
	}
	var sorted []item
	for each := items.MapRange(); each.Next(); {
		sorted = append(sorted, item{shortened(observe.TextOf(each.Key())), each.Value()})
	}
	slices.SortFunc(sorted, func(one, other item) int { return strings.Compare(one.key, other.key) })
	text = append(text, '{')
	for nth, one := range sorted {
		if nth > 0 {
			text = append(text, ',')
		}
		if nth == maxNumbers {
			text = host.AppendText(append(text, `"…":`...), strconv.Itoa(len(sorted)-nth)+" more")
			break
		}
		text = appendBody(append(host.AppendText(text, one.key), ':'), one.value, depth+1)
	}
	return append(text, '}')
}

func appendStruct(text []byte, value reflect.Value, depth int) []byte {
	text = append(text, '{')
	start, exported := len(text), observe.ExportedNames(value.Type())
	for nth, name := range observe.FieldNames(value.Type()) {
		if exported[nth] == "" {
			continue
		}
		if len(text) > start {
			text = append(text, ',')
		}
		text = appendBody(append(host.AppendText(text, name), ':'), value.Field(nth), depth+1)
	}
	return append(text, '}')
}

// numberNamed returns the first exported number of a struct whose name, in lower case, has one of these parts.
func numberNamed(message reflect.Value, parts ...string) (number int, has bool) {
	for nth, name := range observe.ExportedNames(message.Type()) {
		hasPart := slices.ContainsFunc(parts, func(part string) bool { return strings.Contains(name, part) })
		if hasPart && observe.IsInteger(message.Field(nth)) {
			return observe.Integer(message.Field(nth)), true
		}
	}
	return 0, false
}
