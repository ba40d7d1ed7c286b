// This test shows whether a seed and the virtual clock still decide a run with a new Go.
package simulation

import (
	"fmt"
	"math/rand"
	"runtime"
	"sync"
	"testing"
	"time"
)

func TestSelfCheck(t *testing.T) {
	start := time.Now()
	left, right := make(chan int, 32), make(chan int, 32)
	keys := map[int]bool{}
	var mutex sync.Mutex
	var group sync.WaitGroup
	for id := range 32 {
		group.Add(1)
		go func() {
			defer group.Done()
			time.Sleep(time.Duration(rand.Intn(3)) * time.Second)
			mutex.Lock()
			defer mutex.Unlock()
			keys[id] = true
			left <- id
			right <- -id
		}()
	}
	group.Wait()
	runtime.GC()
	for key := range keys {
		select {
		case id := <-left:
			fmt.Println(key, id)
		case id := <-right:
			fmt.Println(key, id)
		}
	}
	<-time.After(time.Minute)
	fmt.Println(time.Since(start))
}
