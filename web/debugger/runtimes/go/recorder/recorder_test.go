//go:build !playground_sim

package recorder

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math/rand"
	"reflect"
	"slices"
	"strings"
	"sync"
	"testing"
	"unsafe"

	"playground/observe"
)

type testEntry struct {
	Term    int
	Command any
}

type Raft struct {
	mu   sync.Mutex
	term int
	log  []testEntry
}

type testEnd struct{ name string }

func (e *testEnd) PlaygroundName() any { return e.name }

type testPersister struct{ state, snapshot []byte }

func (p *testPersister) PlaygroundContents() ([]byte, []byte) { return p.state, p.snapshot }

type appendArgs struct {
	Term, PrevLogIndex int
	Entries            []testEntry
}

var calls Calls

func begin(maxBytes int) {
	engine.now, engine.goroutine, engine.tags, engine.written = 0, 1, [16]uint64{}, nil
	Start(Settings{
		Fits:     map[string]int{"term term": observe.Usual, "log log": observe.Usual},
		OwnFiles: map[string]bool{"recorder/recorder_test.go": true},
		MaxBytes: maxBytes,
	})
}

// A peer is one life in a group of two.
type peer struct {
	*Raft
	ends      []*testEnd
	persister *testPersister
}

func boot(me int, persister *testPersister) peer {
	p := peer{Raft: &Raft{log: []testEntry{{}}}, persister: persister}
	for to := range 2 {
		p.ends = append(p.ends, &testEnd{fmt.Sprint(len(rec.lives), " to ", to)})
		calls.Connected("network", p.ends[to].name, to)
	}
	calls.Making(p.ends, me, persister, make(chan struct{}))(&p.Raft)
	calls.AddingServer("network", me)
	return p
}

func (p peer) lock() {
	onLocked(lockUse{goroutine: goroutine(), mutex: unsafe.Pointer(&p.mu), lockedAt: now()}, here)
}

func (p peer) unlock() { onUnlocking(unsafe.Pointer(&p.mu)) }

func (p peer) setLog(entries ...testEntry) {
	p.log = append([]testEntry{{}}, entries...)
	calls.Assigned(".log.", 0)
}

func (p peer) start(command any) {
	returned := calls.Starting(p.Raft, command)
	p.lock()
	p.setLog(append(p.log[1:], testEntry{p.term, command})...)
	p.unlock()
	index, leads := len(p.log)-1, true
	returned(&index, &p.term, &leads)
}

func (p peer) save(snapshot string) {
	p.persister.state, p.persister.snapshot = []byte("state"), []byte(snapshot)
	calls.Saved(p.persister)
}

// recorded lists the lines of some kinds, each as its kind and the values of some keys.
func recorded(t *testing.T, kinds string, keys ...string) (found []string) {
	t.Helper()
	for _, text := range bytes.Split(bytes.TrimSpace(engine.written), []byte("\n")) {
		var line map[string]any
		if err := json.Unmarshal(text, &line); err != nil {
			t.Fatalf("%s: %v", text, err)
		}
		if report, isReport := line["report"].(map[string]any); isReport {
			line = report
		}
		for _, kind := range strings.Fields(kinds) {
			fields, has := line[kind].(map[string]any)
			if !has {
				continue
			}
			for _, key := range keys {
				if value, has := fields[key]; has {
					kind += fmt.Sprint(" ", value)
				}
			}
			found = append(found, kind)
		}
	}
	return found
}

func expect(t *testing.T, got []string, want ...string) {
	t.Helper()
	if !slices.Equal(got, want) {
		t.Errorf("got  %q\nwant %q", got, want)
	}
}

func TestWholeStateMovesBeforeAMessageThatLeftDuringTheChange(t *testing.T) {
	begin(1 << 20)
	p := boot(0, &testPersister{})
	p.lock()
	p.term = 2
	calls.Assigned(".term.", 0)
	engine.goroutine = 2
	calls.Calling(p.ends[1].name, "Raft.AppendEntries", appendArgs{Term: 2}, nil)
	engine.goroutine = 1
	p.setLog(testEntry{2, "x"})
	p.unlock()
	expect(t, recorded(t, "state call", "term", "added"), "state 0 [[0 ]]", "state 2 [[2 v1]]", "call")
}

