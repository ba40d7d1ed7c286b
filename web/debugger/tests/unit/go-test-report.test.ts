import { expect, test } from 'vitest';
import { outcomeOfExit, readReport } from '../../cli/go-test/engine/report';
import { doubtAboutRace } from '../../cli/go-test/engine/shared-race';

const line = (...fields: (string | number)[]): string => `\u001eraft-playground\t${fields.join('\t')}\n`;
const SUMMARY = line('summary', 1500, 250, '0xab');

test('the report is taken out of the output, even in the middle of a line', () => {
  expect(readReport(`unfinished${SUMMARY}panic: no\n`)).toEqual({
    output: 'unfinishedpanic: no\n',
    outcome: null,
    notes: {},
    summary: { virtualMs: 1.5, processorMs: 0.25, traceHash: 'ab' },
  });
});

test("a hang lists the user's goroutines, the running ones first", () => {
  const printed = [
    line('end', 'hang', 'timeout'),
    line('goroutine', 1, 'chan receive', 9) + line('frame', 'main.main', 50, '_testmain.go'),
    line('goroutine', 2, 'sleep', 3) + line('frame', 'raft.tick', 7, '/lab/raft.go'),
    line('goroutine', 5, 'running', 0) + line('frame', 'raft.apply', 9, '/lab/raft.go'),
  ];
  expect(readReport(printed.join('')).outcome).toMatchObject({
    cause: 'timeout',
    goroutines: [{ id: 5 }, { id: 2 }],
  });
});

test.each([
  ['--- PASS: TestA (1s)\n', 0, 'passed'],
  ['--- PASS: TestA/part (1s)\n--- SKIP: TestA (1s)\n', 0, 'skipped'],
  ['testing: warning: no tests to run\nPASS\n', 0, 'not tried'],
  ['--- FAIL: TestA (1s)\n', 0, 'not tried'],
  ['', 0, 'not tried'],
  [`${SUMMARY}fatal error: sync: unlock of unlocked mutex\n`, 2, 'failed'],
  ['=== RUN TestA\nfatal error: stack overflow\n', 2, 'failed'],
  ['=== RUN TestA\nfatal error: runtime: out of memory\n', 2, 'limit reached'],
  ['=== RUN TestA\nfatal error: bad g->status in ready\n', 2, 'not tried'],
  ['', 127, 'not tried'],
])('%j with status %i is %s', (printed, status, kind) => {
  expect(outcomeOfExit(readReport(printed), status, 'TestA').kind).toBe(kind);
});

test('a report that was cut off anywhere is still read', () => {
  const whole = `out${line('end', 'hang', 'deadlock')}${line('frame', 'f', 1, 'a.go')}${SUMMARY}`;
  for (let length = 3; length <= whole.length; length++)
    expect(readReport(whole.slice(0, length)).output).toMatch(/^out/);
});

test("a race inside a call on a variable that the simulated servers share may be the simulation's", () => {
  const frame = (place: string): string => `  lab.f()\n      /src/${place} +0x1\n`;
  const race = (...places: string[]): string =>
    `WARNING: DATA RACE\nRead at 0x1 by goroutine 7:\n${places.map(frame).join('')}\n`;
  const calls = [{ file: 'raft.go', line: 9, name: 'rng' }];

  expect(doubtAboutRace(race('rand/rng.go:1', 'raft1/raft.go:9'), calls)).toContain('variable rng');
  expect(doubtAboutRace(race('rand/rng.go:1', 'raft1/raft.go:90'), calls)).toBeNull();
  expect(doubtAboutRace(race('raft1/raft.go:9', 'raft1/raft.go:20'), calls)).toBeNull();
});
