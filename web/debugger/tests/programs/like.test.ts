/** `search --like TEST`, and the limits of the lab's tests. Go must be on the PATH. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { buildRaft } from '../../cli/lab/build';
import { readLab } from '../../cli/lab/folder';
import { foundIn, replayOf } from '../../grading/found-schedule';
import { planFor } from '../../grading/search-program';
import type { Program } from '../../../src/files/program';
import { starter } from '../../runtimes/starters';
import { writeLab, type Edit } from './lab-folders';
import { inVariant, VARIANT } from './lab-variants';
import { planForLab, searched } from './run';
import { runCli } from './run-cli';

const cwd = mkdtempSync(join(tmpdir(), 'raft-like-'));
afterAll(() => rmSync(cwd, { recursive: true }));

const search = (call: string) => runCli(['search', ...call.split(' ')], cwd);

test('a test of CS 3700 decides the faults, and a bug says what its grader prints', () => {
  const { main, files } = starter('javascript', 'elections');
  writeFileSync(join(cwd, 'early.js'), files[main]!);
  expect(
    JSON.parse(
      search('--first --json --out early.json --seeds 2 --like configs/crash-3.json -- early.js').stdout,
    ),
  ).toMatchObject({
    faults: ['crashes'],
    inTests: {
      messages: ['>0 incorrect responses to get()'],
      reproduced: true,
    },
  });
  expect(search('--like crash-5 -- early.js')).toMatchObject({
    stderr: expect.stringContaining('crash-1 to crash-4') as string,
    status: 2,
  });
  expect(search('--like crash-3 --faults loss -- early.js').stderr).toContain('--like or --faults');
});

const BACKS_UP = 'rf.next[to] = args.Index';

/** Each variant is correct, but over one limit. */
const SLOW: Edit[] = [
  [
    'time.Sleep(100 * time.Millisecond)',
    'time.Sleep(map[string]time.Duration{"by one": 180, "chatty": -80}[variant()]*time.Millisecond + 100*time.Millisecond)',
  ],
  [
    '\t\trf.next[to] = rf.match[to] + 1',
    `\t\tif !success && variant() == "by one" && args.Index > rf.match[to] {\n${BACKS_UP}\nreturn\n}\n$&`,
  ],
  [
    '\t\t\trf.broadcast()\n\t\t} else if',
    `if variant() == "waits for all" {
		rf.broadcast()
		rf.mu.Unlock()
		for to := range rf.peers {
			if to != rf.me { rf.peers[to].Call("Raft.Ping", 0, new(int)) }
		}
		continue
	}
$&`,
  ],
  ['func (rf *Raft) tick() {', 'func (rf *Raft) Ping(int, *int) {}\n\n$&'],
  ['300+rand.Intn(300)', 'map[string]int{"waits for all": 2000}[variant()]+$&'],
];

let program: Required<Program>;
let source: string;

beforeAll(async () => {
  source = writeLab(join(cwd, 'lab'), 2025, ...SLOW, VARIANT);
  program = await buildRaft(await readLab(join(cwd, 'lab')));
}, 600_000);

const like = (variant: string, name: string) =>
  searched(inVariant(program, variant), { ...planForLab(1), like: name });

test('a Raft that backs up by one entry is too slow, until it is fixed', async () => {
  const { result, found, tooSlow } = await like('by one', 'TestBackup2B');
  const line = source.slice(0, source.indexOf(BACKS_UP)).split('\n').length;
  expect([result, found?.fault.name]).toEqual(['broken', 'Too slow']);
  expect(tooSlow).toMatchObject([
    {
      test: 'TestBackup',
      cause: expect.stringContaining('one entry per round trip') as string,
      place: { line },
    },
  ]);
  const stored = foundIn({ ...program, meanings: {}, ...replayOf(found!) })!;
  const again = await searched(inVariant(program, 'correct'), planFor(stored, {}), stored);
  expect(again).toMatchObject({ result: 'nothing broke', isComplete: true, tooSlow: [] });
});

test('a leader that waits for a disconnected follower is too slow', async () => {
  const { tooSlow } = await like('waits for all', 'TestFailAgree3B');
  expect(tooSlow).toMatchObject([
    {
      limit: '2 s for an agreement while a follower is disconnected',
      cause: expect.stringContaining('does not wait for its call') as string,
    },
  ]);
  expect((await like('correct', 'TestFailAgree3B')).tooSlow).toEqual([]);
});

test('heartbeats every 20 ms are too many RPCs', async () => {
  const { tooSlow } = await like('chatty', 'TestCount3B');
  expect(tooSlow).toMatchObject([{ limit: '60 RPCs in an idle second', over: 8, of: 8 }]);
});
