//go:build go1.21

package tester

import (
	"bytes"

	"playground/lab/playground"
)

// Persister also has the methods of earlier years, which some solutions add.
type Persister struct {
	raftstate []byte
	snapshot  []byte
	// What is saved to a copy does not outlive a crash.
	isCopy bool
}

func MakePersister() *Persister { return &Persister{} }

// Copy is called Checkpoint from 2026 on.
func (p *Persister) Copy() *Persister {
	return &Persister{raftstate: p.raftstate, snapshot: p.snapshot, isCopy: true}
}
func (p *Persister) Checkpoint() *Persister { return p.Copy() }

// PlaygroundRestore gives it what an earlier process has saved.
func (p *Persister) PlaygroundRestore(state, snapshot []byte) {
	p.raftstate, p.snapshot = state, snapshot
}

func (p *Persister) Save(state, snapshot []byte) {
	playground.AwaitDisk()
	p.save(state, snapshot)
}

func (p *Persister) SaveRaftState(state []byte) {
	playground.AwaitDisk()
	p.save(state, p.snapshot)
}

func (p *Persister) save(state, snapshot []byte) {
	p.raftstate, p.snapshot = bytes.Clone(state), bytes.Clone(snapshot)
	if !p.isCopy {
		playground.Save(p.raftstate, p.snapshot)
	}
}

func (p *Persister) SaveStateAndSnapshot(state, snapshot []byte) { p.Save(state, snapshot) }
func (p *Persister) ReadRaftState() []byte                       { return append([]byte{}, p.raftstate...) }
func (p *Persister) ReadSnapshot() []byte                        { return append([]byte{}, p.snapshot...) }
func (p *Persister) RaftStateSize() int                          { return len(p.raftstate) }
func (p *Persister) SnapshotSize() int                           { return len(p.snapshot) }
