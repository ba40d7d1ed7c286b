package kvraft

import (
	"math/rand"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

var keys = []string{"x", "y", "z"}

// Each key has one writer, so the number of its writes says what it must hold.
type progress struct{ begun, completed atomic.Int64 }

func sleepBetween(least, most int) {
	time.Sleep(time.Duration(least+rand.Intn(most-least)) * time.Millisecond)
}

func expectPossible(t *testing.T, ck *Clerk, key string, writes *progress) {
	least := writes.completed.Load()
	count, isIntact := readWrites(ck, key)
	if !isIntact || count < least || count > writes.begun.Load() {
		t.Error("history is not linearizable")
	}
}

func runClerk(t *testing.T, ck *Clerk, own int, writes []progress, isDone *atomic.Bool) {
	for !isDone.Load() && !t.Failed() {
		if rand.Intn(2) == 0 {
			nth := rand.Intn(len(keys))
			expectPossible(t, ck, keys[nth], &writes[nth])
		} else if write(ck, keys[own], writes[own].begun.Add(1)) {
			writes[own].completed.Add(1)
		} else {
			// The Get shows whether the rejected write has taken effect.
			readWrites(ck, keys[own])
			t.Error("history is not linearizable")
		}
		sleepBetween(0, 100)
	}
}

// runFaults is like MIT's GenericTest: clerks work through lost messages, partitions and restarts.
func runFaults(t *testing.T, maxraftstate int) {
	cfg := make_config(maxraftstate)
	writes := make([]progress, len(keys))

	for round := 0; round < 3 && !t.Failed(); round++ {
		// A lost message also gets a clerk out of some mistakes.
		cfg.net.Reliable(rand.Intn(3) == 0)

		var isDone atomic.Bool
		var clerks sync.WaitGroup
		for own := range keys {
			ck := makeClerk(cfg)
			clerks.Add(1)
			go func() {
				defer clerks.Done()
				runClerk(t, ck, own, writes, &isDone)
			}()
		}

		sleepBetween(1000, 1500)
		leader := cfg.leader()
		cfg.connect(leader, false)
		sleepBetween(500, 2000)
		cfg.connect(leader, true)
		sleepBetween(300, 600)
		isDone.Store(true)
		clerks.Wait()

		for _, persister := range cfg.persisters {
			if size := len(persister.ReadRaftState()); maxraftstate > 0 && size > 8*maxraftstate && !t.Failed() {
				t.Fatalf("logs were not trimmed (%v > 8*%v)", size, maxraftstate)
			}
		}
		if !t.Failed() {
			cfg.restart()
		}
	}
}
