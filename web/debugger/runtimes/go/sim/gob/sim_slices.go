package gob

// A Raft encodes its whole log each time it persists, which dominates the tests with long logs. This file encodes slices
// of plain structs without reflection. It writes the same bytes, and leaves all that it does not know to Go's own code.

import (
	"internal/abi"
	"internal/race"
	"math/bits"
	"reflect"
	"runtime"
	"slices"
	"unsafe"
)

// A simLayout describes a value that is made of integers, booleans, strings, structs, empty interfaces and empty slices.
type simLayout struct {
	kind reflect.Kind
	// offset is from the start of the struct that has this field.
	offset uintptr
	fields []simLayout
}

// simLayouts has nil for the types that have no layout.
var simLayouts = map[reflect.Type]*simLayout{}

func simLayoutOf(t reflect.Type) *simLayout {
	layout, isKnown := simLayouts[t]
	if !isKnown {
		layout = simNewLayout(t)
		simLayouts[t] = layout
	}
	return layout
}

func simNewLayout(t reflect.Type) *simLayout {
	if info, err := validUserType(t); err != nil || info.externalEnc != 0 {
		return nil
	}
	layout := &simLayout{kind: t.Kind()}
	switch t.Kind() {
	case reflect.Bool, reflect.String, reflect.Slice, reflect.Int, reflect.Int8, reflect.Int32, reflect.Int64,
		reflect.Uint, reflect.Uint8, reflect.Uint32, reflect.Uint64:
		return layout
	case reflect.Interface:
		if t.NumMethod() == 0 {
			return layout
		}
	case reflect.Struct:
		for i := range t.NumField() {
			field := t.Field(i)
			inner := simLayoutOf(field.Type)
			if inner == nil || !isExported(field.Name) {
				return nil
			}
			layout.fields = append(layout.fields, simLayout{kind: inner.kind, offset: field.Offset, fields: inner.fields})
		}
		return layout
	}
	return nil
}

// simSliceEncoder remembers the type of the last interface value, since the commands in a log mostly have one type.
type simSliceEncoder struct {
	enc  *Encoder
	data []byte

	lastType   *abi.Type
	lastLayout *simLayout
	// lastHeader has the type's name and ID.
	lastHeader []byte
	// types has the types of the interface values in the current chunk.
	types []reflect.Type
}

// simEncodeSlice encodes the elements of a slice, or returns false and does nothing. op is Go's way to encode one.
func (enc *Encoder) simEncodeSlice(state *encoderState, slice reflect.Value, op encOp) bool {
	runtime.SimEncodesSlice(slice.Len())
	if race.Enabled || slice.Kind() != reflect.Slice {
		return false
	}
	element := slice.Type().Elem()
	layout := simLayoutOf(element)
	if layout == nil || layout.kind != reflect.Struct {
		return false
	}
	fast, first, size := simSliceEncoder{enc: enc}, slice.UnsafePointer(), element.Size()
	for from := 0; from < slice.Len(); from += simChunkLength {
		to, start := min(from+simChunkLength, slice.Len()), unsafe.Add(first, uintptr(from)*size)
		chunk, isCacheable := simChunkAt(start), to-from == simChunkLength
		if isCacheable && chunk.matches(enc, slice.Type(), start) {
			// Making room for the remaining chunks at once saves most of the copying.
			if cap(state.b.data)-state.b.Len() < len(chunk.encoded) {
				state.b.data = slices.Grow(state.b.data, len(chunk.encoded)*(slice.Len()-from)/simChunkLength*9/8)
			}
			state.b.Write(chunk.encoded)
			continue
		}
		offset := state.b.Len()
		fast.lastType, fast.types = nil, fast.types[:0]
		for i := from; i < to; i++ {
			fast.data = state.b.data
			if fast.appendStruct(layout, unsafe.Add(first, uintptr(i)*size)) {
				state.b.data = fast.data
			} else {
				op(nil, state, slice.Index(i))
				isCacheable = false
			}
		}
		if isCacheable {
			chunk.store(slice.Slice(from, to), state.b.data[offset:], fast.types)
		}
	}
	return true
}

func simAppendUint(data []byte, x uint64) []byte {
	if x <= 0x7f {
		return append(data, byte(x))
	}
	length := (bits.Len64(x) + 7) / 8
	data = append(data, byte(-length))
	for shift := 8 * (length - 1); shift >= 0; shift -= 8 {
		data = append(data, byte(x>>shift))
	}
	return data
}

