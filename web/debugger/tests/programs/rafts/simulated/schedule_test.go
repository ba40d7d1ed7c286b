package simulated

import (
	crand "crypto/rand"
	"fmt"
	"math/rand"
	"os"
	"runtime"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

var garbage []byte

// TestPrintsEverythingRandom prints all that a seed decides. It allocates enough for several collections.
func TestPrintsEverythingRandom(t *testing.T) {
	runtime.GOMAXPROCS(4)
	shared := &tally{counts: map[int]int{}}
	var order []int
	var workers sync.WaitGroup
	left, right := make(chan int, 100), make(chan int, 100)
	for worker := range 5 {
		workers.Add(1)
		go func() {
			defer workers.Done()
			for range 20 {
				DPrintf("%v at %v, %d", shared, time.Now(), make([]byte, 1<<20)[0])
				shared.mu.Lock()
				garbage = make([]byte, 200<<10)
				shared.counts[rand.Intn(30)]++
				order = append(order, worker)
				shared.mu.Unlock()
				left <- 0
				right <- 1
				time.Sleep(time.Millisecond)
			}
		}()
	}
	workers.Wait()
	for range 20 {
		select {
		case side := <-left:
			order = append(order, side)
		case side := <-right:
			order = append(order, side)
		}
	}
	DPrintf("%v at %v", shared.counts, time.Now())
	for key := range shared.counts {
		order = append(order, key)
	}
	fmt.Println(order, crand.Text(), time.Now().UnixNano())
}

func TestSleepsForMinutes(t *testing.T) { time.Sleep(5 * time.Minute) }

func TestEqualTimersDrift(t *testing.T) {
	woken := make(chan time.Time)
	for range 2 {
		go func() {
			for range 100 {
				time.Sleep(300 * time.Millisecond)
			}
			woken <- time.Now()
		}()
	}
	if first, second := <-woken, <-woken; second.Sub(first) < 100*time.Microsecond {
		t.Fatalf("the two woke up only %v apart", second.Sub(first))
	}
}

func TestClockSeedsDiffer(t *testing.T) {
	if first, second := time.Now().UnixNano(), time.Now().UnixNano(); first == second {
		t.Fatal("two seeds from the clock are equal")
	}
}

func TestLikeGoPolling(t *testing.T) {
	var isSet atomic.Bool
	time.AfterFunc(20*time.Millisecond, func() { isSet.Store(true) })
	for !isSet.Load() {
	}
	for start := time.Now(); time.Since(start) < 20*time.Millisecond; {
	}
}

func TestComputingIsCheap(t *testing.T) {
	start, left := time.Now(), 5_000_000
	for left > 0 {
		left--
	}
	if took := time.Since(start); took > 50*time.Millisecond {
		t.Fatalf("counting took %v", took)
	}
}

func TestWritesFiles(t *testing.T) {
	const path = "testdata/greeting.txt"
	if entries := must(os.ReadDir("testdata")); len(entries) != 2 {
		t.Fatalf("testdata has %v", entries)
	}
	file := must(os.OpenFile(path, os.O_WRONLY|os.O_APPEND, 0))
	must(file.WriteString("and more"))
	file.Close()
	if text := string(must(os.ReadFile(path))); text != "from the original folder\nand more" {
		t.Fatalf("the file has %q", text)
	}
	must(0, os.WriteFile("../visualization.html", nil, 0o666))
}

func TestParallelSubtests(t *testing.T) {
	meeting := make(chan bool)
	t.Run("sender", func(t *testing.T) {
		t.Parallel()
		meeting <- true
	})
	t.Run("receiver", func(t *testing.T) {
		t.Parallel()
		<-meeting
	})
}

func TestLockedLoopsAreCheap(t *testing.T) {
	var count counter
	start := time.Now()
	for i := 0; i < 500_000; i++ {
		count.add(1)
	}
	for count.add(-1) > 0 {
	}
	if took := time.Since(start); took > 100*time.Millisecond {
		t.Fatalf("counting took %v", took)
	}
}

func TestFailsWithFiles(t *testing.T) {
	must(os.ReadDir(state))
	check(os.WriteFile(state+"/vote", []byte("2"), 0o666))
	check(os.WriteFile(os.TempDir()+"/history.html", nil, 0o666))
	t.Fail()
}
