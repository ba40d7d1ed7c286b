package simulated

import (
	"math"
	"runtime"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

func together(count int, work func()) {
	var group sync.WaitGroup
	for range count {
		group.Add(1)
		go func() {
			defer group.Done()
			work()
		}()
	}
	group.Wait()
}

type counter struct {
	sync.Mutex
	value int
}

func (c *counter) add(amount int) int {
	c.Lock()
	defer c.Unlock()
	c.value += amount
	return c.value
}

func TestLikeGoSyncMutex(t *testing.T) {
	var count counter
	together(100, func() { count.add(1) })
	expect(t, count.value, 100)
}

func TestLikeGoSyncTryLock(t *testing.T) {
	var mu sync.Mutex
	expect(t, []bool{mu.TryLock(), mu.TryLock()}, []bool{true, false})
}

func TestLikeGoSyncUnlockElsewhere(t *testing.T) {
	var mu sync.Mutex
	mu.Lock()
	go mu.Unlock()
	mu.Lock()
	expect(t, mu.TryLock(), false)
}

func TestLikeGoSyncReadersShare(t *testing.T) {
	var mu sync.RWMutex
	together(3, mu.RLock)
	expect(t, mu.TryLock(), false)
}

func TestLikeGoSyncWriterBlocksNewReaders(t *testing.T) {
	var mu sync.RWMutex
	mu.RLock()
	go mu.Lock()
	for mu.TryRLock() {
		mu.RUnlock()
	}
	expect(t, mu.TryRLock(), false)
}

func TestLikeGoSyncBroadcast(t *testing.T) {
	var arrived counter
	changed := sync.NewCond(&arrived)
	together(10, func() {
		arrived.Lock()
		defer arrived.Unlock()
		arrived.value++
		changed.Broadcast()
		for arrived.value < 10 {
			changed.Wait()
		}
	})
	expect(t, arrived.value, 10)
}

func TestLikeGoSyncOnce(t *testing.T) {
	var count counter
	together(10, sync.OnceFunc(func() { count.add(1) }))
	expect(t, count.value, 1)
}

func TestLikeGoSyncNegativeWaitGroup(t *testing.T) {
	expectPanic(t, new(sync.WaitGroup).Done)
}

func TestLikeGoSyncPool(t *testing.T) {
	pool := sync.Pool{New: func() any { return "new" }}
	pool.Put("old")
	runtime.GC()
	runtime.GC()
	expect(t, pool.Get(), "new")
}

func TestLikeGoSyncSpinLock(t *testing.T) {
	var isHeld atomic.Bool
	count := 0
	together(4, func() {
		for !isHeld.CompareAndSwap(false, true) {
		}
		runtime.Gosched()
		count++
		isHeld.Store(false)
	})
	expect(t, count, 4)
}

func TestLikeGoSyncPollUnderLock(t *testing.T) {
	var count counter
	time.AfterFunc(time.Millisecond, func() { count.add(1) })
	for range math.MaxInt32 {
		if count.add(0) == 1 {
			return
		}
	}
	t.Fatal("the timer never fired")
}

func TestLikeGoSyncChannelOrder(t *testing.T) {
	numbers := make(chan int, 3)
	go func() {
		for number := range 100 {
			numbers <- number
		}
	}()
	for number := range 100 {
		expect(t, <-numbers, number)
	}
}

func TestLikeGoSyncClosedChannel(t *testing.T) {
	numbers := make(chan int, 1)
	numbers <- 1
	close(numbers)
	expect(t, []int{<-numbers, <-numbers}, []int{1, 0})
	expectPanic(t, func() { numbers <- 2 })
}

func TestLikeGoSyncSelectIsFair(t *testing.T) {
	closed := make(chan bool)
	close(closed)
	expectVaries(t, func() any {
		select {
		case <-closed:
			return 1
		case <-closed:
			return 2
		}
	})
}

func TestLikeGoSyncMaxProcs(t *testing.T) {
	runtime.GOMAXPROCS(3)
	expect(t, runtime.GOMAXPROCS(0), 3)
}

func TestLikeGoSyncFinalizer(t *testing.T) {
	finalized := make(chan int, 1)
	runtime.SetFinalizer(&[100]int{7}, func(array *[100]int) { finalized <- array[0] })
	for len(finalized) == 0 {
		runtime.GC()
	}
	expect(t, <-finalized, 7)
}

func TestLikeGoSyncFinalizerThatSleeps(t *testing.T) {
	finalized := make(chan bool)
	runtime.SetFinalizer(new([100]int), func(*[100]int) {
		time.Sleep(time.Millisecond)
		close(finalized)
	})
	runtime.GC()
	<-finalized
}

func TestLikeGoSyncSpinInRangeLoop(t *testing.T) {
	var isDone atomic.Bool
	go isDone.Store(true)
	for range math.MaxInt32 {
		if isDone.Load() {
			return
		}
	}
	t.Fatal("the other goroutine never ran")
}
