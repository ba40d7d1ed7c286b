package tester

// This file joins MIT's tester from 2026 on, which runs each server as a process. It starts them as goroutines instead.
// ../daemons.ts points the tester at these functions.

import (
	"flag"
	"fmt"
	"io"
	"os/exec"
	"path/filepath"
	"runtime"
	"sync"
	"time"
)

// A playgroundDaemon has what a real process would have to itself.
type playgroundDaemon struct {
	args []string
	// client replaces the tester's package-level variable rpcc.
	client any
}

var playgroundDaemons = struct {
	sync.Mutex
	programs  map[string]func()
	processes map[*exec.Cmd]int32
	byProcess map[int32]*playgroundDaemon
}{
	programs:  map[string]func(){},
	processes: map[*exec.Cmd]int32{},
	byProcess: map[int32]*playgroundDaemon{0: {}},
}

// playgroundLocked is quiet, so that our bookkeeping is no part of the run.
func playgroundLocked(work func()) {
	runtime.SimQuietly(func() {
		playgroundDaemons.Lock()
		defer playgroundDaemons.Unlock()
		work()
	})
}

// PlaygroundRegister makes the function main of a program in src/main known by that program's name.
func PlaygroundRegister(program string, main func()) { playgroundDaemons.programs[program] = main }

func playgroundStart(command *exec.Cmd) error {
	program := filepath.Base(command.Args[0])
	main := playgroundDaemons.programs[program]
	if main == nil {
		runtime.SimCannot(fmt.Sprintf("starts the program %s, whose source is not main/%[1]s.go", program))
	}
	process := runtime.SimNewProcess()
	playgroundLocked(func() {
		playgroundDaemons.processes[command] = process
		playgroundDaemons.byProcess[process] = &playgroundDaemon{args: command.Args}
	})
	go func() {
		runtime.SimJoinProcess(process)
		// A real process takes longer to start than the tester's first dial. Without this delay, that dial can arrive
		// after the server listens but before it has registered its service.
		time.Sleep(5 * time.Millisecond)
		main()
		playgroundExit()
	}()
	return nil
}

func playgroundKill(command *exec.Cmd) error {
	var process int32
	playgroundLocked(func() { process = playgroundDaemons.processes[command] })
	runtime.SimKill(process)
	return nil
}

func playgroundExit() { runtime.SimKill(runtime.SimProcess()) }

func playgroundSelf() (daemon *playgroundDaemon) {
	playgroundLocked(func() { daemon = playgroundDaemons.byProcess[runtime.SimProcess()] })
	return daemon
}

// PlaygroundArgs replaces os.Args.
func PlaygroundArgs() []string { return playgroundSelf().args }

// playgroundClient takes the variable that it replaces, for the sake of its type.
func playgroundClient[Client any](Client) Client {
	client, _ := playgroundSelf().client.(Client)
	return client
}

// playgroundFlag only writes a flag that changes. All servers of a test get the same flags, and share the variables
// here, so the race detector would object to a second write.
type playgroundFlag struct{ flag.Value }

func (f playgroundFlag) Set(text string) error {
	if f.String() == text {
		return nil
	}
	return f.Value.Set(text)
}

func (f playgroundFlag) IsBoolFlag() bool {
	boolean, is := f.Value.(interface{ IsBoolFlag() bool })
	return is && boolean.IsBoolFlag()
}

// playgroundParseFlags replaces flag.Parse.
func playgroundParseFlags() {
	args := PlaygroundArgs()
	playgroundLocked(func() {
		flags := flag.NewFlagSet(args[0], flag.ContinueOnError)
		flags.SetOutput(io.Discard)
		flag.VisitAll(func(known *flag.Flag) { flags.Var(playgroundFlag{known.Value}, known.Name, known.Usage) })
		if err := flags.Parse(args[1:]); err != nil {
			runtime.SimCannot("starts a server with flags that cannot be simulated: " + err.Error())
		}
	})
}
