package simulated

import (
	"math"
	"math/rand"
	"runtime"
	"testing"
	"time"
)

// expectMoves allows for coarse clocks. A range loop itself takes no virtual time.
func expectMoves[T comparable](t *testing.T, read func() T) {
	t.Helper()
	first := read()
	for range 10_000_000 {
		if read() != first {
			return
		}
	}
	t.Fatalf("always %v", first)
}

func expectWaits(t *testing.T, wait func(time.Duration)) {
	t.Helper()
	for _, duration := range []time.Duration{1, time.Microsecond, time.Millisecond} {
		start := time.Now()
		wait(duration)
		if took := time.Since(start); took < duration {
			t.Fatalf("waited %v of %v", took, duration)
		}
	}
}

func TestLikeGoTimeAsFunctionValue(t *testing.T) {
	expectMoves(t, time.Now)
}

func TestLikeGoTimeInUTC(t *testing.T) {
	expectMoves(t, func() int64 { return time.Now().UTC().UnixNano() })
}

func TestLikeGoTimeInMilliseconds(t *testing.T) {
	expectMoves(t, func() int64 { return time.Now().UnixMilli() })
}

func TestLikeGoTimeAsText(t *testing.T) {
	expectMoves(t, func() string { return time.Now().Format(time.RFC3339Nano) })
}

func TestLikeGoTimeSince(t *testing.T) {
	start := time.Now()
	expectMoves(t, func() time.Duration { return time.Since(start) })
}

func TestLikeGoTimeUntil(t *testing.T) {
	end := time.Now().Add(time.Hour)
	expectMoves(t, func() time.Duration { return time.Until(end) })
}

func TestLikeGoTimeAsSeed(t *testing.T) {
	expectMoves(t, func() int64 { return rand.NewSource(int64(time.Now().Nanosecond())).Int63() })
}

func TestLikeGoTimeNeverGoesBack(t *testing.T) {
	for range 1000 {
		before := time.Now()
		runtime.Gosched()
		expect(t, time.Now().Before(before), false)
	}
}

func TestLikeGoTimeSleep(t *testing.T) {
	expectWaits(t, time.Sleep)
}

func TestLikeGoTimeAfter(t *testing.T) {
	expectWaits(t, func(d time.Duration) { <-time.After(d) })
}

func TestLikeGoTimeAfterFunc(t *testing.T) {
	fired := make(chan bool)
	expectWaits(t, func(d time.Duration) {
		time.AfterFunc(d, func() { fired <- true })
		<-fired
	})
}

func TestLikeGoTimeTicker(t *testing.T) {
	ticker := time.NewTicker(time.Hour)
	expectWaits(t, func(d time.Duration) {
		ticker.Reset(d)
		<-ticker.C
	})
}

func TestLikeGoTimeReset(t *testing.T) {
	timer := time.NewTimer(time.Hour)
	expect(t, timer.Reset(-1), true)
	<-timer.C
	expect(t, timer.Stop(), false)
}

func TestLikeGoTimeResetDropsOldValue(t *testing.T) {
	timer := time.NewTimer(1)
	time.Sleep(time.Millisecond)
	timer.Reset(time.Hour)
	expect(t, isReady(timer.C), false)
}

func TestLikeGoTimeStop(t *testing.T) {
	timer := time.NewTimer(time.Millisecond)
	timer.Stop()
	time.Sleep(2 * time.Millisecond)
	expect(t, isReady(timer.C), false)
}

func TestLikeGoTimeLongestTimer(t *testing.T) {
	never := time.After(math.MaxInt64)
	time.Sleep(time.Millisecond)
	expect(t, isReady(never), false)
}

func TestLikeGoTimePolledTimer(t *testing.T) {
	expectWaits(t, func(d time.Duration) {
		for fired := time.After(d); !isReady(fired); {
		}
	})
}

func TestLikeGoTimeTickerNeedsPeriod(t *testing.T) {
	expectPanic(t, func() { time.NewTicker(0) })
}
