//go:build go1.21

package playground

// A solution may add fields to its Persister. On the simulator's disk they come before the Raft's state.

import (
	"bytes"
	"encoding/binary"
	"encoding/gob"
	"reflect"
)

const sizeOfLength = 4

// JoinFields takes a pointer to each field. One that gob cannot encode, such as a logger, keeps its first value after a restart.
func JoinFields(state []byte, fields ...any) (joined []byte) {
	for _, field := range fields {
		var encoded bytes.Buffer
		value := reflect.ValueOf(field).Elem()
		isNil := value.Kind() == reflect.Pointer && value.IsNil()
		if isNil || gob.NewEncoder(&encoded).Encode(field) != nil {
			encoded.Reset()
		}

		joined = binary.LittleEndian.AppendUint32(joined, uint32(encoded.Len()))
		joined = append(joined, encoded.Bytes()...)
	}
	return append(joined, state...)
}

// SplitFields fills in the fields, and returns the state. Nothing was saved yet if joined is empty.
func SplitFields(joined []byte, fields ...any) (state []byte) {
	if len(joined) == 0 {
		return joined
	}

	for _, field := range fields {
		end := sizeOfLength + int(binary.LittleEndian.Uint32(joined))
		if encoded := joined[sizeOfLength:end]; len(encoded) > 0 {
			// Gob leaves out zero values, and would keep those that MakePersister has set.
			fresh := reflect.New(reflect.TypeOf(field).Elem())
			if gob.NewDecoder(bytes.NewReader(encoded)).Decode(fresh.Interface()) == nil {
				reflect.ValueOf(field).Elem().Set(fresh.Elem())
			}
		}
		joined = joined[end:]
	}

	if len(joined) == 0 {
		return nil
	}
	return joined
}
