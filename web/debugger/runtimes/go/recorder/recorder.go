//go:build go1.21

// Package recorder writes down one run of a lab's own test, for crate/programs/src/protocols/recorded. FORMAT.md describes
// the file.
//
// The run must be the same with and without it. So it never waits, draws no random number, takes no lock, calls no method
// of the student's, and avoids gob, whose type numbers are global. Only one goroutine runs at a time, so it needs no locks
// of its own. The calls that ../instrumenter/recording.go adds go to the methods of Calls, and the engine's runtime calls
// the functions in events.go.
package recorder

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"
	"unsafe"

	"playground/host"
	"playground/observe"
)

// Settings are what the build knows about the sources.
type Settings struct {
	// Fits has the result of observe.FitOf for each name of a field, by a key such as "term currentTerm".
	Fits map[string]int
	// Chosen has the fields that a person has pointed at, for observe.FindLayout.
	Chosen map[string]string
	// OwnFiles has the student's files, each with its folder: "raft1/raft.go".
	OwnFiles map[string]bool
	// AsksBeforeInstall says that the service calls CondInstallSnapshot, as in 2021.
	AsksBeforeInstall bool
	MaxBytes          int
	// Up to this size, the recording goes on with only what a service does.
	MaxBytesWithService int
}

// Calls has the methods that the instrumented sources call.
type Calls struct{}

// A recording has all state of this package.
type recording struct {
	Settings
	output
	network
	rpcs
	commands
	operations
	places          *observe.Places
	startTime       time.Time
	isOn, hasFailed bool

	// Each result of Make, by its number minus one.
	lives []*life
	// The next four have only lives that were not killed, and the last two have all.
	living     []*life
	byRaft     map[unsafe.Pointer]*life
	byLock     map[unsafe.Pointer]*lock
	byStorage  map[any]*life
	byApplyCh  map[unsafe.Pointer]*life
	byReceiver map[unsafe.Pointer]*life

	// The lives that may have unreported changes.
	changed []*life
	// The goroutines that the engine holds up, and those that wait for a lock. Only noted while there are such changes.
	isPaused, waitsForLock map[uint64]bool

	// The lock of a polling loop that was not noted yet, if it has a mutex, and the lines of such locks.
	postponed   lockUse
	placeOfPoll map[uintptr]*place
	// The assignments in such loops that change none of the tracked variables.
	untracked []string
}

var rec = &recording{}

// Start begins the recording, if the run has a file for it.
func Start(settings Settings) {
	if !isRecording() {
		return
	}
	quietly(func() {
		rec = &recording{
			Settings:     settings,
			places:       observe.NewPlaces(fileOf),
			network:      newNetwork(),
			rpcs:         newRPCs(),
			commands:     newCommands(),
			operations:   newOperations(),
			startTime:    time.Now().Add(-time.Duration(now())),
			isOn:         true,
			byRaft:       map[unsafe.Pointer]*life{},
			byLock:       map[unsafe.Pointer]*lock{},
			byStorage:    map[any]*life{},
			byApplyCh:    map[unsafe.Pointer]*life{},
			byReceiver:   map[unsafe.Pointer]*life{},
			isPaused:     map[uint64]bool{},
			waitsForLock: map[uint64]bool{},
			placeOfPoll:  map[uintptr]*place{},
		}
		observe.FitOf = func(meaning, name string) int { return settings.Fits[meaning+" "+strings.Trim(name, ".")] }
		write([]byte("{\"recording\":1}\n"))
		listen()
	})
}

// record runs the recorder's part of a call. A fault in it ends the recording, and the run goes on.
func record(work func()) {
	if !rec.isOn {
		return
	}
	quietly(func() {
		defer func() {
			if fault := recover(); fault != nil {
				rec.cut(fmt.Sprint("the recorder could not read this program: ", fault))
			}
		}()
		if rec.postponed.mutex != nil {
			notePostponed()
		}
		work()
	})
}

// ownLife is the life that the running goroutine works for, or nil. A goroutine inherits that from the one that starts it.
func ownLife() *life { return lifeOfTag(*tag()) }

func lifeOfTag(tag uint64) *life {
	// The upper half numbers a task.
	if tag = uint64(uint32(tag)); tag == 0 {
		return nil
	}
	return rec.lives[tag-1]
}

// addressOf is nil unless the value is a pointer or a channel.
func addressOf(value reflect.Value) unsafe.Pointer {
	if value.Kind() != reflect.Pointer && value.Kind() != reflect.Chan {
		return nil
	}
	return value.UnsafePointer()
}

func object(keysAndValues ...any) host.Raw { return host.Raw(host.AppendObject(nil, keysAndValues...)) }

func list(items []string) host.Raw { return host.Raw(host.List(items)) }

func with[T comparable](set []T, item T) []T {
	if slices.Contains(set, item) {
		return set
	}
	return append(set, item)
}
