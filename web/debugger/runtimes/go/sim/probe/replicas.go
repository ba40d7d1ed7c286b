package probe

// Which replica a goroutine works for. As in the recorder, a goroutine's tag numbers a life, and new goroutines inherit it.

import (
	"fmt"
	"reflect"
	"runtime"
	"slices"
)

// A replica is a name under which facts are reported. It lasts across restarts.
type replica struct {
	name    string
	isAsked bool
	tallies [][outcomes]*tally
	// life is the latest one.
	life *life
}

func (r *replica) MarshalText() ([]byte, error) { return []byte(r.name), nil }

// A life is one result of Make with the service above it, a server without a Raft, or a clerk.
type life struct {
	tag     uint64
	replica *replica
	isDown  bool
	// Pointers to the structs that hold its state.
	roots     []reflect.Value
	variables []variable
}

// A serviceStart is a call such as StartKVServer. Only its call of Make tells which replica it starts, so the lines before
// that get their replica in a second replay.
type serviceStart struct {
	Step    int64  `json:"step"`
	Replica string `json:"replica"`
}

type server struct{ network, name any }

// Some tests make 100,000 clerks, and measure the memory that they take.
const maxClerks = 100

var (
	replicas []*replica
	lives    []*life
	// nobody has the tag 0.
	nobody *life

	byReceiver  = map[any]*life{}
	byServer    = map[server]*life{}
	serverOfEnd = map[any]server{}
	// The first server of each Raft group.
	groups []server
	clerks int

	starts []serviceStart
	// Only those that the question is about.
	restarts []when
)

func ownLife() *life { return lives[*runtime.SimTag()] }

func replicaNamed(name string) *replica {
	for _, known := range replicas {
		if known.name == name {
			return known
		}
	}

	added := &replica{name: name, isAsked: watch.Replica == "" || watch.Replica == name}
	replicas = append(replicas, added)
	return added
}

func newLife(name string) *life {
	l := &life{tag: uint64(len(lives)), replica: replicaNamed(name)}
	if earlier := l.replica.life; earlier != nil {
		earlier.kill()
		if l.replica.isAsked && isInPeriod() {
			restarts = append(restarts, when{At: now(), Replica: l.replica})
		}
	}

	l.replica.life = l
	lives = append(lives, l)
	return l
}

func (r *routine) beginKnownStart() {
	if len(watch.Starts) == 0 || watch.Starts[0].Step != r.step {
		return
	}

	r.starting = newLife(watch.Starts[0].Replica)
	watch.Starts = watch.Starts[1:]
	*runtime.SimTag() = r.starting.tag
}

// lifeForMake returns the life that the routine has begun already, or else a new one.
func (r *routine) lifeForMake(name string) *life {
	if l := r.starting; l != nil {
		r.starting = nil
		return l
	}

	isKnown := func(start serviceStart) bool { return start.Step == r.step }
	if r != outside && !r.isOwn && !slices.ContainsFunc(starts, isKnown) {
		starts = append(starts, serviceStart{r.step, name})
	}
	return newLife(name)
}

// kill renames the life, because the lab cannot stop its goroutines. A question about the replica still covers them.
func (l *life) kill() {
	if l.replica.life == l {
		l.noteCrash()
		killed := replicaNamed(l.replica.name + " (killed)")
		killed.isAsked = killed.isAsked || l.replica.isAsked
		l.replica = killed
		l.isDown = true
	}
}

func (l *life) addRoot(pointer any) {
	root := reflect.ValueOf(pointer)
	if root.Kind() != reflect.Pointer || root.Elem().Kind() != reflect.Struct || byReceiver[pointer] != nil {
		return
	}

	byReceiver[pointer] = l
	l.roots = append(l.roots, root)
	l.addVariables(root)
}

func typeNameOf(pointer any) string {
	if of := reflect.TypeOf(pointer); of != nil && of.Kind() == reflect.Pointer {
		return of.Elem().Name()
	}
	return ""
}

// lifeOfReceiver may return nil. The lab fixes the name of a clerk's type.
func lifeOfReceiver(receiver any) *life {
	l := byReceiver[receiver]
	if l == nil && ownLife() == nobody && clerks < maxClerks && typeNameOf(receiver) == "Clerk" {
		clerks++
		l = newLife(fmt.Sprint("Clerk ", clerks))
		l.addRoot(receiver)
	}
	return l
}

// Made takes the result of Make.
func Made(raft any) {
	if isWatching && ownLife() != nobody {
		ownLife().addRoot(raft)
	}
}

// Killed ends a Raft's Kill.
func Killed(raft any) {
	if l := byReceiver[raft]; l != nil {
		l.kill()
	}
}

// The remaining functions are called by labrpc.

func Connected(network, endName, serverName any) {
	// A clerk of the sharded lab makes an end for each call. A Raft's ends are looked up right after they are made.
	const maxEnds = 50_000
	if len(serverOfEnd) >= maxEnds {
		clear(serverOfEnd)
	}
	serverOfEnd[endName] = server{network, serverName}
}

func MakingService(receiver any) {
	if !isWatching {
		return
	}

	if ownLife() != nobody {
		ownLife().addRoot(receiver)
	} else if typeNameOf(receiver) == "KVServer" {
		newLife("Server").addRoot(receiver)
	}
}

func AddingServer(network, serverName any) { *runtime.SimTag() = 0 }

func DeletedServer(network, serverName any) {
	if l := byServer[server{network, serverName}]; l != nil {
		l.isDown = true
	}
}
