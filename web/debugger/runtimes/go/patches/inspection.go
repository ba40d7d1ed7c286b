package runtime

// What ../sim/probe needs of the runtime in a replay of a search. ../sim/runtime describes the same functions for a test.

var SimHooks struct {
	End func(how string)
}

// SimProcess is set by the probe.
var SimProcess struct {
	// Now is the step's time in the run, and Skew is how far this process's clock is ahead. Both are in nanoseconds.
	Now, Skew int64
	// Tag is for the goroutines that inherit none.
	Tag uint64
}

func SimNow() int64 { return SimProcess.Now }

func SimClock() int64 { return nanotime() }

type playgroundNote struct {
	isKnown  bool
	tag      uint64
	lastTurn int64
}

// playgroundNotes goes by a goroutine's number. A larger g would change the search's runs.
var playgroundNotes []playgroundNote

func playgroundIsNoted(id uint64) bool {
	return id < uint64(len(playgroundNotes)) && playgroundNotes[id].isKnown
}

func playgroundNoteTurn(gp *g) {
	if playgroundIsNoted(gp.goid) {
		playgroundNotes[gp.goid].lastTurn = SimProcess.Now
	}
}

func SimGoroutine() uint64 {
	gp := getg()
	if playgroundIsNoted(gp.goid) {
		return gp.goid
	}

	note := playgroundNote{isKnown: true, tag: SimProcess.Tag, lastTurn: SimProcess.Now}
	if playgroundIsNoted(gp.parentGoid) {
		note.tag = playgroundNotes[gp.parentGoid].tag
	}

	for uint64(len(playgroundNotes)) <= gp.goid {
		playgroundNotes = append(playgroundNotes, playgroundNote{})
	}
	playgroundNotes[gp.goid] = note
	return gp.goid
}

func SimTag() *uint64 {
	id := SimGoroutine()
	return &playgroundNotes[id].tag
}

var playgroundRandomBeforeQuiet playgroundRandom

func SimBeginQuiet() {
	if playgroundDecisions.quiet++; playgroundDecisions.quiet == 1 {
		playgroundRandomBeforeQuiet = *playgroundRandomState()
	}
}

func SimEndQuiet() {
	if playgroundDecisions.quiet--; playgroundDecisions.quiet == 0 {
		*playgroundRandomState() = playgroundRandomBeforeQuiet
	}
}

func SimEachGoroutine(visit func(id, tag uint64, state string, waitedNs int64, stack []uintptr)) {
	stack := make([]uintptr, 64)
	for _, gp := range allgs {
		if gp == getg() || readgstatus(gp) == _Gdead || !playgroundIsNoted(gp.goid) {
			continue
		}

		note := playgroundNotes[gp.goid]
		state, waited := gp.waitreason.String(), SimProcess.Now-note.lastTurn
		if readgstatus(gp) != _Gwaiting {
			state, waited = "running", 0
		}
		visit(gp.goid, note.tag, state, waited, stack[:gcallers(gp, 0, stack)])
	}
}

func simDueTime(t *timer) int64 {
	if t.when == 0 {
		return -1
	}
	return t.when - SimProcess.Skew
}
