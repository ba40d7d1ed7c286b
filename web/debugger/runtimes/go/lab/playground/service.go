//go:build go1.21

package playground

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"reflect"
	"runtime"
	"slices"
	"time"
	_ "unsafe" // for go:linkname

	"playground/host"
	"playground/observe"
)

// Raft is what the service needs of the result of Make.
type Raft interface {
	Start(command any) (int, int, bool)
	GetState() (int, bool)
}

var (
	me   int
	raft Raft
	// The Raft's Make. Its types differ from year to year, so it is called by reflection.
	maker             reflect.Value
	asksBeforeInstall bool
)

// Register names the Raft's Make, and says whether its year's service calls CondInstallSnapshot.
func Register(make any, callsCondInstall bool) {
	maker, asksBeforeInstall = reflect.ValueOf(make), callsCondInstall
	name := runtime.FuncForPC(maker.Pointer()).Name()
	raftPackage = name[:len(name)-len(".Make")]
}

// Some courses leave out the lab's restarts, and with them the third parameter of Make.
func takesPersister() bool { return maker.Type().In(2).Kind() != reflect.Chan }

// The places of the sends on applyCh that have not been received yet.
var senders []int

// serve makes the Raft, and then is the service above it.
func serve(replicas, snapshotEvery int) {
	arguments := []reflect.Value{reflect.ValueOf(peersOf(replicas)), reflect.ValueOf(me)}
	if persister := loadDisk(); persister.IsValid() {
		arguments = append(arguments, persister)
	}
	applyCh := reflect.MakeChan(reflect.ChanOf(reflect.BothDir, maker.Type().In(len(arguments)).Elem()), 0)
	watchSends(applyCh)
	watchRaft(maker.Call(append(arguments, applyCh))[0].Interface().(Raft), replicas)
	for message, isOpen := applyCh.Recv(); isOpen; message, isOpen = applyCh.Recv() {
		apply(message, nextSender(), snapshotEvery)
		delayService()
	}
}

func peersOf(replicas int) []*Peer {
	peers := make([]*Peer, replicas)
	for id := range peers {
		peers[id] = &Peer{id: id}
	}
	return peers
}

// loadDisk returns a Persister with what an earlier process has saved, if Make takes one.
func loadDisk() (persister reflect.Value) {
	snapshot := fromDisk(host.Snapshot)
	if takesPersister() {
		persister = reflect.New(maker.Type().In(2).Elem())
		persister.Interface().(interface{ PlaygroundRestore(state, snapshot []byte) }).PlaygroundRestore(fromDisk(host.State), snapshot)
	}
	saved.snapshot, saved.index = snapshot, indexOf(snapshot)
	report("boots", "snapshot", saved.index)
	return persister
}

func watchSends(applyCh reflect.Value) {
	configureRuntime(style.nextShare, applyCh.UnsafePointer(), func() { senders = append(senders, place()) })
}

// nextSender is the place that has sent the message which was just received from applyCh.
func nextSender() (at int) {
	if len(senders) == 0 {
		return noPlace
	}
	at, senders = senders[0], senders[1:]
	return at
}

func watchRaft(made Raft, replicas int) {
	raft = made
	watched.Watch(reflect.ValueOf(raft), replicas, Chosen)
	for _, lock := range watched.Locks {
		locks, holders, lockNames = append(locks, lock.Address), append(holders, nobody), append(lockNames, lock.Name)
	}
	watchLocks(onLock)
	reportState(noPlace)
	watched.ReportAssignmentsInMake()
	showFields(false)
}

var slowService struct {
	longestDelay time.Duration
	until        int64
}

func slowDownService(delayMs, forMs int32) {
	if delayMs > 0 {
		slowService.longestDelay = time.Duration(delayMs) * time.Millisecond
		slowService.until = nanotime() + int64(forMs)*int64(time.Millisecond)
	}
}

// delayService holds up the one goroutine that reads applyCh and calls Snapshot, as a busy machine does to the lab's. So
// Snapshot may come after the Raft has installed a later snapshot, but never after the service has read that one.
func delayService() {
	if slowService.longestDelay == 0 || below(2) == 0 {
		return
	}
	sleep(min(time.Duration(below(int(slowService.longestDelay/time.Microsecond)))*time.Microsecond, time.Duration(slowService.until-nanotime())))
}

var started = map[string]bool{}

func start(command string) {
	<-isReady
	started[command] = true
	index, term, leads := raft.Start(command)
	report("started", "command", command, "index", index, "term", term, "leads", leads)
}

