//go:build go1.21

package playground

import (
	"path"
	"runtime"
	"strings"
	_ "unsafe" // for go:linkname

	"playground/observe"
)

const noPlace = observe.NoPlace

// raftPackage is the import path of the Raft.
var raftPackage string

// ownFolders has the folders of a service and of its Raft, from the lab's root. Without a service, it is empty.
var ownFolders []string

var places = observe.NewPlaces(fileOf)

//go:linkname stackHash runtime.playgroundStackHash
func stackHash(frames int) uint64

// The hash reaches past the captured frames, since it also counts the ones that Callers skips or hides.
const capturedFrames, hashedFrames = 12, 20

// Most stacks are those of locks, and never need their place.
type seenStack struct {
	observe.Stack
	found *observe.SourceLocation
}

var seenStacks = map[uint64]*seenStack{}

// here is the stack above the function that has called its caller.
func here() *seenStack {
	hash := stackHash(hashedFrames)
	seen := seenStacks[hash]
	if seen == nil {
		seen = &seenStack{}
		runtime.Callers(4, seen.Callers[:capturedFrames])
		seenStacks[hash] = seen
	}
	return seen
}

func (s *seenStack) place(breaks int) *observe.SourceLocation {
	if s.found == nil {
		s.Breaks = breaks
		s.found = places.Of(s.Stack)
	}
	return s.found
}

// place numbers the student's lines on the caller's stack.
func place() int { return watched.Number(here().place(0)) }

// placeAbove is like place, but its innermost line is that many lines further up.
func placeAbove(breaks int) int { return watched.Number(here().place(breaks)) }

// fileOf names the file of a frame. It is empty unless that is the student's.
func fileOf(frame runtime.Frame) string {
	if strings.HasPrefix(path.Base(frame.File), "playground_") || strings.Contains(frame.Function, ".(*Persister).") {
		return ""
	}
	if len(ownFolders) == 0 && strings.HasPrefix(frame.Function, raftPackage+".") {
		return path.Base(frame.File)
	}
	for _, folder := range ownFolders {
		if file := folder + "/" + path.Base(frame.File); strings.HasSuffix("/"+frame.File, "/"+file) {
			return file
		}
	}
	return ""
}
