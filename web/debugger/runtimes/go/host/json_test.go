//go:build !wasip1

package host

import (
	"encoding/json"
	"math/rand"
	"slices"
	"testing"
	"unicode/utf8"
)

func TestTextKeepsQuotesAndLosesControlCharacters(t *testing.T) {
	got := string(AppendText(nil, "a \"b\"\\\n\x1b任期"))
	if want := `"a \"b\"\\ ?任期"`; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestAnyBytesGiveValidJSON(t *testing.T) {
	for seed := int64(1); seed <= 500; seed++ {
		data := make([]byte, seed%40)
		rand.New(rand.NewSource(seed)).Read(data)
		text := AppendObject(nil, string(data), string(data))
		if !json.Valid(text) || !utf8.Valid(text) {
			t.Fatalf("seed %d: %q", seed, text)
		}
	}
}

func TestObjectHasEachKindOfValue(t *testing.T) {
	object := NewObject().With("int", -1, "raw", Raw("[]"), "other", 1.5).Number("large", 1<<63).Flag("flag", true)
	got := object.JSON("missing", "").JSON("list", List([]string{"1", "2"})).Text("text", "{").Closed()
	want := `{"int":-1,"raw":[],"other":null,"large":9223372036854775808,"flag":true,"list":[1,2],"text":"{"}`
	if got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestReportMayBeginWhileAnotherIsOpen(t *testing.T) {
	var written []string
	Write = func(_ Kind, data []byte) { written = append(written, string(data)) }
	Begin("first").Text("long", "enough to leave a spare buffer").End()
	outer := Begin("outer").Number("a", 1)
	Begin("inner").End()
	outer.End()
	if want := []string{`{"inner":{}}`, `{"outer":{"a":1}}`}; !slices.Equal(written[1:], want) {
		t.Errorf("got %q, want %q", written[1:], want)
	}
}

func TestReadAsksForTheSizeFirst(t *testing.T) {
	Ask = func(_ Kind, buffer []byte) int {
		copy(buffer, "state")
		return len("state")
	}
	if got := string(Read(State)); got != "state" {
		t.Errorf("got %q", got)
	}
}
