package gob

import (
	"reflect"
	"strings"
)

// simPortableName removes the folders from a name such as "_/home/ann/src/kvraft.Op". Go names a package that way if it
// is in no module and no GOPATH, as in the lab of 2020. Gob writes the name into every log entry, so its length decides
// when a service takes a snapshot, and a seed would give another run in each folder.
func simPortableName(name string, of reflect.Type) string {
	if !strings.HasPrefix(name, "_/") {
		return name
	}

	short := "_" + name[strings.LastIndexByte(name, '/'):]
	if other, isTaken := nameToConcreteType.Load(short); isTaken && other != of {
		return name
	}
	return short
}
