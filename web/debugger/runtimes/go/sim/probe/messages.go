package probe

// Follows the RPCs through labrpc, to say which message a goroutine is handling.

import (
	"reflect"
	"runtime"
	"strings"
)

// senders has the sender of each request that is on its way, by the channel for its reply. From 2026 on, a request also
// crosses a socket, and its sender stays unknown.
var (
	senders  = map[any]*replica{}
	channels = map[uint64]any{}
)

// request is what the next function of this goroutine handles.
var request struct {
	goroutine uint64
	text      string
}

func takeRequest() string {
	if request.goroutine != runtime.SimGoroutine() {
		return ""
	}
	return request.text
}

func shortMethod(method string) string { return method[strings.LastIndexByte(method, '.')+1:] }

func messageText(name, sender string, body reflect.Value) string {
	if sender != "" {
		name += " from " + sender
	}
	return name + " " + textOf(body)
}

// Calling begins ClientEnd.Call, and its result ends it.
func Calling(endName any, method string, args, reply any) func(ok *bool) {
	if !isWatching {
		return func(*bool) {}
	}

	peer := ""
	if l := byServer[serverOfEnd[endName]]; l != nil {
		peer = l.replica.name
	}
	return calling(shortMethod(method), peer, args, reply)
}

func calling(name, peer string, args, reply any) func(ok *bool) {
	searchMessage("sent", name, peer, reflect.ValueOf(args), ownRoutine().when())

	return func(ok *bool) {
		delete(senders, channels[runtime.SimGoroutine()])
		delete(channels, runtime.SimGoroutine())

		r := ownRoutine()
		if r == outside || !ownLife().replica.isAsked {
			return
		}
		if !*ok {
			r.message = ""
			return
		}
		r.message = messageText(name+" reply", peer, reflect.ValueOf(reply))
		searchMessage("received", name+" reply", peer, reflect.ValueOf(reply), r.when())
	}
}

// Sending is called once a request has the channel for its reply.
func Sending(channel any) {
	if isWatching {
		senders[channel] = ownLife().replica
		channels[runtime.SimGoroutine()] = channel
	}
}

// A handler stands in for the function that labrpc calls by reflection.
type handler struct {
	function     reflect.Value
	name, sender string
}

func Handler(function reflect.Value, channel any, method string, _ []byte) handler {
	h := handler{function: function, name: shortMethod(method)}
	if sender := senders[channel]; sender != nil {
		h.sender = sender.name
	}
	return h
}

// Call takes the receiver, the arguments and the reply.
func (h handler) Call(values []reflect.Value) []reflect.Value {
	var l *life
	if isWatching && values[0].Kind() == reflect.Pointer {
		l = byReceiver[values[0].Interface()]
	}
	if l == nil || !l.replica.isAsked {
		return h.function.Call(values)
	}

	handled := l.handling(h.name, h.sender, values[1], values[2])
	results := h.function.Call(values)
	handled()
	return results
}

// handling comes right before a handler, and its result right after it.
func (l *life) handling(name, sender string, args, reply reflect.Value) func() {
	step := lastStep + 1
	request.goroutine, request.text = runtime.SimGoroutine(), messageText(name, sender, args)
	searchMessage("received", name, sender, args, when{At: now(), Step: step, Replica: l.replica})

	return func() {
		request.text = ""
		searchMessage("sent", name+" reply", sender, reply, when{At: now(), Step: step, Replica: l.replica})
	}
}
