// Package probe collects the facts with which `show` answers one question about a run.
//
// ../../instrumenter/sites.go numbers the student's statements and conditions, and makes each one call this package. A
// replay switches on the sites that its question needs. web/debugger/cli/go-test/show/facts.ts writes the watch and reads the facts.
//
// The run must stay the same. So this package never waits, calls no method of the student's, and makes or iterates over
// maps only in quiet code. Only one goroutine runs at a time, so it needs no locks.
//
// It is laid into Go's library, where every layout of the lab can import it, and where Go only compiles it once.
package probe

import (
	"encoding/json"
	"runtime"
	"time"
)

// What a replay wants to know about a site. Each mode includes those before it.
const (
	off byte = iota
	hooked
	counted
	traced
)

// modes has a fixed size, so that a site that is off costs one comparison. web/debugger/cli/go-test/show/build.ts has the same limit.
var modes [30_000]byte

// All times are virtual microseconds.
var watch struct {
	// Modes has one digit for each site.
	Modes    string
	Replica  string
	From, To int64
	Step     int64
	StateAt  *int64
	Variable string
	Value    string
	Keep     int
	// Groups has the name of each Raft group, if there are several.
	Groups []string
	// Starts is what an earlier replay has reported under that name.
	Starts []serviceStart
}

var (
	isWatching bool
	startTime  time.Time
	// dropped counts the passes and sightings beyond watch.Keep.
	dropped int
)

// start takes the watch as JSON.
func start(text []byte) {
	if json.Unmarshal(text, &watch) != nil {
		return
	}

	isWatching = true
	startTime = time.Now().Add(-time.Duration(runtime.SimNow()))
	setModes(off)
	nobody = newLife("")
	startSearch()
	runtime.SimHooks.End = func(string) { finish() }
}

// setModes gives each site the mode that the watch asks for, or the least one if that is higher.
func setModes(least byte) {
	for site := range len(watch.Modes) {
		modes[site] = max(watch.Modes[site]-'0', least)
	}
}

func now() int64 { return runtime.SimNow() / 1000 }

// isInFilter says whether the question is about this moment and the running goroutine's replica.
func isInFilter() bool { return isInPeriod() && ownLife().replica.isAsked }

func isInPeriod() bool {
	at := now()
	return at >= watch.From && at <= watch.To
}

// finish writes the facts at the test's first failure. The run goes on, so that its trace hash can be checked.
func finish() {
	if !isWatching {
		return
	}
	if watch.StateAt != nil {
		readStates()
	}

	isWatching = false
	clear(modes[:])

	facts, _ := json.Marshal(map[string]any{
		"replicas":       replicas,
		"tallies":        allTallies(),
		"unassigned":     unassignedSites(),
		"starts":         starts,
		"restarts":       restarts,
		"passes":         passesInOrder(),
		"sightings":      sightings,
		"states":         states,
		"lastStep":       lastStep,
		"dropped":        dropped,
		"droppedThreads": droppedThreads,
	})
	writeFacts(facts)
}
