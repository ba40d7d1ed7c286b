package shardkv

import (
	"testing"
	"time"

	"6.5840/raft"
)

// Each test is named after the bug that it turns on, so one build serves all. None depends on its seed.
func start(t *testing.T) (cfg *config, ck *Clerk) {
	bug = t.Name()[len("Test"):]
	cfg = make_config(true)
	return cfg, cfg.makeClient()
}

func expect(t *testing.T, ck *Clerk, want string) {
	if ck.Get("a") != want {
		t.Fatal("history is not linearizable")
	}
}

// handOver moves the shard between two attempts of a write.
func handOver(t *testing.T) {
	cfg, ck := start(t)
	ck.Append("a", "[1]")
	ck.losesReply = cfg.makeClient().Move
	ck.Append("a", "[2]")
	expect(t, ck, "[1][2]")
}

func TestNone(t *testing.T)          { handOver(t) }
func TestDataNotMoved(t *testing.T)  { handOver(t) }
func TestTableNotMoved(t *testing.T) { handOver(t) }
func TestNewSerial(t *testing.T)     { handOver(t) }
func TestNeverServes(t *testing.T)   { handOver(t) }
func TestServesLate(t *testing.T)    { handOver(t) }
func TestSkipsWrite(t *testing.T)    { handOver(t) }

func TestKeepsLock(t *testing.T) {
	_, ck := start(t)
	ck.Move()
	ck.Append("a", "[1]")
}

func TestWrongExpectation(t *testing.T) {
	_, ck := start(t)
	expect(t, ck, "never written")
}

func TestReadsAfterFreeze(t *testing.T) {
	cfg, ck := start(t)
	ck.Append("a", "[1]")
	ck.Move()
	ck.Append("a", "[2]")
	expect(t, cfg.makeClient(), "[1][2]")
}

func TestWritesAfterFreeze(t *testing.T) {
	_, ck := start(t)
	ck.Append("a", "[1]")
	ck.Move()
	ck.Append("a", "[2]")
	expect(t, ck, "[1][2]")
}

func TestInstallsAgain(t *testing.T) {
	_, ck := start(t)
	ck.Append("a", "[1]")
	ck.Move()
	ck.Append("a", "[2]")
	ck.send(2, ck.stamp(Args{Kind: "Install", Data: map[string]string{"a": "[1]"}}))
	expect(t, ck, "[1][2]")
}

func TestNoErrMaybe(t *testing.T) {
	cfg, ck := start(t)
	// This rival is rightly rejected, and returns first.
	ck.losesReply = func() { cfg.makeClient().Put("a", "[2]", 0) }
	if ck.Put("a", "[1]", 0) == "ErrVersion" {
		t.Fatal("history is not linearizable")
	}
}

func TestStaleRead(t *testing.T) {
	cfg, ck := start(t)
	ck.Append("a", "[1]")
	follower := (ck.leader[1] + 1) % 3
	cfg.connect(1, follower, false)
	ck.Append("a", "[2]")
	ck.leader[1] = follower
	expect(t, ck, "[1][2]")
}

func TestDuplicateGetHasNoValue(t *testing.T) {
	_, ck := start(t)
	ck.Append("a", "[1]")
	ck.losesReply = func() {}
	expect(t, ck, "[1]")
}

func appendAndGet(t *testing.T) {
	_, ck := start(t)
	ck.Append("a", "[1]")
	ck.Append("a", "[2]")
	expect(t, ck, "[1][2]")
}

func TestRepliesEarly(t *testing.T)    { appendAndGet(t) }
func TestGetHasNoValue(t *testing.T)   { appendAndGet(t) }
func TestClerkDropsValue(t *testing.T) { appendAndGet(t) }
func TestAddsText(t *testing.T)        { appendAndGet(t) }
func TestMissesWakeUp(t *testing.T)    { appendAndGet(t) }
func TestSendsToNobody(t *testing.T)   { appendAndGet(t) }

func TestGivesUp(t *testing.T) {
	cfg, ck := start(t)
	ck.Move()
	cfg.makeClient().Append("a", "[1]")
	ck.gid = 2
	expect(t, ck, "[1]")
}

func TestReturnsWrongGroup(t *testing.T) {
	_, ck := start(t)
	ck.Move()
	t.Fatal("Put err ", ck.Put("a", "[1]", 0))
}

func TestClerkBlocks(t *testing.T)  { handOver(t) }
func TestStopsReading(t *testing.T) { handOver(t) }

func TestAsksGroupThatLeft(t *testing.T) {
	cfg, ck := start(t)
	ck.Move()
	cfg.shutDown(1)
	ck.Get("a")
}

func TestSameClerkID(t *testing.T) {
	cfg, ck := start(t)
	twin := cfg.makeClient()
	twin.id = ck.id
	ck.Append("a", "[1]")
	twin.Append("a", "[2]")
	expect(t, ck, "[1][2]")
}

func TestTrustsIndex(t *testing.T) {
	cfg, ck := start(t)
	ck.Append("a", "[1]")
	leader, other := ck.leader[1], cfg.makeClient()
	cfg.connect(1, leader, false)
	go func() {
		time.Sleep(2 * time.Second)
		for i, kv := range cfg.all[1] {
			if _, leads := kv.rf.GetState(); leads && i != leader {
				other.leader[1] = i
			}
		}
		other.Append("a", "[3]")
		cfg.connect(1, leader, true)
	}()
	ck.Append("a", "[2]")
	expect(t, ck, "[1][3][2]")
}

