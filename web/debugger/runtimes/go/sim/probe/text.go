package probe

// Writes a value as a short text. Package fmt would call the student's String methods, and has no limit.

import (
	"fmt"
	"reflect"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"time"
	"unsafe"
)

const (
	longestString = 48
	// After this many bytes, the remaining parts of a value become "…".
	longestText  = 300
	maxTextDepth = 5
	// Of a longer list, only the first and the last item are shown.
	maxNumbers, maxItems = 12, 3
	// A larger map only shows its size, because choosing its first keys takes too long.
	maxSortedKeys, maxShownKeys = 32, 6
)

// A shape is what we need to know about a type. Reflection is slow to tell it.
type shape struct {
	// Locks, the network and other servers say nothing about a replica's own state.
	isMachinery bool
	// The inside of this struct belongs to Go's library.
	isOpaque bool
	// The name of each field, or "" if it is machinery.
	fields []string
}

var shapes = map[reflect.Type]*shape{}

func shapeOf(of reflect.Type) *shape {
	if known := shapes[of]; known != nil {
		return known
	}
	found := &shape{}
	shapes[of] = found

	switch of.Kind() {
	case reflect.Pointer, reflect.Slice, reflect.Map:
		found.isMachinery = isMachinery(of.Elem())
	case reflect.Func:
		found.isMachinery = true
	case reflect.Struct, reflect.Interface:
		ofLab := []string{"ClientEnd", "Clnt", "Persister", "Raft", "RSM", "KVServer", "ShardKV", "Clerk", "StateMachine", "Test"}
		isOfSearch := of.String() == "playground.Peer"
		found.isMachinery = of.PkgPath() == "sync" && of.Name() != "Map" || slices.Contains(ofLab, of.Name()) || isOfSearch

		top, _, _ := strings.Cut(of.PkgPath(), "/")
		found.isOpaque = slices.Contains([]string{"bytes", "context", "encoding", "log", "math", "os", "sync", "testing", "time"}, top) ||
			strings.HasSuffix(of.PkgPath(), "labgob")
	}

	if of.Kind() == reflect.Struct && !found.isMachinery && !found.isOpaque {
		found.fields = make([]string, of.NumField())
		for nth := range found.fields {
			if field := of.Field(nth); !isMachinery(field.Type) {
				found.fields[nth] = field.Name
			}
		}
	}
	return found
}

func isMachinery(of reflect.Type) bool { return shapeOf(of).isMachinery }
func isOpaque(of reflect.Type) bool    { return shapeOf(of).isOpaque }

func isBytes(value reflect.Value) bool {
	return value.Kind() == reflect.Slice && value.Type().Elem().Kind() == reflect.Uint8
}

// dereferenced follows a few pointers and interfaces. They could form a cycle.
func dereferenced(value reflect.Value) reflect.Value {
	for range maxTextDepth {
		if value.Kind() != reflect.Pointer && value.Kind() != reflect.Interface {
			break
		}
		value = value.Elem()
	}
	return value
}

var spareText []byte

func textOf(value reflect.Value) string {
	runtime.SimBeginQuiet()
	defer runtime.SimEndQuiet()

	spareText = appendValue(spareText[:0], value, 0)
	return string(spareText)
}

func appendValue(text []byte, value reflect.Value, depth int) []byte {
	switch value = dereferenced(value); {
	case !value.IsValid():
		return append(text, "nil"...)
	case value.Kind() == reflect.Int64 && value.Type() == reflect.TypeFor[time.Duration]():
		return append(text, time.Duration(value.Int()).String()...)
	case value.CanInt():
		return strconv.AppendInt(text, value.Int(), 10)
	case value.CanUint():
		return strconv.AppendUint(text, value.Uint(), 10)
	case value.CanFloat():
		return strconv.AppendFloat(text, value.Float(), 'g', -1, value.Type().Bits())
	case value.Kind() == reflect.Bool:
		return strconv.AppendBool(text, value.Bool())
	case value.Kind() == reflect.String:
		return strconv.AppendQuote(text, shortened(value.String()))
	case depth >= maxTextDepth || len(text) > longestText:
		return append(text, "…"...)
	}

	switch value.Kind() {
	case reflect.Slice, reflect.Array:
		return appendList(text, value, depth)
	case reflect.Map:
		return appendMap(text, value, depth)
	case reflect.Struct:
		return appendStruct(text, value, depth)
	case reflect.Chan:
		return appendChannel(text, value)
	}
	return append(text, value.Kind().String()...)
}

