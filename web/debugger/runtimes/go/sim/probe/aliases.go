package probe

// `show VARIABLE`: finds the writes that reach a field under another name, such as a parameter or a receiver.

import (
	"reflect"
	"runtime"
	"strings"
)

// noteIndirectWrite takes the variable with which the statement's target begins.
func (l *life) noteIndirectWrite(site int, base any, written []any) {
	mode := modes[site]
	if mode == traced || !isInFilter() {
		return
	}

	name := watch.Variable[strings.LastIndexByte(watch.Variable, '.')+1:]
	for _, one := range l.variables {
		if one.name != name || !reaches(reflect.ValueOf(base), one.value) {
			continue
		}

		modes[site] = traced
		values := snapshots(site, written)
		if r := ownRoutine(); mode == counted {
			r.keep(pass{Site: site, Outcome: noOutcome, When: r.when(), Values: values})
		} else {
			notePass(site, noOutcome, values...)
		}
		modes[site] = mode
		return
	}
}

// reaches says whether a map, a slice or a pointer refers to the field, or to one of its items.
func reaches(base, field reflect.Value) bool {
	if kind := base.Kind(); kind != reflect.Map && kind != reflect.Slice && kind != reflect.Pointer {
		return false
	}
	if refersTo(base, field) {
		return true
	}

	kind := field.Kind()
	if kind != reflect.Map && kind != reflect.Slice && kind != reflect.Array {
		return false
	}
	if item := field.Type().Elem(); item != base.Type() && item != base.Type().Elem() {
		return false
	}

	runtime.SimBeginQuiet()
	defer runtime.SimEndQuiet()
	for _, item := range field.Seq2() {
		if refersTo(base, item) {
			return true
		}
	}
	return false
}

func refersTo(base, value reflect.Value) bool {
	if value.Kind() == reflect.Interface && !value.IsNil() {
		value = value.Elem()
	}
	if value.Type() == base.Type() {
		return value.UnsafePointer() == base.UnsafePointer()
	}
	return value.CanAddr() && value.Type() == base.Type().Elem() && value.Addr().UnsafePointer() == base.UnsafePointer()
}
