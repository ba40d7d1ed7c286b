/** Keeps the result of the last search that printed only some of its bugs, so that `--bug` and `--all` need no new one. */
import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import type { ProgramResult } from '../../grading/search-program';
import type { Program } from '../../../src/files/program';
import { inCache } from '../user-cache';
import type { Planned } from './plans';

const fileOfLast = (): string => inCache('last-search');

const hashOf = (text: string): string => createHash('sha256').update(text).digest('hex');

/** A search is deterministic, so its result only depends on the code, the plan and our own version. */
export function searchKey(
  program: Program,
  { plan, savedSchedule }: Pick<Planned, 'plan' | 'savedSchedule'>,
): string {
  // npm gives all files the same time of modification, but an update sets the time of the last change.
  const { size, ctimeMs } = statSync(new URL(import.meta.url));
  // `--all` sets this, and must still find the search that ran without it.
  const shared = { ...plan, exhaustive: false };
  return hashOf(JSON.stringify([import.meta.url, size, ctimeMs, program, shared, savedSchedule]));
}

/** Whether this plan may search on where the cached search ended early. */
export const goesFurther = (plan: Planned['plan'], result: ProgramResult): boolean =>
  plan.exhaustive === true && !result.isComplete && result.tried < plan.seeds;

/** Undefined if the last search was another one, or its file is missing or damaged. */
export function lastSearch(key: string): ProgramResult | undefined {
  try {
    const [checksum, json = ''] = readFileSync(fileOfLast(), 'utf8').split('\n');
    return checksum === hashOf(key + json) ? (JSON.parse(json) as ProgramResult) : undefined;
  } catch {
    return undefined;
  }
}

/** Returns whether the result could be stored. Another search may end at the same time, so the file appears whole. */
export function storeSearch(key: string, result: ProgramResult): boolean {
  try {
    const [file, json] = [fileOfLast(), JSON.stringify(result)];
    const partial = `${file}.${process.pid}`;
    mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
    try {
      writeFileSync(partial, `${hashOf(key + json)}\n${json}`, { mode: 0o600 });
      renameSync(partial, file);
    } finally {
      rmSync(partial, { recursive: true, force: true });
    }
    return true;
  } catch {
    return false;
  }
}
