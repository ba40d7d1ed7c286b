package main

// This file prepares a package for `show`. It comes after simulation.go or calls.go, and its calls go to ../sim/probe.

import (
	"fmt"
	"go/ast"
	"maps"
	"slices"
)

const (
	probe = "playgroundProbe"
	// ../sim/probe/overlay.ts explains this path.
	probePackage = "testing/iotest"
)

// ../instrument.ts describes these two types.
type probingRequest struct {
	FirstSite   int  `json:"firstSite"`
	ReadsValues bool `json:"readsValues"`
}

type probedPackage struct {
	Edited   map[string]string `json:"edited"`
	Sites    []*site           `json:"sites"`
	OwnFiles []string          `json:"ownFiles"`
}

func prepareProbing(sources map[string]string, asked probingRequest) *probedPackage {
	answer := &probedPackage{Edited: map[string]string{}, Sites: []*site{}, OwnFiles: []string{}}
	var files []*file
	for _, name := range slices.Sorted(maps.Keys(sources)) {
		if parsed, err := parse(name, sources[name]); err == nil {
			files = append(files, parsed)
		}
	}

	sites := newNumbering(files, asked)
	for _, f := range files {
		name := probe
		if f.tree.Name.Name == "labrpc" {
			name = "playgroundRecorder"
			f.probeLabrpc()
		} else if !f.isOfLab() {
			answer.OwnFiles = append(answer.OwnFiles, f.name)
			sites.addFile(f)
		}

		if len(f.edits) > 0 {
			f.insert(f.tree.Name.End(), fmt.Sprintf("; import %s %q", name, probePackage))
			answer.Edited[f.name] = f.edited()
		}
	}

	answer.Sites = append(answer.Sites, sites.all...)
	return answer
}

// probeLabrpc makes those of the recorder's edits that tell replicas and messages apart.
func (f *file) probeLabrpc() {
	for _, function := range f.functions() {
		switch name := receiverType(function) + "." + function.Name.Name; name {
		case "Network.Connect", "Network.AddServer", "Network.DeleteServer", ".MakeService", "Service.dispatch":
			f.recordInLabrpc(name, function)
		case "ClientEnd.Call":
			f.recordInLabrpc(name, function)
			f.insert(function.End(), "; "+nameOfEnd)
		}
	}
}

// lifeCalls returns the statements with which Make and Kill begin, and "" for other functions.
func (n *numbering) lifeCalls(function *ast.FuncDecl, receiver string, params, results []string) string {
	switch name := receiverType(function) + "." + function.Name.Name; {
	case !n.isRaft:
	case name == ".Make" && len(results) == 1:
		const format = " %[1]s.Making(%[2]s, int(%[3]s)); defer func() { %[1]s.Made(%[4]s) }();"
		return fmt.Sprintf(format, probe, params[0], params[1], results[0])
	case name == "Raft.Kill":
		return fmt.Sprintf(" defer %s.Killed(%s);", probe, receiver)
	}
	return ""
}
