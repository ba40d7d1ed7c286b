/** `show` for Go, and the facts in the reports of `test`. Every answer has passed the check of the trace hash. */
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { FullReport, RunAnswer, TestExplanation } from '../../core/pkg/raft_debugger.js';
import { freshCache } from '../fresh-cache';
import type { Brief } from '../../grading/check/problem';
import { writeTestedService } from './kv-tested';
import { BUGS, writeLab } from './lab-folders';
import { runCli } from './run-cli';
import { writeShardedLab } from './sharded-lab';
import { writeTestedLab } from './tested-lab';

const top = mkdtempSync(join(tmpdir(), 'raft-go-show-'));
afterAll(() => rmSync(top, { recursive: true }));

const env = { ...process.env, ...freshCache(join(top, 'cache')) };

function failingTest(folder: string, ...args: string[]): string {
  const { stdout, stderr, status } = runCli(['test', ...args], folder, env);
  expect(status, stdout + stderr).toBe(1);
  return stdout;
}

function firstReport(folder: string, ...args: string[]): FullReport {
  const result = JSON.parse(failingTest(folder, ...args, '--json')) as { explanation: TestExplanation };
  return result.explanation.reports[0]!.report;
}

function show(folder: string, ...args: string[]): RunAnswer & { isEdited: boolean; failure: string } {
  const { stdout, stderr, status } = runCli(['show', ...args, '--json'], folder, env);
  expect(status, stderr).toBe(0);
  return JSON.parse(stdout) as ReturnType<typeof show>;
}

const lineWith = ({ excerpts }: Pick<RunAnswer, 'excerpts'>, code: string) =>
  excerpts.flatMap(({ lines }) => lines).find(({ text }) => text.includes(code));

const eventTexts = ({ events }: RunAnswer): string => events.map(({ text }) => text).join('\n');

const RETURNING_LEADER = `package raft

import "testing"

func TestReturn(t *testing.T) {
	isStrict = true
	cfg := make_config(t, 3, false, false)
	defer cfg.cleanup()

	cfg.one(1, 3)
	old := cfg.checkOneLeader()
	cfg.disconnect(old)
	for command := 100; command < 130; command++ {
		cfg.raft(old).Start(command)
	}
	cfg.one(200, 2)
	cfg.disconnect(cfg.checkOneLeader())
	cfg.connect(old)
	cfg.one(2, 2)
}

func TestLocksTwice(t *testing.T) {
	cfg := make_config(t, 3, false, false)
	defer cfg.cleanup()

	enter(true)
	enter(false)
}

func TestPanics(t *testing.T) {
	findZero([]int{1, 2})
}

func TestRetries(t *testing.T) {
	retry([]int{1, 1, -1})
	t.Fatal("stop")
}

func TestWaits(t *testing.T) {
	poll()
	t.Fatal("stop")
}

func TestOneHeartbeat(t *testing.T) {
	isSleepy = true
	cfg := make_config(t, 3, false, false)
	defer cfg.cleanup()

	cfg.one(1, 3)
}
`;

const KEEPS_LOCK = `package raft

import (
	"sync"
	"time"
)

var gate sync.Mutex

func enter(isEarly bool) {
	gate.Lock()
	if isEarly {
		return
	}
	gate.Unlock()
}

func poll() {
	if (<-time.After(2 * time.Second)).IsZero() {
		return
	}
}

func retry(terms []int) {
	for _, term := range terms {
		if term < 0 || term > 0 {
			continue
		}
	}
}

func findZero(terms []int) int {
	for index := 0; ; index++ {
		if terms[index] == 0 {
			return index
		}
	}
}
`;

