package gob

// A log hardly changes between two saves, so we keep the encoding of each chunk of entries, and reuse it while the chunk's
// memory is the same. That is enough, because the fast path only follows pointers to immutable data: strings, and the
// values in interfaces.

import (
	"bytes"
	"reflect"
	"unsafe"
)

const (
	simChunkLength = 32
	// Larger chunks are mostly strings, which are as quick to encode as to copy.
	simMostChunkBytes = 8 << 10
)

type simChunk struct {
	// A typed copy keeps what the entries point to alive, so no other value can get the same address.
	entries reflect.Value
	encoded []byte
	// The encoder must have sent the definitions of these types.
	types []reflect.Type
}

var simChunks [1 << 11]simChunk

// simChunkAt returns the cache's slot for an address. Another chunk may be in it.
func simChunkAt(start unsafe.Pointer) *simChunk {
	return &simChunks[uint64(uintptr(start))*0x9e3779b97f4a7c15>>53]
}

func (c *simChunk) matches(enc *Encoder, slice reflect.Type, start unsafe.Pointer) bool {
	if !c.entries.IsValid() || c.entries.Type() != slice {
		return false
	}
	for _, t := range c.types {
		if _, isSent := enc.sent[t]; !isSent {
			return false
		}
	}
	size := simChunkLength * slice.Elem().Size()
	return bytes.Equal(unsafe.Slice((*byte)(start), size), unsafe.Slice((*byte)(c.entries.UnsafePointer()), size))
}

func (c *simChunk) store(entries reflect.Value, encoded []byte, types []reflect.Type) {
	if len(encoded) > simMostChunkBytes {
		return
	}
	if !c.entries.IsValid() || c.entries.Type() != entries.Type() {
		c.entries = reflect.MakeSlice(entries.Type(), simChunkLength, simChunkLength)
	}
	reflect.Copy(c.entries, entries)
	c.encoded, c.types = append(c.encoded[:0], encoded...), append(c.types[:0], types...)
}
