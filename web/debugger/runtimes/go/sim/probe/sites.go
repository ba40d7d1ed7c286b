package probe

// What the student's statements and conditions call.

import (
	"cmp"
	"reflect"
)

// Wants guards the calls whose arguments take time to pass.
func Wants(site int) bool { return modes[site] != off && isInFilter() }

// Run comes before a statement.
func Run(site int) {
	if modes[site] != off {
		notePass(site, noOutcome)
	}
}

// Returns comes before a return statement, whose values are only known when its function ends.
func Returns(site, function int) {
	if modes[site] == off {
		return
	}

	notePass(site, noOutcome)
	if calls := ownRoutine().calls; len(calls) > 0 && calls[len(calls)-1].site == function {
		calls[len(calls)-1].returnSite = site
	}
}

// Values adds values to the running goroutine's last pass through a site.
func Values(site int, values ...any) { addValues(site, snapshots(site, values)) }

// Declared follows the declaration in the head of an if statement, where only an expression fits.
func Declared(site int, values ...any) bool {
	Values(site, values...)
	return true
}

// Ranges follows Run before a range loop, and takes what that iterates over.
func Ranges[T any](site int, items T) {
	if reflect.TypeFor[T]().Kind() != reflect.Map || reflect.ValueOf(items).Len() < 2 {
		return
	}
	if own := ownLife().replica.talliesOf(site)[noOutcome]; own != nil {
		own.IsUnordered = true
	}
}

// Iterates begins each iteration of a loop without a condition.
func Iterates(site int, values ...any) { notePass(site, isTrue, snapshots(site, values)...) }

// These functions replace the comparison operators, so that each side is still evaluated once.

func Less[T cmp.Ordered](site, parent int, a, b T) bool { return compared(site, parent, a < b, a, b) }
func LessOrEqual[T cmp.Ordered](site, parent int, a, b T) bool {
	return compared(site, parent, a <= b, a, b)
}
func Greater[T cmp.Ordered](site, parent int, a, b T) bool {
	return compared(site, parent, a > b, a, b)
}
func GreaterOrEqual[T cmp.Ordered](site, parent int, a, b T) bool {
	return compared(site, parent, a >= b, a, b)
}
func Equal[A, B any](site, parent int, a A, b B) bool {
	return compared(site, parent, areEqual(a, b), a, b)
}
func NotEqual[A, B any](site, parent int, a A, b B) bool {
	return compared(site, parent, !areEqual(a, b), a, b)
}

func compared[A, B any](site, parent int, result bool, a A, b B) bool {
	if Wants(site) {
		noteTest(parent, testPass{site, outcomeOf(result), [2]snapshot{operand(a), operand(b)}})
	}
	return result
}

// areEqual does what == does. The sides have different types if one is an interface, or if one was an untyped constant
// and has now got its default type.
func areEqual[A, B any](a A, b B) bool {
	if any(a) == any(b) {
		return true
	}
	if _, isSameType := any((*A)(nil)).(*B); isSameType {
		return false
	}
	if reflect.TypeFor[A]().Kind() == reflect.Interface || reflect.TypeFor[B]().Kind() == reflect.Interface {
		return false
	}
	return areEqualAfterConversion(reflect.ValueOf(a), reflect.ValueOf(b))
}

func areEqualAfterConversion(a, b reflect.Value) bool {
	switch {
	case a.CanInt() && b.CanInt():
		return a.Int() == b.Int()
	case a.Kind() == reflect.String:
		return a.String() == b.String()
	}

	// The constant takes the other side's type. The other way around, 0.5 would equal 0.
	isConstant := a.CanInt() || a.Kind() == reflect.Float64 && b.Kind() == reflect.Float32
	if isConstant || !b.CanConvert(a.Type()) {
		a, b = b, a
	}
	return a.Equal(b.Convert(a.Type()))
}
