//go:build go1.21

package observe

import (
	"reflect"
	"runtime"
	"slices"
	"strings"

	"playground/host"
)

// NoPlace is the number of a nil place.
const NoPlace = -1

// A Stack is long enough for our own frames and eight of the student's. Each driver captures stacks in its own way.
type Stack struct {
	Callers [20]uintptr
	// How many lines above its call the innermost statement begins.
	Breaks int
}

// A SourceLocation has the student's lines on a stack as JSON, innermost first. A nil location has none.
type SourceLocation struct {
	Lines []string
	id    int
}

// WithCallers is the location in the form of the core's SourceLocation.
func (p *SourceLocation) WithCallers() host.Raw {
	return host.Raw(strings.TrimSuffix(p.Lines[0], "}") + `,"callers":` + host.List(p.Lines[1:]) + "}")
}

// Places has those of one process. Stacks with the same lines share a place.
type Places struct {
	fileOf  func(runtime.Frame) string
	ofStack map[Stack]*SourceLocation
	all     []*SourceLocation
}

// NewPlaces takes a function that names the file of a frame, or returns "" unless that is the student's.
func NewPlaces(fileOf func(runtime.Frame) string) *Places {
	return &Places{fileOf: fileOf, ofStack: map[Stack]*SourceLocation{}}
}

func (p *Places) Of(stack Stack) *SourceLocation {
	found, isKnown := p.ofStack[stack]
	if !isKnown {
		found = p.find(stack)
		p.ofStack[stack] = found
	}
	return found
}

// OfFunction is the place of a function's first line.
func (p *Places) OfFunction(function reflect.Value) *SourceLocation {
	var stack Stack
	// A stack holds the addresses after its calls.
	stack.Callers[0] = function.Pointer() + 1
	return p.Of(stack)
}

func (p *Places) find(stack Stack) *SourceLocation {
	frames := p.OwnFrames(stack)
	if len(frames) == 0 {
		return nil
	}
	frames[0].Line -= stack.Breaks
	var lines []string
	for _, frame := range frames {
		line := host.AppendObject(nil, "file", frame.File, "line", frame.Line, "function", frame.Function)
		lines = append(lines, string(line))
	}
	for _, known := range p.all {
		if slices.Equal(known.Lines, lines) {
			return known
		}
	}
	found := &SourceLocation{lines, len(p.all)}
	p.all = append(p.all, found)
	return found
}

// OwnFrames has the student's frames, with the short names of their files and functions.
func (p *Places) OwnFrames(stack Stack) (own []runtime.Frame) {
	callers := stack.Callers[:]
	if end := slices.Index(callers, 0); end >= 0 {
		callers = callers[:end]
	}
	for frames, more := runtime.CallersFrames(callers), true; more; {
		var frame runtime.Frame
		frame, more = frames.Next()
		if frame.File = p.fileOf(frame); frame.File == "" {
			continue
		}
		frame.Function = ShortName(frame.Function)
		// The compiler wraps the call of a `go` or `defer` statement in a function of its own.
		if !strings.Contains(frame.Function, ".gowrap") && !strings.Contains(frame.Function, ".deferwrap") {
			own = append(own, frame)
		}
	}
	return own
}

// Number returns the id of a place for a report. Each peer reports a place before it first uses it.
func (p *Peer[C]) Number(at *SourceLocation) int {
	if at == nil {
		return NoPlace
	}
	for len(p.isPlaceReported) <= at.id {
		p.isPlaceReported = append(p.isPlaceReported, false)
	}
	if !p.isPlaceReported[at.id] {
		p.isPlaceReported[at.id] = true
		p.report("place", "id", at.id, "lines", host.Raw(host.List(at.Lines)))
	}
	return at.id
}
