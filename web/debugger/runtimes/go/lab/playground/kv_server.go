//go:build go1.21

package playground

import (
	"bytes"
	"hash/crc32"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"unsafe"

	"playground/host"
	"playground/observe"
)

// The files kv_*.go are only built with a student's key-value service. Their reports have the form of ServiceReport in
// crate/programs/src/protocols/kv/report.rs. This file runs one server, and watches the border between service and Raft.

// Service describes a student's service. The types differ from year to year, so its functions are called by reflection.
type Service struct {
	StartServer, MakeClerk any
	// The Raft's folder comes first.
	Folders []string
	// Before 2021 each solution had its own way to hand over a snapshot, which we could not follow.
	HasSnapshots bool
}

var kv struct {
	Service
	replicas, maxRaftState, reportedSize int
	isClerks, isSteady                   bool
	applyCh                              reflect.Value
	// The goroutine that has last received from applyCh.
	applier uint64
	// From a saved snapshot, or one on applyCh, until the next command; and the last line that was reported in that time.
	isRestoring bool
	restoresAt  int
}

// RegisterService puts the service above the Raft.
func RegisterService(service Service) {
	kv.Service, ownFolders = service, service.Folders
	above.isStarted = make(chan struct{})
	above.start, above.receive, above.afterStep = startProcess, receiveForService, afterServiceStep
	above.beforeStep, above.commandIn, above.indexOf = learnTypes, commandOfEntry, checksum
}

// configure is called before boot.
//
//go:wasmexport configure
func configure(servers, maxRaftState, isClerks, isSteady int32) {
	kv.replicas, kv.maxRaftState, kv.isClerks, kv.isSteady = int(servers), int(maxRaftState), isClerks != 0, isSteady != 0
}

// From 2025 a clerk names its servers, and each key has a version.
func hasVersions() bool { return reflect.TypeOf(kv.MakeClerk).NumIn() == 2 }

func startProcess(int) {
	if kv.isSteady {
		style.stalls, style.slowSaves = 0, 0
	}
	shareTypes()
	report("service", "hasVersions", hasVersions(), "raft", kv.Folders[0])
	if kv.isClerks {
		return
	}
	limit, peers, persister := kv.maxRaftState, peersOf(kv.replicas), loadDisk().Interface()
	if !kv.HasSnapshots {
		limit = -1
	}
	start := reflect.ValueOf(kv.StartServer)
	kv.isRestoring, kv.restoresAt = len(saved.snapshot) > 0, noPlace
	if start.Type().NumIn() == 4 {
		above.services = withRaft(callWith(start, peers, me, persister, limit)[0])
	} else {
		var results []reflect.Value
		for all, nth := callWith(start, peers, 0, me, persister, limit)[0], 0; nth < all.Len(); nth++ {
			results = append(results, all.Index(nth))
		}
		above.services = withRaft(results...)
	}
	watchService(reflect.ValueOf(above.services[0]))
	close(above.isStarted)
}

// withRaft lists the results of StartKVServer, with the Raft last.
func withRaft(results ...reflect.Value) (services []any) {
	for _, result := range results {
		if one := result.Interface(); one != nil && one != any(raft) {
			services = append(services, one)
		}
	}
	if raft != nil {
		services = append(services, raft)
	}
	return services
}

func callWith(function reflect.Value, args ...any) []reflect.Value {
	values := make([]reflect.Value, len(args))
	for nth, arg := range args {
		values[nth] = reflect.ValueOf(arg).Convert(function.Type().In(nth))
	}
	return function.Call(values)
}

func afterServiceStep() {
	reportTables()
	// Most saves change the size only a little.
	if saved.size/100 != kv.reportedSize/100 {
		kv.reportedSize = saved.size
		report("size", "bytes", saved.size)
	}
}

func receiveForService(words []string) {
	switch words[0] {
	case "request":
		go handleRequest(number(words[1]), words[2], words[3])
	case "operate":
		go operate(number(words[1]), words[2], words[3], words[4], number(words[5]))
	case "stacks":
		reportWaits()
	}
}

// A clerk's request, while its handler runs.
type handling struct {
	call      int
	goroutine uint64
	reply     reflect.Value
	// The reply as it last was, and the line that made it so.
	text  string
	place int
	// The case that the handler took in its last select.
	selected int
}

var handlings []*handling

// ownHandling is nil unless this goroutine is a handler.
func ownHandling() *handling {
	if nth := slices.IndexFunc(handlings, func(one *handling) bool { return one.goroutine == self().id }); nth >= 0 {
		return handlings[nth]
	}
	return nil
}

// Selected is called at the start of each case of a select. The case begins that many line breaks above.
func Selected(breaks int) {
	if own := ownHandling(); own != nil {
		own.selected = placeAbove(breaks)
	}
}

