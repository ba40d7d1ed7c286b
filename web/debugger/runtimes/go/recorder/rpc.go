//go:build go1.21

package recorder

import (
	"reflect"
	"slices"
	"strconv"
	"strings"

	"playground/host"
	"playground/observe"
)

// This file follows each RPC through labrpc. Within one process, a request is known by the channel for its reply. From 2026
// it also crosses a socket before and after the network. There it is known by its number, and then by its bytes.

type rpcs struct {
	lastCall int
	// The calls that have not returned, by the goroutine that waits for them and by their channel.
	callOfGoroutine map[uint64]*call
	callOfChannel   map[any]*call
	// The calls that are in a socket, oldest first.
	inSocket map[socketKey][]*call
	// A number for each goroutine that has sent a request of a service.
	clients map[uint64]int
}

func newRPCs() rpcs {
	return rpcs{
		callOfGoroutine: map[uint64]*call{},
		callOfChannel:   map[any]*call{},
		inSocket:        map[socketKey][]*call{},
		clients:         map[uint64]int{},
	}
}

// A socketKey has the end and the number on the way to the network, and the method and the bytes on the way to a server.
type socketKey struct {
	end    *end
	number int64
	method string
	args   checksum
}

type call struct {
	id  int
	end *end
	// The sender may be nil, unless one Raft calls another.
	sender              *life
	isOfRaft, isPreVote bool
	// method includes the service: "Raft.AppendEntries".
	method           string
	channel          any
	socket           socketKey
	hasReply, isOver bool
}

func (c *call) shortMethod() string { return c.method[strings.LastIndexByte(c.method, '.')+1:] }

// Calling is called at the start of ClientEnd.Call, and its result at the end.
func (Calls) Calling(endName any, method string, args, _ any) func(ok *bool) {
	var c *call
	record(func() {
		via := rec.ends[endName]
		if via == nil || via.server == nil {
			return
		}
		isOfRaft := via.owner != nil && strings.HasPrefix(method, "Raft.")
		if isOfRaft && via.owner.isKilled {
			return
		}
		rec.lastCall++
		c = &call{id: rec.lastCall, end: via, sender: ownLife(), isOfRaft: isOfRaft, method: method}
		rec.callOfGoroutine[goroutine()] = c
		if isOfRaft {
			c.sender = via.owner
			c.reportCall(reflect.ValueOf(args))
		} else {
			c.emitRequest(reflect.ValueOf(args))
		}
	})
	return func(ok *bool) {
		if c != nil {
			record(func() { c.finish(*ok) })
		}
	}
}

func (c *call) reportCall(args reflect.Value) {
	l, at := c.sender, here()
	l.observeBeforeMessage(at)
	c.isPreVote = l.state != nil && l.gap == nil && l.state.IsPreVote(c.method, args)
	l.reportMessage("call", bodyOf(args), "to", c.end.server.peer, "method", c.shortMethod(), "args", c.summary(args),
		"place", l.number(at), "wire", "call "+strconv.Itoa(c.id))
}

func (c *call) summary(args reflect.Value) host.Raw {
	lastCommand := func(item reflect.Value) string {
		return c.sender.group.nameOfLastEntry(observe.Dereferenced(args), item)
	}
	return observe.Summary{IsPreVote: c.isPreVote, CommandIn: lastCommand}.Of(args)
}

// nameOfLastEntry is empty unless the name is certain.
func (g *group) nameOfLastEntry(args, item reflect.Value) string {
	held := observe.CommandOf(item)
	if !held.IsValid() || item.Kind() == reflect.Interface {
		return ""
	}
	termField := observe.TermInEntry(item.Type())
	if termField < 0 {
		return ""
	}
	last := entry{Term: observe.Integer(reflect.Indirect(item).Field(termField)), Command: commandIn(held)}
	if known := g.ofEntry[last]; len(known) == 1 {
		return known[0].text
	}
	index, has := numberNamed(args, "prevlogind", "prevlogidx", "previndex", "prelogind")
	for nth := 0; nth < args.NumField(); nth++ {
		if entries := args.Field(nth); entries.Kind() == reflect.Slice && entries.Type().Elem() == item.Type() {
			index += entries.Len()
		}
	}
	if known := g.nearestName(last, index); has && known != nil && known.index == index {
		return known.text
	}
	return ""
}

