//go:build go1.21

package playground

import (
	"hash/fnv"
	"reflect"
	"strconv"
	"unsafe"

	"playground/observe"
)

// nameOfText is a short name for a command.
func nameOfText(text string) string {
	hash := fnv.New64a()
	hash.Write([]byte(text))
	return strconv.FormatUint(hash.Sum64(), 36)
}

// The log is read after each change, so the names of its commands are kept, by the two words of their interface.
var commandNames = map[[2]unsafe.Pointer]string{}

// commandOfEntry names the command in an entry of the log. It is empty if there is none, or if that is nil.
func commandOfEntry(entry reflect.Value) string {
	command := observe.CommandOf(entry)
	if !command.IsValid() {
		return ""
	}
	if !command.CanAddr() {
		return nameOfText(observe.TextOf(command))
	}
	words := observe.WordsOf(command)
	if _, known := commandNames[words]; !known {
		if len(commandNames) > 10_000 {
			clear(commandNames)
		}
		commandNames[words] = nameOfText(observe.TextOf(command))
	}
	return commandNames[words]
}
