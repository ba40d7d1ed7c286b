package simulated

import (
	"fmt"
	"hash/maphash"
	"maps"
	"math"
	"reflect"
	"slices"
	"sync"
	"testing"
)

func mapOf(size int) map[int]bool {
	set := map[int]bool{}
	for key := range size {
		set[key] = true
	}
	return set
}

func keysOf(set map[int]bool) (keys []int) {
	for key := range set {
		keys = append(keys, key)
	}
	return keys
}

func expectVaries(t *testing.T, draw func() any) {
	t.Helper()
	first := fmt.Sprint(draw())
	for range 1000 {
		if fmt.Sprint(draw()) != first {
			return
		}
	}
	t.Fatalf("always %s", first)
}

func TestLikeGoMapsSmallOnesDiffer(t *testing.T) {
	expectVaries(t, func() any { return keysOf(mapOf(2)) })
}

func TestLikeGoMapsLargeOnesDiffer(t *testing.T) {
	expectVaries(t, func() any { return keysOf(mapOf(2000))[0] })
}

func TestLikeGoMapsEachLoopDiffers(t *testing.T) {
	set := mapOf(5)
	expectVaries(t, func() any { return keysOf(set) })
}

func TestLikeGoMapsNeighborsDiffer(t *testing.T) {
	expectVaries(t, func() any {
		keys := keysOf(mapOf(50))
		return keys[(slices.Index(keys, 0)+1)%50]
	})
}

func TestLikeGoMapsIterator(t *testing.T) {
	set := mapOf(5)
	expectVaries(t, func() any { return slices.Collect(maps.Keys(set)) })
}

func TestLikeGoMapsReflection(t *testing.T) {
	set := reflect.ValueOf(mapOf(5))
	expectVaries(t, func() any { return set.MapKeys()[0].Int() })
}

func TestLikeGoMapsClone(t *testing.T) {
	set := mapOf(20)
	expectVaries(t, func() any { return keysOf(maps.Clone(set)) })
}

func TestLikeGoMapsSyncMapsDiffer(t *testing.T) {
	expectVaries(t, func() any {
		var set sync.Map
		for key := range 20 {
			set.Store(key, true)
		}
		for key := range set.Range {
			return key
		}
		return nil
	})
}

func TestLikeGoMapsAnyKeyComesFirst(t *testing.T) {
	set, firsts := mapOf(8), map[int]bool{}
	for range 1000 {
		firsts[keysOf(set)[0]] = true
	}
	expect(t, firsts, set)
}

func TestLikeGoMapsDeleteInLoop(t *testing.T) {
	set := mapOf(3000)
	for key := range set {
		delete(set, key)
	}
	expect(t, len(set), 0)
}

func TestLikeGoMapsPrintSorted(t *testing.T) {
	expect(t, fmt.Sprint(mapOf(3)), "map[0:true 1:true 2:true]")
}

func TestLikeGoMapsNaNKeys(t *testing.T) {
	set := map[float64]bool{}
	for range 2000 {
		set[math.NaN()] = true
	}
	expect(t, len(set), 2000)
}

func TestLikeGoMapsHashSeeds(t *testing.T) {
	expectVaries(t, func() any { return maphash.String(maphash.MakeSeed(), "key") })
}