func (c *call) emitRequest(args reflect.Value) {
	observeFinishedJobs()
	self, target := goroutine(), c.end.server
	if rec.clients[self] == 0 {
		rec.clients[self] = len(rec.clients) + 1
	}
	fields := []any{"call", c.id, "method", c.method, "server", target.name, "client", rec.clients[self], "args", bodyOf(args)}
	if target.group != nil {
		fields = append(fields, "group", target.group.id, "peer", target.peer)
	}
	t := ownTask()
	if at := here(); at != nil && t != nil && t.isOfLock {
		fields = append(fields, "line", at.WithCallers())
	} else if at != nil {
		fields = append(fields, "line", host.Raw(at.Lines[0]))
	}
	if t != nil {
		fields = append(fields, "operation", t.operation)
	}
	if keys := carriedKeys(args); len(keys) > 0 {
		fields = append(fields, "keys", texts(keys))
	}
	emit(c.sender, "request", fields...)
}

// Sending is called once a request has the channel for its reply.
func (Calls) Sending(channel any) {
	record(func() {
		if c := rec.callOfGoroutine[goroutine()]; c != nil {
			c.channel, rec.callOfChannel[channel] = channel, c
		}
	})
}

// Numbered gets the number with which a server's process sends a request to the tester, and returns it.
func (Calls) Numbered(number int64) int64 {
	record(func() {
		if c := rec.callOfGoroutine[goroutine()]; c != nil {
			c.enterSocket(socketKey{end: c.end, number: number})
		}
	})
	return number
}

// Forwarding is called before the tester passes such a request to the network, and its result afterward.
func (Calls) Forwarding(endName any, number int64) func() {
	record(func() {
		if c := takeFromSocket(socketKey{end: rec.ends[endName], number: number}, nil); c != nil {
			rec.callOfGoroutine[goroutine()] = c
		}
	})
	return func() { record(func() { delete(rec.callOfGoroutine, goroutine()) }) }
}

func (c *call) enterSocket(key socketKey) {
	c.socket, rec.inSocket[key] = key, append(rec.inSocket[key], c)
}

func (c *call) leaveSocket() {
	rest := slices.DeleteFunc(rec.inSocket[c.socket], func(one *call) bool { return one == c })
	if len(rest) == 0 {
		delete(rec.inSocket, c.socket)
	} else {
		rec.inSocket[c.socket] = rest
	}
}

// takeFromSocket returns the oldest such call that is for this server, or nil. A nil server stands for any.
func takeFromSocket(key socketKey, target *server) *call {
	for _, c := range rec.inSocket[key] {
		if target == nil || c.end.server == target {
			c.leaveSocket()
			return c
		}
	}
	return nil
}

// Routing is called when the network has looked up where a request goes.
func (Calls) Routing(channel any, isEnabled, hasServer bool) {
	record(func() {
		c := rec.callOfChannel[channel]
		switch {
		case c == nil:
		case !hasServer:
			c.lose("down")
		case !isEnabled:
			c.lose("disconnected")
		}
	})
}

// Delivering is called before the tester passes a request to a server's process, and its result afterward.
func (Calls) Delivering(channel any, args []byte) func() {
	var c *call
	record(func() {
		if c = rec.callOfChannel[channel]; c != nil {
			c.enterSocket(socketKey{method: c.method, args: checksumOf(args)})
		}
	})
	return func() {
		if c != nil {
			record(c.leaveSocket)
		}
	}
}

func (c *call) lose(why string) {
	what := "request"
	if c.hasReply {
		what = "reply"
	}
	if !c.isOver {
		c.isOver = true
		emit(c.sender, "lost", "call", c.id, "what", what, "why", why)
	}
}

func (c *call) finish(ok bool) {
	observeFinishedJobs()
	delete(rec.callOfGoroutine, goroutine())
	delete(rec.callOfChannel, c.channel)
	c.leaveSocket()
	switch {
	case c.isOver:
	case ok:
		c.isOver = true
		emit(c.sender, "returned", "call", c.id)
	case c.end.server.isDeleted:
		c.lose("down")
	case !c.end.isEnabled:
		c.lose("disconnected")
	default:
		c.lose("dropped")
	}
}

