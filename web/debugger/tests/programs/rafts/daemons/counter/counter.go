// Package counter is a server that reports its name each second.
package counter

import (
	"sync"
	"time"

	tester "6.5840/tester1"
)

// Each real process has its own mutex, so a server may be killed while it holds this one.
var mu sync.Mutex

var lastName string

func Serve(name string) {
	lastName = name
	var report func()
	report = func() {
		mu.Lock()
		tester.Annotate(name)
		time.Sleep(100 * time.Millisecond)
		mu.Unlock()
		time.AfterFunc(time.Second, report)
	}
	report()
	time.Sleep(time.Hour)
}
