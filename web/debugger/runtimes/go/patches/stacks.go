package runtime

import (
	"internal/abi"
	"internal/goarch"
	"internal/runtime/sys"
	"unsafe"
)

// The size of the frame at some return addresses, with the address above it. It is 0 where a stack ends.
var playgroundFrames [2048]struct{ pc, size uintptr }

// playgroundStackHash tells stacks apart by their innermost return addresses. Callers decodes tables for each frame, which
// would take a tenth of a search.
//
//go:linkname playgroundStackHash
//go:noinline
func playgroundStackHash(frames int) (hash uint64) {
	// The stack moves when it grows, so the position is kept as a distance from its top.
	pc, depth := sys.GetCallerPC(), getg().stack.hi-sys.GetCallerSP()
	for ; frames > 0; frames-- {
		hash = (hash ^ hash>>32 ^ uint64(pc)) * 0x9e3779b97f4a7c15
		frame := &playgroundFrames[uint64(pc)*0x9e3779b97f4a7c15>>53]
		if frame.pc != pc {
			frame.pc, frame.size = pc, 0
			if f := findfunc(pc); f.valid() && f.pcsp != 0 && f.flag&(abi.FuncFlagTopFrame|abi.FuncFlagSPWrite) == 0 {
				frame.size = uintptr(funcspdelta(f, pc)) + goarch.PtrSize
			}
		}
		if frame.size == 0 || frame.size > depth {
			break
		}
		depth -= frame.size
		pc = *(*uintptr)(unsafe.Pointer(getg().stack.hi - depth - goarch.PtrSize))
	}
	return hash
}
