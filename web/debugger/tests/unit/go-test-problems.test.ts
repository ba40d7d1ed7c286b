/** What `test` makes of a pattern, and of the output of a run. */
import { expect, test } from 'vitest';
import { Code } from '../../cli/go-test/code';
import { readGoFlags } from '../../cli/go-test/engine/go-flags';
import { DEFAULT_LIMITS, type Goroutine, type GoTestOutcome } from '../../cli/go-test/engine/types';
import { settingsOf, withOurSpellings } from '../../cli/go-test/options';
import { patternFor, selectorOf } from '../../cli/go-test/pattern';
import { problemOf } from '../../cli/go-test/problem';
import { randomBelow } from '../../../tests/unit/random';

const TESTS = ['TestAgree3B', 'TestFigure83C', 'TestFigure8Unreliable3C', 'TestPersist', 'TestPersist2'];

test.each([
  ['', TESTS],
  ['3C', ['TestFigure83C', 'TestFigure8Unreliable3C']],
  ['Agree|Persist$', ['TestAgree3B', 'TestPersist']],
  ['(?i)agree', ['TestAgree3B']],
  ['^Test(Agree|Figure8)[[:digit:]]', ['TestAgree3B', 'TestFigure83C']],
  ['Agree[/|3]', ['TestAgree3B']],
  ['agree', []],
])('--run "%s" selects what it does in Go', (pattern, names) => {
  expect(selectorOf(pattern)(TESTS)).toEqual(names.map((name) => ({ name })));
});

test('each alternative of a pattern has subtests of its own', () => {
  expect(selectorOf('Agree/a/b|Persist2|3B/(c|d)|Persist/e')(TESTS)).toEqual([
    { name: 'TestAgree3B', subtests: 'a/b|^TestAgree3B$/(c|d)' },
    { name: 'TestPersist', subtests: 'e' },
    { name: 'TestPersist2' },
  ]);
});

test("a replay's pattern selects just its test", () => {
  for (const selected of [...TESTS.map((name) => ({ name })), ...selectorOf('Persist/a|Persist/b')(TESTS)])
    expect(selectorOf(patternFor(selected, TESTS))(TESTS)).toEqual([selected]);
});

test.each(['(', 'Agree/*', '(?=Test)'])('--run "%s" is rejected, as in Go', (pattern) => {
  expect(() => selectorOf(pattern)).toThrow('is not a valid Go regular expression');
});

test("Go's spellings become ours, up to the dashes", () => {
  expect(
    withOurSpellings('-run=A -count 5 -race -v=false -timeout 1m -runs -- -race'.split(' ')).join(' '),
  ).toBe('--run=A --count 5 --race --timeout 1m -runs -- -race');
  expect(settingsOf({ timeout: '1m30s' }).limits.virtualSeconds).toBe(90);
  for (const timeout of ['', '90', '0s', '1m 30s', '25h'])
    expect(() => settingsOf({ timeout })).toThrow('--timeout');
});

test('GOFLAGS is honored, refused or ignored, flag by flag', () => {
  expect(readGoFlags(`-count=1 -tags=a '--tags=b c' -mod=vendor -short=false`, {})).toEqual({
    tags: ['b', 'c'],
    others: ['-mod=vendor'],
  });
  expect(readGoFlags('-tags=a -race -mod=mod', { tags: 'd,e', race: true })).toEqual({
    tags: ['d', 'e'],
    others: [],
  });
  for (const flag of ['-race', '-short', '-test.skip=A', '-overlay=a.json'])
    expect(readGoFlags(flag, {}), flag).toHaveProperty('refusal');
});

const CODE = new Code('/my lab/raft', {
  '/my lab/raft/config.go': 'cfg.t.Fatalf("one")\nt.Logf("hello")\nmustAgree(t)\n',
  '/my lab/raft/raft.go': '',
});

/** Lines 1 and 3 of config.go report errors, and the others only log. */
function problem(output: string, outcome: GoTestOutcome = { kind: 'failed' }) {
  const linesBeforeError = output.split('\n').findIndex((line) => /config\.go:[13]:/.test(line));
  const run = { outcome, output, virtualMs: 0, processorMs: 0, traceHash: '' };
  return problemOf(linesBeforeError < 0 ? run : { ...run, linesBeforeError }, CODE, DEFAULT_LIMITS)!;
}

const FAIL = '--- FAIL: TestA (1.00s)\nFAIL\n';
const STACK = `
goroutine 7 [running]:
panic({0x5a, 0xc0})
\t/usr/go/src/runtime/panic.go:783 +0x132
6.5840/raft.(*Raft).holds(0xc000, {0x1, 0x2})
\t/my lab/raft/raft.go:40 +0x1d
`;

