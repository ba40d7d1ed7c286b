// Package raft stands for a student's code. Unless a comment names a bug, a function is correct.
package raft

import (
	"log"
	"sync"
	"time"
)

// Compute closes its result after 10 ms, or later if we pause it.
func Compute() chan bool {
	done := make(chan bool)
	go func() {
		var mu sync.Mutex
		for range 10 {
			mu.Lock()
			time.Sleep(time.Millisecond)
			mu.Unlock()
		}
		close(done)
	}()
	return done
}

func ComputeWithin(timeout time.Duration, results chan bool) {
	select {
	case <-Compute():
		close(results)
	case <-time.After(timeout):
	}
}

func Tick() {
	for range time.Tick(time.Second) {
	}
}

// AwaitSignal loses the wake-up if the signal comes first.
func AwaitSignal() {
	cond := sync.NewCond(new(sync.Mutex))
	go func() {
		time.Sleep(10 * time.Millisecond)
		cond.Signal()
	}()

	cond.L.Lock()
	cond.Wait()
	cond.L.Unlock()
}

// LockBoth deadlocks if two calls with opposite orders overlap.
func LockBoth(first, second *sync.Mutex) {
	first.Lock()
	defer first.Unlock()
	second.Lock()
	defer second.Unlock()
}

type Store struct {
	mu       sync.Mutex
	isClosed bool
}

// Check forgets to unlock a closed store.
func (s *Store) Check() {
	s.mu.Lock()
	if s.isClosed {
		return
	}
	s.mu.Unlock()
}

func (s *Store) Close() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.isClosed = true
}

func Watchdog() {
	time.Sleep(10 * time.Second)
	log.Fatal("giving up")
}

// Apply relies on sleeps to keep its messages in order.
func Apply(applyCh chan int) {
	for index := 1; index <= 5; index++ {
		go func() { applyCh <- index }()
		time.Sleep(10 * time.Millisecond)
	}
}
