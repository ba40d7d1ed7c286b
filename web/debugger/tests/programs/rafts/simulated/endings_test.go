package simulated

import (
	"fmt"
	"net"
	"os"
	"os/exec"
	"strings"
	"sync"
	"testing"
	"time"
)

func TestFails(t *testing.T)  { t.Error("on purpose") }
func TestSkips(t *testing.T)  { t.Skip() }
func TestPanics(t *testing.T) { panic("on purpose") }

func TestUnlocksTwice(t *testing.T) { new(sync.Mutex).Unlock() }

func TestDeadlocks(t *testing.T) {
	var mu sync.Mutex
	mu.Lock()
	mu.Lock() // deadlocks here
}

func TestWaitsForever(t *testing.T) {
	go func() {
		for range time.Tick(time.Second) {
		}
	}()
	<-make(chan bool) // waits here
}

func TestLoopsForever(t *testing.T) {
	for { // loops here
	}
}

func TestComputesForever(t *testing.T) {
	for number := 1; number != 0; number |= 1 { // computes here
	}
}

func TestKeepsMemory(t *testing.T) {
	var kept [][]byte
	for range 1000 {
		kept = append(kept, make([]byte, 1<<20)) // allocates here
	}
	t.Log(len(kept))
}

func TestPrintsForever(t *testing.T) {
	for line := strings.Repeat("x", 1000); ; {
		fmt.Println(line)
	}
}

func TestStartsProgram(t *testing.T) { exec.Command(os.Args[0], "-test.list=none").Run() }

func TestOutlivesFailedMock(t *testing.T) {
	new(testing.T).Fail()
	time.Sleep(time.Minute)
}

func TestListensOnUDP(t *testing.T) { net.ListenPacket("udp", "127.0.0.1:0") }

// TestDialsPort is given the port of a real server, which it must not reach.
func TestDialsPort(t *testing.T) {
	if _, err := net.Dial("tcp", "127.0.0.1:"+os.Getenv("REAL_PORT")); err == nil {
		t.Fatal("the real server has answered")
	}
}