func handleRequest(call int, called, text string) {
	<-above.isStarted
	<-isReady
	handler := handlerOf(called)
	args, reply := handler.arguments(text)
	own := &handling{call, self().id, reply, observe.TextOf(reply), handler.firstLine(), noPlace}
	handlings = append(handlings, own)
	handler.call.Call([]reflect.Value{args.Elem(), reply})
	handlings = slices.DeleteFunc(handlings, func(one *handling) bool { return one == own })
	reportStore(false, 0)
	checkSent(reply.Interface(), handler.firstLine())
	wire := "reply " + strconv.Itoa(call) + " " + encode(reply.Interface())
	report("response", "call", call, "reply", observe.TextOf(reply), "place", own.place, "selected", own.selected, "wire", wire)
}

// reportWaits says where the handlers and the reader of applyCh wait.
func reportWaits() {
	var open []string
	for _, one := range handlings {
		open = append(open, "["+strconv.Itoa(one.call)+","+strconv.FormatUint(one.goroutine, 10)+"]")
	}
	report("waits", "handlers", host.Raw("["+strings.Join(open, ",")+"]"), "applier", int(kv.applier),
		"hasUnread", len(senders) > 0 || kv.applyCh.IsValid() && kv.applyCh.Len() > 0)
	if poll.isOpen || len(lockWaiters) == 0 {
		reportStacks(poller)
	} else {
		reportStacks(lockWaiters[0])
	}
}

//go:linkname watchReceives runtime.playgroundWatchReceives
func watchReceives(hook func(message unsafe.Pointer))

// Making is called at the start of Make, and its result at the end, with a pointer to the new Raft.
func Making(applyCh any) func(made any) {
	kv.applyCh = reflect.ValueOf(applyCh)
	report("reads", "place", place())
	watchSends(kv.applyCh)
	watchReceives(func(message unsafe.Pointer) { delivered(reflect.NewAt(kv.applyCh.Type().Elem(), message).Elem()) })
	return func(made any) {
		// A Make that panics has no result.
		if value := reflect.ValueOf(made).Elem(); !value.IsZero() {
			watchRaft(value.Interface().(Raft), kv.replicas)
			watchLocks(onAnyLock)
		}
	}
}

// Starting is called at the start of Start, and its result at the end.
func Starting(command any) func(index *int, leads *bool) {
	text := observe.TextOf(reflect.ValueOf(command))
	name, call, at := nameOfText(text), 0, place()
	if own := ownHandling(); own != nil {
		call = own.call
	}
	report("starts", "command", name, "text", text)
	return func(index *int, leads *bool) {
		report("startReturned", "command", name, "index", *index, "leads", *leads, "call", call, "place", at)
		// The command may be applied before its handler has begun to wait for it.
		giveWay()
	}
}

// Snapshotting is called at the start of Snapshot, and its result at the end.
func Snapshotting(index int, data []byte) func() {
	reportTables()
	report("snapshots", "index", index, "sum", checksum(data), "hasValues", hasValues(data), "place", place())
	return func() { report("snapshotReturned") }
}

// Asked is called at the end of CondInstallSnapshot.
func Asked(isTaken *bool) {
	if !*isTaken {
		report("refused")
	}
}

// delivered runs in the goroutine that has received the message, which is therefore done with the one before.
func delivered(message reflect.Value) {
	at, field := nextSender(), message.FieldByName
	kv.applier = self().id
	observeBeforeMessage(at)
	reportStore(false, 0)
	reportTables()
	if index, data, isSnapshot := observe.SnapshotIn(message); isSnapshot {
		report("deliveredSnapshot", "index", index, "sum", checksum(data), "place", at)
		report("reads", "place", place())
		kv.isRestoring, kv.restoresAt = true, noPlace
	} else if index, isCommand := observe.CommandIndex(message); isCommand {
		kv.isRestoring = false
		report("delivered", "index", index, "command", nameOfText(observe.TextOf(field("Command"))), "place", at)
	}
	giveWay()
}

// hasValues says whether a snapshot visibly holds a value such as "v3;". Gob and JSON keep strings as they are.
func hasValues(snapshot []byte) bool {
	for _, part := range bytes.Split(snapshot, []byte(";"))[:bytes.Count(snapshot, []byte(";"))] {
		if rest := bytes.TrimRight(part, "0123456789"); len(rest) < len(part) && bytes.HasSuffix(rest, []byte("v")) {
			return true
		}
	}
	return false
}

// checksum is 0 only for no snapshot.
func checksum(snapshot []byte) int {
	if len(snapshot) == 0 {
		return 0
	}
	return 1 + int(crc32.ChecksumIEEE(snapshot))
}
