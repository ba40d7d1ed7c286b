package raft

// The functions that the instrumenter's calls go to. This file is added to the Raft's own package.

var (
	PlaygroundRounds   int
	PlaygroundSpins    func()
	PlaygroundAssigned func(fields string, breaks int)
)

func playgroundLoop() {
	if PlaygroundRounds++; PlaygroundRounds > 3000000 && PlaygroundSpins != nil {
		PlaygroundSpins()
	}
}

func playgroundAssigning() {}

func playgroundAssigned(fields string, breaks int) bool {
	if PlaygroundAssigned != nil {
		PlaygroundAssigned(fields, breaks)
	}
	return true
}
