package playground

import (
	"encoding/gob"
	"math/rand"
	"reflect"
	"testing"
)

type wireEntry struct {
	Term    int
	Command any
}

type wireArgs struct {
	Term    int
	Entries []wireEntry
}

type wireOp struct{ Key string }

// Encoders and decoders are reused, and the network loses and reorders messages. So each text must stand alone.
func TestMessagesDecodeInAnyOrder(t *testing.T) {
	gob.Register(wireOp{})
	for seed := int64(1); seed <= 20; seed++ {
		random := rand.New(rand.NewSource(seed))
		var sent []wireArgs
		var texts []string
		for len(sent) < 20 {
			args := wireArgs{Term: random.Intn(1000)}
			for count := random.Intn(40); count > 0; count-- {
				commands := []any{nil, count, "v1", wireOp{"x"}}
				args.Entries = append(args.Entries, wireEntry{count, commands[random.Intn(len(commands))]})
			}
			sent, texts = append(sent, args), append(texts, encode(&args))
		}
		clear(decoders)
		for _, nth := range random.Perm(len(sent))[:10] {
			var received wireArgs
			decode(texts[nth], &received)
			if !reflect.DeepEqual(received, sent[nth]) {
				t.Fatalf("seed %d: got %v, want %v", seed, received, sent[nth])
			}
		}
	}
}

func TestGobNumberHasAShortAndALongForm(t *testing.T) {
	if value, end := gobNumber([]byte{0, 7}, 1); value != 7 || end != 2 {
		t.Errorf("the short form gives %d, and ends at %d", value, end)
	}
	if value, end := gobNumber([]byte{0xfe, 1, 2}, 0); value != 258 || end != 3 {
		t.Errorf("the long form gives %d, and ends at %d", value, end)
	}
}
