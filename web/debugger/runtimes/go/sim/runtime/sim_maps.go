package runtime

// As in Go, each map has its own hash seed, and each loop over a map starts at a random entry.
//
// These numbers come from no stream, since Go's library also uses maps for prints and for caches
// that the recorder fills. They depend on the scheduler's step and on counts within that step.

import (
	"internal/abi"
	"internal/cpu"
	"internal/runtime/maps"
	"unsafe"
)

var simMaps struct {
	seed uint64
	// isCounting waits for main, because a recorded build initializes more packages.
	isCounting bool

	// made counts the maps that code outside Go's library has made in this step.
	made uint64
	// The first types elements of loops are the map types that were iterated over in this step.
	types int
	loops [32]struct {
		mapType uintptr
		starts  simStream
	}
}

func simStartMaps() {
	simMaps.isCounting = true
	maps.SimLoopStart = simLoopStart
}

func simResetMapCounts() { simMaps.made, simMaps.types = 0, 0 }

// SimMakesMap gives the next map another hash seed.
//
//go:nosplit
func SimMakesMap(caller uintptr) {
	if simMaps.isCounting && !simIsQuiet() && simCallerAt(caller).counts {
		simMaps.made++
	}
}

//go:nosplit
func simHashSeed() uint64 {
	return simMix(simMix(simMaps.seed+simScheduler.steps)+simMaps.made) | 1<<63
}

// simLoopStart cannot go by the caller, since programs also iterate through packages maps and reflect.
func simLoopStart(mapType *abi.MapType) uint64 {
	if simIsQuiet() {
		return simHashSeed()
	}
	address := uintptr(unsafe.Pointer(mapType))
	for i := range simMaps.types {
		if loop := &simMaps.loops[i]; loop.mapType == address || i == len(simMaps.loops)-1 {
			return loop.starts.next()
		}
	}
	// Unlike its address, the type's name is the same in each build.
	seed, name := simMix(simMaps.seed+simScheduler.steps), toRType(&mapType.Type).string()
	for i := range len(name) {
		seed = seed*31 + uint64(name[i])
	}
	loop := &simMaps.loops[simMaps.types]
	simMaps.types++
	loop.mapType, loop.starts = address, simStream(seed)
	return loop.starts.next()
}

var simHiddenAES struct{ x86, arm64 bool }

// simSwapAES hides the AES instructions while Go chooses its hash function, and a second call brings
// them back. With them, amd64 and arm64 would order a map differently.
func simSwapAES() {
	cpu.X86.HasAES, simHiddenAES.x86 = simHiddenAES.x86, cpu.X86.HasAES
	cpu.ARM64.HasAES, simHiddenAES.arm64 = simHiddenAES.arm64, cpu.ARM64.HasAES
}
