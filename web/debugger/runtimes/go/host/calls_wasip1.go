//go:build go1.21

package host

import "unsafe"

//go:wasmimport playground write
func write(kind int32, data unsafe.Pointer, size int32)

//go:wasmimport playground read
func read(kind int32, data unsafe.Pointer, size int32) int32

// ../patches/decisions.go says why the runtime has no import of its own.
//
//go:linkname readForRuntime runtime.playgroundExchange
var readForRuntime = read

// Write hands data to the host, which copies it.
func Write(kind Kind, data []byte) {
	write(int32(kind), unsafe.Pointer(unsafe.SliceData(data)), int32(len(data)))
}

// Ask lets the host read or fill the buffer. For data, the answer is its whole size. For Work and FitOfName, it is a number.
func Ask(kind Kind, buffer []byte) int {
	return int(read(int32(kind), unsafe.Pointer(unsafe.SliceData(buffer)), int32(len(buffer))))
}
