import { readFileSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { ExerciseKind } from '../../../src/engine/protocol/exercise-protocol';
import type { Solvable } from '../../../src/lessons/state/progress';
import { stubStorage } from '../stored';

const STORAGE_KEY = 'raft-playground.lessons';
let storage: Map<string, string>;

beforeEach(() => {
  storage = stubStorage('localStorage');
});
afterEach(() => vi.unstubAllGlobals());

/** The keys of an exercise that do not change how it is judged, as the core has them. */
function wordsOnly(): string[] {
  const reader = readFileSync(new URL('../../../../crate/src/exercise/version.rs', import.meta.url), 'utf8');
  const [, list = ''] = /WORDS_ONLY: .* = (\[.*\]);/.exec(reader) ?? [];
  return JSON.parse(list) as string[];
}

/** Simulates a reload. */
const loaded = async () => {
  vi.resetModules();
  return import('../../../src/lessons/state/progress');
};

describe('lesson progress', () => {
  it('survives a reload', async () => {
    const before = await loaded();
    before.finish('02-first-election', 0);
    before.finish('02-first-election', 1);
    before.finish('02-first-election', 1);
    const { doneIn } = await loaded();
    expect(doneIn('02-first-election')).toEqual([0, 1]);
    expect(doneIn('03-split-votes')).toEqual([]);
  });

  it('marks an exercise solved for as long as its submission counts', async () => {
    const { isSolved, solve } = await loaded();
    const own = (part: object): Solvable => {
      const text = { id: 'own', title: 'Own', kind: 'schedule', budget: { actions: 5 }, ...part };
      return { exercise: JSON.stringify(text, null, 2), kind: 'schedule', key: 'a' };
    };
    solve({ ...own({}), studentName: 'ada' });
    expect(isSolved(own({}))).toBe(true);
    for (const words of wordsOnly()) expect(isSolved(own({ [words]: 'Mended' })), words).toBe(true);
    expect(isSolved({ ...own({}), key: 'b' }), 'the assignment has another salt').toBe(true);
    expect(isSolved(own({ budget: { actions: 4 } })), 'another exercise with its id').toBe(false);
  });

  it('tracks an exercise with its own runs separately for each assignment', async () => {
    const { isSolved, solve } = await loaded();
    const inAssignment = (exercise: string, kind: ExerciseKind): boolean[] => {
      solve({ exercise, kind });
      return ['', 'a'].map((key) => isSolved({ exercise, kind, key }));
    };
    expect(inAssignment('who-wins', 'predict')).toEqual([true, false]);
    expect(inAssignment('two-leaders', 'schedule')).toEqual([true, true]);
  });

  it('is read from an earlier version’s storage', async () => {
    storage.set(STORAGE_KEY, '{"exercise 5e5c2559":[0]}');
    const { isSolved } = await loaded();
    expect(isSolved({ exercise: 'two-leaders', kind: 'schedule', key: 'a' })).toBe(true);
  });

  it('merges all tabs', async () => {
    const tab = new EventTarget();
    vi.stubGlobal('addEventListener', tab.addEventListener.bind(tab));
    const here = await loaded();
    expect(here.doneIn('02-first-election')).toEqual([]);
    (await loaded()).finish('02-first-election', 0);
    tab.dispatchEvent(new Event('storage'));
    expect(here.doneIn('02-first-election')).toEqual([0]);
    here.finish('03-split-votes', 0);
    expect((await loaded()).doneIn('02-first-election')).toEqual([0]);
  });

  it('is empty after starting over', async () => {
    const { finish, startOver } = await loaded();
    finish('02-first-election', 0);
    startOver('02-first-election');
    expect((await loaded()).doneIn('02-first-election')).toEqual([]);
  });

  it.each(['{', '[1]', 'null', '{"02-first-election":"all"}', '{"02-first-election":[0.5]}'])(
    'is empty if the storage holds %s',
    async (text) => {
      storage.set(STORAGE_KEY, text);
      expect((await loaded()).doneIn('02-first-election')).toEqual([]);
    },
  );
});
