/** The file that "Save my progress" writes: all of one learner's work. */
import type { BadInput } from '../../engine/protocol/protocol';
import type { Language } from '../../files/program';
import { LARGEST_PROGRESS_FILE } from '../../files/progress-file';
import { assignmentAt, type Assignment } from '../../share/assignment';
import { digest } from '../../share/digest';
import { fileOf, readFile, type FileExtras, type FileFormat } from '../../share/format';
import { isProfileId } from '../../share/profile-id';
import { integerAt, listAt, objectAt, objectWith, textAt, ValidationError } from '../../share/untrusted';
import { objectIn } from '../../state/browser/saved-work';
import { LANGUAGES } from '../../state/learner/coding-language';
import { canonicalJson } from '../answers/same-json';

export interface SavedProgram {
  /** The identity of the assignment that it is for, or empty. */
  assignment: string;
  /** The text of its `.program.json`. */
  file: string;
  /** In ms since 1970. */
  changedAt: number;
}

export interface SavedProgress extends FileExtras {
  /** Empty if the learner has typed none. */
  name: string;
  /** The random ID of the learner's profile. Files of release 2.0 have none. */
  profile?: string;
  /** Texts as the browser stores them, by their names in `stored-keys.ts`, which also says which ones count. */
  work: Record<string, string>;
  assignments: Assignment[];
  /** The identity of the assignment that was open, or empty. */
  open: string;
  programs: SavedProgram[];
  /** For teachers' steps that were renamed: the ID, today's title, and the title that the work is stored under. */
  stepTitles: { id: string; title: string; first: string }[];
  language: Language | undefined;
}

const FILE: FileFormat = {
  name: 'raft_playground_progress',
  version: 1,
  holds: 'progress',
  maxBytes: LARGEST_PROGRESS_FILE,
};

const MAX_NAME_LENGTH = 100;
const MAX_DEPTH = 200;

/** The latest date that JavaScript has. */
const MAX_DATE = 8.64e15;

/** Finds damage that leaves the JSON valid. Spaces, line ends and the order of keys do not count. */
const checksumOf = (content: object): string => digest(canonicalJson(content));

export function progressFileOf(progress: SavedProgress): string {
  const held = { ...progress, checksum: checksumOf(progress) };
  return fileOf(FILE, held);
}

export const readProgressFile = (text: string): SavedProgress | BadInput => readFile(text, FILE, progressAt);

function progressAt(value: unknown, place: string): SavedProgress {
  const { checksum, ...all } = objectAt(value, place);
  if (isTooDeep(all, MAX_DEPTH))
    throw new ValidationError('file', 'is damaged: its content is nested too deeply');
  if (checksum !== checksumOf(all))
    throw new ValidationError('file', 'is damaged: its content has changed since it was saved');

  const work = Object.entries(objectAt(all['work'], `${place}.work`));
  return {
    name: textAt(all['name'], `${place}.name`, MAX_NAME_LENGTH).trim(),
    ...(isProfileId(all['profile']) && { profile: all['profile'] }),
    work: Object.fromEntries(
      work.map(([name, text]) => [name, textAt(text, `${place}.work`, FILE.maxBytes)]),
    ),
    assignments: listAt(all['assignments'], `${place}.assignments`, assignmentAt),
    open: identityAt(all['open'], `${place}.open`),
    programs: listAt(all['programs'], `${place}.programs`, programAt),
    stepTitles: listAt(all['stepTitles'], `${place}.stepTitles`, stepTitleAt),
    language: LANGUAGES.find(([language]) => language === all['language'])?.[0],
  };
}

/** Many texts in the file are JSON themselves, and the page could not write one of those again if it were too deep. */
function isTooDeep(value: unknown, levelsLeft: number): boolean {
  if (typeof value === 'string') return /^\s*\{/.test(value) && isTooDeep(objectIn(value), levelsLeft);
  if (typeof value !== 'object' || value === null) return false;
  return levelsLeft === 0 || Object.values(value).some((inner) => isTooDeep(inner, levelsLeft - 1));
}

function identityAt(value: unknown, place: string): string {
  if (typeof value === 'string' && /^[a-z0-9-]{0,60}$/.test(value)) return value;
  throw new ValidationError(place, 'does not name an assignment');
}

function programAt(value: unknown, place: string): SavedProgram {
  const { assignment, file, changedAt } = objectWith(value, place, ['assignment', 'file', 'changedAt']);
  return {
    assignment: identityAt(assignment, `${place}.assignment`),
    file: textAt(file, `${place}.file`, FILE.maxBytes),
    changedAt: integerAt(changedAt, `${place}.changedAt`, MAX_DATE),
  };
}

function stepTitleAt(value: unknown, place: string): SavedProgress['stepTitles'][number] {
  const all = objectAt(value, place);
  const text = (key: string): string => textAt(all[key], `${place}.${key}`, FILE.maxBytes);
  return { id: text('id'), title: text('title'), first: text('first') };
}
