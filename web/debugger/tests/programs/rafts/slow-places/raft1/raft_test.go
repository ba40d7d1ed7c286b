package raft

import (
	"sync"
	"testing"
	"time"
)

const deadline = 30 * time.Millisecond

func TestHangAfterTimer(t *testing.T) {
	select {
	case <-Compute():
	case <-time.After(deadline):
		select {}
	}
}

func TestHangAfterSleep(t *testing.T) {
	done, results := Compute(), make(chan bool)
	time.Sleep(deadline)

	select {
	case <-done:
		close(results)
	default:
	}
	<-results
}

func TestHangAfterTimeoutInCall(t *testing.T) {
	results := make(chan bool)
	ComputeWithin(deadline, results)
	<-results
}

// With a ticker, the hang ends in a timeout and not in a deadlock.
func TestHangBesideTicker(t *testing.T) {
	go Tick()
	TestHangAfterTimer(t)
}

func TestHangOnLostWakeUp(t *testing.T) {
	// This sleep ends before the first pause.
	time.Sleep(deadline)
	AwaitSignal()
}

func TestHangOnLockOrder(t *testing.T) {
	var one, other sync.Mutex
	for range 20 {
		go LockBoth(&one, &other)
		time.Sleep(10 * time.Millisecond)
		LockBoth(&other, &one)
	}
}

func TestHangOnLockLeftBehind(t *testing.T) {
	for range 20 {
		store := new(Store)
		go store.Check()
		time.Sleep(10 * time.Millisecond)
		store.Close()
		time.Sleep(100 * time.Millisecond)
		store.Close()
	}
}

func applyAfter(change func(*rfsrv)) {
	server, applyCh := new(rfsrv), make(chan int)
	go server.applier(applyCh)
	time.Sleep(time.Millisecond)

	change(server)
	Apply(applyCh)
}

func TestApplyOfKilledPeer(t *testing.T) { applyAfter((*rfsrv).Kill) }

func TestApplyOfRunningPeer(t *testing.T) { applyAfter(func(*rfsrv) {}) }

func TestWatchdog(t *testing.T) {
	go Watchdog()

	store := new(Store)
	store.Close()
	go store.Check()
	time.Sleep(time.Second)
	store.Close()
}