// shortened keeps both ends, since a value grows at its end.
func shortened(text string) string {
	if len(text) <= longestString {
		return text
	}
	return strings.ToValidUTF8(text[:longestString/3]+"…"+text[len(text)-2*longestString/3:], "")
}

func appendList(text []byte, items reflect.Value, depth int) []byte {
	if isBytes(items) {
		return fmt.Appendf(text, "%d bytes", items.Len())
	}

	most := maxItems
	if items.Type().Elem().Kind() <= reflect.Float64 {
		most = maxNumbers
	}

	text = append(text, '[')
	for nth := 0; nth < items.Len(); nth++ {
		if nth > 0 {
			text = append(text, ' ')
		}
		if nth == 1 && items.Len() > most {
			text = fmt.Appendf(text, "…%d more… ", items.Len()-2)
			nth = items.Len() - 1
		}
		text = appendValue(text, items.Index(nth), depth+1)
	}
	return append(text, ']')
}

func appendMap(text []byte, items reflect.Value, depth int) []byte {
	if items.IsNil() {
		return append(text, "nil map"...)
	}
	if items.Len() > maxSortedKeys {
		return fmt.Appendf(text, "map[…%d keys…]", items.Len())
	}

	type item struct {
		key   string
		value reflect.Value
	}
	var sorted []item
	for each := items.MapRange(); each.Next(); {
		sorted = append(sorted, item{string(appendValue(nil, each.Key(), depth+1)), each.Value()})
	}
	slices.SortFunc(sorted, func(one, other item) int { return strings.Compare(one.key, other.key) })

	text = append(text, "map["...)
	for nth, one := range sorted {
		if nth > 0 {
			text = append(text, ' ')
		}
		if nth == maxShownKeys {
			text = fmt.Appendf(text, "…%d more…", len(sorted)-nth)
			break
		}
		text = append(text, one.key+":"...)
		text = appendValue(text, one.value, depth+1)
	}
	return append(text, ']')
}

func appendChannel(text []byte, channel reflect.Value) []byte {
	if channel.IsNil() {
		return append(text, "nil chan"...)
	}
	// Asking for the length of a timer's channel can make the timer fire.
	if channel.Type().Elem() == reflect.TypeFor[time.Time]() || channel.Cap() == 0 {
		return append(text, "chan"...)
	}
	return fmt.Appendf(text, "chan(%d of %d)", channel.Len(), channel.Cap())
}

func appendStruct(text []byte, value reflect.Value, depth int) []byte {
	own := shapeOf(value.Type())
	if own.isOpaque || own.isMachinery {
		return appendOpaque(text, value, depth)
	}

	text = append(text, '{')
	start := len(text)
	for nth, name := range own.fields {
		if name == "" {
			continue
		}
		if len(text) > start {
			text = append(text, ' ')
		}
		text = append(append(text, name...), ':')
		text = appendValue(text, value.Field(nth), depth+1)
	}
	return append(text, '}')
}

func appendOpaque(text []byte, value reflect.Value, depth int) []byte {
	switch name := value.Type().String(); {
	case name == "time.Time":
		return appendTime(text, value)
	case (name == "time.Timer" || name == "time.Ticker") && value.CanAddr():
		return appendTimer(text, value)
	case name == "atomic.Bool":
		return strconv.AppendBool(text, !value.FieldByName("v").IsZero())
	case value.Type().PkgPath() == "sync/atomic":
		return appendValue(text, value.FieldByName("v"), depth+1)
	default:
		return append(text, name...)
	}
}

// appendTime writes a time as the run's clock shows it.
func appendTime(text []byte, value reflect.Value) []byte {
	// Reflection does not hand out the value of a field that is not exported, so this copies its parts.
	parts := struct {
		wall     uint64
		ext      int64
		location *time.Location
	}{wall: value.Field(0).Uint(), ext: value.Field(1).Int()}

	moment := *(*time.Time)(unsafe.Pointer(&parts))
	if moment.IsZero() {
		return append(text, "zero time"...)
	}
	return appendSeconds(text, moment.Sub(startTime))
}

func appendTimer(text []byte, timer reflect.Value) []byte {
	dueAt, isKnown := runtime.SimTimerDue(timer.Addr().UnsafePointer())
	switch {
	case !isKnown:
		return append(text, "timer"...)
	case dueAt < 0:
		return append(text, "timer (not running)"...)
	}
	return appendSeconds(append(text, "timer due at "...), time.Duration(dueAt))
}

func appendSeconds(text []byte, sinceStart time.Duration) []byte {
	return append(strconv.AppendFloat(text, sinceStart.Seconds(), 'f', 3, 64), " s"...)
}
