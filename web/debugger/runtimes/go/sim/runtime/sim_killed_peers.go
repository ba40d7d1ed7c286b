package runtime

// MIT's tester of 2025 goes on reading a peer's applyCh after it has killed that peer, and credits what arrives to the
// restarted one. The report says if such a reader has ended the run. Nothing here changes the run.

// SimReadsApplyCh is called at the start of the tester's goroutine that reads applyCh, with the tester's server.
func SimReadsApplyCh(server any) { getg().sim.readsFor = uintptr(efaceOf(&server).data) }

// SimKillsServer is called when the tester kills that server.
func SimKillsServer(server any) {
	for _, gp := range allGsSnapshot() {
		if gp.sim.readsFor == uintptr(efaceOf(&server).data) {
			gp.sim.readsKilledPeer = true
		}
	}
}
