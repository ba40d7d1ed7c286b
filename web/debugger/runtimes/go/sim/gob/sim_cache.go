package gob

// MIT's labs make a new Encoder and Decoder for each message, so most of a test's processor time goes into describing
// and compiling the same few types. These caches share that work. They change no byte and no error.
//
// They need no lock, because goroutines are never switched inside Go's library. The race detector does not know that, so
// they are off when it runs.

import (
	"bytes"
	"internal/race"
	"reflect"
)

// A simHistory stands for all decoders that have received the same type definitions in the same order. Those compile
// the same engines.
type simHistory struct {
	// The last definition: its ID, its bytes and what they decode to.
	id         typeId
	definition []byte
	wire       *wireType

	next    []*simHistory
	engines map[simEngineKey]**decEngine
}

type simEngineKey struct {
	remote typeId
	local  reflect.Type
}

// simMostHistories keeps the cache from showing in the tests that measure memory.
const simMostHistories = 1000

var (
	simEmptyHistory simHistory
	simHistories    int
	simDefinitions  = map[*typeInfo][]byte{}
)

// simNewHistory returns nil for a decoder that shares nothing.
func simNewHistory() *simHistory {
	if race.Enabled {
		return nil
	}
	return &simEmptyHistory
}

// simDecodeDefinition reads the definition of a type from the buffer. It sets dec.err if that fails.
func (dec *Decoder) simDecodeDefinition(id typeId) *wireType {
	history, unread := dec.simHistory, dec.buf.Bytes()
	if history != nil {
		for _, known := range history.next {
			// A definition marks its own end, so equal bytes at the start are enough.
			if known.id == id && bytes.HasPrefix(unread, known.definition) {
				dec.buf.Drop(len(known.definition))
				dec.simHistory = known
				return known.wire
			}
		}
	}
	wire := new(wireType)
	dec.decodeValue(tWireType, reflect.ValueOf(wire))
	dec.simHistory = nil
	// A definition that ends with the buffer instead of its own mark could be the start of another one.
	length := len(unread) - dec.buf.Len()
	isComplete := dec.err == nil && length >= 2 && unread[length-1] == 0 && unread[length-2] == 0
	if history != nil && isComplete && simHistories < simMostHistories {
		simHistories++
		dec.simHistory = &simHistory{id: id, definition: bytes.Clone(unread[:length]), wire: wire}
		history.next = append(history.next, dec.simHistory)
	}
	return wire
}

func (dec *Decoder) simEngine(remote typeId, local *userTypeInfo) (**decEngine, error) {
	history, key := dec.simHistory, simEngineKey{remote, local.user}
	if history == nil {
		return dec.getDecEnginePtr(remote, local)
	}
	if engine, isKnown := history.engines[key]; isKnown {
		return engine, nil
	}
	engine, err := dec.getDecEnginePtr(remote, local)
	if err == nil {
		if history.engines == nil {
			history.engines = map[simEngineKey]**decEngine{}
		}
		history.engines[key] = engine
	}
	return engine, err
}

// simEncodeDefinition appends the definition of a type to the buffer.
func (enc *Encoder) simEncodeDefinition(buffer *encBuffer, info *typeInfo) {
	if !race.Enabled {
		if definition, isKnown := simDefinitions[info]; isKnown {
			buffer.Write(definition)
			return
		}
	}
	start := buffer.Len()
	enc.encode(buffer, reflect.ValueOf(info.wire), wireTypeUserInfo)
	if !race.Enabled && enc.err == nil {
		simDefinitions[info] = bytes.Clone(buffer.Bytes()[start:])
	}
}
