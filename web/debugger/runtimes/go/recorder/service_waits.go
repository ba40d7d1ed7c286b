//go:build go1.21

package recorder

import (
	"reflect"
	"strings"
	"unsafe"

	"playground/names"
	"playground/observe"
)

// At a failure, this file records where the service waits, and what each server knows about its shards.

type serviceLocks struct {
	awaitedLock map[uint64]unsafe.Pointer
	lockHolder  map[unsafe.Pointer]lockHolder
	// Only the first line of such a place holds for every caller.
	placeOfLock map[uintptr]*place
}

type lockHolder struct {
	goroutine uint64
	takenAt   *place
}

func newServiceLocks() serviceLocks {
	return serviceLocks{map[uint64]unsafe.Pointer{}, map[unsafe.Pointer]lockHolder{}, map[uintptr]*place{}}
}

func (s *serviceLocks) noteLocked(use lockUse, where func() *place) {
	delete(s.awaitedLock, use.goroutine)
	if use.isRead || len(rec.tasks) == 0 {
		return
	}
	at, isKnown := s.placeOfLock[use.caller]
	if !isKnown {
		at = where()
		s.placeOfLock[use.caller] = at
	}
	s.lockHolder[use.mutex] = lockHolder{use.goroutine, at}
}

func reportServiceWaits() {
	if len(rec.tasks) == 0 {
		return
	}
	// The goroutines that matter, each with its task or an empty one.
	wanted := map[uint64]*task{}
	for _, holder := range rec.lockHolder {
		wanted[holder.goroutine] = &task{}
	}
	for _, l := range rec.living {
		wanted[l.service.applier] = &task{}
		l.compareStore(nil)
		l.compareFields(nil)
		emitService(l, "state", nil, "text", shardState(l.service.root), "tables", tableItems(l.service.root))
	}
	for _, t := range rec.tasks {
		if !t.isOver {
			wanted[t.goroutine] = t
		}
	}
	eachGoroutine(func(id, tag uint64, state string, waited int64, callers []uintptr) {
		t, l := wanted[id], lifeOfTag(tag)
		if t == nil {
			return
		}
		fields := []any{"goroutine", int(id), "operation", t.operation, "call", t.call, "state", state,
			"waited", int(waited / 1000), "isApplier", l != nil && l.service.applier == id}
		if holder := rec.lockHolder[rec.awaitedLock[id]]; holder.takenAt != nil {
			fields = append(fields, "holder", int(holder.goroutine), "takenAt", holder.takenAt.WithCallers())
		}
		emitService(l, "waits", placeOfCallers(callers), fields...)
	})
}

// shardState shows a server's flags, and the fields whose names speak of shards: "config.Num=5, shards.Status=[0 2 0]".
// No diagnosis depends on it.
func shardState(root reflect.Value) string {
	var fields []string
	values := map[string][]string{}
	var walk func(value reflect.Value, field, label string, depth int)
	walk = func(value reflect.Value, field, label string, depth int) {
		switch value = observe.Dereferenced(value); {
		case !value.IsValid() || depth > 4:
		case value.Kind() == reflect.Struct && isOwnState(value.Type()):
			for nth, name := range observe.FieldNames(value.Type()) {
				if !isServer(value.Field(nth)) {
					walk(value.Field(nth), field+"."+name, label, depth+1)
				}
			}
		case (value.Kind() == reflect.Slice || value.Kind() == reflect.Array) && value.Len() <= maxNumbers:
			for nth := 0; nth < value.Len(); nth++ {
				walk(value.Index(nth), field, "", depth+1)
			}
		case value.Kind() == reflect.Map && reflect.Zero(value.Type().Key()).CanInt():
			for shard := 0; shard < maxNumbers; shard++ {
				key := reflect.ValueOf(shard).Convert(value.Type().Key())
				walk(value.MapIndex(key), field, observe.TextOf(key)+":", depth+1)
			}
		case value.Kind() == reflect.Bool || observe.IsScalar(value) && names.IsAboutShards(field):
			if values[field] == nil {
				fields = append(fields, field)
			}
			values[field] = append(values[field], label+observe.TextOf(value))
		}
	}
	walk(root, "", "", 0)
	var shown []string
	for _, field := range fields {
		text := strings.Join(values[field], " ")
		if len(values[field]) > 1 {
			text = "[" + text + "]"
		}
		shown = append(shown, strings.TrimPrefix(field, ".")+"="+shortened(text))
	}
	return strings.Join(shown[:min(len(shown), 6)], ", ")
}
