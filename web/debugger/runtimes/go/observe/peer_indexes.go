//go:build go1.21

package observe

import (
	"math"
	"reflect"
	"strings"
)

// A peerIndex is the leader's matchIndex or nextIndex: a slice or a map by peer, of numbers or of structs with such a field.
// Its name is enough, since it accuses nobody and only explains a bug.
type peerIndex struct {
	// meaning is "match" or "next".
	meaning string
	field   Field
	// The number of the field in each item, or -1 if the items are numbers.
	inner int
	// The names through which an assignment can change it.
	selectors []string
	values    []int
}

const noValue = math.MinInt

func findPeerIndexes(root reflect.Value, replicas int) (indexes []peerIndex) {
	all := FieldsOf(root)
	for _, meaning := range []string{"match", "next"} {
		for _, one := range all {
			inner, name := indexIn(one.kind, one.Selector, meaning)
			if name == "" {
				continue
			}
			found := peerIndex{meaning, one, inner, []string{name}, make([]int, replicas)}
			for _, part := range strings.Split(one.Name, ".") {
				found.selectors = append(found.selectors, "."+part+".")
			}
			for peer := range found.values {
				found.values[peer] = found.valueOf(root, peer)
			}
			indexes = append(indexes, found)
			break
		}
	}
	return indexes
}

// indexIn returns where a collection has this meaning's numbers, and their selector. That is empty if it has none.
func indexIn(collection reflect.Type, selector, meaning string) (inner int, name string) {
	kind := collection.Kind()
	if kind != reflect.Slice && (kind != reflect.Map || !reflect.Zero(collection.Key()).CanInt()) {
		return -1, ""
	}
	fits := func(of reflect.Type, name string) bool {
		return IsInteger(reflect.Zero(of)) && of.PkgPath() != "time" && FitOf(meaning, name) == Usual
	}
	item := collection.Elem()
	if fits(item, strings.Trim(selector, ".")) {
		return -1, selector
	}
	if item.Kind() == reflect.Pointer {
		item = item.Elem()
	}
	for nth := 0; item.Kind() == reflect.Struct && nth < item.NumField(); nth++ {
		if one := item.Field(nth); fits(one.Type, one.Name) {
			return nth, "." + one.Name + "."
		}
	}
	return -1, ""
}

func (p *peerIndex) valueOf(root reflect.Value, peer int) int {
	var item reflect.Value
	if all := p.field.In(root); all.Kind() == reflect.Map {
		item = all.MapIndex(reflect.ValueOf(peer).Convert(all.Type().Key()))
	} else if all.IsValid() && peer < all.Len() {
		item = all.Index(peer)
	}
	if item = Dereferenced(item); !item.IsValid() {
		return noValue
	}
	if p.inner >= 0 {
		item = item.Field(p.inner)
	}
	return Integer(item)
}

// isAmong says whether an assignment may have changed the index. See Field.IsAmong.
func (p *peerIndex) isAmong(selectors string) bool {
	for _, selector := range p.selectors {
		if strings.Contains(selectors, selector) {
			return true
		}
	}
	return selectors == "*"
}

// refresh reads a peer's value, and says whether that is new.
func (p *peerIndex) refresh(root reflect.Value, peer int) (value int, isNew bool) {
	value = p.valueOf(root, peer)
	isNew = value != p.values[peer] && value != noValue
	p.values[peer] = value
	return value, isNew
}
