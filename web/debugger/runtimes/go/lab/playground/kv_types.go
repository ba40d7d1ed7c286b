//go:build go1.21

package playground

import (
	"encoding/gob"
	"reflect"
	"strconv"
	"strings"
	"unsafe"

	"playground/host"
)

// In the lab's one process, gob knows each type that any server or clerk has ever registered. Solutions rely on that: some
// decode their log before they register its commands. So the host keeps one list for all processes of a run. A line of it
// has a type's address, which is the same in all of them, and its name.

//go:linkname watchRegistrations encoding/gob.playgroundWatch
func watchRegistrations(hook func(name string, value any))

var (
	knownTypes = map[string]bool{}
	// How many bytes of the host's list this process has read.
	typesRead int
)

// The first word of an interface is the address of its type.
type interfaceWords struct{ typeAddress, data uintptr }

func shareTypes() {
	watchRegistrations(func(name string, value any) {
		if !knownTypes[name] {
			knownTypes[name] = true
			address := (*interfaceWords)(unsafe.Pointer(&value)).typeAddress
			host.Write(host.Types, []byte(strconv.Itoa(int(address))+" "+name+"\n"))
		}
	})
}

func learnTypes() {
	if host.Ask(host.Types, nil) == typesRead {
		return
	}
	list := host.Read(host.Types)
	typesRead = len(list)
	for _, line := range strings.Split(string(list), "\n") {
		if address, name, is := strings.Cut(line, " "); is && !knownTypes[name] {
			knownTypes[name] = true
			words := interfaceWords{typeAddress: uintptr(number(address))}
			gob.RegisterName(name, reflect.Zero(reflect.TypeOf(*(*any)(unsafe.Pointer(&words)))).Interface())
		}
	}
}
