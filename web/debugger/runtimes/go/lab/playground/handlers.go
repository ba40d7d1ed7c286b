//go:build go1.21

package playground

import (
	"fmt"
	"reflect"
	"strings"

	"playground/observe"
)

// A handler is a method that the lab's labrpc would call.
type handler struct {
	// name is without the service: "AppendEntries".
	name   string
	call   reflect.Value
	method reflect.Method
	place  *observe.SourceLocation
}

// handlers has those that were called so far, by the name that Call gets: "Raft.AppendEntries".
var handlers = map[string]*handler{}

// services has what the lab's tester would register with labrpc.
func services() []any {
	if above.services != nil {
		return above.services
	}
	return []any{raft}
}

// hasAllServices is false until Make has returned, and StartKVServer if there is one.
func hasAllServices() bool { return raft != nil && (above.start == nil || above.services != nil) }

// nameOfService is the name of the service's type, as in the lab.
func nameOfService(service any) string {
	of := reflect.TypeOf(service)
	if of.Kind() == reflect.Pointer {
		of = of.Elem()
	}
	return of.Name()
}

// awaitService holds up a call that may be for a service which StartKVServer has not returned yet.
func awaitService(called string) {
	if !hasAllServices() && !strings.HasPrefix(called, nameOfService(raft)+".") {
		<-above.isStarted
	}
}

func methodIn(called string) string { return called[strings.LastIndexByte(called, '.')+1:] }

// handlerOf panics wherever the lab's labrpc ends the test. ../../exits.ts knows such a panic by its first word.
func handlerOf(called string) *handler {
	if known := handlers[called]; known != nil {
		return known
	}
	name := methodIn(called)
	var choices []string
	for _, service := range services() {
		if nameOfService(service)+"."+name != called {
			choices = append(choices, nameOfService(service))
			continue
		}
		method, exists := reflect.TypeOf(service).MethodByName(name)
		if !exists {
			panic(fmt.Sprintf("labrpc: unknown method in Call(%q): %s has no exported method %s", called, nameOfService(service), name))
		}
		if flaw := flawOfHandler(method.Type); flaw != "" {
			panic(fmt.Sprintf("labrpc: unknown method in Call(%q): %s is not an RPC handler, because %s", called, name, flaw))
		}
		handlers[called] = &handler{name, reflect.ValueOf(service).Method(method.Index), method, places.OfFunction(method.Func)}
		return handlers[called]
	}
	panic(fmt.Sprintf("labrpc: unknown service in Call(%q): the name before the dot must be %s", called, strings.Join(choices, " or ")))
}

// flawOfHandler is empty if labrpc accepts a method of this type. The first parameter is the receiver.
func flawOfHandler(method reflect.Type) string {
	switch {
	case method.NumIn() != 3:
		return "it does not take exactly two parameters, args and reply"
	case method.In(2).Kind() != reflect.Pointer:
		return "its reply is not a pointer"
	case method.NumOut() != 0:
		return "it returns a value"
	}
	return ""
}

// arguments returns pointers to the decoded arguments, and to an empty reply.
func (h *handler) arguments(text string) (args, reply reflect.Value) {
	args, reply = reflect.New(h.method.Type.In(1)), reflect.New(h.method.Type.In(2).Elem())
	warnOfLowerCase(args.Type())
	decode(text, args.Interface())
	return args, reply
}

// firstLine is the place of the handler's func line.
func (h *handler) firstLine() int { return watched.Number(h.place) }

// run calls the handler, and returns the place at which it has returned.
func (h *handler) run(args, reply reflect.Value) int {
	call := watched.BeginHandler(h.name, h.place)
	h.call.Call([]reflect.Value{args, reply})
	return watched.EndHandler(call)
}

// Leaving is called before each return of a method that may be a handler.
func Leaving(method string) { watched.Leaving(method) }
