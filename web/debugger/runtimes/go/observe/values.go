//go:build go1.21

// Package observe tracks the state of a student's Raft and reads its messages, by reflection. It calls none of their
// methods and takes none of their locks. Its drivers are the search in ../lab and the recorder in ../recorder.
//
// Go draws a random number when a map is made or emptied, so one more map here changes every run of the search.
package observe

import (
	"hash/crc32"
	"path"
	"reflect"
	"strings"
)

// PlainName is a name in lower case, without underscores.
func PlainName(name string) string { return strings.ToLower(strings.ReplaceAll(name, "_", "")) }

// Dereferenced follows pointers and interfaces.
func Dereferenced(value reflect.Value) reflect.Value {
	for value.Kind() == reflect.Pointer || value.Kind() == reflect.Interface {
		value = value.Elem()
	}
	return value
}

func IsInteger(value reflect.Value) bool { return value.CanInt() || value.CanUint() }

func IsAtomic(value reflect.Value) bool {
	return value.Kind() == reflect.Struct && value.Type().PkgPath() == "sync/atomic"
}

func IsScalar(value reflect.Value) bool {
	return IsInteger(value) || IsAtomic(value) || value.Kind() == reflect.String || value.Kind() == reflect.Bool
}

// Integer gives each value of a scalar its own number, and -1 to anything else.
func Integer(value reflect.Value) int {
	switch value = Dereferenced(value); {
	case value.CanInt():
		return int(value.Int())
	case value.CanUint():
		return int(value.Uint())
	case value.Kind() == reflect.String:
		return int(crc32.ChecksumIEEE([]byte(value.String())))
	case value.Kind() == reflect.Bool && value.Bool():
		return 1
	case IsAtomic(value):
		return Integer(value.Field(value.NumField() - 1))
	}
	return -1
}

var namesOfType = map[reflect.Type][]string{}

// ExportedNames has the name of each field in lower case, and "" for one that gob does not send.
func ExportedNames(of reflect.Type) []string {
	names, known := namesOfType[of]
	if !known {
		names = make([]string, of.NumField())
		for nth := range names {
			if field := of.Field(nth); field.IsExported() {
				names[nth] = PlainName(field.Name)
			}
		}
		namesOfType[of] = names
	}
	return names
}

// ShortName turns "6.5840/raft1.(*Raft).ticker.func1" into "ticker.func1".
func ShortName(function string) string {
	_, name, _ := strings.Cut(path.Base(function), ".")
	if _, method, is := strings.Cut(name, ")."); is {
		return method
	}
	return name
}
