// A test for tested-lab with enough faults to reach planted bugs. ../recorded-bugs.ts adds a caller for each bug.
package raft

import (
	"math/rand"
	"testing"
	"time"
)

func withFaults(t *testing.T, bug string) {
	chosenBug = bug
	peers := 3 + 2*rand.Intn(2)
	cfg := make_config(t, peers, false, true)
	defer cfg.cleanup()
	cfg.one(1, peers)

	cfg.net.Reliable(false)
	cfg.net.LongReordering(rand.Intn(2) == 0)
	command := 100
	for range 50 {
		for peer := range peers {
			command++
			_, _, leads := cfg.raft(peer).Start(command)
			switch drawn := rand.Intn(20); {
			case drawn == 0:
				cfg.start1(peer)
			case drawn == 1 || leads && drawn < 5:
				cfg.disconnect(peer)
			case drawn >= 14:
				cfg.connect(peer)
			}
		}
		time.Sleep(time.Duration(rand.Intn(300)) * time.Millisecond)
	}

	cfg.net.Reliable(true)
	cfg.net.LongReordering(false)
	for peer := range peers {
		cfg.connect(peer)
	}
	cfg.one(2, peers)
}
