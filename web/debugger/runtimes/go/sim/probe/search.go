package probe

// `show --value`: finds the messages and the variables that hold a command or a value.

import (
	"bytes"
	"reflect"
	"runtime"
	"strconv"
	"strings"
)

type sighting struct {
	When   when   `json:"when"`
	Site   *int   `json:"site,omitempty"`
	Kind   string `json:"kind"`
	Holder string `json:"holder"`
	Peer   string `json:"peer,omitempty"`
	Text   string `json:"text,omitempty"`
}

const (
	// A shorter number could be any term or index, and a shorter text any bytes of a snapshot.
	distinctiveLength = 6
	maxSearchDepth    = 10
)

var (
	sightings []sighting

	wantedNumber int64
	isNumber     bool
)

func startSearch() {
	number, err := strconv.ParseInt(watch.Value, 10, 64)
	wantedNumber, isNumber = number, err == nil
}

func addSighting(one sighting) {
	switch {
	case one.When.At < watch.From || one.When.At > watch.To:
	// A message that is sent again and again must not hide where the value ends up.
	case one.Text != "" && len(sightings) >= watch.Keep*3/4:
		dropped++
	case len(sightings) < watch.Keep:
		sightings = append(sightings, one)
	default:
		dropped++
	}
}

// Searches guards Changed and Passed. It ignores the filter's start, since we have to know who held the value before.
func Searches() bool { return isWatching && (watch.Value != "" || watch.Variable != "") }

func searchMessage(kind, name, peer string, body reflect.Value, at when) {
	if Searches() && at.Replica.isAsked && holdsValue(body) {
		addSighting(sighting{When: at, Kind: kind, Holder: name, Peer: peer, Text: textOf(body)})
	}
}

// Passed takes what a statement sends on a channel.
func Passed(site int, channel string, value any) {
	if ownLife().replica.isAsked && holdsValue(reflect.ValueOf(value)) {
		text := textOf(reflect.ValueOf(value))
		addSighting(sighting{When: ownRoutine().when(), Site: &site, Kind: "sent", Holder: channel, Text: text})
	}
}

// Changed follows a statement that writes to more than a local variable. names has its targets, as in ".rf.log.".
func Changed(site int, names string, base any, written ...any) {
	l := ownLife()
	if !l.replica.isAsked || l.isDown {
		return
	}
	if watch.Variable != "" {
		l.noteIndirectWrite(site, base, written)
		return
	}

	// The statement may have reached a variable under another name.
	mayAdd, mayRemove := false, false
	for _, one := range written {
		value := reflect.ValueOf(one)
		mayAdd = mayAdd || holdsValue(value)
		mayRemove = mayRemove || !value.CanInt() && value.Kind() != reflect.Bool
	}

	for nth := range l.variables {
		one := &l.variables[nth]
		if mayAdd && !one.holdsValue || mayRemove && one.holdsValue || !mayAdd && strings.Contains(names, "."+one.name+".") {
			l.searchVariable(one, &site)
		}
	}
}

// searchVariable takes a nil site if no statement is known.
func (l *life) searchVariable(one *variable, site *int) {
	if !Searches() || !l.replica.isAsked || holdsValue(one.value) == one.holdsValue {
		return
	}

	one.holdsValue = !one.holdsValue
	kind := "left"
	if one.holdsValue {
		kind = "entered"
	}

	at := ownRoutine().when()
	at.Replica = l.replica
	addSighting(sighting{When: at, Site: site, Kind: kind, Holder: l.label(one)})
}

func (l *life) noteCrash() {
	for _, one := range l.variables {
		if one.holdsValue {
			at := when{At: now(), Step: lastStep, Replica: l.replica}
			addSighting(sighting{When: at, Kind: "crashed", Holder: l.label(&one)})
			return
		}
	}
}

func holdsValue(value reflect.Value) bool {
	if watch.Value == "" {
		return false
	}

	runtime.SimBeginQuiet()
	defer runtime.SimEndQuiet()
	return holds(value, len(watch.Value) >= distinctiveLength, 0)
}

// holds only compares a short number inside an interface, which is where Raft keeps a command.
func holds(value reflect.Value, comparesNumbers bool, depth int) bool {
	if depth > maxSearchDepth {
		return false
	}
	inner := func(part reflect.Value) bool { return holds(part, comparesNumbers, depth+1) }

	switch value.Kind() {
	case reflect.Int, reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64:
		return isNumber && comparesNumbers && value.Int() == wantedNumber
	case reflect.Uint, reflect.Uint16, reflect.Uint32, reflect.Uint64:
		return isNumber && comparesNumbers && int64(value.Uint()) == wantedNumber
	case reflect.String:
		return hasWord(value.String(), watch.Value)
	case reflect.Interface:
		return holds(value.Elem(), comparesNumbers || value.Elem().Kind() != reflect.Pointer, depth+1)
	case reflect.Pointer:
		return !isMachinery(value.Type()) && !isOpaque(value.Type().Elem()) && inner(value.Elem())

	case reflect.Struct:
		for nth := range value.NumField() {
			if inner(value.Field(nth)) {
				return true
			}
		}

	case reflect.Map:
		for items := value.MapRange(); items.Next(); {
			if inner(items.Key()) || inner(items.Value()) {
				return true
			}
		}

	case reflect.Slice, reflect.Array:
		if isBytes(value) {
			return len(watch.Value) >= distinctiveLength && bytes.Contains(value.Bytes(), []byte(watch.Value))
		}
		if isLongLog(value) {
			return logHolds(value, comparesNumbers, depth)
		}
		for slot := value.Len() - 1; slot >= 0; slot-- {
			if inner(value.Index(slot)) {
				return true
			}
		}
	}
	return false
}

// hasWord rejects a part of a longer word or number. But MIT's tests append values such as "x 0 1 y" without a separator.
func hasWord(text, word string) bool {
	isJoined := func(a, b byte) bool {
		if strings.Contains(word, " ") {
			return isDigit(a) && isDigit(b)
		}
		return isInWord(a) && isInWord(b)
	}

	for start := 0; ; start++ {
		offset := strings.Index(text[start:], word)
		if offset < 0 {
			return false
		}

		start += offset
		end := start + len(word)
		continuesBefore := start > 0 && isJoined(text[start-1], text[start])
		continuesAfter := end < len(text) && isJoined(text[end-1], text[end])
		if !continuesBefore && !continuesAfter {
			return true
		}
	}
}

func isDigit(letter byte) bool { return '0' <= letter && letter <= '9' }

func isInWord(letter byte) bool {
	return isDigit(letter) || 'a' <= letter && letter <= 'z' || 'A' <= letter && letter <= 'Z'
}
