//go:build go1.21

package playground

import (
	"hash/crc32"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"

	"playground/host"
)

// Peer is the lab's ClientEnd.
type Peer struct {
	id int
	// A clerk's calls go their own way.
	call func(called string, args, reply any) bool
}

// The simulator's network does not say what it loses, so a call fails when it has waited this long, or longer.
const (
	leastWait        = 100 * time.Millisecond
	longestExtraWait = 3 * time.Second
)

var (
	// It starts from the seed, so that a reply to an earlier life matches no call.
	lastCall int
	waiting  = map[int]chan string{}
	timeouts = map[int]*time.Timer{}
)

// expire sets when a call fails. Only the network of the lab's tests knows that.
func expire(id, ms int) {
	if timeout, waits := timeouts[id]; waits {
		timeout.Reset(time.Duration(ms) * time.Millisecond)
	}
}

// Call sends an RPC and waits for its reply. Both travel as gob, as in the lab.
func (peer *Peer) Call(called string, args any, reply any) bool {
	if peer == nil {
		panic("the Raft uses Call on a nil *labrpc.ClientEnd")
	}
	if reply == nil {
		panic("labrpc: the reply of Call is nil, and labgob cannot decode into nil")
	}
	spend(workOfCall)
	if peer.call != nil {
		return peer.call(called, args, reply)
	}
	// In the lab the receiver fails. All peers run the same code, so the caller can tell, and its stack has the line.
	if hasAllServices() {
		handlerOf(called)
	}
	giveWay()
	lastCall++
	id, replies, at := lastCall, make(chan string, 1), place()
	waiting[id] = replies
	checkSent(args, at)
	method := methodIn(called)
	isPreVote, name := asksAhead(method, args), called
	if isPreVote {
		name += preVoteMark
	}
	wire := "call " + strconv.Itoa(id) + " " + strconv.Itoa(me) + " " + name + " " + encode(args)
	observeBeforeMessage(at)
	report("call", "to", peer.id, "method", method, "args", summary(args, isPreVote, false), "place", at, "wire", wire)
	extraWait := style.extraWait * time.Duration(below(1000)) / 1000
	// A vote can only be counted in a later term if its call outlasts an election timeout.
	if strings.Contains(method, "Vote") && below(8) > 0 {
		extraWait = longestExtraWait
	}
	return awaitReply(id, replies, leastWait+extraWait, reply)
}

func awaitReply(id int, replies chan string, patience time.Duration, reply any) bool {
	timeout := time.NewTimer(patience)
	timeouts[id] = timeout
	defer delete(timeouts, id)
	defer timeout.Stop()
	select {
	case text := <-replies:
		warnOfReuse(reply)
		decode(text, reply)
		return true
	case <-timeout.C:
		delete(waiting, id)
		return false
	}
}

// On the wire, it follows the method's name.
const preVoteMark = "?"

// asksAhead recognises a pre-vote whatever its fields are called: it asks for votes in the term after the sender's own.
func asksAhead(method string, args any) bool {
	if watched == nil || isBeingChanged() || !strings.Contains(method, "Vote") {
		return false
	}
	own := watched.scalars[ofTerm].in(watched.root)
	term, has := termOfArgs(reflect.ValueOf(args))
	return own.IsValid() && has && term == integer(own)+1
}

func handle(id, from int, called, text string) {
	<-isReady
	called, isPreVote := strings.CutSuffix(called, preVoteMark)
	awaitService(called)
	handler := handlerOf(called)
	args, reply := handler.arguments(text)
	// The handler may change its arguments.
	asked := summary(args.Interface(), isPreVote, false)
	cuts, goroutine := watched.cuts, self().id
	if term, has := termOfArgs(args); has && term > watched.values[ofTerm] {
		ahead[goroutine] = request{from, term, handler, asked}
	}
	beginInstall(handler, args)
	handler.call.Call([]reflect.Value{args.Elem(), reply})
	endInstall(handler)
	handled := append(host.AppendValue([]byte{'['}, observeBeforeMessage(noPlace)), ',')
	handled = append(host.AppendValue(handled, watched.cuts != cuts), ']')
	delete(ahead, goroutine)
	checkSent(reply.Interface(), handler.firstLine())
	wire := "reply " + strconv.Itoa(id) + " " + encode(reply.Interface())
	report("reply", "to", from, "method", handler.name, "args", asked, "reply", summary(reply.Interface(), false, true), "place", handler.firstLine(),
		"handled", host.Raw(handled), "wire", wire)
}

