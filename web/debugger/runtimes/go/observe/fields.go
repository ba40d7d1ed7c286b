//go:build go1.21

package observe

import (
	"reflect"
	"slices"
	"strings"
)

// How well a name fits a meaning.
const Possible, Usual = 1, 2

// FitOf says how well a name fits a meaning such as "term", or returns 0. The core has the one list of names for all
// languages, so whoever uses this package sets it. The name may have dots around it.
var FitOf func(meaning, name string) int

// A Field of the Raft, or of a struct in it. The zero Field stands for one that was not found.
type Field struct {
	Name string
	// The last part of its name between dots, as the instrumenter writes it after an assignment.
	Selector string
	// The same for each struct around it. An assignment to such a struct as a whole changes the field too.
	outerSelectors []string
	outerTypes     []reflect.Type
	path           []int
	kind           reflect.Type
	// Its value, if no pointer lies on the way to it. Otherwise it is found anew each time, since that pointer may change.
	fixed reflect.Value
	// The same for a field that is an int. Reading it by reflection takes ten times as long.
	word *int
}

func (f *Field) IsFound() bool { return f.path != nil }

// In returns the field's value, which is invalid if it has none now.
func (f *Field) In(root reflect.Value) reflect.Value {
	if f.path == nil || f.fixed.IsValid() {
		return f.fixed
	}
	for _, nth := range f.path {
		// An interface on the way may hold another type by now.
		if root = Dereferenced(root); root.Kind() != reflect.Struct || nth >= root.NumField() {
			return reflect.Value{}
		}
		root = root.Field(nth)
	}
	if root.Type() != f.kind {
		return reflect.Value{}
	}
	return root
}

func (f *Field) IntegerIn(root reflect.Value) int {
	if f.word != nil {
		return *f.word
	}
	if f.path == nil {
		return -1
	}
	return Integer(f.In(root))
}

// IsAmong says whether an assignment may have changed the field. Its selectors are ".term.votedFor.", or "*" for any.
func (f *Field) IsAmong(selectors string) bool {
	if f.path == nil {
		return false
	}
	if selectors == "*" || strings.Contains(selectors, f.Selector) {
		return true
	}
	for _, outer := range f.outerSelectors {
		if strings.Contains(selectors, outer) {
			return true
		}
	}
	return false
}

// hasName accepts a name that leaves out an embedded struct.
func (f *Field) hasName(name string) bool { return strings.HasSuffix("."+f.Name, "."+name) }

// FieldsOf lists the fields of a struct, and then those of the structs of the same package in it.
func FieldsOf(root reflect.Value) []Field {
	return fieldsOf(root, func(field Field, inner reflect.Type) bool {
		return len(field.path) < 3 && inner.PkgPath() == root.Type().PkgPath()
	})
}

// deepFieldsOf also looks into the solution's other packages, and to any depth.
func deepFieldsOf(root reflect.Value) []Field {
	return fieldsOf(root, func(field Field, inner reflect.Type) bool {
		return isOfSolution(inner.PkgPath(), root.Type().PkgPath()) && !slices.Contains(field.outerTypes, inner)
	})
}

// isOfSolution takes the import paths of a package and of the Raft's. A struct without a name has none.
func isOfSolution(other, raft string) bool {
	otherTop, _, _ := strings.Cut(other, "/")
	raftTop, _, _ := strings.Cut(raft, "/")
	return other == "" || otherTop == raftTop && !strings.HasSuffix(other, "/labrpc")
}

func fieldsOf(root reflect.Value, looksInto func(field Field, inner reflect.Type) bool) (all []Field) {
	for queue := []Field{{}}; len(queue) > 0; queue = queue[1:] {
		outer, value := queue[0], root
		if outer.path != nil {
			value = Dereferenced(outer.In(root))
		}
		for nth := 0; nth < value.NumField(); nth++ {
			name := value.Type().Field(nth).Name
			one := Field{
				Name:     strings.TrimPrefix(outer.Name+"."+name, "."),
				Selector: "." + name + ".",
				path:     append(slices.Clone(outer.path), nth),
				kind:     value.Field(nth).Type(),
			}
			if outer.path != nil {
				one.outerSelectors = append(slices.Clone(outer.outerSelectors), outer.Selector)
				one.outerTypes = append(slices.Clone(outer.outerTypes), value.Type())
			}
			if root.CanAddr() && (outer.path == nil || outer.fixed.Kind() == reflect.Struct) {
				if one.fixed = value.Field(nth); one.fixed.Kind() == reflect.Int {
					one.word = (*int)(one.fixed.Addr().UnsafePointer())
				}
			}
			all = append(all, one)
			inner := reflect.Indirect(value.Field(nth))
			// Only the log is looked for behind an interface. Others, such as a role's methods, come and go.
			if inner.Kind() == reflect.Interface && FitOf("log", name) >= Possible {
				inner = Dereferenced(inner)
			}
			if inner.Kind() == reflect.Struct && inner.Type() != root.Type() && inner.Type().Name() != "Persister" &&
				looksInto(one, inner.Type()) {
				queue = append(queue, one)
			}
		}
	}
	return all
}

// findNamed takes the shallowest field whose name has this fit, and among those the shortest name.
func findNamed(root reflect.Value, all []Field, meaning string, fit int, fits func(reflect.Value) bool) (best Field) {
	for _, one := range all {
		isBetter := best.path == nil || len(one.path) == len(best.path) && len(one.Selector) < len(best.Selector)
		if isBetter && fits(one.In(root)) && FitOf(meaning, one.Selector) == fit {
			best = one
		}
	}
	return best
}
