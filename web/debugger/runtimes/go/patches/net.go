package net

import (
	"runtime"
	"syscall"
	"unsafe"
)

//go:wasmimport playground write
func playgroundWrite(kind int32, data unsafe.Pointer, size int32)

// playgroundOpens has the host end a process that tries to reach another one. Go's sockets for WebAssembly only work
// within a process. Listening on TCP is harmless, and net/http/pprof needs it.
func playgroundOpens(socketType int, remote sockaddr) {
	if remote != nil || socketType == syscall.SOCK_DGRAM {
		const ofSocket = 7
		stack := make([]byte, 1<<16)
		playgroundWrite(ofSocket, unsafe.Pointer(&stack[0]), int32(runtime.Stack(stack, false)))
	}
}
