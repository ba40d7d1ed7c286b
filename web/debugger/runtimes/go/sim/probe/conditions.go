package probe

// Keeps the parts of a condition together with the pass that evaluated them.

import "slices"

type testPass struct {
	Site    int     `json:"site"`
	Outcome outcome `json:"outcome"`
	// Only the site of a comparison has names for these.
	Values [2]snapshot `json:"values"`
}

// A condition has begun, and has no result yet. It may wait for an RPC forever, or panic, so it already counts.
type condition struct {
	site int
	// Nil if it began outside the filter.
	countedIn *tally
	// Its position in the routine's tests.
	firstTest int
	began     int64
}

// Begins comes before a condition. It returns that condition's position among the open ones, or -1.
func Begins(site int) int {
	if modes[site] == off || ownRoutine() == outside {
		return -1
	}

	r := ownRoutine()
	r.conditions = append(r.conditions, condition{site, countPass(site, noOutcome, nil), len(r.tests), now()})
	return len(r.conditions) - 1
}

// Condition takes the results of Begins and of the whole condition.
func Condition[B ~bool](site, position int, result B) B {
	if position >= 0 {
		ownRoutine().closeCondition(site, position, outcomeOf(bool(result)))
	}
	return result
}

func (r *routine) closeCondition(site, position int, result outcome) {
	open := r.conditions[position]
	if open.countedIn != nil && isInFilter() {
		open.countedIn.Count--
	}
	if own := notePass(site, result); own != nil {
		own.Tests = append(own.Tests, r.tests[open.firstTest:]...)
		own.BeganEarlier = own.BeganEarlier || open.began < watch.From
	}

	r.conditions, r.tests = r.conditions[:position], r.tests[:open.firstTest]
}

// Test takes a part of a condition that is no comparison. The parent is the site of its statement.
func Test[B ~bool](site, parent int, result B) B {
	if Wants(site) {
		noteTest(parent, testPass{Site: site, Outcome: outcomeOf(bool(result))})
	}
	return result
}

func noteTest(parent int, test testPass) {
	notePass(test.Site, test.Outcome, test.Values[:]...)

	r := ownRoutine()
	if last := len(r.conditions) - 1; last >= 0 && r.conditions[last].site == parent {
		r.tests = append(r.tests, test)
		return
	}

	// A statement such as `fresh := a > b` has reported before its tests. Another goroutine may have passed it since.
	own := ownLife().replica.talliesOf(parent)[noOutcome]
	isSame := func(other testPass) bool { return other.Site == test.Site }
	if own != nil && own.When.Step == r.step && !slices.ContainsFunc(own.Tests, isSame) {
		own.Tests = append(own.Tests, test)
	}
}