func TestGapIsFilledIfTheLockIsNeverReleased(t *testing.T) {
	begin(1 << 20)
	p := boot(0, &testPersister{})
	p.lock()
	p.term = 2
	calls.Assigned(".term.", 0)
	engine.goroutine = 2
	calls.Calling(p.ends[1].name, "Raft.AppendEntries", appendArgs{Term: 2}, nil)
	engine.now += 2 * longestGap
	onPrint([]byte("later"))
	expect(t, recorded(t, "state call print", "term"), "state 0", "state 2", "call", "print")
}

func TestLogThatIsCutAndRefilledInTwoStepsIsReportedOnce(t *testing.T) {
	begin(1 << 20)
	p := boot(0, &testPersister{})
	for _, log := range [][]testEntry{{{1, "a"}, {1, "b"}}, {{1, "a"}}, {{1, "a"}, {1, "b"}, {1, "c"}}} {
		p.lock()
		p.setLog(log...)
		p.unlock()
	}
	expect(t, recorded(t, "state", "added")[1:], "state [[1 v1] [1 v2]]", "state [[1 v2] [1 v3]]")
}

func TestChangeWithoutALockWaitsForTheEndOfAPause(t *testing.T) {
	begin(1 << 20)
	p := boot(0, &testPersister{})
	p.term = 1
	calls.Assigned(".term.", 0)
	onPause(true)
	engine.goroutine = 2
	onPrint([]byte("during"))
	engine.goroutine = 1
	onPause(false)
	engine.goroutine = 2
	onPrint([]byte("after"))
	expect(t, recorded(t, "state print", "term", "text"), "state 0", "print during", "state 1", "print after")
}

func TestRepeatedCommandGetsANewNameOnlyFromStart(t *testing.T) {
	begin(1 << 20)
	leader, follower := boot(0, &testPersister{}), boot(1, &testPersister{})
	leader.start(7)
	leader.start(7)
	calls.Calling(leader.ends[1].name, "Raft.AppendEntries", appendArgs{PrevLogIndex: 0, Entries: leader.log[1:2]}, nil)
	follower.lock()
	follower.setLog(testEntry{0, 7}, testEntry{0, 7}, testEntry{0, 7})
	follower.unlock()
	expect(t, recorded(t, "started", "command", "index"), "started v1 1", "started v2 2")
	expect(t, recorded(t, "state", "added")[4:], "state [[0 v1] [0 v2] [0 v2]]")
	if call := recorded(t, "call", "args")[0]; !strings.Contains(call, "command:v1") {
		t.Errorf("got %s", call)
	}
}

func TestSnapshotsWithEqualBytesKeepTheirIndexesAcrossARestart(t *testing.T) {
	begin(1 << 20)
	p := boot(0, &testPersister{})
	for _, index := range []int{3, 5} {
		returned := calls.Snapshotting(p.Raft, index, []byte("same"))
		p.save("same")
		returned()
	}
	next := boot(0, &testPersister{snapshot: []byte("same")})
	next.save("wrapped")
	next.save("")
	expect(t, recorded(t, "boots saved", "snapshot"), "boots 0", "saved 3", "saved 5", "boots 5", "saved -1", "saved 0")
}

func TestSnapshotAfterKillReachesTheNextLifeUntilThePersisterIsCopied(t *testing.T) {
	// The steps are Kill, Copy, and snapshots with equal bytes at the indexes 3, 5 and 7.
	for steps, restored := range map[string]string{"3K5C7": "boots 5", "3CK57": "boots 3", "3K57": "boots 7"} {
		begin(1 << 20)
		p := boot(0, &testPersister{})
		for _, step := range steps {
			switch step {
			case 'K':
				calls.Killing(p.Raft)
			case 'C':
				calls.Copied(p.persister)
			default:
				returned := calls.Snapshotting(p.Raft, int(step-'0'), []byte("same"))
				p.save("same")
				returned()
			}
		}

		boot(0, &testPersister{snapshot: []byte("same")})
		expect(t, recorded(t, "boots saved", "snapshot"), "boots 0", "saved 3", restored)
	}
}

