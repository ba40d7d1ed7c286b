package shardkv

import (
	"fmt"
	"testing"
	"time"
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
	for other := range 3 {
		// Each server has twelve ends, and the first three are its Raft's.
		cfg.net.Enable(fmt.Sprint("end ", 12*(3+other)+follower+1), false)
	}
	ck.Append("a", "[2]")
	ck.leader[1] = follower
	expect(t, ck, "[1][2]")
}

func TestGoesOnAfterFailure(t *testing.T) {
	t.Error("wrong")
	for range 300 {
		time.Sleep(time.Second)
	}
}
