package os

import (
	"runtime"
	"unsafe"
)

//go:wasmimport playground write
func playgroundWrite(kind int32, data unsafe.Pointer, size int32)

// playgroundExits tells the host who exits, since log.Fatal prints no stack.
func playgroundExits() {
	const ofExit = 5
	stack := make([]byte, 1<<16)
	playgroundWrite(ofExit, unsafe.Pointer(&stack[0]), int32(runtime.Stack(stack, false)))
}
