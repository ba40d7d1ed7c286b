//go:build go1.21

package playground

import (
	"reflect"
	"strconv"
	"time"

	"playground/observe"
)

// All clerks share one process, as in the lab. Apart, a counter in their package would give them all the same id.

type clerk struct {
	value reflect.Value
	// The goroutine of its operation, and the last return that this has reached in the clerk's code.
	goroutine  uint64
	returnedAt int
}

var clerks = map[int]*clerk{}

// A clerk's call waits as long as its handler runs. The simulator says when it fails.
const forever = 1000 * time.Hour

// ClerkEnd is the ClientEnd of one clerk to one server.
func ClerkEnd(clerk, server int) *Peer {
	return &Peer{id: server, call: func(called string, args, reply any) bool {
		lastCall++
		id, replies := lastCall, make(chan string, 1)
		waiting[id] = replies
		wire := "request " + strconv.Itoa(id) + " " + called + " " + encode(args)
		report("request", "clerk", clerk, "call", id, "to", server, "method", methodIn(called), "args", observe.TextOf(reflect.ValueOf(args)),
			"place", place(), "wire", wire)
		return awaitReply(id, replies, forever, reply)
	}}
}

// The lab shuffles a clerk's servers up to 2024. From 2025 it does not, and a reply may name the leader.
func makeClerk(id int) reflect.Value {
	maker := reflect.ValueOf(kv.MakeClerk)
	if !hasVersions() {
		ends := make([]*Peer, kv.replicas)
		for server := range ends {
			other := below(server + 1)
			ends[server] = ends[other]
			ends[other] = ClerkEnd(id, server)
		}
		return callWith(maker, ends)[0]
	}
	names := make([]string, kv.replicas)
	for server := range names {
		names[server] = "server-0-" + strconv.Itoa(server)
	}
	client := reflect.New(maker.Type().In(0).Elem())
	client.Elem().FieldByName("Clerk").SetInt(int64(id))
	return callWith(maker, client.Interface(), names)[0]
}

// operate calls Get, Put or Append. The simulator gives a clerk one operation at a time.
func operate(id int, name, key, value string, version int) {
	if clerks[id] == nil {
		clerks[id] = &clerk{value: makeClerk(id)}
	}
	own := clerks[id]
	own.goroutine, own.returnedAt = self().id, noPlace
	method := own.value.MethodByName(name)
	results := callWith(method, []any{key, value, version}[:method.Type().NumIn()]...)
	read, readVersion, err := "", 0, ""
	if name == "Get" {
		read = results[0].String()
	}
	if hasVersions() {
		err = observe.TextOf(results[len(results)-1])
		if name == "Get" {
			readVersion = observe.Integer(results[1])
		}
	}
	report("returned", "clerk", id, "value", read, "version", readVersion, "err", err, "place", own.returnedAt)
}

// Returning is called before each return in a method of the clerk.
func Returning() {
	for id := 0; id < maxClerks; id++ {
		if own := clerks[id]; own != nil && own.goroutine == self().id {
			own.returnedAt = place()
		}
	}
}

const maxClerks = 8
