/** Which revision of the simulation a scenario's text runs with. The core reads a text that names none as the newest. */
import defaults from '../../../../crate/cluster/src/new-run.json';

export const NEWEST_REVISION = defaults.revision;

/** No string in a valid scenario matches, because its quotes are escaped. */
const NAMED = /("revision"\s*:\s*)(\d+)/;

/** The revision that a text names, if any. */
export function revisionIn(text: string): number | undefined {
  const named = NAMED.exec(text)?.[2];
  return named === undefined ? undefined : Number(named);
}

/** The same scenario with this revision. It changes no more than it must, so that the user finds her own text again. */
export function withRevision(text: string, revision: number): string {
  if (NAMED.test(text)) return text.replace(NAMED, `$1${revision}`);

  // A CS 3700 test has no such key.
  if (revision === NEWEST_REVISION || /"lifetime"\s*:/.test(text)) return text;
  return text.replace(/\{(\s*\})?/, (_, end?: string) => `{"revision": ${revision}${end ?? ', '}`);
}

/** The start of a `workload.course` that names no version of the CS 3700 grader. */
const CS3700_WITHOUT_VERSION = /"course"\s*:\s*\{(?![^}]*"version"\s*:)(?=\s*")/;

/** The text with which to open a stored run. If no revision was stored beside it, its defaults are the first versions. */
export function withStoredRevision(text: string, revision?: number): string {
  if (revision !== undefined) return withRevision(text, revision);

  const withCs3700Version = text.replace(CS3700_WITHOUT_VERSION, '$&"version": 1, ');
  return withRevision(withCs3700Version, revisionIn(text) ?? 1);
}

/** Whether two texts differ in nothing but their revision. */
export function isSameButRevision(one: string | null, other: string): boolean {
  return one !== null && withRevision(one, 1) === withRevision(other, 1);
}

/** What to tell about a run's revision, if it is not the newest. */
export function revisionNote(revision: number): string | null {
  if (revision === NEWEST_REVISION) return null;
  return `This run uses revision ${revision} of the simulation, without the corrections up to revision ${NEWEST_REVISION}.`;
}
