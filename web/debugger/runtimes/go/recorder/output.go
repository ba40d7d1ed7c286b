//go:build go1.21

package recorder

import (
	"bytes"
	"slices"
	"strconv"

	"playground/host"
)

// Lines are written as they come, unless a gap is open.
type output struct {
	written          int
	keepsOnlyService bool
	spare            []byte
	// The gaps that were not written yet, oldest first.
	gaps []*gap
}

// A gap keeps a place in the file for a state that is still being made. The search holds a message back until the state
// behind it is whole. That would change this run, so here the state moves up instead.
type gap struct {
	life *life
	at   int64
	// What belongs in the gap, and what has been recorded since it was opened.
	inside, after []byte
	isOpen        bool
}

// emit records a line. The life may be nil.
func emit(l *life, kind string, keysAndValues ...any) {
	line := beginLine(now(), l, kind)
	rec.add(append(host.AppendObject(line, keysAndValues...), "}\n"...))
}

// report records one of the lab's reports.
func (l *life) report(kind string, keysAndValues ...any) {
	rec.add(append(l.beginReport(now(), kind, keysAndValues), "}\n"...))
}

// reportMessage records a call or a reply, with the fields that the page shows.
func (l *life) reportMessage(kind string, body host.Raw, keysAndValues ...any) {
	line := append(l.beginReport(now(), kind, keysAndValues), `,"body":`...)
	rec.add(append(append(line, body...), "}\n"...))
}

// reportEarly is for a state and all that it rests on. It goes into the life's gap, if there is one.
func (l *life) reportEarly(kind string, keysAndValues ...any) {
	l.endEarly(l.beginEarly(kind).With(keysAndValues...))
}

func (l *life) beginEarly(kind string) host.Object {
	if l.gap == nil {
		return l.openReport(now(), kind)
	}
	return l.openReport(l.gap.at, kind)
}

func (l *life) endEarly(report host.Object) {
	line := append(report, "}}}\n"...)
	if l.gap == nil {
		rec.add(line)
	} else {
		l.gap.inside = append(l.gap.inside, line...)
	}
}

// define records a line that others refer to, so it must come before all gaps.
func define(kind string, keysAndValues ...any) {
	at := now()
	if len(rec.gaps) > 0 {
		at = rec.gaps[0].at
	}
	rec.write(append(host.AppendObject(beginLine(at, nil, kind), keysAndValues...), "}\n"...))
}

func beginLine(nanoseconds int64, l *life, kind string) []byte {
	line := strconv.AppendInt(append(rec.spare[:0], `{"at":`...), nanoseconds/1000, 10)
	if l != nil {
		line = strconv.AppendInt(append(line, `,"life":`...), int64(l.id), 10)
	}
	return append(host.AppendText(append(line, ','), kind), ':')
}

func (l *life) beginReport(nanoseconds int64, kind string, keysAndValues []any) []byte {
	return append(l.openReport(nanoseconds, kind).With(keysAndValues...), "}}"...)
}

// openReport has a report's line up to its first field.
func (l *life) openReport(nanoseconds int64, kind string) host.Object {
	line := append(beginLine(nanoseconds, l, "report"), '{')
	return append(host.AppendText(line, kind), ":{"...)
}

func (r *recording) add(line []byte) {
	if len(r.gaps) == 0 {
		r.write(line)
	} else {
		last := r.gaps[len(r.gaps)-1]
		last.after = append(last.after, line...)
	}
	r.spare = line
}

func (r *recording) write(lines []byte) {
	if !r.isOn {
		return
	}
	limit := r.MaxBytes
	if r.keepsOnlyService {
		lines, limit = withoutRaft(lines), r.MaxBytesWithService
	}
	if r.written += len(lines); r.written <= limit {
		write(lines)
		return
	}
	why := "the recording reached its limit of " + strconv.Itoa(limit>>20) + " MB"
	if r.keepsOnlyService || len(r.tasks) == 0 || r.MaxBytesWithService <= limit {
		r.cut(why)
		return
	}
	// Raft's reports fill most of the file, and the service can still be explained without them.
	r.keepsOnlyService = true
	write(lines)
	write(append(host.AppendObject(beginLine(now(), nil, "cut"), "why", why, "keepsService", true), "}\n"...))
}

// withoutRaft leaves out prints, and the reports that do not concern the service.
func withoutRaft(lines []byte) (remaining []byte) {
	const longestHead = 60
	for _, line := range bytes.SplitAfter(lines, []byte("\n")) {
		has := func(kind string) bool { return bytes.Contains(line[:min(len(line), longestHead)], []byte(kind)) }
		if !has(`"print":`) && !has(`"report":`) || has(`"applied":`) || has(`"started":`) || has(`"boots":`) {
			remaining = append(remaining, line...)
		}
	}
	return remaining
}

// cut ends the recording early.
func (r *recording) cut(why string) {
	if r.isOn {
		r.isOn, r.gaps = false, nil
		emitLast(nil, "cut", "why", why)
	}
}

// emitLast records one of the few lines that also follow a cut.
func emitLast(l *life, kind string, keysAndValues ...any) {
	line := append(host.AppendObject(beginLine(now(), l, kind), keysAndValues...), "}\n"...)
	if len(rec.gaps) > 0 {
		rec.add(line)
	} else {
		write(line)
	}
}

func (l *life) openGap() {
	if l.gap == nil {
		l.gap = &gap{life: l, at: now(), isOpen: true}
		rec.gaps = append(rec.gaps, l.gap)
	}
}

func (l *life) closeGap() {
	if l.gap == nil {
		return
	}
	l.gap.isOpen, l.gap = false, nil
	for len(rec.gaps) > 0 && !rec.gaps[0].isOpen {
		first := rec.gaps[0]
		rec.gaps = slices.Delete(rec.gaps, 0, 1)
		rec.write(append(first.inside, first.after...))
	}
}
