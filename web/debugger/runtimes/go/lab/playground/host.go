//go:build go1.21

// Package playground runs one replica of a lab's Raft from its start to its crash, one step at a time.
//
// It is the Raft's network, disk and service. It judges nothing: it reports what happens as JSON, in the form of
// Report in crate/programs/src/protocols/mit/report.rs. ../../process.ts is the host.
package playground

import (
	"math"
	"reflect"
	"runtime"
	"runtime/debug"
	"strconv"
	"strings"
	_ "unsafe" // for go:linkname

	"playground/host"
	"playground/observe"
)

//go:linkname awaitIdle runtime.playgroundAwaitIdle
func awaitIdle() int64

//go:linkname stepBegins runtime.playgroundStepBegins
func stepBegins()

func init() {
	observe.FitOf = func(meaning, name string) int { return host.Ask(host.FitOfName, []byte(meaning+" "+name)) }
}

var reportsSinceCollection int

func report(kind string, keysAndValues ...any) {
	reportsSinceCollection++
	host.Begin(kind).With(keysAndValues...).End()
}

// above is what stands above the Raft: the service of service.go, unless the files kv_*.go put a student's in its place.
var above struct {
	start                 func(replicas int)
	receive               func(words []string)
	beforeStep, afterStep func()
	// services has all that take RPCs, the Raft too.
	services []any
	// isStarted is closed when StartKVServer has returned.
	isStarted chan struct{}
	// commandIn names the command in an entry of the log, and indexOf names a snapshot.
	commandIn func(entry reflect.Value) string
	indexOf   func(snapshot []byte) int
}

// boot is called once, before the first step.
//
//go:wasmexport boot
func boot(id, replicas, snapshotEvery int32, seed uint32, serviceDelayMs, slowForMs int32) {
	// The collector would switch goroutines in the middle of critical sections, so it runs between steps, long before the
	// heap reaches the minimum that ../../library-patches.ts sets. Near a soft limit of memory it would run all the time.
	debug.SetGCPercent(100)
	me = int(id)
	drawStyle(seed)
	slowDownService(serviceDelayMs, slowForMs)
	watchStarts(func() { spend(workOfGoroutine) })
	if above.start != nil {
		go above.start(int(replicas))
	} else {
		go serve(int(replicas), int(snapshotEvery))
	}
}

// step returns when no goroutine can run, with the time of the next timer in ns, or 0.
//
//go:wasmexport step
func step(hasDatagram int32) float64 {
	stepBegins()
	if reportsSinceCollection > 1000 {
		reportsSinceCollection = 0
		runtime.GC()
	}
	resetWork()
	if above.beforeStep != nil {
		above.beforeStep()
	}
	if hasDatagram != 0 {
		_, wire, _ := strings.Cut(string(host.Read(host.Datagram)), `"wire":"`)
		receive(strings.Split(strings.TrimRight(wire, `"}`), " "))
	}
	next := awaitIdle()
	if raft != nil {
		next = afterStep(next)
	}
	if above.afterStep != nil {
		above.afterStep()
	}
	return float64(next)
}

func earlier(one, other int64) int64 {
	if one == 0 {
		one = math.MaxInt64
	}
	return min(one, other)
}

func number(text string) int {
	value, _ := strconv.Atoi(text)
	return value
}

func receive(words []string) {
	switch words[0] {
	case "call":
		go handle(number(words[1]), number(words[2]), words[3], words[4])
	case "reply":
		if replies, waits := waiting[number(words[1])]; waits {
			delete(waiting, number(words[1]))
			replies <- words[2]
		}
	case "expires":
		expire(number(words[1]), number(words[2]))
	case "size":
		report("size", "bytes", saved.size)
	case "list":
		report("lists")
		writeStacks()
	case "start":
		go start(words[1])
	default:
		if above.receive != nil {
			above.receive(words)
		}
	}
}
