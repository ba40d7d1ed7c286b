//go:build go1.21

package recorder

import (
	"path"
	"runtime"

	"playground/observe"
)

type place = observe.SourceLocation

// here is the place of the running goroutine.
func here() *place { return above(0) }

// above is like here, but the innermost line is that many lines further up.
func above(breaks int) *place {
	stack := observe.Stack{Breaks: breaks}
	runtime.Callers(2, stack.Callers[:])
	return rec.places.Of(stack)
}

func placeOfCallers(callers []uintptr) *place {
	var stack observe.Stack
	copy(stack.Callers[:], callers)
	return rec.places.Of(stack)
}

// fileOf is empty unless the frame is the student's.
func fileOf(frame runtime.Frame) string {
	file := path.Base(path.Dir(frame.File)) + "/" + path.Base(frame.File)
	if !rec.OwnFiles[file] {
		return ""
	}
	return file
}

func (l *life) number(at *place) int { return l.tracker.Number(at) }
