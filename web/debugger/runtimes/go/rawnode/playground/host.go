//go:build go1.21

// Package playground is the application around a Raft with a RawNode: its storage, its loop over Ready, and its state
// machine. All nodes of a run share one instance, as they share one process in the tests of etcd and of TinyKV.
//
// The package judges nothing: it reports what happens as JSON, in the form of Report in
// crate/programs/src/protocols/rawnode/report.rs. ../guest.ts is the host, and ../bindings has the calls of each library.
package playground

import (
	"hash/fnv"
	"strconv"
	"strings"
	"unsafe"

	"playground/host"
)

//go:linkname reseedRuntime runtime.playgroundReseed
func reseedRuntime(seed uint64)

// Tracing must not change a run, so all its work goes through withoutDraws.
//
//go:linkname withoutDraws runtime.playgroundWithoutDraws
func withoutDraws(work func())

// The settings of the run. adapter.rs writes them as words such as "founders=3".
var settings struct {
	founders, compactEvery                              uint64
	preVote, checkQuorum, smallLimits, batches, replays bool
	inOrder, probes, traces, records, hasSlowSnapshots  bool
	// The founders have no snapshot to begin with.
	startsEmpty bool
}

func readSettings(words []string) {
	values := map[string]uint64{}
	for _, word := range words {
		name, value, _ := strings.Cut(word, "=")
		values[name] = number(value)
	}
	s, is := &settings, func(name string) bool { return values[name] != 0 }
	s.founders, s.compactEvery = values["founders"], values["compactEvery"]
	s.preVote, s.checkQuorum, s.smallLimits = is("preVote"), is("checkQuorum"), is("smallLimits")
	s.batches, s.replays, s.hasSlowSnapshots = is("batches"), is("replays"), is("slowSnapshots")
	s.inOrder, s.probes, s.traces, s.records = is("inOrder"), is("probes"), is("traces"), is("records")
	s.startsEmpty = is("startsEmpty")
}

const maxIDs = 16

// By their ids, which count from 1.
var nodes [maxIDs]*node

// The node whose step this is.
var current *node

//go:wasmexport boot
func boot(_, _, _ int32, _ uint32, _, _ int32) {}

// step gives one input to one node, such as "2 tick". It returns 0 if that node needs no ticks.
//
//go:wasmexport step
func step(int32) (ticks float64) {
	input := host.Read(host.Datagram)
	words := strings.Split(unsafe.String(&input[0], len(input)), " ")
	id := number(words[0])
	defer endLoop()
	if words[1] == "start" {
		start(id, words[2], words[3:])
	}
	current = nodes[id]
	current.receive(words[1:])
	if settings.traces {
		withoutDraws(current.show)
	}
	if current.raft == nil {
		return 0
	}
	return 1
}

func start(id uint64, seed string, words []string) {
	if history == nil {
		readSettings(words)
		watchRaft()
		if settings.probes {
			part := implementedPart()
			settings.startsEmpty = settings.startsEmpty || part == "2A"
			if report := host.Begin("library").Text("name", library); part == "" {
				report.End()
			} else {
				report.Text("part", part).End()
			}
		}
		found()
	}
	if nodes[id] == nil {
		nodes[id] = &node{id: id, disk: firstDisk(id)}
	}
	hash := fnv.New64a()
	hash.Write([]byte(seed))
	nodes[id] = &node{id: id, disk: nodes[id].disk, arrived: nodes[id].arrived, seed: hash.Sum64()}
}

func number(text string) uint64 {
	value, _ := strconv.ParseUint(text, 10, 64)
	return value
}

// The state of splitmix64, from which the application and crypto/rand draw.
var randomState uint64

func random() uint64 {
	randomState += 0x9e3779b97f4a7c15
	mixed := (randomState ^ randomState>>30) * 0xbf58476d1ce4e5b9
	mixed = (mixed ^ mixed>>27) * 0x94d049bb133111eb
	return mixed ^ mixed>>31
}

// reseed makes all that is random in a step, also the order of maps, independent of earlier steps. So the other nodes
// keep their timeouts when shrinking removes an action.
func reseed(seed uint64) {
	randomState = seed
	reseedRuntime(random())
}
