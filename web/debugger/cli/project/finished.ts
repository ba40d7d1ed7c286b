/** Keeps each finished test in the user's cache, so that grading resumes after an interruption. */
import { fitsRule, listOf, objectOf, oneOf, optional, TEXT } from '../../../src/engine/playback/rules';
import { warn } from '../../../cli/output';
import { inCache, readCached, writeCached } from '../user-cache';
import type { ProjectOutcome } from './grader';

/** A test without a verdict is tried again, because the cause may have been this computer. */
const FINISHED = objectOf({
  verdict: oneOf('solved', 'unsolved'),
  reason: TEXT,
  replay: optional(TEXT),
  details: optional(listOf(TEXT)),
});

const fileOf = (key: string): string => inCache('projects', `${key}.json`);

export function finishedTests(key: string): Map<string, ProjectOutcome> {
  try {
    const stored = JSON.parse(readCached(fileOf(key))) as Record<string, ProjectOutcome>;
    return new Map(Object.entries(stored).filter(([, outcome]) => fitsRule(outcome, FINISHED)));
  } catch {
    return new Map();
  }
}

let hasWarned = false;

export function storeFinished(key: string, outcomes: ReadonlyMap<string, ProjectOutcome>): void {
  if (writeCached(fileOf(key), JSON.stringify(Object.fromEntries(outcomes))) || hasWarned) return;

  warn(`Cannot write to ${inCache()}, so grading cannot resume if it stops.`);
  hasWarned = true;
}
