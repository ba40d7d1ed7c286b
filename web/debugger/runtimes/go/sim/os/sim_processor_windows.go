package os

import (
	"runtime"
	"syscall"
)

func init() {
	runtime.SimSystem.ProcessorTime = func() int64 {
		var creation, exit, kernel, user syscall.Filetime
		process, _ := syscall.GetCurrentProcess()
		syscall.GetProcessTimes(process, &creation, &exit, &kernel, &user)
		return simNanoseconds(kernel) + simNanoseconds(user)
	}
}

// These times are durations in units of 100 ns. Filetime.Nanoseconds would take them for dates.
func simNanoseconds(duration syscall.Filetime) int64 {
	return (int64(duration.HighDateTime)<<32 | int64(duration.LowDateTime)) * 100
}
