package probe

import (
	"encoding/json"
	"reflect"
	"strconv"
	"time"
)

// A snapshot is a value as it was at one pass. Most are overwritten by the next pass, so a value that cannot change only
// becomes text at the end.
type snapshot struct {
	// held is nil for an int, which would otherwise need an allocation.
	held   any
	number int
}

type (
	finishedText string
	notRead      struct{}
)

func (s snapshot) MarshalJSON() ([]byte, error) {
	switch held := s.held.(type) {
	case nil:
		return json.Marshal(strconv.Itoa(s.number))
	case notRead:
		return json.Marshal(nil)
	case finishedText:
		return json.Marshal(held)
	}
	return json.Marshal(textOf(reflect.ValueOf(s.held)))
}

func snapshotOf(value any, readsAll bool) snapshot {
	kind := reflect.ValueOf(value).Kind()
	_, isTime := value.(time.Time)

	switch {
	case isTime || kind == reflect.String || reflect.Bool <= kind && kind <= reflect.Float64:
		return snapshot{held: value}
	case readsAll:
		return snapshot{held: finishedText(textOf(reflect.ValueOf(value)))}
	}
	return snapshot{held: notRead{}}
}

func operand[T any](value T) snapshot {
	if number, isInt := any(value).(int); isInt {
		return snapshot{number: number}
	}
	return snapshotOf(value, true)
}

var spareSnapshots []snapshot

// snapshots only reads structs, lists and maps for a site that is traced. The next call reuses the result.
func snapshots(site int, values []any) []snapshot {
	readsAll := ownRoutine().traces(site)

	spareSnapshots = spareSnapshots[:0]
	for _, one := range values {
		spareSnapshots = append(spareSnapshots, snapshotOf(one, readsAll))
	}
	return spareSnapshots
}
