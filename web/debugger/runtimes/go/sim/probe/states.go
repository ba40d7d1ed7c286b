package probe

// Each replica's variables and goroutines at one moment.

import (
	"reflect"
	"runtime"
	"slices"
)

// A variable is a field of a Raft, a server or a clerk.
type variable struct {
	// owner is the name of the struct's type.
	owner, name string
	value       reflect.Value
	// Whether it held the value of `show --value` when it was last searched.
	holdsValue bool
}

func (l *life) addVariables(root reflect.Value) {
	fields := root.Elem()
	// From 2025 on, the tester wraps each Raft in a server of its own.
	if fields.Type().Name() == "rfsrv" {
		return
	}

	for nth := range fields.NumField() {
		field := fields.Field(nth)
		inner := dereferenced(field)

		// From 2025 on, a server reaches its Raft through an RSM.
		if inner.CanAddr() && inner.Type().Name() == "RSM" {
			l.addRoot(reflect.NewAt(inner.Type(), inner.Addr().UnsafePointer()).Interface())
		} else if !isMachinery(field.Type()) && !l.isRoot(inner) {
			l.variables = append(l.variables, variable{owner: fields.Type().Name(), name: fields.Type().Field(nth).Name, value: field})
			l.searchVariable(&l.variables[len(l.variables)-1], nil)
		}
	}
}

func (l *life) isRoot(value reflect.Value) bool {
	return value.CanAddr() && slices.ContainsFunc(l.roots, value.Addr().Equal)
}

// label tells a service's fields from those of the Raft below it.
func (l *life) label(one *variable) string {
	if one.owner == l.variables[0].owner {
		return one.name
	}
	return one.owner + "." + one.name
}

type state struct {
	Replica   *replica    `json:"replica"`
	IsDown    bool        `json:"isDown"`
	Variables [][2]string `json:"variables,omitempty"`
	Threads   []thread    `json:"threads,omitempty"`
}

type thread struct {
	State  string  `json:"state"`
	Since  int64   `json:"since"`
	Frames []frame `json:"frames"`
}

type frame struct {
	File string `json:"file"`
	Line int    `json:"line"`
}

// A deadlock can collect a goroutine for each heartbeat.
const maxThreadsOfReplica = 1000

var (
	states         []*state
	hasReadStates  bool
	droppedThreads int
)

func readStates() {
	if hasReadStates {
		return
	}
	hasReadStates = true

	stateOf := map[*life]*state{}
	for _, one := range replicas {
		if one.life != nil && one.isAsked {
			stateOf[one.life] = one.state()
			states = append(states, stateOf[one.life])
		}
	}

	addThread := func(id, tag uint64, waitsIn string, waited int64, stack []uintptr) {
		own := stateOf[lives[tag]]
		switch {
		case own == nil || own.IsDown || routines[id] == nil:
		case len(own.Threads) == maxThreadsOfReplica:
			droppedThreads++
		default:
			own.Threads = append(own.Threads, thread{waitsIn, (runtime.SimNow() - waited) / 1000, framesOf(stack)})
		}
	}

	stack := make([]uintptr, 64)
	addThread(runtime.SimGoroutine(), *runtime.SimTag(), "running", 0, stack[:runtime.Callers(0, stack)])
	runtime.SimEachGoroutine(addThread)
}

func (r *replica) state() *state {
	own := &state{Replica: r, IsDown: r.life.isDown}
	if own.IsDown {
		return own
	}

	// The tests are about the service, so its fields come before those of its Raft.
	variables := r.life.variables
	ofService := max(0, slices.IndexFunc(variables, func(one variable) bool { return one.owner != variables[0].owner }))

	for _, one := range slices.Concat(variables[ofService:], variables[:ofService]) {
		// The replica's name has its number, and a channel without a buffer has no state.
		if text := textOf(one.value); one.name != "me" && text != "chan" {
			own.Variables = append(own.Variables, [2]string{r.life.label(&one), text})
		}
	}
	return own
}

func framesOf(stack []uintptr) (all []frame) {
	frames := runtime.CallersFrames(stack)
	for hasMore := true; hasMore; {
		var one runtime.Frame
		one, hasMore = frames.Next()
		all = append(all, frame{one.File, one.Line})
	}
	return all
}
