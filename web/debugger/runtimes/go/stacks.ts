/**
 * Reads what a Go process prints: finds the student's code in its stack traces, and strips the time from its log lines.
 * The harness is our own Go code, `lab/playground`, which runs the student's code in that process.
 */
import type { SourceLocation } from '../../../src/engine/playback/events';
import { goroutineStacksIn, locationOf } from './traceback';

export interface Goroutine {
  id: number;
  /** What it waits for, in Go's words: "chan send". */
  state: string;
  /** Its innermost line in the student's code, with the callers. */
  place: SourceLocation;
}

/**
 * Where the student's code is. With one folder, "raft1", we call a file "raft.go". With a list, such as
 * ["kvraft1", "raft1"] for a service and its Raft, we call it "raft1/raft.go".
 */
export type OwnFolder = string | string[];

/** What we call the file at `path`, as `OwnFolder` describes. Undefined if it is not the student's code. */
export function ownName(path: string, folder: OwnFolder): string | undefined {
  const base = path.slice(path.lastIndexOf('/') + 1);
  const parent = [folder].flat().find((name) => `/${path}`.endsWith(`/${name}/${base}`));
  // The files that we add to the student's folder have names that start with "playground_".
  if (parent === undefined || base.startsWith('playground_')) return undefined;

  return Array.isArray(folder) ? `${parent}/${base}` : base;
}

/** The goroutines that have the student's code on their stack. */
export function goroutinesIn(text: string, folder: OwnFolder): Goroutine[] {
  return goroutineStacksIn(text).flatMap(({ id, state, frames }) => {
    const place = locationOf(frames, (path) => ownName(path, folder));
    return place ? [{ id, state, place }] : [];
  });
}

/**
 * Removes the time that Go's `log` package puts in front, such as "2009/11/10 23:00:00.123456 " or "23:00:00 ".
 * Each process has a clock of its own, so these times would mislead.
 */
export const withoutTime = (line: string): string =>
  line.replace(/^(\d{4}\/\d\d\/\d\d )?\d\d:\d\d:[\d.]+ /, '');

/** Where the first goroutine is in the student's code. After a panic, the first one is the one that panicked. */
export const placeIn = (text: string, folder: OwnFolder): SourceLocation | null =>
  locationOf(goroutineStacksIn(text)[0]?.frames ?? [], (path) => ownName(path, folder)) ?? null;

/** Matches a function in the standard packages that the harness calls, such as "encoding/gob.(*Encoder).Encode". */
const LIBRARY =
  /^(panic$|(runtime|internal|encoding|hash|reflect|sync|time|fmt|bytes|strings|strconv|slices|path)[./])/;

/** Matches a function of the harness, such as "…/playground/host.Begin". In older builds, `observe` was `inspect`. */
const HARNESS = /(^|\/)playground(\/host|\/observe|\/inspect)?\.[^/]*$/;

/** Whether the first goroutine's innermost call, not counting Go's standard library, is in the harness. */
export function isInHarness(text: string): boolean {
  const innermost = goroutineStacksIn(text)[0]?.frames.find((frame) => !LIBRARY.test(frame.function));
  return HARNESS.test(innermost?.function ?? '');
}
