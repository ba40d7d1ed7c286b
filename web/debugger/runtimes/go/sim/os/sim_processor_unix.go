//go:build unix

package os

import (
	"runtime"
	"syscall"
)

func init() {
	runtime.SimSystem.ProcessorTime = func() int64 {
		var usage syscall.Rusage
		syscall.Getrusage(syscall.RUSAGE_SELF, &usage)
		return usage.Utime.Nano() + usage.Stime.Nano()
	}

	// The runtime cannot stop a loop in code that was not instrumented, so the kernel does that a little later.
	var limit syscall.Rlimit
	simSet(&limit.Cur, runtime.SimProcessorLimit()/1e9+3)
	limit.Max = limit.Cur
	syscall.Setrlimit(syscall.RLIMIT_CPU, &limit)
}

// The fields of Rlimit are signed on some systems.
func simSet[Field int64 | uint64](field *Field, value int64) { *field = Field(value) }
