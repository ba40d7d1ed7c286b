package probe

// Counts the passes through the sites, and keeps a fixed number of them, however long the run is.

import (
	"cmp"
	"slices"
)

type outcome int

const (
	isFalse outcome = iota
	isTrue
	noOutcome
	outcomes
)

func outcomeOf(result bool) outcome {
	if result {
		return isTrue
	}
	return isFalse
}

type when struct {
	At      int64    `json:"at"`
	Step    int64    `json:"step"`
	Replica *replica `json:"replica"`
	Message string   `json:"message,omitempty"`
}

func (r *routine) when() when { return when{now(), r.step, ownLife().replica, r.message} }

type pass struct {
	Site     int        `json:"site"`
	Outcome  outcome    `json:"outcome"`
	When     when       `json:"when"`
	Values   []snapshot `json:"values,omitempty"`
	Depth    int        `json:"depth,omitempty"`
	IsReturn bool       `json:"isReturn,omitempty"`
}

// A tally has the last pass through a site with one outcome, on one replica.
type tally struct {
	pass
	Count int64 `json:"count"`
	// The parts of the condition that were evaluated in that pass.
	Tests []testPass `json:"tests,omitempty"`
	// Set for a loop over a map with several keys.
	IsUnordered bool `json:"isUnordered,omitempty"`
	// Set if a condition began before watch.From, and counts because its result came later.
	BeganEarlier bool `json:"beganEarlier,omitempty"`
	// order tells which of two passes in one step came last.
	order int64
}

var countedPasses int64

// passes is a ring once it has watch.Keep items.
var (
	passes     []pass
	oldestPass int
)

// unassigned marks the sites that ran for no known replica, while the question is about one replica.
var unassigned [len(modes)]bool

// notePass returns nil if the question is not about this pass.
func notePass(site int, result outcome, values ...snapshot) *tally {
	own := countPass(site, result, values)
	if r := ownRoutine(); own != nil && r.traces(site) {
		r.keep(own.pass)
	}
	return own
}

func countPass(site int, result outcome, values []snapshot) *tally {
	if modes[site] < counted || !isInPeriod() {
		return nil
	}
	if l := ownLife(); !l.replica.isAsked {
		unassigned[site] = unassigned[site] || l == nobody
		return nil
	}

	at := ownRoutine().when()
	slot := &at.Replica.talliesOf(site)[result]
	if *slot == nil {
		*slot = &tally{pass: pass{Site: site, Outcome: result}}
	}

	own := *slot
	countedPasses++
	own.order = countedPasses
	own.Count++
	own.When = at
	own.Values = append(own.Values[:0], values...)
	own.Tests = own.Tests[:0]
	return own
}

func (r *routine) traces(site int) bool {
	return modes[site] == traced && (watch.Step == 0 || watch.Step == r.step)
}

// keep keeps the first passes of a step, and otherwise the last ones.
func (r *routine) keep(one pass) {
	var slot *pass
	if len(passes) < watch.Keep {
		passes = append(passes, pass{})
		slot = &passes[len(passes)-1]
	} else {
		dropped++
		if watch.Step != 0 || watch.Keep == 0 {
			return
		}
		slot = &passes[oldestPass]
		oldestPass = (oldestPass + 1) % len(passes)
	}

	if watch.Step != 0 {
		one.Depth = max(0, len(r.calls)-r.callsAtStep)
	}
	one.Values = append(slot.Values[:0], one.Values...)
	*slot = one
}

// addValues looks for the pass, since other goroutines may have passed the site while this one ran its statement.
func addValues(site int, values []snapshot) {
	r := ownRoutine()
	lacksValues := func(one *pass) bool {
		return one.Site == site && one.When.Step == r.step && one.Outcome != isFalse && len(one.Values) == 0
	}

	for _, own := range ownLife().replica.talliesOf(site) {
		if own != nil && lacksValues(&own.pass) {
			own.Values = append(own.Values, values...)
		}
	}

	isStepCut := watch.Step != 0 && dropped > 0
	if !r.traces(site) || isStepCut {
		return
	}
	for age := len(passes) - 1; age >= 0; age-- {
		if one := &passes[(oldestPass+age)%len(passes)]; lacksValues(one) {
			one.Values = append(one.Values, values...)
			return
		}
	}
}

func (r *replica) talliesOf(site int) *[outcomes]*tally {
	if r.tallies == nil {
		r.tallies = make([][outcomes]*tally, len(watch.Modes))
	}
	return &r.tallies[site]
}

func allTallies() (all []*tally) {
	for _, one := range replicas {
		for _, ofSite := range one.tallies {
			for _, own := range ofSite {
				if own != nil && own.Count > 0 {
					all = append(all, own)
				}
			}
		}
	}

	slices.SortFunc(all, func(one, other *tally) int { return cmp.Compare(one.order, other.order) })
	return all
}

func unassignedSites() (all []int) {
	for site := range len(watch.Modes) {
		if unassigned[site] {
			all = append(all, site)
		}
	}
	return all
}

func passesInOrder() []pass { return slices.Concat(passes[oldestPass:], passes[:oldestPass]) }
