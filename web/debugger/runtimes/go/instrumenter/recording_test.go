package main

import (
	"strings"
	"testing"
)

func TestRecordingKeepsEachLineAndNamesWhatHasNoName(t *testing.T) {
	const source = `package raft

import "lab/labrpc"

func Make(_ []*labrpc.ClientEnd, me int, applyCh chan ApplyMsg) *Raft { return nil }

func (*Raft) Start(any) (int, int, bool) { return 0, 0, false }

func (rf *Raft) apply(message ApplyMsg) {
	select {
	case <-rf.done:
	case rf.applyCh <- message:
		rf.applied++
	}
}
`
	recorded := prepareRecording(map[string]string{"raft.go": source})
	edited := recorded.Edited["raft.go"]
	if _, err := parse("raft.go", edited); err != nil || strings.Count(edited, "\n") != strings.Count(source, "\n") {
		t.Fatalf("%v in:\n%s", err, edited)
	}
	for _, call := range []string{
		"Making(playgroundIn0, me, nil, applyCh)(&playgroundOut0)",
		"Starting(playgroundSelf0, playgroundIn0)",
		"Selecting(rf.applyCh, -2)",
		`playgroundAssigned(".applied.", 0)`,
	} {
		if !strings.Contains(edited, call) {
			t.Errorf("no %s in:\n%s", call, edited)
		}
	}
}

func TestRecordingSaysWhatItCannotFollow(t *testing.T) {
	for source, want := range map[string]string{
		"package labrpc\nfunc (e *ClientEnd) Call() {}":     "its labrpc differs from the lab's in ClientEnd.Call",
		"package raft\nfunc Make(me int) {}":                "its Make is not the lab's: func Make(me int)",
		"package tester\nfunc start() { end.SetCall(nil) }": "its tester differs from the lab's in how it forwards RPCs",
	} {
		if got := prepareRecording(map[string]string{"any.go": source}).Problem; got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
