//go:build go1.21

package recorder

import (
	"path"
	"reflect"
	"runtime"
	"strconv"
	"strings"
	"unsafe"

	"playground/host"
	"playground/names"
	"playground/observe"
)

// This file follows the test's calls of a service, and the handlers that serve them. The lab fixes the clerk's methods, so
// the history does not depend on how a student has designed the RPCs.

type operations struct {
	// tasks has each task by its number minus one.
	tasks  []*task
	clerks map[unsafe.Pointer]int
	// The keys that the test has used, up to maxKeys.
	keys  []string
	isKey map[string]bool
	// The starts of the first values that the test has written.
	isWritten map[string]bool
	// The keys that were written by other code than the test's.
	isForeign map[string]bool
	// A test may set up one service after another, each with its own network.
	networks map[any]bool
	// The statements that have run for a command without a shard's data.
	isOrdinary map[string]bool
	serviceLocks
}

// Each change of a server's state is compared for this many keys.
const maxKeys = 200

func newOperations() operations {
	return operations{
		clerks:       map[unsafe.Pointer]int{},
		isKey:        map[string]bool{},
		isWritten:    map[string]bool{},
		isForeign:    map[string]bool{},
		networks:     map[any]bool{},
		isOrdinary:   map[string]bool{},
		serviceLocks: newServiceLocks(),
	}
}

// A task is one of the test's operations, or one run of a service's handler. Its number is the upper half of the tag, so
// the goroutines that it starts inherit it.
type task struct {
	// One of these two is 0.
	operation, call int
	goroutine       uint64
	began           int64
	isOver          bool
	lastError       chosenError
	returnsAt       *place
	// A lock sends its RPCs through a clerk, so its own line is among the callers.
	isOfLock bool
}

const taskShift = 32

func beginTask(operation, call int) *task {
	begun := &task{operation: operation, call: call, goroutine: goroutine(), began: now()}
	rec.tasks = append(rec.tasks, begun)
	*tag() = uint64(uint32(*tag())) | uint64(len(rec.tasks))<<taskShift
	return begun
}

func (t *task) end() { t.isOver, *tag() = true, uint64(uint32(*tag())) }

// ownTask is nil if the running goroutine works for none.
func ownTask() *task {
	if number := *tag() >> taskShift; number > 0 {
		return rec.tasks[number-1]
	}
	return nil
}

// emitService records an event of the service. The place may be nil.
func emitService(l *life, kind string, at *place, keysAndValues ...any) {
	if at != nil {
		keysAndValues = append(keysAndValues, "place", at.WithCallers())
	}
	emit(l, "service", kind, object(keysAndValues...))
}

// Invoking is called at the start of a clerk's method, and its result at the end, with pointers to the results.
func (Calls) Invoking(clerk any, method string, args ...any) func(results ...any) {
	var callers [24]uintptr
	// This skips Callers, Invoking and the method.
	depth := runtime.Callers(3, callers[:])
	var open *task
	record(func() {
		if ownTask() == nil {
			open = invoke(reflect.ValueOf(clerk), method, args, callers[:depth])
		}
	})
	return func(results ...any) {
		// A deferred call also runs during a panic, when the results mean nothing.
		if open == nil || isUnwinding() {
			return
		}
		record(func() {
			open.end()
			at := here()
			if len(results) > 0 {
				at = open.returnsAt
			}
			emitService(nil, "completed", at, "operation", open.operation, "results", wholeValues(results))
		})
	}
}

// Returning is called before each return of such a method, whose line a deferred call cannot see.
func (Calls) Returning() {
	record(func() {
		if t := ownTask(); t != nil && t.goroutine == goroutine() {
			t.returnsAt = here()
		}
	})
}

func isUnwinding() bool {
	_, file, _, _ := runtime.Caller(2)
	return strings.HasSuffix(file, "runtime/panic.go")
}

