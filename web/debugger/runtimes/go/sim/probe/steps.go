package probe

// A step is one call of the student's code from outside, or one iteration of a goroutine's main loop. Its number must not
// depend on which sites are on.

import (
	"reflect"
	"runtime"
	"strings"
)

// A routine is a goroutine while it is inside the student's code.
type routine struct {
	step int64
	// The request that it handles, or the reply that it got last.
	message string
	// The outermost call, and the open calls whose sites are on.
	calls       []call
	callsAtStep int
	// The conditions that have no result yet, and their parts so far.
	conditions []condition
	tests      []testPass

	// The life whose service this call starts, until it gets to Make.
	starting *life

	// Whether the student has started it. A handler or a call from the test stays one step.
	isOwn bool

	receiver  any
	tagBefore uint64
	hasOwnTag bool
}

type call struct {
	site int
	// returnSite is 0 until a return statement has run. Site 0 is always a function.
	returnSite int
}

var (
	routines = map[uint64]*routine{}
	// outside stands for every goroutine that is not in the student's code.
	outside = &routine{}
	// The last result of ownRoutine.
	running   = outside
	runningID uint64

	lastStep int64
)

func ownRoutine() *routine {
	if runtime.SimGoroutine() != runningID {
		findRoutine()
	}
	return running
}

func findRoutine() {
	runningID = runtime.SimGoroutine()
	if running = routines[runningID]; running == nil {
		running = outside
	}
}

// Enters begins each function, and says whether that has to call Enter and Leave.
func Enters(site int) bool { return modes[site] != off || ownRoutine() == outside && isWatching }

// Enter takes the receiver if that is a pointer, and otherwise nil. isStarted says that a go statement names the function.
func Enter(site int, receiver any, isStarted bool) {
	if r := ownRoutine(); r != outside {
		r.calls = append(r.calls, call{site: site})
	} else {
		running = &routine{calls: []call{{site: site}}, receiver: receiver, isOwn: isStarted}
		routines[runningID] = running
		running.workForReceiver()
		running.beginStep(takeRequest())
		running.beginKnownStart()
	}
	Run(site)
}

// Results comes before Leave. The first values are what the function returns, and the others its pointer arguments.
func Results(site, returned int, values ...any) {
	r := ownRoutine()
	returnSite := r.calls[len(r.calls)-1].returnSite
	hasResults := returnSite != 0 && returned > 0

	// A panic leaves zero values that were never returned. Looking for one is slow, so that comes last.
	if !hasResults && !r.traces(site) || isPanicking() {
		return
	}

	if hasResults {
		Values(returnSite, values[:returned]...)
	}
	if r.traces(site) {
		r.keep(pass{Site: site, Outcome: noOutcome, When: r.when(), Values: snapshots(site, values), IsReturn: true})
	}
}

func isPanicking() bool {
	// This skips Callers, isPanicking, Results and the deferred function.
	var caller [1]uintptr
	runtime.Callers(4, caller[:])
	return strings.HasSuffix(runtime.FuncForPC(caller[0]-1).Name(), ".gopanic")
}

func Leave() {
	r := ownRoutine()
	if len(r.calls) == 1 {
		for _, panicked := range r.conditions {
			if panicked.countedIn != nil && r.traces(panicked.site) {
				r.keep(pass{Site: panicked.site, Outcome: noOutcome, When: r.when()})
			}
		}
	}

	if r.calls = r.calls[:len(r.calls)-1]; len(r.calls) > 0 {
		return
	}

	r.endStep()
	if r.hasOwnTag {
		*runtime.SimTag() = r.tagBefore
	}

	// A map that becomes empty draws a random number.
	runtime.SimBeginQuiet()
	delete(routines, runningID)
	runtime.SimEndQuiet()
	running = outside
}

// NextStep begins each iteration of an outermost loop that waits.
func NextStep() {
	r := ownRoutine()
	if !isWatching || !r.isOwn {
		return
	}

	// A server may start its goroutines before we know which replica it is.
	if ownLife() == nobody {
		r.workForReceiver()
	}
	r.endStep()
	r.beginStep("")
}

// NextStepIfChannel takes what a loop ranges over.
func NextStepIfChannel[T any](T) {
	if reflect.TypeFor[T]().Kind() == reflect.Chan {
		NextStep()
	}
}

func (r *routine) workForReceiver() {
	if l := lifeOfReceiver(r.receiver); l != nil {
		r.tagBefore, r.hasOwnTag = *runtime.SimTag(), true
		*runtime.SimTag() = l.tag
	}
}

func (r *routine) beginStep(message string) {
	lastStep++
	r.step, r.message, r.callsAtStep = lastStep, message, len(r.calls)

	if r.step == watch.Step {
		setModes(traced)
	}
}

func (r *routine) endStep() {
	if r.step == watch.Step && isWatching {
		setModes(off)
	}
}
