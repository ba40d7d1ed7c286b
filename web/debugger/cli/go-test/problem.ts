/** Says why a run did not pass, from its outcome and the output of `go test -v`. */
import { accessesIn, goroutineHeading, stackAfter, type Stack } from '../../runtimes/go/traceback';
import type { Code } from './code';
import { runsTest } from './engine/stuck';
import type { Exit, Frame, Goroutine, Limits, GoTestOutcome, TestRun } from './engine/types';
import type { Problem } from './results';

const LONGEST_MESSAGE = 300;
const WORDS_IN_KEY = 12;
const MAX_DETAILS = 8;

/** Returns nothing for a run that passed or was skipped. */
export function problemOf(run: TestRun, code: Code, limits: Limits): Problem | undefined {
  const { outcome, output } = run;
  switch (outcome.kind) {
    case 'passed':
      // Go counts a test as passed if the pattern matches none of its subtests.
      return /^testing: warning: no tests to run\r?$/m.test(output)
        ? problem('not tried', 'no subtest matches --run')
        : undefined;
    case 'skipped':
      return undefined;
    case 'failed':
      return reportedIn(run, code) ?? unreportedIn(output.split(/\r?\n/), run.exit);
    case 'hang':
      return hangOf(outcome, run, code, limits);
    case 'limit reached':
      return problem(
        'no verdict',
        limitText(outcome.limit, limits),
        undefined,
        blockedLines(outcome.goroutines),
      );
    case 'not tried':
      return problem('not tried', outcome.reason);
  }
}

function problem(kind: Problem['kind'], text: string, place?: string, details: string[] = []): Problem {
  const trimmed = text.trim().replaceAll('\t', ' ') || '(no message)';
  const message = cut(trimmed);
  const key = [kind, place ?? '', withoutValues(message)].join(' | ');
  return { kind, message, ...(place !== undefined && { place }), key, details: shortened(details) };
}

const cut = (line: string): string =>
  line.length > LONGEST_MESSAGE ? `${line.slice(0, LONGEST_MESSAGE)}…` : line;

const shortened = (lines: string[]): string[] =>
  lines.length > MAX_DETAILS
    ? [...lines.slice(0, MAX_DETAILS - 1), `… and ${lines.length - MAX_DETAILS + 1} more lines in the log`]
    : lines;

