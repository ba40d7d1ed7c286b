package main

import (
	"strings"
	"testing"
)

const smallRaft = `package raft

import "lab/labrpc"

type Raft struct{ term int }

func Make(peers []*labrpc.ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg) *Raft {
	rf := &Raft{}
	// for { is only a comment here.
	for rf.term < 3 {
		rf.term++
	}
	return rf
}
`

func prepareRaft(sources map[string]string) response {
	return prepare(request{Sources: sources, System: "linux", IsRaft: true})
}

func TestCallsAreAddedWithoutMovingALine(t *testing.T) {
	for _, lineEnd := range []string{"\n", "\r\n"} {
		source := strings.ReplaceAll(smallRaft, "\n", lineEnd)
		built := prepareRaft(map[string]string{"raft.go": source}).Files["raft.go"].Instrumented
		lines := strings.Split(built, "\n")
		if len(lines) != strings.Count(source, "\n")+1 {
			t.Fatalf("the lines have moved:\n%s", built)
		}
		if strings.Contains(lines[8], "playground") || !strings.Contains(lines[9], "playgroundLoop()") ||
			!strings.Contains(lines[10], "playgroundAssigned(") {
			t.Errorf("a call is missing or misplaced:\n%s", built)
		}
		if _, err := parse("raft.go", built); err != nil {
			t.Error(err)
		}
	}
}

func TestSyntaxErrorNamesItsFileAndLine(t *testing.T) {
	answer := prepareRaft(map[string]string{"raft.go": smallRaft, "util.go": "package raft\n\nfunc {"})
	if len(answer.SyntaxErrors) != 1 || !strings.HasPrefix(answer.SyntaxErrors["util.go"], "util.go:3:") {
		t.Errorf("got %v", answer.SyntaxErrors)
	}
}

func TestFileForAnotherSystemIsLeftOut(t *testing.T) {
	answer := prepareRaft(map[string]string{"raft.go": smallRaft, "color_windows.go": "package raft"})
	if _, isBuilt := answer.Files["color_windows.go"]; isBuilt || answer.Make == nil {
		t.Errorf("got %v", answer.Files)
	}
}

func TestNoBeginningOfASourcePanics(t *testing.T) {
	for length := range smallRaft {
		answer := prepareRaft(map[string]string{"raft.go": smallRaft[:length]})
		if answer.Make != nil && length < strings.LastIndex(smallRaft, "}") && strings.Contains(smallRaft[:length], "{\n") {
			t.Fatalf("an unfinished Make was accepted at %d", length)
		}
	}
}
