// A tester for the services in ../appends and ../versions. ../../kv-tested.ts joins it with one of them.
package kvraft

import (
	"fmt"
	"sync"

	"6.5840/labrpc"
	"6.5840/raft"
)

const serverCount = 3

type config struct {
	mu           sync.Mutex
	net          *labrpc.Network
	maxraftstate int
	endCount     int
	rafts        [serverCount]*raft.Raft
	persisters   [serverCount]*raft.Persister
	// The names of the ends through which each Raft calls its peers.
	links [serverCount][]string
}

func make_config(maxraftstate int) *config {
	cfg := &config{net: labrpc.MakeNetwork(), maxraftstate: maxraftstate}
	for i := range serverCount {
		cfg.startServer(i, raft.MakePersister())
	}
	return cfg
}

func (cfg *config) makeEnds() (ends []*labrpc.ClientEnd, names []string) {
	cfg.mu.Lock()
	defer cfg.mu.Unlock()

	for i := range serverCount {
		cfg.endCount++
		name := fmt.Sprint("end ", cfg.endCount)
		ends, names = append(ends, cfg.net.MakeEnd(name)), append(names, name)
		cfg.net.Connect(name, i)
		cfg.net.Enable(name, true)
	}
	return ends, names
}

func (cfg *config) startServer(i int, persister *raft.Persister) {
	peers, names := cfg.makeEnds()
	kv, rf := startService(peers, i, persister, cfg.maxraftstate)
	cfg.rafts[i], cfg.persisters[i], cfg.links[i] = rf, persister, names

	server := labrpc.MakeServer()
	server.AddService(labrpc.MakeService(kv))
	server.AddService(labrpc.MakeService(rf))
	cfg.net.AddServer(i, server)
}

// connect joins one Raft to its peers, or cuts it off. Clerks still reach its server.
func (cfg *config) connect(i int, up bool) {
	for other := range serverCount {
		cfg.net.Enable(cfg.links[i][other], up)
		cfg.net.Enable(cfg.links[other][i], up)
	}
}

// leader returns 0 if there is none.
func (cfg *config) leader() int {
	for i, rf := range cfg.rafts {
		if _, leads := rf.GetState(); leads {
			return i
		}
	}
	return 0
}

func (cfg *config) restart() {
	for i, rf := range cfg.rafts {
		cfg.connect(i, false)
		cfg.net.DeleteServer(i)
		rf.Kill()
	}
	for i, persister := range cfg.persisters {
		cfg.startServer(i, persister.Copy())
	}
}