func TestLifeEndsWhenTheTesterCopiesItsPersister(t *testing.T) {
	begin(1 << 20)
	calls.DeletedServer("network", 0)
	p := boot(0, &testPersister{})
	calls.Copied(p.persister)
	p.start("before")
	calls.DeletedServer("network", 0)
	calls.Copied(p.persister)
	p.start("after")
	calls.Calling(p.ends[1].name, "Raft.AppendEntries", appendArgs{}, nil)
	expect(t, recorded(t, "command killed call", "text"), "command before", "killed")
}

func TestEqualRequestsOfAServerProcessAreDistinguished(t *testing.T) {
	begin(1 << 20)
	p := boot(0, &testPersister{})
	for number := int64(1); number <= 2; number++ {
		engine.goroutine = uint64(number)
		calls.Calling(p.ends[1].name, "Raft.AppendEntries", appendArgs{}, nil)
		calls.Numbered(number)
	}
	engine.goroutine = 3
	calls.Forwarding(p.ends[1].name, 2)
	calls.Sending("channel")
	calls.Routing("channel", false, true)
	expect(t, recorded(t, "lost", "call", "why"), "lost 2 disconnected")
}

func TestFailureIsStillRecordedAfterTheLimit(t *testing.T) {
	begin(300)
	for range 20 {
		record(func() { onPrint([]byte("a line of output")) })
	}
	onEnd("exit")
	expect(t, recorded(t, "cut failed ended", "how"), "cut", "failed exit", "ended")
	if len(engine.written) > 500 {
		t.Errorf("%d bytes were written", len(engine.written))
	}
}

func TestFaultOfTheRecorderOnlyEndsTheRecording(t *testing.T) {
	begin(1 << 20)
	calls.Making("no slice of ends", 0, nil, nil)(nil)
	boot(0, &testPersister{})
	expect(t, recorded(t, "cut made"), "cut")
}

func TestReportsRebuildALogThatChangesAtRandom(t *testing.T) {
	for seed := int64(1); seed <= 20; seed++ {
		begin(1 << 24)
		p, random := boot(0, &testPersister{}), rand.New(rand.NewSource(seed))
		for range 50 {
			p.lock()
			p.log = p.log[:max(1, len(p.log)-random.Intn(30))]
			for range 1 + random.Intn(40) {
				p.log = append(p.log, testEntry{random.Intn(3), random.Intn(1000)})
			}
			p.log[1+random.Intn(len(p.log)-1)].Term = 9
			p.unlock()
		}
		var terms, want []string
		for _, state := range recorded(t, "state", "kept", "added") {
			words := strings.Fields(strings.NewReplacer("[", "", "]", "").Replace(state))
			var unchanged int
			fmt.Sscan(words[1], &unchanged)
			terms = append(terms[:unchanged], slices.DeleteFunc(words[2:], func(word string) bool { return word[0] == 'v' })...)
		}
		for _, one := range p.log {
			want = append(want, fmt.Sprint(one.Term))
		}
		expect(t, terms, want...)
	}
}

func TestBodyIsShortAndLeavesOutWhatGobDoes(t *testing.T) {
	type message struct {
		Entries []testEntry
		Data    []byte
		Owners  map[int]string
		hidden  int
	}
	body := bodyOf(reflect.ValueOf(&message{make([]testEntry, 9), make([]byte, 3), map[int]string{2: "b", 1: `"`}, 1}))
	const slot = `{"Term":0,"Command":null}`
	want := `{"Entries":[` + slot + "," + slot + `,"… 5 more",` + slot + "," + slot + `],"Data":"3 bytes","Owners":{"1":"\"","2":"b"}}`
	expect(t, []string{string(body)}, want)
}
