/** The end of a search's output, and the result that it keeps for `--bug` and `--all`. */
import { appendFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test, vi } from 'vitest';
import { goesFurther, storeSearch, lastSearch, searchKey } from '../../cli/search/last-search';
import { commandForBug, summaryText } from '../../cli/search/summary';
import { programCall } from '../../../cli/shell';
import { Terminal } from '../../../cli/terminal';
import type { ProgramBug, ProgramResult, SearchPlan } from '../../grading/search-program';
import { skipWithout } from '../../../tests/system';

const home = mkdtempSync(join(tmpdir(), 'raft-summary-'));
afterAll(() => {
  vi.unstubAllEnvs();
  rmSync(home, { recursive: true });
});

test('the summary has a line for each bug, with its places and what it takes', () => {
  const place = (line: number, name: string) => ({ file: 'server.go', line, function: name });
  const bug = (fault: object, rest: object) => ({ found: { fault }, ...rest }) as ProgramBug;
  const bugs = [
    bug(
      { name: 'Write lost', place: place(7, 'Get') },
      { otherPlaces: [place(30, 'Put')], trigger: { text: 'Happens with a crash.' } },
    ),
    bug({ name: 'Storm' }, {}),
  ];
  const printing = {
    terminal: new Terminal({}, {}),
    isVerbose: false,
    pathOf: (file: string) => `kv/${file}`,
  };
  expect(summaryText(bugs, printing).split('\n')).toEqual([
    'Found 2 bugs, the most likely first:',
    '  1. Write lost at kv/server.go:7 in Get and kv/server.go:30 in Put. Happens with a crash.',
    '  2. Storm.',
    '',
  ]);
});

test('the hint repeats the search, but writes no file again', ({ skip }) => {
  skipWithout('Unix shell', skip);
  const values = { seeds: '40', ignore: ['Two votes', 'tick'], verbose: true, out: 'bug.json', bug: '2' };
  expect(commandForBug(3, "Ann's 实验", values)).toBe(
    `${programCall()} search "Ann's 实验" --seeds 40 --ignore "Two votes" --ignore tick --verbose --bug 3`,
  );
});

test('a kept result is only used for the same code and plan', ({ skip }) => {
  skipWithout('cache folder that XDG_CACHE_HOME moves', skip);
  vi.stubEnv('XDG_CACHE_HOME', home);
  const keyOf = (code: string, seeds: number) =>
    searchKey(
      { main: 'a.py', files: { 'a.py': code } },
      { plan: { seeds } as SearchPlan, savedSchedule: undefined },
    );
  const result = { tried: 5, notes: ['two\nlines'] } as ProgramResult;
  expect(lastSearch(keyOf('pass', 5))).toBeUndefined();
  expect(storeSearch(keyOf('pass', 5), result)).toBe(true);
  expect(lastSearch(keyOf('pass', 5))).toEqual(result);
  expect(lastSearch(keyOf('pass ', 5))).toBeUndefined();
  expect(lastSearch(keyOf('pass', 6))).toBeUndefined();
  const file = join(home, 'raft-playground', 'last-search');
  appendFileSync(file, ' ');
  expect(lastSearch(keyOf('pass', 5))).toBeUndefined();
  vi.stubEnv('XDG_CACHE_HOME', file);
  expect(storeSearch(keyOf('pass', 5), result)).toBe(false);
});

test('--all uses the result of a search without it, unless that ended early', () => {
  const planOf = (exhaustive: boolean) => ({ seeds: 300, exhaustive }) as SearchPlan;
  const keyOf = (plan: SearchPlan) =>
    searchKey({ main: 'a.py', files: {} }, { plan, savedSchedule: undefined });
  expect(keyOf(planOf(true))).toBe(keyOf(planOf(false)));
  const early = { tried: 1, isComplete: false } as ProgramResult;
  expect(goesFurther(planOf(true), early)).toBe(true);
  expect(goesFurther(planOf(false), early)).toBe(false);
  expect(goesFurther(planOf(true), { ...early, tried: 300 })).toBe(false);
});