type request struct {
	from, term int
	handler    *handler
	args       host.Raw
}

// The open requests whose term was above the Raft's when they arrived, by the goroutine of their handler.
var ahead = map[uint64]request{}

// reportObeying comes before a state in which this goroutine has changed the log or the commit index. The reply would come
// too late to explain what is wrong with that state.
func reportObeying(goroutine uint64, term int) {
	if open, is := ahead[goroutine]; is && open.term > term {
		report("obeys", "from", open.from, "method", open.handler.name, "args", open.args, "place", open.handler.firstLine())
	}
}

func termOfArgs(args reflect.Value) (term int, has bool) {
	if args = dereferenced(args); args.Kind() != reflect.Struct {
		return 0, false
	}
	nth := slices.Index(exportedNames(args.Type()), "term")
	if nth < 0 {
		return 0, false
	}
	return integer(args.Field(nth)), true
}

// summary has the numbers and flags of a message, and the last of the simulator's commands in it.
//
// A reply may qualify its yes in a string, a slice or an inner struct. Those go into one more number, so that such a reply
// differs from a plain yes. That number is negative, and so is never taken for an index.
func summary(message any, isPreVote, isReply bool) host.Raw {
	var numbers, flags []any
	var others []byte
	var command any
	var add func(value reflect.Value, depth int)
	add = func(value reflect.Value, depth int) {
		if value = dereferenced(value); value.Kind() != reflect.Struct || depth > 2 {
			return
		}
		for nth, name := range exportedNames(value.Type()) {
			switch field := value.Field(nth); {
			case name == "":
			case field.Kind() == reflect.Bool:
				flags = append(flags, name, field.Bool())
			case isInteger(field):
				numbers = append(numbers, name, integer(field))
			case isReply && !value.Type().Field(nth).Anonymous:
				others = appendContent(others, field, 0)
			case field.Kind() == reflect.Slice && field.Len() > 0:
				if last := commandIn(field.Index(field.Len()-1), 0); last != "" {
					command = last
				}
			// Another struct in it, such as a snapshot, may have a term of its own.
			case value.Type().Field(nth).Anonymous:
				add(field, depth+1)
			}
		}
	}
	add(reflect.ValueOf(message), 0)
	if len(others) > 0 {
		numbers = append(numbers, "(others)", -2-int(crc32.ChecksumIEEE(others)))
	}
	if isPreVote {
		flags = append(flags, "prevote", true)
	}
	return host.Raw(host.AppendObject(nil, "numbers", host.Raw(host.AppendObject(nil, numbers...)), "flags", host.Raw(host.AppendObject(nil, flags...)), "command", command))
}

// appendContent appends a text that is the same for equal values. Of a map it has only the size.
func appendContent(text []byte, value reflect.Value, depth int) []byte {
	switch value = dereferenced(value); {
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
	case isInteger(value):
		text = strconv.AppendInt(text, int64(integer(value)), 10)
	}
	return append(text, ';')
}

var namesOfType = map[reflect.Type][]string{}

// exportedNames has the name of each field in lower case, and "" for one that gob does not send.
func exportedNames(of reflect.Type) []string {
	names, known := namesOfType[of]
	if !known {
		names = make([]string, of.NumField())
		for nth := range names {
			if field := of.Field(nth); field.IsExported() {
				names[nth] = plainName(field.Name)
			}
		}
		namesOfType[of] = names
	}
	return names
}
