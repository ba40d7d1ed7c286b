// Package simulated tests the overlay in runtimes/go/sim from the inside. go-sim.test.ts runs it.
//
// The tests named TestLikeGo... must get the same verdict in the simulation and under plain go test.
// The others misbehave on purpose, or only make sense in virtual time.
package simulated

import (
	"fmt"
	"sync"
)

const Debug = false

func DPrintf(format string, args ...any) {
	if Debug {
		fmt.Printf("debug: "+format+"\n", args...)
	}
}

// A tally takes its lock to print itself, as many students' Rafts do.
type tally struct {
	mu     sync.Mutex
	counts map[int]int
}

func (t *tally) String() string {
	t.mu.Lock()
	defer t.mu.Unlock()
	return fmt.Sprint(t.counts)
}
