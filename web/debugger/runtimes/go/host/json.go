//go:build go1.21

package host

import (
	"strconv"
	"strings"
	"unicode/utf8"
)

// This file writes JSON by hand, because encoding/json would make each build larger and each report slower.

// Raw is a text that is JSON already.
type Raw string

// AppendText appends a string. Line breaks and tabs become spaces, and other control characters become question marks.
func AppendText(to []byte, text string) []byte {
	to = append(to, '"')
	// Most texts need no escapes, and copying them at once is faster.
	plain := 0
	for plain < len(text) && isPlain(text[plain]) {
		plain++
	}
	to = append(to, text[:plain]...)
	for _, letter := range text[plain:] {
		switch {
		case letter == '"' || letter == '\\':
			to = append(to, '\\', byte(letter))
		case letter == '\n' || letter == '\t':
			to = append(to, ' ')
		case letter < ' ':
			to = append(to, '?')
		default:
			to = utf8.AppendRune(to, letter)
		}
	}
	return append(to, '"')
}

func isPlain(letter byte) bool {
	return ' ' <= letter && letter < utf8.RuneSelf && letter != '"' && letter != '\\'
}

// AppendValue appends an int, a bool, a string or a Raw. Any other value becomes null.
func AppendValue(to []byte, value any) []byte {
	switch value := value.(type) {
	case int:
		return strconv.AppendInt(to, int64(value), 10)
	case bool:
		return strconv.AppendBool(to, value)
	case Raw:
		return append(to, value...)
	case string:
		return AppendText(to, value)
	}
	return append(to, "null"...)
}

// AppendObject appends a whole object. Its keys and values alternate, as in Object.With.
func AppendObject(to []byte, keysAndValues ...any) []byte {
	object := Object(append(to, '{')).With(keysAndValues...)
	return append(object, '}')
}

// List joins items that are JSON already.
func List(items []string) string { return "[" + strings.Join(items, ",") + "]" }

// An Object is JSON that still lacks its closing brace.
type Object []byte

func NewObject() Object { return Object("{") }

func NewObjectWithRoom(bytes int) Object { return append(make(Object, 0, bytes), '{') }

func (o Object) Closed() string { return string(o) + "}" }

func (o Object) key(name string) Object {
	if o[len(o)-1] != '{' {
		o = append(o, ',')
	}
	return append(AppendText(o, name), ':')
}

// With adds fields. A string is each field's key, and its value follows it.
func (o Object) With(keysAndValues ...any) Object {
	for nth := 0; nth < len(keysAndValues); nth += 2 {
		o = AppendValue(o.key(keysAndValues[nth].(string)), keysAndValues[nth+1])
	}
	return o
}

func (o Object) Number(name string, value uint64) Object {
	return strconv.AppendUint(o.key(name), value, 10)
}

func (o Object) Flag(name string, value bool) Object { return strconv.AppendBool(o.key(name), value) }

func (o Object) Text(name, value string) Object { return AppendText(o.key(name), value) }

// JSON adds a value that is JSON already, unless it is empty.
func (o Object) JSON(name, value string) Object {
	if value == "" {
		return o
	}
	return append(o.key(name), value...)
}

// spare is the buffer of the last report, which the next one reuses. It is nil while a report is open.
var spare Object

// Begin starts a report: an object whose only key is the kind. End sends it.
func Begin(kind string) Object {
	report := append(spare[:0], '{')
	spare = nil
	return append(report.key(kind), '{')
}

// End sends a report that Begin has started.
func (o Object) End() {
	o = append(o, "}}"...)
	Write(Datagram, o)
	spare = o
}
