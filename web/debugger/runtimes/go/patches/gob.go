package gob

import (
	"reflect"
	_ "unsafe" // for go:linkname
)

var playgroundOnRegister func(name string, value any)

//go:linkname playgroundWatch
func playgroundWatch(hook func(name string, value any)) { playgroundOnRegister = hook }

func playgroundRegisters(name string, value any) {
	if playgroundOnRegister != nil {
		playgroundOnRegister(name, value)
	}
}

// playgroundUserTypes is a cache in front of gob's sync.Map, whose hashing is slow in WebAssembly. Gob looks up a type for
// each command of a log that it saves. Only one goroutine runs at a time, so this needs no lock.
var playgroundUserTypes [251]*userTypeInfo

func validUserType(rt reflect.Type) (*userTypeInfo, error) {
	if rt == nil {
		return replacedValidUserType(rt)
	}
	slot := uintptr(reflect.ValueOf(rt).UnsafePointer()) % uintptr(len(playgroundUserTypes))
	if known := playgroundUserTypes[slot]; known != nil && known.user == rt {
		return known, nil
	}
	info, err := replacedValidUserType(rt)
	playgroundUserTypes[slot] = info
	return info, err
}