func TestOnlyLeaderApplies(t *testing.T) {
	cfg, ck := start(t)
	ck.Append("a", "[1]")
	ck.Append("a", "[2]")
	cfg.connect(1, ck.leader[1], false)
	expect(t, ck, "[1][2]")
}

func TestDeletesShard(t *testing.T) {
	_, ck := start(t)
	ck.Append("a", "[1]")
	ck.send(1, ck.stamp(Args{Kind: "Delete"}))
	expect(t, ck, "[1]")
}

func TestServesEarly(t *testing.T) {
	_, ck := start(t)
	ck.Append("a", "[1]")
	ck.gid = 2
	expect(t, ck, "[1]")
}

func TestMergesShard(t *testing.T) {
	_, ck := start(t)
	ck.Append("a", "[1]")
	ck.Move()
	ck.Move()
	expect(t, ck, "[1]")
}

// The first Freeze goes to a follower, whose rejection also has the data.
func TestCopiesEarly(t *testing.T) {
	cfg, ck := start(t)
	ck.Append("a", "[1]")
	ck.owner()
	mover := cfg.makeClient()
	mover.leader = ck.leader
	mover.leader[1] = (ck.leader[1] + 2) % 3
	go mover.Move()
	time.Sleep(1500 * time.Millisecond)
	ck.Append("a", "[2]")
	time.Sleep(3 * time.Second)
	expect(t, ck, "[1][2]")
}

// The controller's group stands in for a third one.
func TestAsksFormerOwner(t *testing.T) {
	_, ck := start(t)
	ck.Append("a", "[1]")
	ck.Move()
	ck.Append("a", "[2]")
	ck.send(0, ck.stamp(Args{Kind: "Install", Data: ck.send(1, ck.stamp(Args{Kind: "Freeze"})).Data}))
	ck.gid = 0
	expect(t, ck, "[1][2]")
}

func TestSnapshotLacksData(t *testing.T) {
	cfg, ck := start(t)
	ck.Append("a", "[1]")
	time.Sleep(time.Second)
	cfg.restart(1)
	expect(t, ck, "[1]")
}

func TestSnapshotLacksDataBeforeMove(t *testing.T) {
	cfg, ck := start(t)
	ck.Append("a", "[1]")
	time.Sleep(time.Second)
	cfg.restart(1)
	ck.Move()
	expect(t, ck, "[1]")
}

func TestSnapshotLacksShardState(t *testing.T) {
	cfg, ck := start(t)
	ck.Append("a", "[1]")
	ck.Move()
	ck.Append("a", "[2]")
	time.Sleep(time.Second)
	cfg.restart(2)
	expect(t, ck, "[1][2]")
}

// This service is correct. The test fails so that it is recorded.
func TestSnapshotIsComplete(t *testing.T) {
	cfg, ck := start(t)
	ck.Append("a", "[1]")
	ck.Append("a", "[2]")
	time.Sleep(time.Second)
	cfg.restart(1)
	ck.Append("a", "[3]")
	expect(t, ck, "never written")
}

func TestSnapshotLacksTable(t *testing.T) {
	cfg, ck := start(t)
	ck.Append("b", "[0]")
	ck.losesReply = func() {
		time.Sleep(time.Second)
		cfg.restart(1)
	}
	ck.Append("a", "[1]")
	expect(t, ck, "[1]")
}

// The same text was written before, and the restart applies that command again.
func TestRepeatsText(t *testing.T) {
	cfg, ck := start(t)
	ck.Append("a", "[1]")
	ck.losesReply = func() {
		cfg.restart(1)
		ck.send(1, ck.stamp(Args{Kind: "Get", Key: "owner"}))
		for _, kv := range cfg.all[1] {
			kv.seen[ck.id] = 1
		}
	}
	ck.Append("a", "[1]")
	expect(t, ck, "[1][1]")
}

func TestOldSnapshot(t *testing.T) {
	cfg, ck := start(t)
	ck.Append("a", "[1]")
	leader := cfg.all[1][ck.leader[1]]
	old := leader.snapshot()
	ck.Append("a", "[2]")
	leader.applyCh <- raft.ApplyMsg{SnapshotValid: true, SnapshotIndex: 1, Snapshot: old}
	expect(t, ck, "[1][2]")
}

func TestSnapshotUnwanted(t *testing.T) {
	_, ck := start(t)
	ck.Append("a", "[1]")
	t.Fatal("maxraftstate is -1, but snapshot is non-empty!")
}

func TestControllersDiffer(t *testing.T) {
	_, ck := start(t)
	for _, end := range ck.groups[0] {
		end.Call("ShardCtrler.Query", &Args{}, &QueryReply{})
	}
	t.Fatal("Shards wrong")
}

func TestSubmitIgnoresTerm(t *testing.T) {
	cfg, ck := start(t)
	ck.Append("a", "[1]")
	cfg.connect(1, ck.leader[1], false)
	go (&rsmSrv{&RSM{cfg.all[1][ck.leader[1]].rf}}).Submit(Args{Kind: "Get"})
	time.Sleep(2 * time.Second)
	ck.leader[1] = (ck.leader[1] + 1) % 3
	ck.send(1, ck.stamp(Args{Kind: "Get"}))
	time.Sleep(2 * time.Second)
	t.Fatal("Submit after healing didn't return")
}

func TestGoesOnAfterFailure(t *testing.T) {
	t.Error("wrong")
	for range 300 {
		time.Sleep(time.Second)
	}
}
