package runtime

// Goroutines can be switched before they take a lock and after they release it. The locks inside Go's library do not
// count, since log and fmt take some.

import (
	"internal/abi"
	"internal/stringslite"
	"unsafe"
)

// The events of SimHooks.Lock.
const (
	SimLocking = iota
	SimLocked
	SimUnlocking
	SimRLocked
	SimRUnlocking
)

// simLibrary is the folder of Go's library, as it appears in stack traces.
var simLibrary string

func simFindLibrary() {
	file := simFileOf(abi.FuncPCABIInternal(simFindLibrary))
	simLibrary = file[:len(file)-len("runtime/sim_locks.go")]
}

func simFileOf(pc uintptr) string {
	file, _ := funcline1(findfunc(pc), pc, false)
	return file
}

func simIsInLibrary(file string) bool { return stringslite.HasPrefix(file, simLibrary) }

type simCaller struct {
	pc                            uintptr
	counts, isStudents, isTesters bool
}

// simCallers is a cache, because finding a file is slow.
var simCallers [4096]simCaller

func simCallerAt(pc uintptr) simCaller {
	cached := &simCallers[(pc^pc>>12)%uintptr(len(simCallers))]
	if cached.pc != pc {
		file := simFileOf(pc - 1)
		// Cond.Wait releases and takes the program's lock.
		counts := !simIsInLibrary(file) || file[len(simLibrary):] == "sync/cond.go"
		role := simRoleOf(file)
		*cached = simCaller{pc, counts, role == simStudentFile, role == simTestFile || role == simSupportFile}
	}
	return *cached
}

// simCounts reports whether a lock operation that returns to pc is the program's own.
func simCounts(pc uintptr) bool { return !simIsQuiet() && simCallerAt(pc).counts }

// SimBeforeLock returns whether the operation counts. Only then does package sync call SimAfterLock.
func SimBeforeLock(mutex unsafe.Pointer, caller uintptr) bool {
	if !simCounts(caller) {
		return false
	}
	simMayPreempt(simAtLock, caller)
	simNotifyLock(SimLocking, mutex, caller)
	simClock.now += simCostOfLock
	simMayYield()
	self := &getg().sim
	self.hasLocked = true
	self.awaitedLock = uintptr(mutex)
	if simIsGlobal(mutex) {
		self.globalLocks++
	}
	return true
}

func SimAfterLock(event int, mutex unsafe.Pointer, caller uintptr) {
	getg().sim.awaitedLock = 0
	simNoteLocked(uintptr(mutex), caller, event == SimLocked)
	simNotifyLock(event, mutex, caller)
}

// SimBeforeUnlock returns whether the operation counts. Only then does package sync call SimAfterUnlock.
func SimBeforeUnlock(event int, mutex unsafe.Pointer, caller uintptr) bool {
	if !simCounts(caller) {
		return false
	}
	SimMayPublish()
	simNoteUnlocking(uintptr(mutex))
	simNotifyLock(event, mutex, caller)
	return true
}

func SimAfterUnlock(mutex unsafe.Pointer) {
	gp := getg()
	if gp.sim.globalLocks > 0 && simIsGlobal(mutex) {
		gp.sim.globalLocks--
		simStopIfKilled()
	}
	simMayYield()
}

func simIsGlobal(pointer unsafe.Pointer) bool {
	address, module := uintptr(pointer), &firstmoduledata
	return module.noptrdata <= address && address < module.enoptrdata ||
		module.data <= address && address < module.edata ||
		module.bss <= address && address < module.ebss ||
		module.noptrbss <= address && address < module.enoptrbss
}
