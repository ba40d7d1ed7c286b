package main

import (
	"go/build"
	"go/build/constraint"
	"io"
	"strings"
)

// The system that the search builds for. Go does not count it as Unix.
const target = "wasip1"

// isFor says whether Go would build a file for a system, by its name and its //go:build line.
func isFor(system, name, text string) bool {
	context := build.Context{GOOS: system, GOARCH: "amd64", Compiler: "gc", ReleaseTags: build.Default.ReleaseTags}
	if system == target {
		context.GOARCH = "wasm"
	}
	context.OpenFile = func(string) (io.ReadCloser, error) { return io.NopCloser(strings.NewReader(text)), nil }
	matches, err := context.MatchFile("", name)
	// The parser or the compiler will report the error, with its line.
	return matches || err != nil
}

// retarget makes Go build a file that was written for another system. It returns the name that the file needs for that.
func (f *file) retarget() string {
	if isFor(target, f.name, f.text) {
		return f.name
	}
	for _, group := range f.tree.Comments {
		for _, comment := range group.List {
			if comment.Pos() < f.tree.Package && (constraint.IsGoBuild(comment.Text) || constraint.IsPlusBuild(comment.Text)) {
				f.remove(comment)
			}
		}
	}
	if isFor(target, f.name, "package any") {
		return f.name
	}
	return "for_any_system." + f.name
}