// A Handler stands in for the function that labrpc calls by reflection.
type Handler struct {
	function reflect.Value
	channel  any
	method   string
	args     []byte
}

func (Calls) Handler(function reflect.Value, channel any, method string, args []byte) Handler {
	return Handler{function, channel, method, args}
}

// Call takes the receiver, the arguments and the reply.
func (h Handler) Call(values []reflect.Value) []reflect.Value {
	var open handling
	record(func() { open.begin(h, values[0], values[1]) })
	results := h.function.Call(values)
	record(func() { open.finish(values[2]) })
	return results
}

// A handling is one run of a handler. Its life is nil if no Raft is below the service, and its call is nil for the tester's
// own RPCs.
type handling struct {
	visit
	call      *call
	firstLine *place
	// Only for a service's RPC.
	task *task
	// For a Raft's RPC: the arguments before the handler could change them, and the cuts of the log until then.
	args host.Raw
	cuts int
	// The same call, as the tracker knows it.
	tracked *observe.HandlerCall
}

func (h *handling) begin(handler Handler, receiver, args reflect.Value) {
	observeFinishedJobs()
	l := rec.byReceiver[addressOf(receiver)]
	var target *server
	if l != nil {
		h.visit, target = l.beginVisit(), l.group.servers[l.peer]
	}
	if h.call = rec.callOfChannel[handler.channel]; h.call == nil && len(rec.inSocket) > 0 {
		h.call = takeFromSocket(socketKey{method: handler.method, args: checksumOf(handler.args)}, target)
	}
	if h.call == nil || h.call.isOfRaft && (l == nil || l.state == nil) {
		h.call = nil
		return
	}
	emit(l, "handle", "call", h.call.id)
	h.firstLine = rec.places.OfFunction(handler.function)
	if !h.call.isOfRaft {
		h.task = beginTask(0, h.call.id)
		return
	}
	h.args, h.cuts = h.call.summary(args), l.state.Cuts
	if received := l.noteSnapshotIn(args); received.index > 0 {
		l.state.BeginInstall(&observe.Install{
			Index:   func() int { return received.index },
			IsSaved: func() bool { return received.checksum == l.saved.checksum },
		})
	}
	h.tracked = l.state.BeginHandler(h.call.shortMethod(), h.firstLine)
	request := observe.Request{From: h.call.sender.peer, Method: h.call.shortMethod(), Summary: h.args, Handler: h.firstLine}
	l.state.BeginRequest(request, args)
}

func (h *handling) emitResponse(reply reflect.Value) {
	h.task.end()
	fields, at := []any{"call", h.call.id, "reply", bodyOf(reply)}, h.firstLine
	if chosen := h.task.errorIn(reply, h.life); chosen.name != "" {
		fields, at = append(fields, "error", chosen.name), chosen.at
	}
	if at != nil {
		fields = append(fields, "line", at.WithCallers())
	}
	if keys := carriedKeys(reply); len(keys) > 0 {
		fields = append(fields, "keys", texts(keys))
	}
	emit(h.life, "response", fields...)
}

func (h *handling) finish(reply reflect.Value) {
	isAlive := h.end()
	c, l := h.call, h.life
	switch {
	case c == nil:
	case !c.isOfRaft:
		observeFinishedJobs()
		c.hasReply = true
		h.emitResponse(reply)
	case isAlive:
		l.state.EndInstall(h.firstLine)
		l.observeBeforeMessage(nil)
		l.state.EndRequest()
		c.hasReply = true
		summary := observe.Summary{IsReply: true, CommandIn: func(reflect.Value) string { return "" }}.Of(reply)
		l.reportMessage("reply", bodyOf(reply), "to", c.sender.peer, "method", c.shortMethod(), "args", h.args, "reply", summary,
			"place", l.state.EndHandler(h.tracked), "handled", list([]string{"true", strconv.FormatBool(l.state.Cuts != h.cuts)}),
			"wire", "reply "+strconv.Itoa(c.id))
	}
}
