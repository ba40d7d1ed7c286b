/** Puts the runs of `test` and `check` into the terms of the folder's record. */
import { basename, resolve } from 'node:path';
import { TestRecord, type Mode, type SeenError } from '../record/go-tests';
import { DEFAULT_LIMITS, type CodePlace } from './engine/types';
import type { SelectedTest } from './pattern';
import { firstSeed, isFailure, type FolderResult, type Problem } from './results';
import { surveyOf, type Work } from './runs';
import { placeOfSeed, turnsOf } from './slow-places';

export function modeOf({ settings: { plan } }: Work): Mode {
  if (plan.race) return 'race';
  return plan.slowPlaces ? 'slow' : 'plain';
}

const placesOf = async (work: Work, test: SelectedTest): Promise<CodePlace[]> =>
  turnsOf(await surveyOf(work, test), work.binary.folder);

/** An edit moves lines, so this names the place's function instead. */
export function lastingNameOf({ code }: Work, { kind, file, line }: CodePlace): string {
  const above = code.texts[resolve(file)]?.split('\n', line) ?? [];
  const head = above.findLast((text) => text.startsWith('func ')) ?? '';
  return `${kind} in ${basename(file)} ${/(\w+)[([]/.exec(head)?.[1] ?? ''}`;
}

export async function errorOf(
  work: Work,
  test: SelectedTest,
  seed: number,
  { message, key }: Problem,
): Promise<SeenError> {
  const place = modeOf(work) === 'slow' ? placeOfSeed(await placesOf(work, test), seed) : undefined;
  return { seed, message, key, place: place && lastingNameOf(work, place) };
}

/** Lets the next `check` begin with what `test` has seen fail. */
export async function recordResults({ folder, tests }: FolderResult, work: Work): Promise<void> {
  const { plan, debug, tags, isReplay } = work.settings;
  const isAsInCheck = !debug && tags === undefined && plan.timeout === DEFAULT_LIMITS.virtualSeconds;
  if (!isAsInCheck || isReplay || (plan.race && plan.slowPlaces)) return;

  const record = new TestRecord(folder, work.code.hash);
  const firstFailing = tests.findIndex(({ runs }) => runs.failed > 0);

  for (const [nth, { runs, groups }] of tests.entries()) {
    // A lab's later tests fail every time until their part is written, which is no news.
    if (runs.passed === 0 && nth !== firstFailing) continue;

    const test = work.tests[nth]!;
    const errors = groups.filter(isFailure).map((group) => errorOf(work, test, firstSeed(group), group));
    const entry = record.of(test, modeOf(work));
    record.addSample(entry, runs, await Promise.all(errors));

    // A check must not count the same failing run again.
    if (runs.failed > 0 && plan.seed <= entry.nextSeed)
      entry.nextSeed = Math.max(entry.nextSeed, plan.seed + plan.count);
  }
  record.save();
}