func apply(message reflect.Value, at, snapshotEvery int) {
	field := message.FieldByName
	observeBeforeMessage(at)
	if index, data, isSnapshot := observe.SnapshotIn(message); isSnapshot {
		if older, can := raft.(interface{ CondInstallSnapshot(int, int, []byte) bool }); can && asksBeforeInstall {
			delayService()
			giveWay()
			if !older.CondInstallSnapshot(observe.Integer(field("SnapshotTerm")), index, data) {
				return
			}
		}
		report("installed", "index", index, "holds", indexOf(data), "wasAsked", asksBeforeInstall, "place", at)
	} else if index, isCommand := observe.CommandIndex(message); isCommand {
		command := fmt.Sprint(field("Command"))
		report("applied", "index", index, "command", command, "place", at)
		if started[command] {
			report("answer", "command", command)
		}
		// Before 2021 each solution had its own way to hand over a snapshot, which we could not read.
		compacts, can := raft.(interface{ Snapshot(int, []byte) })
		if can && field("SnapshotValid").IsValid() && snapshotEvery > 0 && index > 0 && index%snapshotEvery == 0 {
			delayService()
			giveWay()
			report("snapshot", "index", index, "returned", false)
			compacts.Snapshot(index, snapshotUpTo(index))
			report("snapshot", "index", index, "returned", true)
		}
	}
}

// A snapshot only holds its index, since the simulator knows what was applied up to there.
func snapshotUpTo(index int) []byte {
	var buffer bytes.Buffer
	if err := gob.NewEncoder(&buffer).Encode(index); err != nil {
		panic(err)
	}
	return buffer.Bytes()
}

// indexOf is 0 for no snapshot, and -1 for bytes that the service did not make.
func indexOf(snapshot []byte) (index int) {
	if above.indexOf != nil {
		return above.indexOf(snapshot)
	}
	if len(snapshot) > 0 && gob.NewDecoder(bytes.NewReader(snapshot)).Decode(&index) != nil {
		return -1
	}
	return index
}

var saved struct {
	snapshot []byte
	index    int
	hasState bool
	size     int
}

// The Persister of 2020 keeps nil apart from empty bytes. So on disk, one byte follows all that is not nil.
func toDisk(kind host.Kind, data []byte) {
	if data != nil {
		data = append(slices.Clip(data), 0)
	}
	host.Write(kind, data)
}

func fromDisk(kind host.Kind) []byte {
	if data := host.Read(kind); len(data) > 0 {
		return data[:len(data)-1]
	}
	return nil
}

// Save writes to the disk, which outlives the process. The first state and each new snapshot are reported.
func Save(state, snapshot []byte) {
	// A Persister that the Raft has made itself is empty after a restart, so its saves must not invite restarts.
	if !takesPersister() {
		return
	}
	toDisk(host.State, state)
	toDisk(host.Snapshot, snapshot)
	saved.size = len(state)
	isNew, indexBefore := !bytes.Equal(snapshot, saved.snapshot), saved.index
	if isNew {
		saved.snapshot, saved.index = snapshot, indexOf(snapshot)
	}
	if isNew || len(state) > 0 && !saved.hasState {
		saved.hasState = true
		report("saved", "snapshot", saved.index, "place", place())
	}
	if watched.Saved(saved.index != indexBefore) {
		hasUnreportedSave = true
	}
}

const (
	pollInterval = int64(200 * time.Millisecond)
	// GetState has waited for so long when the goroutines' stacks are reported.
	blockedAfter = int64(5 * time.Second)
)

//go:linkname nanotime runtime.nanotime
func nanotime() int64

var (
	// While it is set, nothing gives way, so that GetState's answer fits the variables.
	isPolling bool
	poll      struct {
		at                                     int64
		isDue, isOpen, hasBlocked, hasReturned bool
	}
	// The first GetState shows what a restart has kept. RPCs and commands wait for it, since they may change that.
	isReady = make(chan struct{})
)

// afterStep calls GetState if the variables have changed, and now and then. It returns the time of the next timer.
func afterStep(next int64) int64 {
	observeAfterStep()
	if !usesLocks {
		showFields(false)
	}
	now := nanotime()
	if !poll.isOpen && (poll.isDue || now >= poll.at+pollInterval) {
		poll.at, poll.isDue, poll.isOpen, poll.hasBlocked, isPolling = now, false, true, false, true
		go func() {
			poller.goroutine = self().id
			term, leads := raft.GetState()
			poll.isOpen = false
			if !poll.hasReturned {
				poll.hasReturned = true
				observeNow(noPlace)
				close(isReady)
			}
			// GetState may read a copy, which a sleeping goroutine is about to update.
			isFresh := isPolling && !poll.isDue && poll.at == now && sleepers == 0 && !watched.Refresh()
			report("polled", "term", term, "leads", leads, "isFresh", isFresh)
		}()
		next = awaitIdle()
		isPolling = false
	}
	if !poll.isOpen || poll.hasBlocked {
		return next
	}
	if now < poll.at+blockedAfter {
		return earlier(next, poll.at+blockedAfter)
	}
	poll.hasBlocked = true
	reportStacks(poller)
	return next
}

// reportStacks reports where all goroutines wait, and the locks that hold up one of them.
func reportStacks(waiter hold) { reportHolds(waiter, writeStacks()) }

func writeStacks() (hasAll bool) {
	stacks := make([]byte, 2<<20)
	size := runtime.Stack(stacks, true)
	host.Write(host.Stacks, stacks[:size])
	return size < len(stacks)
}
