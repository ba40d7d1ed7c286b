/**
 * The one record of a folder's runs and failures, which `check`, `test` and `show` share. It lies in the user's cache,
 * and every command works without it. Large things, such as a failing run with its code, are files beside `record.json`.
 */
import { createHash } from 'node:crypto';
import { existsSync, realpathSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { isObject } from '../../../src/files/json-object';
import { fitsRule, type Rule } from '../../../src/engine/playback/rules';
import { inCache, readCached, writeCached } from '../user-cache';

const VERSION = 1;

/** `tests` is for `go-tests.ts`, `programs` for `programs.ts`, and `samples` for the comparisons of `test`. */
type Section = 'tests' | 'programs' | 'samples';

export const shortHash = (text: string, length = 12): string =>
  createHash('sha256').update(text).digest('hex').slice(0, length);

const safeName = (name: string): string => name.replace(/[^\p{L}\p{N}_-]/gu, '_').slice(0, 60);

/** Every student's package is called raft, so the name has a hash of its path. */
export function nameFor(folder: string): string {
  // On Windows, only the native call gives `c:\work` and `C:\Work` the same spelling.
  const path = existsSync(folder) ? realpathSync.native(folder) : resolve(folder);
  return `${safeName(basename(path))}-${shortHash(path, 8)}`;
}

export const allRecords = (): string => inCache('tests');

export const inRecord = (folder: string, ...names: string[]): string =>
  join(allRecords(), nameFor(folder), ...names);

/** Undefined if the file is missing or damaged. */
function readJson(file: string): unknown {
  try {
    return JSON.parse(readCached(file));
  } catch {
    return undefined;
  }
}

function readRecord(folder: string): Record<string, unknown> {
  const record = readJson(inRecord(folder, 'record.json'));
  return isObject(record) && record['version'] === VERSION ? record : { version: VERSION };
}

/** The section's items that fit the rule. */
export function readSection(folder: string, section: Section, rule: Rule): unknown[] {
  const items = readRecord(folder)[section];
  return Array.isArray(items) ? items.filter((item) => fitsRule(item, rule)) : [];
}

export function writeSection(folder: string, section: Section, items: readonly object[]): void {
  writeCached(inRecord(folder, 'record.json'), JSON.stringify({ ...readRecord(folder), [section]: items }));
}
