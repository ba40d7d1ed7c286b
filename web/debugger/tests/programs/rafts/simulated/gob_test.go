package simulated

import (
	"bytes"
	"encoding/gob"
	"math/rand"
	"reflect"
	"strings"
	"testing"
)

type Operation struct {
	Key    string
	Client int64
	Inner  any
}

type Position struct {
	Term  uint64
	Index int32
}

type Entry struct {
	Term     int
	Command  any
	Position Position
	IsNoOp   bool
}

func randomCommand(random *rand.Rand) any {
	number := random.Int63()>>random.Intn(64) - 2
	switch random.Intn(7) {
	case 0:
		return nil
	case 1:
		return int(number)
	case 2:
		return strings.Repeat("x", random.Intn(300))
	case 3:
		return Operation{Key: strings.Repeat("k", random.Intn(3)), Client: number, Inner: randomCommand(random)}
	case 4:
		return number%2 == 0
	case 5:
		return []string{"a", "slice"}
	}
	return Position{Term: uint64(number), Index: int32(number)}
}

func encode(values ...any) []byte {
	var buffer bytes.Buffer
	encoder := gob.NewEncoder(&buffer)
	for _, value := range values {
		must(0, encoder.Encode(value))
	}
	return buffer.Bytes()
}

// secondEncoding has no type definitions, since the first one has sent them all.
func secondEncoding(value any) []byte { return encode(value, value)[len(encode(value)):] }

func TestLikeGoGobLogs(t *testing.T) {
	gob.Register(Operation{})
	gob.Register(Position{})
	type byValue struct{ Log []Entry }
	type byPointer struct{ Log []*Entry }
	random := rand.New(rand.NewSource(1))
	for range 200 {
		var values byValue
		var pointers byPointer
		for range 1 + random.Intn(12) {
			entry := Entry{random.Intn(3) * 100, randomCommand(random), Position{Index: random.Int31n(3) - 1}, random.Intn(2) == 0}
			values.Log, pointers.Log = append(values.Log, entry), append(pointers.Log, &entry)
		}

		// Only the slice of values takes the fast path. The messages start with a length and a type ID of their own.
		fast, slow := secondEncoding(values), secondEncoding(pointers)
		if len(fast) != len(slow) || !bytes.Equal(fast[5:], slow[5:]) {
			t.Fatalf("%+v is encoded as\n%x, and not as\n%x", values, fast, slow)
		}
		var decoded byValue
		must(0, gob.NewDecoder(bytes.NewReader(encode(values))).Decode(&decoded))
		if !reflect.DeepEqual(decoded, values) {
			t.Fatalf("%+v came back as %+v", values, decoded)
		}
	}
}

func TestLikeGoGobChangingLog(t *testing.T) {
	gob.Register(Operation{})
	gob.Register(Position{})
	type Message struct {
		Kind     uint8
		Snapshot []byte
		Command  any
		Sign     int8
		Term     uint
	}
	random := rand.New(rand.NewSource(1))
	log := make([]Message, 400)
	snapshot := []byte{0}
	log[40].Snapshot = snapshot
	// The later chunk is cached while the first entry defines its command's type. Later it has to define the type itself.
	log[0].Command, log[399-32].Command = Position{Term: 1}, Position{Term: 2}
	for round := range 100 {
		var decoded []Message
		must(0, gob.NewDecoder(bytes.NewReader(encode(log))).Decode(&decoded))
		if !reflect.DeepEqual(decoded, log) {
			t.Fatalf("the log came back different in round %d", round)
		}
		snapshot[0]++
		log[0].Command = nil
		log[64+random.Intn(256)] = Message{uint8(3 * round), nil, randomCommand(random), int8(-round), uint(round)}
	}
}

// The caches must not hide a student's mistakes.
func TestLikeGoGobErrors(t *testing.T) {
	decode := func(data []byte, into any) error { return gob.NewDecoder(bytes.NewReader(data)).Decode(into) }
	log := []Entry{{Term: 1}}
	for range 2 {
		expectError(t, decode(encode(log), new([]Entry)), nil)
		if decode(secondEncoding(log), new([]Entry)) == nil {
			t.Fatal("a new decoder knew the types of another one")
		}
		if decode(encode(log), new(int)) == nil {
			t.Fatal("a log was decoded into an int")
		}
		type unregistered struct{ Number int }
		encoder := gob.NewEncoder(new(bytes.Buffer))
		must(0, encoder.Encode(unregistered{}))
		if encoder.Encode([]Entry{{Command: unregistered{}}}) == nil {
			t.Fatal("a command of an unregistered type was encoded")
		}
	}
}
