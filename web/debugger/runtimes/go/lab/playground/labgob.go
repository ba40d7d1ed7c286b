//go:build go1.21

package playground

import (
	"encoding"
	"encoding/gob"
	"fmt"
	"reflect"

	"playground/observe"
)

// The lab's RPCs go through labgob, which warns of two mistakes that gob itself lets pass. Older labs have no labgob, so
// this file makes the same checks. It prints labgob's words, since those are what students search for.

// hasLowerCase says for each type that was checked whether it has a lower-case field, at any depth.
var hasLowerCase = map[reflect.Type]bool{}

// encodesItself is true of time.Time, for example. Its lower-case fields do arrive.
func encodesItself(of reflect.Type) bool {
	pointer := reflect.PointerTo(of)
	return pointer.Implements(reflect.TypeOf((*gob.GobEncoder)(nil)).Elem()) ||
		pointer.Implements(reflect.TypeOf((*encoding.BinaryMarshaler)(nil)).Elem())
}

// warnOfLowerCase warns once of each field that gob leaves out, and returns whether the type has one.
func warnOfLowerCase(of reflect.Type) bool {
	has, isChecked := hasLowerCase[of]
	if isChecked || of == nil {
		return has
	}
	// A type may contain itself.
	hasLowerCase[of] = false
	switch of.Kind() {
	case reflect.Pointer, reflect.Slice, reflect.Array:
		has = warnOfLowerCase(of.Elem())
	case reflect.Map:
		inKey := warnOfLowerCase(of.Key())
		has = warnOfLowerCase(of.Elem()) || inKey
	case reflect.Struct:
		if encodesItself(of) {
			break
		}
		for nth := 0; nth < of.NumField(); nth++ {
			if field := of.Field(nth); field.IsExported() {
				has = warnOfLowerCase(field.Type) || has
			} else {
				fmt.Printf("labgob error: lower-case field %s of %s in RPC or persist/snapshot will break your Raft\n", field.Name, of.Name())
				has = true
			}
		}
	}
	hasLowerCase[of] = has
	return has
}

var hasReportedLoss bool

// checkSent reports the first message that loses a value, because the value is in a lower-case field.
func checkSent(message any, at int) {
	if !warnOfLowerCase(reflect.TypeOf(message)) || hasReportedLoss {
		return
	}
	if field := lostField(reflect.ValueOf(message), 0); field != "" {
		hasReportedLoss = true
		report("unsent", "field", field, "place", at)
	}
}

// lostField names a lower-case field that is not zero, such as "Entry.term". It is empty if there is none.
func lostField(value reflect.Value, depth int) string {
	if value = observe.Dereferenced(value); !value.IsValid() || depth > 4 || !hasLowerCase[value.Type()] {
		return ""
	}
	switch value.Kind() {
	case reflect.Slice, reflect.Array:
		if value.Len() > 0 {
			return lostField(value.Index(value.Len()-1), depth+1)
		}
	case reflect.Struct:
		for nth := 0; nth < value.NumField(); nth++ {
			field := value.Type().Field(nth)
			if !field.IsExported() && !value.Field(nth).IsZero() {
				return value.Type().Name() + "." + field.Name
			}
			if inner := lostField(value.Field(nth), depth+1); inner != "" {
				return inner
			}
		}
	}
	return ""
}

var hasWarnedOfReuse bool

// warnOfReuse warns once of a reply that already has values. Gob does not send a zero, so it would not overwrite them.
func warnOfReuse(reply any) {
	value := observe.Dereferenced(reflect.ValueOf(reply))
	if hasWarnedOfReuse || value.Kind() != reflect.Struct {
		return
	}
	for nth := 0; nth < value.NumField(); nth++ {
		field := value.Field(nth)
		if isPlain := field.Kind() == reflect.Bool || field.Kind() == reflect.String || observe.IsInteger(field); isPlain && !field.IsZero() {
			hasWarnedOfReuse = true
			fmt.Printf("labgob warning: Decoding into a non-default variable/field %s may not work\n", value.Type().Field(nth).Name)
			return
		}
	}
}
