//go:build go1.21

package playground

import (
	"bytes"
	"reflect"
	"strconv"
	"strings"
	"time"

	"playground/host"
	"playground/observe"
)

// Peer is the lab's ClientEnd.
type Peer struct {
	id int
	// A clerk's calls go their own way.
	call func(called string, args, reply any) bool
}

// The simulator's network does not say what it loses, so a call fails when it has waited this long, or longer.
const (
	minWait          = 100 * time.Millisecond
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
	isPreVote := !isBeingChanged() && watched.IsPreVote(method, reflect.ValueOf(args))
	name := called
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
	return awaitReply(id, replies, minWait+extraWait, reply)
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

func handle(id, from int, called, text string) {
	<-isReady
	called, isPreVote := strings.CutSuffix(called, preVoteMark)
	awaitService(called)
	handler := handlerOf(called)
	args, reply := handler.arguments(text)
	// The handler may change its arguments.
	asked := summary(args.Interface(), isPreVote, false)
	cuts := watched.Cuts
	watched.BeginRequest(observe.Request{From: from, Method: handler.name, Summary: asked, Handler: handler.place}, args)
	beginInstall(handler, args)
	returnedAt := handler.run(args.Elem(), reply)
	watched.EndInstall(handler.place)
	handled := append(host.AppendValue([]byte{'['}, observeBeforeMessage(noPlace)), ',')
	handled = append(host.AppendValue(handled, watched.Cuts != cuts), ']')
	watched.EndRequest()
	checkSent(reply.Interface(), handler.firstLine())
	wire := "reply " + strconv.Itoa(id) + " " + encode(reply.Interface())
	report("reply", "to", from, "method", handler.name, "args", asked, "reply", summary(reply.Interface(), false, true), "place", returnedAt,
		"handled", host.Raw(handled), "wire", wire)
}

func beginInstall(called *handler, args reflect.Value) {
	// The snapshots of a student's own service do not hold their index.
	if !strings.Contains(called.name, "Snapshot") || above.indexOf != nil {
		return
	}
	args = observe.Dereferenced(args)
	for nth := 0; args.Kind() == reflect.Struct && nth < args.NumField(); nth++ {
		if data := args.Field(nth); data.Type() == reflect.TypeOf([]byte(nil)) && data.Len() > 0 {
			snapshot := data.Bytes()
			watched.BeginInstall(&observe.Install{
				Index:   func() int { return indexOf(snapshot) },
				IsSaved: func() bool { return bytes.Equal(snapshot, saved.snapshot) },
			})
		}
	}
}

// summary has the numbers and flags of a message, and the last of the simulator's commands in it.
func summary(message any, isPreVote, isReply bool) host.Raw {
	ours := func(item reflect.Value) string { return commandIn(item, 0) }
	return observe.Summary{IsPreVote: isPreVote, IsReply: isReply, CommandIn: ours}.Of(reflect.ValueOf(message))
}
