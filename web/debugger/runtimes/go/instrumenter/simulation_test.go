package main

import (
	"slices"
	"strings"
	"testing"
)

func simulateFile(t *testing.T, name, code string, debug bool) (*simulatedPackage, string) {
	t.Helper()
	source := "package p\nimport \"time\"\n" + code
	answer := simulate(map[string]string{name: source}, simulationRequest{Debug: debug})
	edited, isEdited := answer.Edited[name]
	if !isEdited {
		return answer, source
	}
	if _, err := parse(name, edited); err != nil || strings.Count(edited, "\n") != strings.Count(source, "\n") {
		t.Fatalf("the edits break the syntax or move a line (%v):\n%s", err, edited)
	}
	return answer, edited
}

func namesOf(places []placedName) (names []string) {
	for _, place := range places {
		names = append(names, place.Name)
	}
	return names
}

func TestSimulationAddsCalls(t *testing.T) {
	for body, want := range map[string]string{
		"for {}":                                     "{ simruntime.SimPoll();}",
		"for !rf.killed() { x++ }":                   "SimPoll()",
		"for { select {} }":                          "SimPoll()",
		"for len(queue) > 0 { pop() }":               "SimLoop()",
		"for i := 0; i < size(); i++ { x++ }":        "SimCount()",
		"for i := 0; !done(); i++ { x++ }":           "SimLoop()",
		"again: goto again":                          "SimLoop(); goto again",
		"seed(time.Now().UnixNano())":                "seed(time.Now().UnixNano())",
		"log.Println(time.Since(start))":             "time.SimSince(start)",
		"_ = porcupine.Model{Step: func() {}}":       "SimWork(",
		"if Debug > 0 {\nprint() // why\n}":          "SimEndQuiet()",
		"if !Debug { return }\nprint()":              "defer simruntime.SimEndQuiet()",
		"if Debug { return }":                        "",
		"if Debug || isLeader { print() }":           "",
		"for i := range list { _ = clock.Now().Id }": "",
		"for range tries { x++ }":                    "SimCount()",
		"for i := range 1 << 20 { x++ }":             "SimCount()",
	} {
		_, edited := simulateFile(t, "a.go", "func f() {\n"+body+"\n}", false)
		if !strings.Contains(edited, want) || want == "" && strings.Contains(edited, simRuntime) {
			t.Errorf("%q should get %q, and became:\n%s", body, want, edited)
		}
	}
}

func TestSimulationTurnsOnDebugSwitches(t *testing.T) {
	code := "const Debug = 0\nvar raftDebug bool = false\nconst noDebug = false\nconst (\nDEBUG = 0\nINFO = 1\n)"
	answer, edited := simulateFile(t, "a.go", code, true)
	if names := namesOf(answer.DebugSwitches); !slices.Equal(names, []string{"Debug", "raftDebug"}) {
		t.Errorf("turned on %v", names)
	}
	if !strings.Contains(edited, "const Debug = 1\nvar raftDebug bool = true\n") {
		t.Errorf("the file became:\n%s", edited)
	}
}

func TestSimulationPollsStuckHandlersLessOften(t *testing.T) {
	source := "package labrpc\nimport \"time\"\nfunc (rn *Network) processReq() { <-time.After(100 * time.Millisecond) }"
	edited := simulate(map[string]string{"labrpc.go": source}, simulationRequest{}).Edited["labrpc.go"]
	if _, err := parse("labrpc.go", edited); err != nil || strings.Count(edited, "simArrival") != 2 {
		t.Errorf("the file became (%v):\n%s", err, edited)
	}
}

func TestSimulationListsTests(t *testing.T) {
	code := "func TestB(t *testing.T) {}\nfunc Test2A(t *testing.T) {}\nfunc Tester(t *testing.T) {}\nfunc TestMain(m *testing.M) {}"
	answer, _ := simulateFile(t, "a_test.go", code, false)
	if names := namesOf(answer.Tests); !slices.Equal(names, []string{"TestB", "Test2A"}) {
		t.Errorf("listed %v", names)
	}
}

func TestSimulationFindsCalledGlobals(t *testing.T) {
	answer, _ := simulateFile(t, "a.go", "var a, b T\nfunc f(b T) { a.Intn(1); b.Intn(1); f(a) }", false)
	if names := namesOf(answer.CalledGlobals); !slices.Equal(names, []string{"a"}) {
		t.Errorf("found %v", names)
	}
}

func TestSimulationFindsWrittenGlobals(t *testing.T) {
	code := "var a, b, c, d []int\nfunc init() { a = nil }\nfunc f(b []int) { b = nil; c[0]++; d := 1; d = 2 }"
	answer, _ := simulateFile(t, "a.go", code, false)
	if names := namesOf(answer.WrittenGlobals); !slices.Equal(names, []string{"c"}) {
		t.Errorf("found %v", names)
	}
}
