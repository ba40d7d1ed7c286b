/** Finds the student's lines in the stacks that a Go process of the search prints. */
import type { SourceLocation } from '../../../src/engine/playback/events';
import { goroutineStacksIn, locationOf } from './traceback';

export interface Goroutine {
  id: number;
  /** What it waits for, in Go's words: "chan send". */
  state: string;
  /** Its lines in the Raft's own files. */
  place: SourceLocation;
}

/** The name of a Raft's folder, or the folders of a service and its Raft, whose files then go by their paths. */
export type OwnFolder = string | string[];

export function ownName(path: string, folder: OwnFolder): string | undefined {
  const base = path.slice(path.lastIndexOf('/') + 1);
  const parent = [folder].flat().find((name) => `/${path}`.endsWith(`/${name}/${base}`));
  if (parent === undefined || base.startsWith('playground_')) return undefined;

  return Array.isArray(folder) ? `${parent}/${base}` : base;
}

/** Only the goroutines that are in the student's `folder`. */
export function goroutinesIn(text: string, folder: OwnFolder): Goroutine[] {
  return goroutineStacksIn(text).flatMap(({ id, state, frames }) => {
    const place = locationOf(frames, (path) => ownName(path, folder));
    return place ? [{ id, state, place }] : [];
  });
}

/** The package `log` puts the time in front. Each process has a clock of its own, so that would mislead. */
export const withoutTime = (line: string): string =>
  line.replace(/^(\d{4}\/\d\d\/\d\d )?\d\d:\d\d:[\d.]+ /, '');

/** The Raft's lines in the first goroutine. */
export const placeIn = (text: string, folder: OwnFolder): SourceLocation | null =>
  locationOf(goroutineStacksIn(text)[0]?.frames ?? [], (path) => ownName(path, folder)) ?? null;

/** The packages of Go's library that `lab/playground` calls. */
const LIBRARY =
  /^(panic$|(runtime|internal|encoding|hash|reflect|sync|time|fmt|bytes|strings|strconv|slices|path)[./])/;

/** Whether the first goroutine was last in `lab/playground`, apart from Go's library. */
export function isInHarness(text: string): boolean {
  const innermost = goroutineStacksIn(text)[0]?.frames.find((frame) => !LIBRARY.test(frame.function));
  // In stored builds, the package `observe` is called `inspect`.
  return /(^|\/)playground(\/host|\/observe|\/inspect)?\.[^/]*$/.test(innermost?.function ?? '');
}
