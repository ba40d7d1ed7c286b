package simulated

import (
	"context"
	"log"
	"os"
	"testing"
	"time"
)

func announce(t *testing.T) {
	t.Helper()
	t.Log("starting three servers")
}

// The tests named TestLikeGoFails... must be reported with the message "no leader".

func TestLikeGoFailsAfterLog(t *testing.T) {
	announce(t)
	t.Fatal("no leader")
}

func TestLikeGoFailsTwice(t *testing.T) {
	t.Errorf("no %s", "leader")
	t.Fatal("no agreement")
}

func TestLikeGoFailsThroughValue(t *testing.T) {
	report := t.Fatalf
	announce(t)
	report("[INFO] no leader")
}

func TestLikeGoFailsInSubtest(t *testing.T) {
	t.Run("good", announce)
	t.Run("bad", func(t *testing.T) {
		t.Parallel()
		t.Error("no leader")
	})
}

func TestLikeGoFailsInCleanup(t *testing.T) {
	t.Cleanup(func() { t.Error("no leader") })
	announce(t)
}

func TestLikeGoFailsInGoroutine(t *testing.T) {
	together(1, func() { t.Error("no leader") })
}

func TestLikeGoFailsBeforeSkip(t *testing.T) {
	t.Error("no leader")
	t.Skip("never mind")
}

func TestLikeGoFailsByPanic(t *testing.T) {
	announce(t)
	go func() { panic("no leader") }()
	select {}
}

func TestLikeGoFailsByExit(t *testing.T) {
	announce(t)
	log.Fatal("no leader")
}

func TestLikeGoTestingSkip(t *testing.T) {
	t.SkipNow()
}

func TestLikeGoTestingDeadline(t *testing.T) {
	deadline, isSet := t.Deadline()
	expect(t, isSet && time.Until(deadline) > 0, true)
}

func TestLikeGoTestingIsNotShort(t *testing.T) {
	expect(t, testing.Short(), false)
}

func TestLikeGoTestingCleanupOrder(t *testing.T) {
	var order []int
	t.Run("inner", func(t *testing.T) {
		for nth := range 3 {
			t.Cleanup(func() { order = append(order, nth) })
		}
	})
	expect(t, order, []int{2, 1, 0})
}

func TestLikeGoTestingContext(t *testing.T) {
	t.Cleanup(func() { expectError(t, t.Context().Err(), context.Canceled) })
}

func TestLikeGoTestingTempDir(t *testing.T) {
	var folder string
	t.Run("inner", func(t *testing.T) { folder = t.TempDir() })
	expectMissing(t, folder)
}

func TestLikeGoTestingSetenv(t *testing.T) {
	t.Run("inner", func(t *testing.T) { t.Setenv("LIKE_GO", "1") })
	expect(t, os.Getenv("LIKE_GO"), "")
}

func TestLikeGoTestingAllocations(t *testing.T) {
	var count counter
	expect(t, testing.AllocsPerRun(100, func() { count.add(time.Now().Second()) }), 0)
}

func TestLikeGoFailsAfterMock(t *testing.T) {
	new(testing.T).Error("expected")
	announce(t)
	t.Fatal("no leader")
}
