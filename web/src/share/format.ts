/**
 * What links and files have in common: a version of their format. Versions that this page does not know are refused.
 *
 * Whatever people stored opens in every later version. To add something, add a part: older pages pass on the parts that
 * they do not know (`unknownFields`). Raise the version only if an older page would do the wrong thing without the new part,
 * and go on reading the older versions. `tests/stored` and `tests/unit/links.txt` hold what earlier versions wrote.
 *
 * A link names a bundled scenario by its id. If you change its run, keep the old text in `earlier`.
 */
import type { BadInput } from '../engine/protocol/protocol';
import { objectAt, ValidationError, unknownFields, readJson, type UnknownFields } from './untrusted';

/** Why a link or file of this version cannot be read, or null if it can. */
export function versionError(found: unknown, known: number): string | null {
  const version = typeof found === 'string' && /^\d{1,4}$/.test(found) ? Number(found) : found;
  if (Number.isInteger(version) && (version as number) >= 1 && (version as number) <= known) return null;
  return typeof version === 'number' && version > known
    ? `was made by a newer version of Raft Playground: it has format version ${version}, and this version reads ${known}`
    : `has an unknown format version: ${JSON.stringify(found ?? null).slice(0, 40)}`;
}

/** A file format: an object with the version under the format's name, next to the payload. */
export interface FileFormat {
  /** Such as "raft_playground_run". */
  name: string;
  version: number;
  /** The key of the payload, such as "run". */
  holds: string;
  maxBytes: number;
}

/** Other top-level fields of the file, preserved for when it is written again. */
export interface FileExtras {
  ofFile?: UnknownFields;
}

export function fileOf({ name, version, holds }: FileFormat, { ofFile, ...held }: FileExtras): string {
  return `${JSON.stringify({ [name]: version, [holds]: held, ...ofFile })}\n`;
}

/** Reads a file with its keys in any order. */
export function readFile<T extends FileExtras>(
  text: string,
  { name, version, holds, maxBytes }: FileFormat,
  read: (value: unknown, place: string, version: number) => T,
): T | BadInput {
  return readJson(text, 'file', maxBytes, (value) => {
    const all = objectAt(value, 'file');
    const why = versionError(all[name], version);
    if (why !== null) throw new ValidationError('file', why);
    const ofFile = unknownFields(all, 'file', [name, holds]);
    const held = read(all[holds], holds, Number(all[name]));
    return Object.keys(ofFile).length === 0 ? held : { ...held, ofFile };
  });
}

/** In bytes. That of a Raft in Go holds its WebAssembly. */
export const LARGEST_PROGRAM_FILE = 20_000_000;

export type FileKind =
  | 'run'
  | 'program'
  | 'assignment'
  | 'submission'
  | 'exercise'
  | 'marks'
  | 'progress'
  | 'other';

/** Detects a file's kind by its keys, in any order. For damaged or truncated JSON, uses the first key. */
export function kindOf(text: string): FileKind {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    if (/^\s*\{\s*"(raft_playground_)?marks"\s*:/.test(text)) return 'marks';
    if (/^\s*\{\s*"raft_playground_progress"\s*:/.test(text)) return 'progress';
    const [, first] = /^\s*\{\s*"(raft_playground_(?:run|course|private)|course)"\s*:/.exec(text) ?? [];
    return first === undefined ? 'other' : first === 'raft_playground_run' ? 'run' : 'assignment';
  }
  if (typeof value !== 'object' || value === null) return 'other';
  // Check submissions first, so that extra keys cannot turn one into something else.
  if ('hand_in' in value || 'raft_playground_code' in value) return 'submission';
  if ('raft_playground_run' in value) return 'run';
  if ('raft_playground_program' in value) return 'program';
  if ('raft_playground_course' in value || 'raft_playground_private' in value) return 'assignment';
  if ('raft_playground_marks' in value) return 'marks';
  if ('raft_playground_progress' in value) return 'progress';
  const { id, title, kind, scenario, asks } = value as Record<string, unknown>;
  const names = [id, title, kind].every((name) => typeof name === 'string');
  const hasRun = typeof scenario === 'string' || typeof scenario === 'object';
  return names && (hasRun || Array.isArray(asks)) ? 'exercise' : 'other';
}
