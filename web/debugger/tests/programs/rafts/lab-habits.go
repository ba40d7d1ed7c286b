// What Rafts do beside Raft: debug set-up, polling, and loops that never end. ../go-runtime.test.ts finds lines by their comments.
package raft

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log"
	"net"
	"os"
	ossignal "os/signal"
	"path/filepath"
	"time"

	"lab/labrpc"
)

func must[T any](value T, err error) T {
	check(err, nil)
	return value
}

func check(err, want error) {
	if !errors.Is(err, want) {
		log.Panicf("%v instead of %v", err, want)
	}
}

func same(got any, want string) {
	if fmt.Sprint(got) != want {
		log.Panicf("%v instead of %v", got, want)
	}
}

func errorOf[T any](_ T, err error) error { return err }

func useFiles() {
	check(errorOf(os.Stat("raft.log")), fs.ErrNotExist)
	check(errorOf(os.Open("raft.log")), fs.ErrNotExist)
	check(errorOf(os.ReadDir("logs")), fs.ErrNotExist)
	check(os.Remove("raft.log"), fs.ErrNotExist)
	check(os.Rename("raft.log", "old.log"), fs.ErrNotExist)
	check(os.RemoveAll("logs"), nil)
	check(os.MkdirAll("logs/a/b", 0o755), nil)
	check(os.Mkdir("logs", 0o755), fs.ErrExist)
	check(os.WriteFile("logs/a/日志", []byte("one"), 0o644), nil)
	file := must(os.OpenFile(filepath.Join(must(os.Getwd()), "logs/a/日志"), os.O_RDWR|os.O_APPEND, 0))
	must(file.WriteString(" two"))
	must(file.Seek(2, io.SeekStart))
	same(string(must(io.ReadAll(file))), "e two")
	check(errors.Join(file.Sync(), file.Truncate(5), file.Close(), os.Rename("logs/a", "logs/c")), nil)
	same(must(os.ReadDir("logs/c")), "[d b/ - 日志]")
	same(string(must(os.ReadFile("../logs/c/日志"))), "one t")
	same(os.Remove("logs") != nil, "true")
	check(os.RemoveAll("logs"), nil)
	check(errorOf(os.Stat("logs/c")), fs.ErrNotExist)
	// The Raft's real folder may have this one.
	big := must(os.Create("debug/big.log"))
	for range 20 {
		must(big.Write(make([]byte, 1<<19)))
	}
	same(must(big.Stat()).Size(), "10485760")
	check(os.Remove(must(os.CreateTemp(must(os.MkdirTemp("", "raft")), "*.log")).Name()), nil)
	same(must(os.Stat(os.TempDir())).IsDir(), "true")
	must(os.Stdout.Stat())
	must(os.Hostname())
}

var kept [][]byte

func again() {
	go again() // starts itself
}

func setUp(rf *Raft) {
	switch variant() {
	case "debug set-up":
		useFiles()
		same(time.Unix(0, 0).In(must(time.LoadLocation("Asia/Tokyo"))).Hour(), "9")
		signals := make(chan os.Signal, 1)
		ossignal.Notify(signals, os.Interrupt)
		ossignal.Stop(signals)
		ossignal.Notify(signals, os.Interrupt)
		go must(net.Listen("tcp", "127.0.0.1:6060")).Accept()
	case "polls for ever":
		go func() {
			for { // polls for ever
				rf.do(func() { _ = time.Since(rf.deadline) })
			}
		}()
	case "prints":
		for { // prints
			fmt.Println("waiting", rf.me)
		}
	case "logs":
		for { // logs
			log.Println("waiting", rf.me)
		}
	case "saves":
		for { // saves
			rf.persist()
		}
	case "makes garbage":
		for { // makes garbage
			kept = [][]byte{make([]byte, 1<<16)}
		}
	case "appends":
		for { // appends
			rf.log = append(rf.log, Entry{})
		}
	case "starts goroutines":
		for { // starts goroutines
			go time.Sleep(time.Hour)
		}
	case "starts itself":
		again()
	case "allocates":
		for {
			kept = append(kept, make([]byte, 50<<20)) // allocates
		}
	case "leaks goroutines":
		for range time.Tick(time.Millisecond) {
			for range 1000 {
				go time.Sleep(time.Hour) // leaks goroutines
			}
		}
	case "dials":
		// The call never leaves WebAssembly.
		net.Dial("tcp", "127.0.0.1:7000") // dials
	case "reads input":
		bufio.NewScanner(os.Stdin).Scan()
	case "reads a file":
		log.Fatal(errorOf(os.ReadFile("settings.json"))) // reads a file
	case "makes a pipe":
		_, _, err := os.Pipe()
		panic(err) // makes a pipe
	case "sends a function":
		rf.peers[0].Call("Raft.RequestVote", &Args{Entries: []Entry{{Command: again}}}, &Reply{}) // sends a function
	case "calls nil":
		new([1]*labrpc.ClientEnd)[0].Call("Raft.RequestVote", &Args{}, &Reply{}) // calls nil
	}
}

// beforeTick polls for an RPC's reply, which can only come if time passes meanwhile.
func beforeTick(rf *Raft) {
	var isOver func() bool
	switch variant() {
	case "polls the clock":
		end := time.Now().Add(50 * time.Millisecond)
		isOver = func() bool { return time.Now().After(end) }
	case "polls a context":
		timeout, cancel := context.WithTimeout(context.Background(), 50*time.Millisecond)
		defer cancel()
		isOver = func() bool { return timeout.Err() != nil }
	default:
		return
	}
	replies := make(chan bool, 1)
	go func() {
		replies <- rf.peers[(rf.me+1)%len(rf.peers)].Call("Raft.RequestVote", &Args{Term: -1}, &Reply{})
	}()
	for !isOver() {
		select {
		case <-replies:
			return
		default:
		}
	}
	// Without a reply it does not stand for election.
	rf.do(rf.wait)
}