test.each([
  ['t.Fatalf', `Test (3B): agreement ...\n    config.go:1: no leader\n${FAIL}`, 'config.go:1', 'no leader'],
  ['CRLF', `    config.go:1: no leader\r\n${FAIL}`, 'config.go:1', 'no leader'],
  ['an unfinished print', `S1 votes    config.go:1: no leader\n${FAIL}`, 'config.go:1', 'no leader'],
  [
    'a helper among logs',
    `    config.go:2: hello\n    log.go:9: [INFO] up\n    config.go:3: differ\n    config.go:2: bye\n${FAIL}`,
    'config.go:3',
    'differ',
  ],
  [
    'the tester since 2025',
    `Fatal: one(7) failed\n        /my lab/raft/test.go:9\n        /my lab/raft/raft_test.go:5\ninfo: wrote it\n${FAIL}`,
    'test.go:9',
    'one(7) failed',
  ],
  [
    'log.Fatalf',
    '2026/01/02 03:04:05 S1\n2026/01/02 03:04:05.123 apply error: 5\n\n',
    undefined,
    'apply error: 5',
  ],
  ['a panic', `${FAIL}panic: oops [recovered]\n\tpanic: oops\n${STACK}`, 'raft.go:40', 'panic: oops'],
  [
    'a fatal error',
    `    other.go:1: hi\nfatal error: concurrent map writes\n${STACK}`,
    'raft.go:40',
    'fatal error: concurrent map writes',
  ],
  [
    'a panic in the cleanup',
    `    config.go:1: no leader\n${FAIL}panic: oops\n${STACK}`,
    'config.go:1',
    'no leader',
  ],
  [
    'prints that look alarming',
    `panic: no\nFatal: no\n    config.go:1: no leader\n${FAIL}`,
    'config.go:1',
    'no leader',
  ],
  ['t.Fail', `=== RUN   TestA\n${FAIL}`, undefined, 'the test failed without a message'],
])('the message is found after %s', (_, output, place, message) => {
  expect([problem(output).place, problem(output).message]).toEqual([place, message]);
});

test('a race is the same whichever access comes first', () => {
  const access = (what: string, line: number): string =>
    `${what} at 0x00c0 by goroutine 8:\n  runtime.mapassign()\n      /usr/go/src/runtime/map.go:1 +0x0\n  6.5840/raft.(*Raft).tick()\n      /my lab/raft/raft.go:${line} +0x44\n\n`;
  const race = (accesses: string) =>
    problem(`==================\nWARNING: DATA RACE\n${accesses}==================\n${FAIL}`);
  const one = race(access('Write', 7) + access('Previous read', 9));
  expect(one).toMatchObject({
    kind: 'race',
    place: 'raft.go:7 and raft.go:9',
    details: ['write at raft.go:7 in (*Raft).tick', 'read at raft.go:9 in (*Raft).tick'],
  });
  expect(race(access('Read', 9) + access('Previous write', 7)).key).toBe(one.key);
});

test('messages that differ only in their values share a group', () => {
  const families = [
    ['one(7) failed to reach agreement', 'one(-9120) failed to reach agreement'],
    ['commit index=3 server=0 <nil> != server=1 7', 'commit index=44 server=2 81 != server=0 5'],
    ['server 1 apply out of order 5', 'server 2 apply out of order 60'],
    ['log map[1:5]; got "a"', 'log map[1:5 2:6 3:x]; got "b c"'],
    ['missing x 0 1 y in x 0 0 y', 'missing x 3 2 y in x 3 0 yx 1 0 yx 3 1 y'],
  ];
  const keys = families.map((messages) => new Set(messages.map((text) => problem(`${text}\n`).key)));
  expect(keys.map(({ size }) => size)).toEqual(families.map(() => 1));
  expect(new Set(keys.flatMap((one) => [...one])).size).toBe(families.length);
});

test('a hang lists the goroutines by place, and the holder of a lock is among the first', () => {
  const at = (state: string, line: number, waitedMs: number): Goroutine => ({
    id: line,
    state,
    waitedMs,
    frames: [{ function: '6.5840/raft.(*Raft).run', file: '/my lab/raft/raft.go', line }],
  });
  const waiting = [1, 1, 2, 3, 4, 5, 6, 7, 8, 9].map((line) => at('sync.Mutex.Lock', line, 9000));
  const goroutines = [at('sleep', 30, 10), at('chan send', 20, 9500), ...waiting];
  expect(problem('', { kind: 'hang', cause: 'timeout', goroutines }).details.slice(0, 4)).toEqual([
    '2 goroutines: sync.Mutex.Lock at raft.go:1 in (*Raft).run, for up to 9 s',
    '1 goroutine: sync.Mutex.Lock at raft.go:2 in (*Raft).run, for 9 s',
    '1 goroutine: chan send at raft.go:20 in (*Raft).run, for 10 s',
    '1 goroutine: sleep at raft.go:30 in (*Raft).run',
  ]);
});

test('a pass without any subtest is not a pass', () => {
  expect(problem('testing: warning: no tests to run\nPASS\n', { kind: 'passed' }).kind).toBe('not tried');
});

test('any output of a failed run gives a short message', () => {
  const below = randomBelow(5);
  const pieces = [
    ...`${STACK}${FAIL}`.split(/(?=\n)/),
    'panic: ',
    'Fatal: ',
    '\nWARNING: DATA RACE\n',
    'Read at ',
    '\n',
  ];
  pieces.push('    config.go:1:', '\n        /a_test.go:5', '[{"', '\0\x1b', 'x'.repeat(400), ' ');
  for (let round = 0; round < 2000; round++) {
    const output = Array.from({ length: below(12) }, () => pieces[below(pieces.length)]).join('');
    expect(problem(output).message, output).toMatch(/^[^\n]{1,301}$/);
  }
});
