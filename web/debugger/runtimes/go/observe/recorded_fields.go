//go:build go1.21

package observe

import (
	"reflect"
	"strconv"
	"strings"
	"time"

	"playground/host"
)

// The fields are only compared when a lock is released, and by any goroutine. So a recording takes the line of a change
// from the assignment that made it, and gives no line if it has not seen one.

// A fieldWrite is the last assignment that changed a field.
type fieldWrite struct {
	shownField
	at *SourceLocation
}

// A timeWrite is the same for a time.Time.
type timeWrite struct {
	Field
	written, reported time.Time
	at                *SourceLocation
}

func (p *RecordedPeer[C]) watchWrites() {
	for _, one := range p.Shown.fields {
		write := fieldWrite{shownField: one}
		p.Shown.refresh(&write.shownField)
		p.fieldWrites = append(p.fieldWrites, write)
	}

	for _, one := range p.timeFields {
		if one.kind == reflect.TypeOf(time.Time{}) {
			p.timeWrites = append(p.timeWrites, timeWrite{Field: one})
		}
	}
}

func (p *RecordedPeer[C]) timeIn(field *Field) time.Time {
	if value := field.In(p.Root); value.CanAddr() {
		return *(*time.Time)(value.Addr().UnsafePointer())
	}
	return time.Time{}
}

func (p *RecordedPeer[C]) noteWrites(selectors string, breaks int) {
	for nth := range p.fieldWrites {
		one := &p.fieldWrites[nth]
		if strings.Contains(selectors, one.Selector) && p.Shown.refresh(&one.shownField) {
			one.at = p.driver.PlaceAbove(breaks)
		}
	}

	for nth := range p.timeWrites {
		if one := &p.timeWrites[nth]; strings.Contains(selectors, one.Selector) {
			one.written, one.at = p.timeIn(&one.Field), p.driver.PlaceAbove(breaks)
		}
	}
}

// PlacesOf takes the result of Shown.Changes, and lists the name and the place of each field in it whose line is known.
func (p *RecordedPeer[C]) PlacesOf(changes host.Raw) host.Raw {
	places := host.NewObject()
	for nth := range p.fieldWrites {
		one := &p.fieldWrites[nth]
		hasChangedSince := p.Shown.refresh(&one.shownField)
		if one.at != nil && !hasChangedSince && strings.Contains(string(changes), one.Name) {
			places = places.With(one.Name, p.Number(one.at))
		}
		one.at = nil
	}
	return host.Raw(places.Closed())
}

// EachChangedTime visits the times that have changed since the last call. The text counts from the start of the run.
func (p *RecordedPeer[C]) EachChangedTime(start time.Time, visit func(name, text string, at *SourceLocation)) {
	for nth := range p.timeWrites {
		one := &p.timeWrites[nth]
		value := p.timeIn(&one.Field)
		if value == one.reported {
			continue
		}
		if one.reported = value; value != one.written {
			one.at = nil
		}

		text := "zero time"
		if !value.IsZero() {
			text = strconv.FormatFloat(value.Sub(start).Seconds(), 'f', 3, 64) + " s"
		}
		visit(one.Name, text, one.at)
	}
}
