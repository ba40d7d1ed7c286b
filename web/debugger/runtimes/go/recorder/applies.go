//go:build go1.21

package recorder

import (
	"reflect"
	"slices"
	"unsafe"

	"playground/names"
	"playground/observe"
)

// This file follows a life's applyCh. A relay would add a buffer and so change the run, so the runtime tells us instead.

type applies struct {
	messageType reflect.Type
	// The sends that were not received yet. Those in a select are missing.
	sends []send
	// The last select that had a send.
	selectAt *place
	// The send of the last snapshot that the service has received.
	snapshotSentAt *place
}

type send struct {
	index      int
	isSnapshot bool
	goroutine  uint64
	at         *place
}

func (l *life) watchApplyCh(channel reflect.Value) {
	if !channel.IsNil() && channel.Type().Elem().Kind() == reflect.Struct {
		l.messageType, rec.byApplyCh[channel.UnsafePointer()] = channel.Type().Elem(), l
	}
}

// messageAt copies the message, which may lie on a stack that can move.
func (l *life) messageAt(element unsafe.Pointer) reflect.Value {
	message := reflect.New(l.messageType).Elem()
	message.Set(reflect.NewAt(l.messageType, element).Elem())
	return message
}

func indexIn(message reflect.Value) (index int, isSnapshot bool) {
	if index, _, isSnapshot = observe.SnapshotIn(message); !isSnapshot {
		index, _ = observe.CommandIndex(message)
	}
	return index, isSnapshot
}

func onSend(channel, element unsafe.Pointer) {
	l := rec.byApplyCh[channel]
	if l == nil || l.isKilled {
		return
	}
	index, isSnapshot := indexIn(l.messageAt(element))
	at := here()
	l.sends = append(l.sends, send{index, isSnapshot, goroutine(), at})
	l.observeBeforeMessage(at)
}

// Selecting is called before a select with a send, which is that many lines further up.
func (Calls) Selecting(channel any, breaks int) {
	record(func() {
		if l := rec.byApplyCh[addressOf(reflect.ValueOf(channel))]; l != nil && !l.isKilled {
			l.selectAt = above(breaks)
		}
	})
}

// takeSend returns the place that has sent a message, or nil.
func (l *life) takeSend(message reflect.Value) *place {
	index, isSnapshot := indexIn(message)
	nth := slices.IndexFunc(l.sends, func(one send) bool { return one.index == index && one.isSnapshot == isSnapshot })
	if nth < 0 {
		return l.selectAt
	}
	at := l.sends[nth].at
	l.sends = slices.Delete(l.sends, nth, nth+1)
	return at
}

// sendOf returns the place at which a goroutine has last sent a message that was not received, or nil.
func (l *life) sendOf(id uint64) (at *place) {
	for _, one := range l.sends {
		if one.goroutine == id {
			at = one.at
		}
	}
	return at
}

// Up to 2020 the lab has no fields for a snapshot, and a Raft may send one as a valid command with a flag of its own.
func isMarkedAsSnapshot(message reflect.Value) bool {
	for nth, name := range observe.FieldNames(message.Type()) {
		if flag := message.Field(nth); flag.Kind() == reflect.Bool && flag.Bool() && names.MayMarkSnapshot(name) {
			return true
		}
	}
	return false
}

func onReceive(channel, element unsafe.Pointer) {
	l := rec.byApplyCh[channel]
	if l == nil || element == nil {
		return
	}
	message := l.messageAt(element)
	index, isCommand := observe.CommandIndex(message)
	isCommand = isCommand && !isMarkedAsSnapshot(message)
	held := message.FieldByName("Command")
	if l.isKilled {
		if isCommand {
			emit(l, "lateApply", "index", index, "text", shortened(observe.TextOf(held)))
		}
		return
	}
	at := l.takeSend(message)
	l.observeBeforeMessage(at)
	l.emitDelivery(message, isCommand, at)
	if covered, data, isSnapshot := observe.SnapshotIn(message); isSnapshot {
		if l.snapshotSentAt = at; !rec.AsksBeforeInstall {
			l.reportInstalled(covered, data)
		}
	} else if isCommand {
		text := "<nil>"
		if given := commandIn(held); given != nil {
			text = l.nameOfApplied(applied{index, given}).text
		}
		l.report("applied", "index", index, "command", text, "place", l.number(at))
	}
}

func (l *life) reportInstalled(index int, data []byte) {
	sum, holds := checksumOf(data), index
	if !slices.Contains(l.group.snapshots[sum], index) {
		holds = l.snapshotOf(sum).index
	}
	l.report("installed", "index", index, "holds", holds, "wasAsked", rec.AsksBeforeInstall, "place", l.number(l.snapshotSentAt))
	l.recordRestore(sum, false)
}

// Asking is called at the start of CondInstallSnapshot, and its result at the end.
func (Calls) Asking(raft any, index int, data []byte) func(isTaken *bool) {
	var call visit
	record(func() {
		if l := lifeOf(raft); l != nil && rec.AsksBeforeInstall {
			call = l.beginVisit()
		}
	})
	return func(isTaken *bool) {
		record(func() {
			if call.end() && *isTaken {
				call.life.reportInstalled(index, data)
			}
		})
	}
}
