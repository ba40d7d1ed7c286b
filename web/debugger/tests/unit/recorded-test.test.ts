/** A recorded `go test` as a file, and the lines of a failure. */
import { expect, test } from 'vitest';
import type { GoTestOutcome } from '../../cli/go-test/engine/types';
import { failureOf } from '../../cli/go-test/explain/failure';
import type { Problem } from '../../cli/go-test/results';
import type { Playback } from '../../../src/engine/playback/events';
import { readPlayback } from '../../../src/engine/playback/format';
import { lengthOf } from '../../../src/engine/playback/messages';
import { linesOfRecordedTest, readRecordedTest, type RecordedTest } from '../../formats/recorded-test';

const group = (name: string, members: string[]) => ({ name, members, clients: [], findings: [] });
const report = { title: 'T', headline: 'h', excerpts: [], facts: [], goroutines: [], events: [] };

const TEST: RecordedTest = {
  name: 'TestMove',
  groups: [group('group 1', ['a']), group('group 2', ['b'])],
  firstGroup: 1,
  files: { 'raft/raft.go': 'package raft\n' },
  reports: [{ group: 1, at: 5, isLinked: true, link: '', report: { ...report, manual: 'rules.html#t' } }],
  summary: [],
  notChecked: [],
  end: 9,
};

const crash = (at: number, member: string) => ({ at, type: 'crash', member });

function fileOf(recorded: unknown, first = [crash(7, 'a'), crash(3, 'a')]): Playback {
  const events = [first, [crash(5, 'b')]].map((all) => all.map((one) => `${JSON.stringify(one)}\n`).join(''));
  const [header, ...lines] = linesOfRecordedTest(TEST, 4, events);
  const changed = JSON.stringify({ ...(JSON.parse(header!) as object), test: recorded });
  return readPlayback(`${changed}\n${lines.join('')}`) as Playback;
}

test('each group gets its own playback, and a reader that knows no groups sees the first', () => {
  const file = fileOf(TEST);
  expect(file.header).toMatchObject({ title: 'TestMove · group 2', members: ['b'], seed: 4 });
  expect(file.events.filter(({ type }) => type === 'crash')).toEqual([crash(5, 'b')]);
  expect(readRecordedTest(file)).toMatchObject({
    playbacks: [{ events: [crash(3, 'a'), crash(7, 'a')] }, { events: [crash(5, 'b')] }],
  });
});

test('a damaged explanation is rejected with its place', () => {
  const linking = (manual: string) => ({
    ...TEST,
    reports: [{ ...TEST.reports[0], report: { ...report, manual } }],
  });
  expect(readRecordedTest(fileOf(linking('../../elsewhere')))).toContain('"reports"');
  expect(readRecordedTest(fileOf({ ...TEST, firstGroup: 2 }))).toContain('"firstGroup"');
  expect(readRecordedTest(fileOf(TEST, [crash(1, 'b')]))).toContain('"member"');
  for (const key of Object.keys(TEST))
    for (const value of [null, -1, [null], { x: 1 }])
      expect(typeof readRecordedTest(fileOf({ ...TEST, [key]: value })), key).toBe('string');
});

test('a shortened list counts the items that are left out', () => {
  expect([[1, 2, '… 40 more', 3, 4], ['x', {}], 'text'].map(lengthOf)).toEqual([44, 2, 0]);
});

function failure(
  kind: Problem['kind'],
  message: string,
  output: string,
  outcome: GoTestOutcome = { kind: 'failed' },
) {
  const nameOf = (path: string) => (path === '/my lab/raft/raft.go' ? 'raft/raft.go' : undefined);
  return failureOf(
    { outcome, output, virtualMs: 0, processorMs: 0, traceHash: '' },
    { kind, message },
    nameOf,
  );
}

test('a panic has the student’s lines of the goroutine that panics', () => {
  const output = `panic: index out of range [-1]

goroutine 9 [running]:
panic({0x1, 0x2})
\t/go/src/runtime/panic.go:860 +0x13a
lab/raft.(*Raft).termAt(...)
\t/my lab/raft/raft.go:12
lab/raft.(*Raft).send.func1(0xc0)
\t/my lab/raft/raft.go:40 +0x1d
created by lab/raft.(*Raft).send in goroutine 3
\t/my lab/raft/raft.go:38 +0x2

goroutine 1 [sleep]:
lab/raft.(*Raft).ticker(0xc0)
\t/my lab/raft/raft.go:99 +0x1d
`;
  const callers = [{ file: 'raft/raft.go', line: 40, function: 'send.func1' }];
  expect(failure('panic', 'panic: index out of range [-1]', output)).toEqual({
    kind: 'panic',
    message: 'index out of range [-1]',
    place: { file: 'raft/raft.go', line: 12, function: 'termAt', callers },
  });
});

test('a data race has both accesses', () => {
  const access = (what: string, name: string, line: number) =>
    `${what} at 0xc0 by goroutine 7:\n  lab/raft.(*Raft).${name}()\n      /my lab/raft/raft.go:${line} +0x4\n\n`;
  const output = `WARNING: DATA RACE\n${access('Read', 'GetState', 5)}${access('Previous write', 'elect', 8)}`;
  expect(failure('race', 'data race', output)).toMatchObject({
    kind: 'race',
    place: { line: 5, function: 'GetState' },
    also: ['another goroutine wrote it', { line: 8, function: 'elect' }],
  });
});

test('a message that was shortened is taken from the output, also before a hang', () => {
  const whole = `one(${'x'.repeat(400)}) failed to reach agreement`;
  expect(failure('failure', `${whole.slice(0, 300)}…`, `Fatal: ${whole}\n`)).toEqual({
    kind: 'message',
    message: whole,
  });
  const hang: GoTestOutcome = { kind: 'hang', cause: 'timeout', goroutines: [] };
  expect(failure('failure', 'no leader', 'x_test.go:3: no leader\n', hang)?.kind).toBe('message');
  expect(failure('hang', 'the test did not end', '', hang)?.kind).toBe('hang');
});

test.each(['data race', 'panic: no leader'])(
  'a test that only prints "%s" has failed with that message',
  (message) => {
    expect(failure('failure', message, `x_test.go:3: ${message}\n`)).toEqual({ kind: 'message', message });
  },
);