// invoke returns nil unless the test has made this call.
func invoke(clerk reflect.Value, method string, args []any, callers []uintptr) *task {
	key, hasKey := "", false
	if len(args) > 0 && method != "Submit" {
		key, hasKey = args[0].(string)
	}
	from, isMain := lineInTest(callers)
	if from == "" {
		if hasKey && method != "Get" && !rec.isForeign[key] {
			rec.isForeign[key] = true
			emitService(nil, "foreignWrite", nil, "key", key)
		}
		return nil
	}
	if hasKey && !rec.isKey[key] && len(rec.keys) < maxKeys {
		rec.isKey[key], rec.keys = true, append(rec.keys, key)
	}
	if len(args) > 1 && len(rec.isWritten) < maxKeys {
		if value, isText := args[1].(string); isText && value != "" {
			rec.isWritten[strings.Clone(startOf(value))] = true
		}
	}

	address := addressOf(clerk)
	if rec.clerks[address] == 0 {
		rec.clerks[address] = len(rec.clerks) + 1
	}
	open := beginTask(len(rec.tasks)+1, 0)
	open.isOfLock = method == "Acquire" || method == "Release"
	emitService(nil, "invoked", nil, "operation", open.operation, "clerk", rec.clerks[address], "method", method,
		"args", wholeValues(args), "from", from, "isMain", isMain, "network", len(rec.networks))
	return open
}

// startOf is enough of a value to recognize it. Some tests measure the memory that large values take.
func startOf(value string) string { return value[:min(len(value), longestText)] }

// lineInTest is "" unless the first caller is the tester. isMain says that this is the goroutine of the Test function.
func lineInTest(callers []uintptr) (line string, isMain bool) {
	for frames, more := runtime.CallersFrames(callers), true; more; {
		var frame runtime.Frame
		frame, more = frames.Next()
		// From 2026, the tests of rsm call Submit through the lab's own server, in another process.
		if line == "" && !isTesterFile(frame.File) && !strings.HasSuffix(frame.Function, ".(*rsmSrv).Submit") {
			return "", false
		}
		if line == "" || strings.HasSuffix(frame.File, "_test.go") && !strings.Contains(line, "_test.go:") {
			line = path.Base(frame.File) + ":" + strconv.Itoa(frame.Line)
		} else if strings.HasSuffix(frame.File, "_test.go") && strings.Contains(frame.Function, ".Test") {
			line += ", from line " + strconv.Itoa(frame.Line)
		}
		if frame.Function == "testing.tRunner" {
			return line, true
		}
	}
	return line, false
}

// wholeValues does not shorten strings, since the check of linearizability compares them.
func wholeValues(values []any) host.Raw {
	items := make([]string, len(values))
	for nth, one := range values {
		if value := observe.Dereferenced(reflect.ValueOf(one)); value.Kind() == reflect.String {
			items[nth] = string(host.AppendText(nil, value.String()))
		} else {
			items[nth] = string(bodyOf(value))
		}
	}
	return list(items)
}

// emitProposal links an entry to the task that has called Start for it.
func (l *life) emitProposal(index int, command string) {
	if t := ownTask(); t != nil && !t.isOver {
		emitService(l, "proposed", here(), "operation", t.operation, "call", t.call, "index", index, "command", command)
	}
}

// A chosenError is a constant such as ErrWrongGroup in a statement that has run.
type chosenError struct {
	name, value string
	at          *place
	when        int64
}

// ChoosingError is called before a statement that assigns, sends or returns such a constant.
func (Calls) ChoosingError(name string, value any) {
	record(func() {
		chosen := chosenError{name, observe.TextOf(reflect.ValueOf(value)), here(), now()}
		if t := ownTask(); t != nil {
			t.lastError = chosen
		} else if l := ownLife(); l != nil {
			l.service.lastError = chosen
		}
	})
}

// errorIn finds the statement that has chosen a reply's error: in the handler, or meanwhile in the goroutine that applies
// commands. The life may be nil.
func (t *task) errorIn(reply reflect.Value, l *life) (found chosenError) {
	if reply = observe.Dereferenced(reply); reply.Kind() != reflect.Struct {
		return found
	}
	candidates := []chosenError{t.lastError}
	if l != nil {
		candidates = append(candidates, l.service.lastError)
	}
	for nth, name := range observe.ExportedNames(reply.Type()) {
		field := reply.Field(nth)
		isCode := names.MayHoldErrorCode(name)
		for _, one := range candidates {
			isText := field.Kind() == reflect.String && one.value != ""
			if one.name != "" && one.when >= max(t.began, found.when) && (isCode || isText) && observe.TextOf(field) == one.value {
				found = one
			}
		}
	}
	return found
}