describe('a Raft that stalls', () => {
  // One build has all bugs. TestReturn switches the first one off, and each test switches its own on.
  const raft = writeTestedLab(
    join(top, 'stalls'),
    ['type disk struct', 'var isStrict, isSleepy bool\n\n$&'],
    ['\t\tif 2*holders > len', '\t\tif isStrict {\n\t\t\tholders *= 2\n\t\t}\n\t\tif holders > len'],
    [
      '\tif !rf.obeys(args, reply) ||',
      '\tif isStrict && args.Index+len(args.Entries) < rf.last() {\n\t\treturn\n\t}\n$&',
    ],
    [
      '\t\t\trf.broadcast()\n\t\t} else',
      'rf.broadcast()\nif isSleepy { rf.mu.Unlock(); time.Sleep(time.Second); rf.mu.Lock() }\n} else',
    ],
    ['rf.next[to] = rf.match[to] + 1', 'rf.next[to] = max(rf.match[to], min(1, rf.commitIndex)) + 1'],
  );
  writeFileSync(join(raft, 'return_test.go'), RETURNING_LEADER);
  writeFileSync(join(raft, 'gate.go'), KEEPS_LOCK);

  test('a test that is blocked on a lock shows the code that took it', () => {
    const report = firstReport(raft, '--run', 'LocksTwice', '--seed', '1', '--timeout', '15s');

    expect(report.headline).toMatch(/^The test's own goroutine .* sync.Mutex.Lock at \S*gate.go:11/);
    expect(report.rule).toContain('the same goroutine took that lock');
    expect(lineWith(report, 'gate.Unlock()')!.count).toBe(0);
  });

  test('a condition that panics counts as run', () => {
    failingTest(raft, '--run', 'Panics', '--seed', '1', '--no-explain');
    expect(lineWith(show(raft, 'findZero'), 'if terms[index]')!.count).toBe(3);
  });

  test('the values of a condition come from its last pass, also within one step', () => {
    failingTest(raft, '--run', 'Retries', '--seed', '1', '--no-explain');
    expect(lineWith(show(raft, 'retry'), 'if term <')!.note).toBe('always true; last -1 < 0 in `term < 0`');
  });

  test('a count says when it includes a condition that began before --from', () => {
    failingTest(raft, '--run', 'TestWaits', '--seed', '1', '--no-explain');
    const late = show(raft, 'poll', '--from', '1s');

    expect(lineWith(late, 'time.After')!.count).toBe(1);
    expect(late.leftOut.join()).toMatch(/gate.go:19 includes .* began before --from/);
    expect(show(raft, 'poll', '--from', '0s').leftOut.join()).not.toContain('began before');
  });

  test('a report begins with its answer, and --json has the same', () => {
    const args = ['--run', 'Return', '--seed', '1'];
    const top = failingTest(raft, ...args)
      .split('\n', 12)
      .join('\n');
    const { problem } = JSON.parse(failingTest(raft, ...args, '--json')) as { problem: Brief };

    for (const part of [problem.error, problem.finding, `raft.go:${problem.place!.line}`, problem.advice])
      expect(top).toContain(part);
    expect(top.match(/^ +node \S+ show [^#\n]+$/gm)).toHaveLength(2);
  });

  test('a follower that rejects matching entries is shown at its condition, with the elections that it starts', () => {
    const report = firstReport(raft, '--run', 'Return', '--seed', '1');

    expect(report.headline).toMatch(/rejects \d+ AppendEntries, and starts \d+ elections/);
    expect(report.rule).toContain('The two logs match at prevLogIndex 1');
    expect(report.excerpts[0]!.place.function).toBe('AppendEntries');
    expect(lineWith(report, 'if isStrict &&')!.note).toMatch(/^always true; last \d+ < 3\d$/);
  });

  test('elections between rare heartbeats show the loop that sends those, and no guessed line', () => {
    const report = firstReport(raft, '--run', 'OneHeartbeat', '--seed', '1');

    expect(report.excerpts.map(({ place }) => place.function)).toEqual(['tick', 'AppendEntries']);
    expect(lineWith(report, 'if isSleepy')!.note).toBe('always true');
  });

  test("a shard's failure replaces the earlier one", () => {
    failingTest(raft, '--run', 'Agree', '--count', '2', '--shard', '2/2', '--json');
    expect(show(raft).failure).toBe('TestAgree3B, seed 2');
  });

  describe('because it never commits', () => {
    let report: FullReport;
    beforeAll(() => {
      report = firstReport(raft, '--run', 'Agree', '--seed', '4', '--out', 'run.jsonl');
    }, 600_000);

    test('the report leads with the condition, and its questions lead to that step', () => {
      expect(report.excerpts[0]!.place.function).toBe('commit');
      expect(lineWith(report, 'if holders >')!.note).toBe('always false; last 3 > 3');
      expect(lineWith(report, 'rf.commitIndex = index')!.count).toBe(0);
      expect(lineWith(report, 'rf.match[to] = end')!.note).toMatch(
        /^in replicate.func1; last rf.match\[to\] = \d/,
      );

      const step = report.next!.find((one) => one.arguments[0]!.startsWith('@'))!;
      const { walk } = show(raft, ...step.arguments);
      expect(walk.findLast(({ text }) => text.startsWith('if holders >'))!.note).toBe('false: 3 > 3');
    });

    test('a saved run has a time field, with the line that sets it', () => {
      const changes = readFileSync(join(raft, 'run.jsonl'), 'utf8').match(/^.*"name":"deadline".*$/gm)!;
      expect(changes.at(-1)).toContain('"function":"wait"');
    });

    test("a timer's writes come with their messages", () => {
      const last = show(raft, 'deadline').events.at(-1)!;
      expect(last.text).toMatch(/^rf.deadline = 1\d\.\d+ s$/);
      expect(last.when.message).toMatch(/^AppendEntries from Peer \d {Term:/);
    });

    test('a time shows each state, and where the goroutines wait', () => {
      const { table, waits } = show(raft, '5s');
      expect(table).toContainEqual(['commitIndex', '0', '0', '0']);
      expect(waits.find(({ place }) => place.function === 'apply')!.text).toContain('sync.Cond.Wait');
    });

    test('after an edit, a new build still has the code that failed', () => {
      failingTest(raft, '--run', 'Agree', '--seed', '1', '--no-explain', '--debug');
      writeFileSync(join(raft, 'raft.go'), 'package raft\n\nnot Go');
      writeFileSync(join(raft, 'added.go'), 'package raft\n\nfunc Make() {}\n');
      rmSync(join(raft, 'util.go'));

      const answer = show(raft, 'Raft.commit');
      expect(answer.isEdited).toBe(true);
      expect(lineWith(answer, 'if holders >')!.note).toBe('always false; last 3 > 3');
    });
  });
});

test('unusual syntax keeps its meaning, and nothing runs twice', () => {
  const folder = join(top, 'probed');
  cpSync(new URL('rafts/probed', import.meta.url), folder, { recursive: true });
  failingTest(folder, '--seed', '1', '--no-explain');

  const { walk, leftOut } = show(folder, '@1', '--limit', '1000');
  const notes = walk.map(({ note }) => note).join('\n');
  expect(leftOut).toEqual([]);
  expect(notes).toContain('{Key:"x"} == {Key:"x"}');
  expect(notes).toMatch(/timer due at 2\.00\d s/);

  // This line panics, so it returns nothing.
  const panicking = lineWith(show(folder, 'at'), 'return items[index]')!;
  expect([panicking.count, panicking.note]).toEqual([1, undefined]);
});

test('a failure that needs a slow place replays with it', () => {
  const folder = join(top, 'slow', 'raft1');
  cpSync(new URL('rafts/slow-places', import.meta.url), join(top, 'slow'), { recursive: true });
  failingTest(folder, '--run', 'LostWakeUp', '--slow-places', '--count', '8', '--no-explain');

  expect(show(folder).failure).toContain('pausing up to 60 ms');
});

test("a service's value is followed from its clerk into the store", () => {
  const folder = writeTestedService(join(top, 'service'), 'appends', false);
  failingTest(folder, '--run', 'noTableOfDuplicates', '--count', '4', '--no-explain');

  const path = show(folder, '--value', '[x1]', '--limit', '100');
  expect(path.events[0]!.when.replica).toMatch(/^Clerk \d$/);
  expect(eventTexts(path)).toMatch(/\blog\b.*applyCh.*KVServer\./s);
});

describe('a write that a service loses', () => {
  const folder = writeShardedLab(join(top, 'sharded'));

  test('gets its path, also in the saved run', () => {
    const text = failingTest(folder, '--run', 'SnapshotLacksData$', '--seed', '1', '--out', 'run.jsonl');
    const path =
      /The path of .*entered ShardKV.data \(server.go:\d+.*stopped running.*we saw the value in log, and in no other/s;

    expect(text).toMatch(path);
    expect(show(folder, 'data').leftOut.join()).toContain('Restarts: Peer 0 of group 1');
    expect(readFileSync(join(folder, 'run.jsonl'), 'utf8').split('\n')[0]).toMatch(path);
  });

  test("the key's story has the restarts since the write", () => {
    const text = failingTest(folder, '--run', 'SnapshotLacksTable$', '--seed', '1');
    expect(text).toContain('Peer 2 of group 1 restarts. That makes 3 restarts in group 1');
  });

  test('the counts of a hang say where its replay has stopped', () => {
    failingTest(folder, '--run', 'AsksGroupThatLeft$', '--seed', '1', '--no-explain');
    expect(show(folder, 'Clerk.send').summary).toMatch(/up to [\d.]+ s, where we stopped the replay\.$/);
  });

  test('shows the branch that ran instead of the one that stores it', () => {
    const { excerpts } = firstReport(folder, '--run', 'SkipsWrite', '--seed', '1');
    const first = { excerpts: excerpts.slice(0, 1) };

    expect(lineWith(first, '"SkipsWrite"')!.count).toBe(1);
    expect(lineWith(first, '+= op.Value')!.count).toBe(0);
  });
});

test('the counts of a forgotten vote end at the crash, before the next vote', () => {
  const raft = writeTestedLab(join(top, 'forgets'), ['saved.Term, saved.Vote,', 'saved.Term, -1,']);
  writeFileSync(
    join(raft, 'fails_test.go'),
    `package raft
import "testing"
func TestFailsLater(t *testing.T) {
	TestPersist3C(t)
	t.Fatal("failed")
}`,
  );
  const stdout = failingTest(raft, '--run', 'FailsLater', '--seed', '1');

  const [, candidate] = /votedFor is now Peer (\d)/.exec(stdout)!;
  expect(stdout).toContain(`» rf.votedFor = ${candidate},`);
  expect(stdout).toMatch(/1× +\d+ \| +rf\.persist\(\)/);
});

test('without a module, the folder does not change what gob writes', () => {
  const folder = join(top, 'a long name', 'kvraft');
  mkdirSync(folder, { recursive: true });
  writeFileSync(
    join(folder, 'op_test.go'),
    `package kvraft
import ("bytes"; "encoding/gob"; "testing")
type Op struct{ Key string }
func TestName(t *testing.T) {
	var saved bytes.Buffer
	gob.Register(Op{})
	gob.NewEncoder(&saved).Encode([]interface{}{Op{}})
	t.Fatalf("%q", saved.String())
}`,
  );

  expect(failingTest(folder, '--seed', '1', '--no-explain')).toContain('_/kvraft.Op');
});

test('a bug from the search stage of check answers each kind of question, also after an edit', () => {
  const folder = join(top, 'searched');
  writeLab(folder, 2022, BUGS.longerLogWins.edit);
  const { problem } = JSON.parse(runCli(['check', '--json'], folder, env).stdout) as {
    problem: Pick<RunAnswer, 'next'> & { at: number };
  };
  writeFileSync(join(folder, 'src/raft/raft.go'), 'This no longer compiles.');

  const [line, , state] = problem.next.map((question) => show(folder, ...question.arguments));
  const vote = line!.events.at(-1)!;
  expect([line!.isEdited, vote.when.at]).toEqual([true, problem.at]);
  expect(vote.when.message).toContain('RequestVote from Peer');
  expect(state!.waits.map(({ place }) => place.function)).toContain('tick');

  const { walk } = show(folder, `@${vote.when.step}`);
  expect(walk.map(({ note }) => note).join()).toContain('isUpToDate = true');
  expect(lineWith(show(folder, 'RequestVote'), 'isUpToDate :=')?.count).toBeGreaterThan(0);

  const [command] = /v\d+/.exec(eventTexts(show(folder, 'log')))!;
  expect(show(folder, '--value', command).summary).toContain('entered log on Peer');
});

test('a stall from the search stage of check leads with the condition that blocked the commit', () => {
  const folder = join(top, 'stalled');
  writeLab(folder, 2022, ['2*holders >', 'holders >']);
  const { stdout } = runCli(['check'], folder, env);

  expect(/--> \S+ in (\w+)/.exec(stdout)?.[1]).toBe('commit');
  expect(stdout).toContain('always false; last 3 > 3');
});