// simUnsigned moves the sign into the lowest bit.
func simUnsigned(x int64) uint64 { return uint64(x<<1) ^ uint64(x>>63) }

// simNumberAt returns the number that gob writes for a boolean or an integer, or the length of a string.
func simNumberAt(kind reflect.Kind, value unsafe.Pointer) uint64 {
	switch kind {
	case reflect.Int:
		return simUnsigned(int64(*(*int)(value)))
	case reflect.Int8:
		return simUnsigned(int64(*(*int8)(value)))
	case reflect.Int32:
		return simUnsigned(int64(*(*int32)(value)))
	case reflect.Int64:
		return simUnsigned(*(*int64)(value))
	case reflect.Uint:
		return uint64(*(*uint)(value))
	case reflect.Uint8:
		return uint64(*(*uint8)(value))
	case reflect.Uint32:
		return uint64(*(*uint32)(value))
	case reflect.Uint64:
		return *(*uint64)(value)
	case reflect.String:
		return uint64(len(*(*string)(value)))
	}
	if *(*bool)(value) {
		return 1
	}
	return 0
}

func (e *simSliceEncoder) appendScalar(kind reflect.Kind, number uint64, value unsafe.Pointer) {
	e.data = simAppendUint(e.data, number)
	if kind == reflect.String {
		e.data = append(e.data, *(*string)(value)...)
	}
}

// appendStruct leaves out the fields that are zero. Each other one follows its distance from the one before.
func (e *simSliceEncoder) appendStruct(layout *simLayout, start unsafe.Pointer) bool {
	previous := -1
	for i := range layout.fields {
		field := &layout.fields[i]
		value, distance := unsafe.Add(start, field.offset), uint64(i-previous)
		switch field.kind {
		case reflect.Struct:
			e.data = simAppendUint(e.data, distance)
			if !e.appendStruct(field, value) {
				return false
			}
		case reflect.Interface:
			if *(*any)(value) == nil {
				continue
			}
			e.data = simAppendUint(e.data, distance)
			if !e.appendInterface(*(*any)(value)) {
				return false
			}
		case reflect.Slice:
			// Some logs hold ApplyMsgs, whose Snapshot field is empty.
			if len(*(*[]struct{})(value)) > 0 {
				return false
			}
			continue
		default:
			number := simNumberAt(field.kind, value)
			if number == 0 {
				continue
			}
			e.data = simAppendUint(e.data, distance)
			e.appendScalar(field.kind, number, value)
		}
		previous = i
	}
	e.data = append(e.data, 0)
	return true
}

// appendInterface writes the type's name and ID, the length of the value, and the value.
func (e *simSliceEncoder) appendInterface(value any) bool {
	if abi.TypeOf(value) != e.lastType && !e.learnType(value) {
		return false
	}
	// A type with a layout has no pointers of its own, so the interface points at the value.
	layout, pointer := e.lastLayout, (*abi.EmptyInterface)(unsafe.Pointer(&value)).Data
	e.data = append(append(e.data, e.lastHeader...), 0)
	start := len(e.data)
	if layout.kind != reflect.Struct {
		e.data = append(e.data, 0)
		e.appendScalar(layout.kind, simNumberAt(layout.kind, pointer), pointer)
	} else if !e.appendStruct(layout, pointer) {
		return false
	}

	// One byte was left for the length. A longer one moves the value.
	var room [maxLength]byte
	end := len(e.data)
	length := simAppendUint(room[:0], uint64(end-start))
	if len(length) > 1 {
		e.data = append(e.data, length[1:]...)
		copy(e.data[start+len(length)-1:], e.data[start:end])
	}
	copy(e.data[start-1:], length)
	return true
}

// learnType fails until Go's own code has sent the type's definition.
func (e *simSliceEncoder) learnType(value any) bool {
	t := reflect.TypeOf(value)
	layout := simLayoutOf(t)
	id, isSent := e.enc.sent[t]
	if layout == nil || layout.kind == reflect.Slice || !isSent {
		return false
	}
	registered, isRegistered := concreteTypeToName.Load(t)
	if !isRegistered {
		return false
	}
	if !slices.Contains(e.types, t) {
		e.types = append(e.types, t)
	}
	name := registered.(string)
	header := append(simAppendUint(e.lastHeader[:0], uint64(len(name))), name...)
	e.lastType, e.lastLayout, e.lastHeader = abi.TypeOf(value), layout, simAppendUint(header, simUnsigned(int64(id)))
	return true
}
