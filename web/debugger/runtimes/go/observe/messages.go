//go:build go1.21

package observe

import (
	"hash/crc32"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"playground/host"
)

// A Summary says how to sum up the arguments or the reply of an RPC.
type Summary struct {
	IsPreVote, IsReply bool
	// CommandIn names the command in the last item of a slice, or returns "".
	CommandIn func(item reflect.Value) string
}

// Of has the numbers and flags of a message, and the last command in it.
//
// A reply may qualify its yes in a string, a slice or an inner struct. Those go into one more number, so that such a reply
// differs from a plain yes. That number is negative, and so is never taken for an index.
func (s Summary) Of(message reflect.Value) host.Raw {
	// This runs several times for each RPC, so the buffers start with room for a usual message.
	numbers, flags := host.NewObjectWithRoom(96), host.NewObjectWithRoom(32)
	var others []byte
	var command any
	var add func(value reflect.Value, depth int)
	add = func(value reflect.Value, depth int) {
		if value = Dereferenced(value); value.Kind() != reflect.Struct || depth > 2 {
			return
		}
		for nth, name := range ExportedNames(value.Type()) {
			switch field := value.Field(nth); {
			case name == "":
			case field.Kind() == reflect.Bool:
				flags = flags.Flag(name, field.Bool())
			case IsInteger(field):
				numbers = numbers.With(name, Integer(field))
			case s.IsReply && !value.Type().Field(nth).Anonymous:
				others = appendContent(others, field, 0)
			case field.Kind() == reflect.Slice && field.Len() > 0:
				if last := s.CommandIn(field.Index(field.Len() - 1)); last != "" {
					command = last
				}
			// Another struct in it, such as a snapshot, may have a term of its own.
			case value.Type().Field(nth).Anonymous:
				add(field, depth+1)
			}
		}
	}
	add(message, 0)
	if len(others) > 0 {
		numbers = numbers.With("(others)", -2-int(crc32.ChecksumIEEE(others)))
	}
	if s.IsPreVote {
		flags = flags.Flag("prevote", true)
	}
	whole := host.NewObjectWithRoom(192).JSON("numbers", numbers.Closed()).JSON("flags", flags.Closed())
	return host.Raw(whole.With("command", command).Closed())
}

// appendContent appends a text that is the same for equal values. Of a map it has only the size.
func appendContent(text []byte, value reflect.Value, depth int) []byte {
	switch value = Dereferenced(value); {
	case !value.IsValid() || depth > 4:
	case value.Kind() == reflect.Struct:
		for nth := 0; nth < value.NumField(); nth++ {
			text = appendContent(text, value.Field(nth), depth+1)
		}
	case value.Kind() == reflect.Slice || value.Kind() == reflect.Array:
		for nth := 0; nth < value.Len(); nth++ {
			text = appendContent(text, value.Index(nth), depth+1)
		}
	case value.Kind() == reflect.Map:
		text = strconv.AppendInt(text, int64(value.Len()), 10)
	case value.Kind() == reflect.Bool:
		text = strconv.AppendBool(text, value.Bool())
	case value.Kind() == reflect.String:
		text = append(text, value.String()...)
	case IsInteger(value):
		text = strconv.AppendInt(text, int64(Integer(value)), 10)
	}
	return append(text, ';')
}

func TermOfArgs(args reflect.Value) (term int, has bool) {
	if args = Dereferenced(args); args.Kind() != reflect.Struct {
		return 0, false
	}
	nth := slices.Index(ExportedNames(args.Type()), "term")
	if nth < 0 {
		return 0, false
	}
	return Integer(args.Field(nth)), true
}

// IsPreVote recognizes a pre-vote whatever its fields are called: it asks for votes in the term after the sender's own.
func (l *Layout) IsPreVote(method string, args reflect.Value) bool {
	if !strings.Contains(method, "Vote") {
		return false
	}
	own := l.Scalars[Term].In(l.Root)
	term, has := TermOfArgs(args)
	return own.IsValid() && has && term == Integer(own)+1
}

// CommandIndex reads an ApplyMsg, also the ApplyMsg{Index, Command, UseSnapshot} of the years up to 2017.
func CommandIndex(message reflect.Value) (index int, isCommand bool) {
	field := message.FieldByName
	if valid := field("CommandValid"); valid.IsValid() && !isSet(valid) || isSet(field("UseSnapshot")) {
		return 0, false
	}
	if field("CommandIndex").IsValid() {
		return Integer(field("CommandIndex")), true
	}
	return Integer(field("Index")), true
}

// SnapshotIn reads an ApplyMsg of the years from 2021.
func SnapshotIn(message reflect.Value) (index int, data []byte, isSnapshot bool) {
	field := message.FieldByName
	if !isSet(field("SnapshotValid")) || !field("Snapshot").IsValid() {
		return 0, nil, false
	}
	return Integer(field("SnapshotIndex")), field("Snapshot").Bytes(), true
}

func isSet(flag reflect.Value) bool { return flag.Kind() == reflect.Bool && flag.Bool() }
