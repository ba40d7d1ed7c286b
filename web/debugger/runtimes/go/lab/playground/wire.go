//go:build go1.21

package playground

import (
	"bytes"
	"encoding/base64"
	"encoding/gob"
	"reflect"
	"strings"
)

// A value travels as the definitions of its types, a dot, and the rest of its gob stream. The alphabet has no v.
// It must stay as it is, because stored builds use it.
var asText = base64.NewEncoding("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstu-wxyz0123456789+/")

type encoder struct {
	output bytes.Buffer
	types  string
	*gob.Encoder
}

type decoder struct {
	input bytes.Reader
	*gob.Decoder
}

// Setting these up costs more than all the rest of an RPC. So each is kept, by the types that it knows.
var (
	encoders = map[reflect.Type]*encoder{}
	decoders = map[string]*decoder{}
)

func encode(value any) string {
	of := reflect.TypeOf(value)
	writer, known := encoders[of]
	delete(encoders, of)
	if !known {
		writer = &encoder{}
		writer.Encoder = gob.NewEncoder(&writer.output)
	}
	writer.output.Reset()
	if err := writer.Encode(value); err != nil {
		panic(err)
	}
	data := writer.output.Bytes()
	types, isReusable := typesIn(data)
	if !known {
		writer.types = asText.EncodeToString(types)
	}
	text := writer.types + "." + asText.EncodeToString(data[len(types):])
	// An interface in the value has brought a new type, which the encoder would leave out the next time.
	if isReusable {
		encoders[of] = writer
	}
	return text
}

func decode(text string, into any) {
	types, rest, _ := strings.Cut(text, ".")
	data, _ := asText.DecodeString(rest)
	_, isReusable := typesIn(data)
	reader, known := decoders[types]
	if known && isReusable {
		delete(decoders, types)
		reader.input.Reset(data)
	} else {
		definitions, _ := asText.DecodeString(types)
		reader = &decoder{}
		reader.input.Reset(append(definitions, data...))
		reader.Decoder = gob.NewDecoder(&reader.input)
	}
	if err := reader.Decode(into); err != nil {
		panic(err)
	}
	if isReusable {
		decoders[types] = reader
	}
}

// typesIn returns the definitions of types at the start of a gob stream, and whether only one message follows them.
// Each message begins with its length and a type id, which is negative in a definition.
func typesIn(data []byte) ([]byte, bool) {
	for at := 0; at < len(data); {
		length, body := gobNumber(data, at)
		if id, _ := gobNumber(data, body); id&1 == 0 {
			return data[:at], body+length == len(data)
		}
		at = body + length
	}
	return nil, false
}

func gobNumber(data []byte, at int) (value, end int) {
	if data[at] < 128 {
		return int(data[at]), at + 1
	}
	end = at + 1 + 256 - int(data[at])
	for _, digit := range data[at+1 : end] {
		value = value<<8 | int(digit)
	}
	return value, end
}