/** Testers print indexes, commands, random strings and whole logs, none of which make a failure a different one. */
function withoutValues(message: string): string {
  return message
    .replace(/"[^"]*("|$)|[[{].*([\]}]|…$)|<nil>/g, '0')
    .replace(/[\w+/-]*\d[\w+/.-]*|[\w+/-]{20,}/g, 'N')
    .replace(/(x N N y ?)+.*/, 'N')
    .replace(/N( N)+/g, 'N')
    .split(/\s+/, WORDS_IN_KEY)
    .join(' ');
}

function limitText(limit: 'processor time' | 'memory' | 'output', limits: Limits): string {
  switch (limit) {
    case 'processor time':
      return `the run needed over ${limits.processorSeconds} s of processor time; raise --cpu-limit to allow more`;
    case 'memory':
      return `the run needed over ${limits.memoryMegabytes} MB of memory; raise --memory-limit to allow more`;
    case 'output':
      return `the run printed over ${limits.outputMegabytes} MB`;
  }
}

const nameOf = (path: string): string => path.split(/[/\\]/).at(-1)!;

const placeOf = ({ file, line }: Frame): string => `${nameOf(file)}:${line}`;

/** Such as "raft.go:12 in (*Raft).ticker". */
const frameText = (frame: Frame): string =>
  `${placeOf(frame)} in ${nameOf(frame.function).replace(/^[^.]*\./, '')}`;

const INCONCLUSIVE_HANG =
  'the test hangs only with our pause. It uses the clock, so we cannot tell whether your code is stuck, ' +
  'or the test has missed a deadline and then waits forever';

function hangOf(
  hang: Extract<GoTestOutcome, { kind: 'hang' }>,
  run: TestRun,
  code: Code,
  limits: Limits,
): Problem {
  const details = [...unreleasedLines(hang.goroutines), ...hangLines(hang)];
  // A test that has failed may then hang in its cleanup, and its message says more than the hang does.
  const earlier = reportedIn(run, code);
  if (earlier) return { ...earlier, details: shortened(['After this failure, the test hung:', ...details]) };
  if (run.isInconclusive) return problem('no verdict', INCONCLUSIVE_HANG, undefined, details);

  switch (hang.cause) {
    case 'deadlock':
      return problem('hang', 'deadlock: every goroutine is blocked', undefined, details);
    case 'timeout':
      return problem(
        'hang',
        `the test did not finish in ${limits.virtualSeconds} s of virtual time`,
        undefined,
        details,
      );
    case 'stuck call':
      return problem(
        'hang',
        `the service answered none of the test's calls for ${limits.stuckSeconds} s of virtual time; set --timeout to wait longer`,
        undefined,
        details,
      );
    case 'busy loop': {
      const frame = hang.goroutines[0]?.frames[0];
      return problem('hang', 'a loop spins forever without blocking', frame && placeOf(frame), details);
    }
  }
}

/** Starts with the test's own line, unless a loop spins. */
function hangLines({ cause, goroutines }: Extract<GoTestOutcome, { kind: 'hang' }>): string[] {
  const test = goroutines.find(runsTest);
  const own = test?.frames.findLast(({ file }) => file.endsWith('_test.go'));
  if (!test || !own || cause === 'busy loop') return blockedLines(goroutines);
  const called = test.frames[test.frames.findIndex(({ file }) => file.endsWith('_test.go')) - 1];
  const call = called ? `a call of ${called.function.split('.').at(-1)}` : test.state;
  // A service has dozens of goroutines that are idle, as they should be.
  const isBlocked = ({ state, waitedMs }: Goroutine): boolean =>
    waitedMs >= 1000 && (WAITS_FOR_LOCK.test(state) || state === 'chan send');
  const others = goroutines.filter((one) => one.frames[0] !== own);
  const shown = cause === 'stuck call' ? others.filter(isBlocked) : others;
  return [`The test waits at ${frameText(own)}, in ${call}.`, ...blockedLines(shown)];
}

const WAITS_FOR_LOCK = /Mutex|semacquire/;

/**
 * A line for each place where goroutines are. Running ones come first, then those that wait for a lock. The goroutine
 * that holds that lock has waited about as long, so the rest are ordered by their wait.
 */
function blockedLines(goroutines: readonly Goroutine[]): string[] {
  const places = new Map<string, { count: number; first: Goroutine }>();
  const rank = ({ state }: Goroutine): number => {
    if (state === 'running') return 0;
    return WAITS_FOR_LOCK.test(state) ? 1 : 2;
  };
  for (const one of goroutines.toSorted((a, b) => rank(a) - rank(b) || b.waitedMs - a.waitedMs)) {
    const key = `${one.state} at ${frameText(one.frames[0]!)}`;
    const place = places.get(key) ?? { count: 0, first: one };
    place.count++;
    places.set(key, place);
  }
  const lines = [...places].map(([where, { count, first }]) => {
    const who = count === 1 ? '1 goroutine' : `${count} goroutines`;
    const wait =
      first.waitedMs < 1000 ? '' : `, for ${count > 1 ? 'up to ' : ''}${Math.round(first.waitedMs / 1000)} s`;
    return { text: `${who}: ${where}${wait}`, isAtLock: rank(first) === 1 };
  });
  // A held lock soon blocks every handler, and those lines must leave room for the holder's.
  const surplus = lines.filter(({ isAtLock }) => isAtLock).slice(2);
  return [...lines.filter((line) => !surplus.includes(line)), ...surplus].map(({ text }) => text);
}

/** The output, and after it every goroutine of a hang with its stack. */
export function logOf({ outcome, output }: TestRun): string {
  if (!('goroutines' in outcome)) return output;
  const stacks = outcome.goroutines.map(({ id, state, waitedMs, frames }) => {
    const lines = frames.map((frame) => `${frame.function}\n\t${frame.file}:${frame.line}\n`);
    return `\ngoroutine ${id} [${state}, ${Math.round(waitedMs)} ms]:\n${lines.join('')}`;
  });
  return output + stacks.join('');
}

/** The test called `t.Fail`, or the process exited. */
function unreportedIn(lines: string[], exit: Exit | undefined): Problem {
  if (!lines.some((line) => line.includes('--- FAIL: '))) return exitIn(lines, exit);
  const logged = lines.findLast((line) => FROM_TESTING.test(line));
  const details = logged === undefined ? [] : [cut(`Its last log line: ${logged.trim()}`)];
  return problem('failure', 'the test failed without a message', undefined, details);
}

const LOG_PREFIX = /^(\d{4}\/\d\d\/\d\d )?(\d\d:\d\d:\d\d(\.\d+)? )?/;

/** `log.Fatal` prints its message and exits. MIT's testers report an apply error that way. */
function exitIn(lines: string[], exit: Exit | undefined): Problem {
  const last = lines.filter((line) => line.trim() !== '' && !line.startsWith('=== ')).slice(-10);
  // A message may have several lines, and then only the first has a time.
  const message = last.findLast((line) => /^(\d{4}\/\d\d\/\d\d |\d\d:\d\d:\d\d)/.test(line)) ?? last.at(-1);
  if (message === undefined)
    return problem('failure', 'the test exited without a message', undefined, exitLines(exit));

  const text = message.replace(LOG_PREFIX, '');
  if (text.includes('apply error')) return problem('failure', text);
  return problem('failure', text, undefined, [
    'The process exited after it printed this.',
    ...exitLines(exit),
  ]);
}

/** A watchdog often exits because of a lock that is never released. */
function exitLines(exit: Exit | undefined): string[] {
  if (!exit) return [];

  const stack = exit.frames.slice(0, 2).map(frameText).join(', called from ');
  const where = stack === '' ? [] : [`The exit is at ${stack}.`];
  return [...where, ...unreleasedLines(exit.blocked), ...blockedLines(exit.blocked)];
}

/** A line for each place that has taken a lock which no goroutine is left to release. */
function unreleasedLines(goroutines: readonly Goroutine[]): string[] {
  const places = new Set<string>();
  for (const { lock } of goroutines)
    if (lock?.hasHolderEnded && lock.takenAt) places.add(frameText(lock.takenAt));

  return [...places].map((place) => `A goroutine took the lock at ${place}, and ended without unlocking it.`);
}

/** What `t.Log`, `t.Error` and `t.Fatal` print. A print of the program's without a line end may come before it. */
const FROM_TESTING = / {4}([^\s:/\\]+\.go):(\d+): ?(.*)/;

/** The first thing that went wrong, since whatever follows it may be its consequence. */
function reportedIn({ output, linesBeforeError = Infinity }: TestRun, code: Code): Problem | undefined {
  const lines = output.split(/\r?\n/);
  for (let at = 0; at < lines.length; at++) {
    const error = at >= linesBeforeError ? testingAt(lines, at) : undefined;
    const found = error ?? raceAt(lines, at, code) ?? panicAt(lines, at, code) ?? fatalAt(lines, at);
    if (found) return found;
  }
  return undefined;
}

function testingAt(lines: string[], at: number): Problem | undefined {
  const [, file, line, text] = FROM_TESTING.exec(lines[at]!) ?? [];
  if (file === undefined || text === undefined) return undefined;
  const more: string[] = [];
  while (more.length < 100 && lines[at + 1 + more.length]?.startsWith(' '.repeat(8)))
    more.push(cut(lines[at + 1 + more.length]!.trim().replace(/\s+/g, ' ')));
  // Testify leaves the first line empty.
  const message = text.trim() || more.find((one) => one.startsWith('Error:')) || 'the test failed';
  const details = more.filter((one) => one !== '' && one !== message);
  return problem('failure', message, `${file}:${line}`, details);
}

/** Since 2025, MIT's tester prints "Fatal: ", the message, and the lines of the test that led there. */
function fatalAt(lines: string[], at: number): Problem | undefined {
  const start = lines[at]!.indexOf('Fatal: ');
  if (start < 0) return undefined;
  const places = lines.slice(at + 1, at + 20).flatMap((line) => /^ {8}(\S.*\.go:\d+)$/.exec(line)?.[1] ?? []);
  const [place, ...callers] = places.map(nameOf);
  if (place === undefined) return undefined;
  const details = callers.map((caller) => `called from ${caller}`);
  return problem('failure', lines[at]!.slice(start + 'Fatal: '.length), place, details);
}

/** A goroutine that runs only a library's code still has the user's `go` statement. */
function ownFrames({ frames, createdBy }: Stack, code: Code): Frame[] {
  const all = createdBy ? [...frames, createdBy] : frames;
  return all.filter(({ file }) => code.has(file));
}

function panicAt(lines: string[], at: number, code: Code): Problem | undefined {
  const message = /(?:panic|fatal error): .*/.exec(lines[at]!)?.[0];
  if (message === undefined) return undefined;
  // Without a stack, the program has only printed that word.
  const stack = lines.slice(at, at + 30).findIndex((line) => goroutineHeading(line));
  const isLast = !lines.slice(at + 1, at + stack).some((line) => /^(panic|fatal error): /.test(line));
  if (stack < 0 || !isLast) return undefined;
  const frames = ownFrames(stackAfter(lines, at + stack), code);
  const text = message.replace(/ \[recovered(, repanicked)?\]$/, '');
  return problem('panic', text, frames[0] && placeOf(frames[0]), frames.slice(0, 3).map(frameText));
}

/** One report of the race detector. */
export interface Race {
  report: string;
  /** The stack of each access, in the user's own files. */
  accesses: Frame[][];
}

/** Every race of a run, however that run has ended. */
export function racesIn(output: string, code: Code): Race[] {
  return [...output.matchAll(/^WARNING: DATA RACE\r?\n[^]*?^={5,}/gm)].map(([report]) => {
    const accesses = accessesIn(report).map((access) => ownFrames(access, code));
    return { report: `${report}\n`, accesses };
  });
}

function raceAt(lines: string[], at: number, code: Code): Problem | undefined {
  if (lines[at] !== 'WARNING: DATA RACE') return undefined;

  const [report = ''] = lines.slice(at).join('\n').split('\n=====', 1);
  const accesses = accessesIn(report).flatMap((access) => {
    const [frame] = ownFrames(access, code);
    const verb = access.isAtomic ? `atomic ${access.kind}` : access.kind;
    return frame ? [{ place: placeOf(frame), text: `${verb} at ${frameText(frame)}` }] : [];
  });

  // Either access may come first.
  const places = [...new Set(accesses.map(({ place }) => place))].sort().join(' and ');
  const details = accesses.map(({ text }) => text);
  return problem('race', 'data race', places || undefined, details);
}
