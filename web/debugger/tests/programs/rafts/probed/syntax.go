// Package probed has the syntax that the sites of `show` could break. Its test sleeps for a time that depends on every
// result, so a changed result changes the trace hash.
package probed

import (
	"errors"
	"sync/atomic"
	"time"
)

type (
	role uint8
	code string
	flag bool
	op   struct{ Key string }
	node struct{ next *node }
)

const leader, done = 2, "done"

var (
	results []interface{}
	calls   int
)

func note(values ...interface{}) { results = append(results, values...) }

func next() int { calls++; return calls }

// A reader that called this method would change the results.
func (op) String() string { next(); return "op" }

func comparisons(r role, c code, f flag, command interface{}, _ int) {
	same := r == leader && c != done || command == (op{"x"})
	typed := command == 5
	half, tenth := 0.5, float32(0.1)
	numbers := half != 0 && 0.1 == tenth && 'a' == "a"[0] && uint64(r) < 1<<63
	note(same, typed, numbers, errors.New("") != nil)

	if n := next(); f {
		note(n)
	} else if calls++; !(next() > 100 && // a comment
		r == 0) {
		note("negated")
	}
}

func assignments() {
	list, i := []int{1}, 0
	i, list[i] = i+1, 7
	list[list[0]-7] = 9
	list[next()*0]++

	ring := &node{}
	ring.next = ring
	ring, ring.next = nil, nil

	var state struct {
		count int32
		timer *time.Timer
	}
	atomic.AddInt32(&state.count, 1)
	state.timer = time.NewTimer(time.Hour)
	state.timer.Reset(2 * time.Second)
	for state.count = 0; state.count < 2; state.count++ {
	}
	note(list, i, state.count)
}

func jumps(values ...interface{}) (sum int) {
	defer func() {
		if fault := recover(); fault != nil {
			sum++
		}
	}()

outer:
	for _, value := range values {
		switch value := value.(type) {
		case int:
			sum += value
			continue outer
		}
		switch next(); {
		case sum > 1, sum < 0:
			fallthrough
		default:
			break outer
		}
	}

again:
	if sum++; sum < 9 {
		goto again
	}
	panic("recovered")
}

func channels() (int, bool) {
	queue := make(chan int, 3)
	var readers []func() int
	for key := range map[int]bool{1: true, 2: true, 3: true} {
		// Before Go 1.22, these closures share one variable.
		readers = append(readers, func() int { return key })
	}
	queue <- next() + readers[0]()

	for {
		select {
		case got, isOpen := <-queue:
			return got, isOpen
		case <-time.After(time.Second):
		}
	}
}

func all() []interface{} {
	comparisons(leader, done, false, op{"x"}, 0)
	comparisons(0, "", true, int64(5), 0)
	assignments()
	note(jumps(3, "text"))
	note(channels())
	return append(results, calls)
}

func first(items []int) int {
	defer func() { _ = recover() }()
	return at(items, 0)
}

func at(items []int, index int) int {
	return items[index]
}
