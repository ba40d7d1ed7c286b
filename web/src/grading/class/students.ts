/** Sorts files by student, and notes every doubt about who is who. */
import type { Placed } from '../results';
import { handMatchesIn } from './hand-matches';
import { indexBy, lookUp } from './index-by';
import type { Marks } from './marks';
import { matchesOf, RosterIndex, textsOf, type Match, type Submitter } from './matching';
import {
  fitsName,
  fitsPerson,
  formsOf,
  idsIn,
  isSameName,
  keyOfName,
  tidy,
  withoutIds,
  wordsOf,
  type Person,
} from './names';
import { PLATFORMS } from './platforms';
import { labelOfEntry, nameOfEntry, type Roster, type RosterEntry } from './roster';
import type { Clues } from './roster-layout';
import { standsForTeam } from './teams';

/** Something that the teacher should look at before publishing a grade. */
export interface Remark {
  kind:
    | 'unclear match'
    | 'other name'
    | 'other assignment'
    | 'set aside'
    | 'other version'
    | 'edited'
    | 'changed question'
    | 'your decision'
    | 'lapsed'
    | 'late'
    | 'late change'
    | 'conflict'
    | 'rejected'
    | 'not graded'
    | 'not marked'
    | 'not a number'
    | 'no submission';
  text: string;
}

/** Whether the total stays blank until the teacher accepts it. */
export const needsAcceptance = (kind: Remark['kind']): boolean =>
  kind === 'other assignment' || kind === 'other version';

export interface Identified<File> {
  key: string;
  name: string;
  /** The platform's or the roster's ID, if there is one. */
  id: string;
  entry: RosterEntry | null;
  /** Empty for a student on the roster who submitted nothing. */
  submitters: Submitter[];
  /** The keys of the submitters that the teacher matched to this row. */
  matchedByHand: string[];
  /** Without an entry, the likeliest rows. */
  candidates: RosterEntry[];
  files: File[];
  remarks: Remark[];
}

export function submitterKeysOf({ uploaders, tag, exercise }: Placed): string[] {
  if (uploaders.length > 0) return uploaders.map(({ key }) => key);
  return exercise === '' || tidy(tag) === '' ? [] : [`typed ${keyOfName(tag)}`];
}

export function cluesOf(files: readonly Placed[], title: string): Clues {
  const submitters = Array.from(indexBy(files, submitterKeysOf), ([key, own]) => submitterOf(key, own));
  const platforms = new Set(submitters.flatMap(({ uploader }) => uploader?.platform ?? []));
  return { submitters: submitters.map(textsOf), platforms: [...platforms], title };
}

/** A damaged file has no name in it. It belongs to the student who made everything else in its zip. */
function filesBySubmitter<File extends Placed>(all: readonly File[]): Map<string, File[]> {
  const byKey = indexBy(all, submitterKeysOf);
  const byZip = indexBy(all, ({ file }) => /^.*\.zip(?=\/)/is.exec(file) ?? []);
  for (const files of byZip.values()) {
    const [owner, ...others] = new Set(files.flatMap(submitterKeysOf));
    const isExport = files.some(({ uploaders }) => uploaders.length > 0);
    if (owner === undefined || others.length > 0 || isExport) continue;
    byKey.get(owner)!.push(...files.filter(({ exercise }) => exercise === ''));
  }
  return byKey;
}

/**
 * After sharing a computer, one student's folder may have a file with another's name. Such files become a submitter of
 * their own. Returns that folder for each new key.
 */
function splitByFolder<File extends Placed>(
  filesByKey: Map<string, File[]>,
  index: RosterIndex,
): Map<string, string> {
  // The folders around the whole class are the teacher's.
  const paths = [...filesByKey.values()].flat().map(({ file }) => file);
  let shared = filesByKey.size > 1 ? paths[0]! : '';
  while (!paths.every((path) => path.startsWith(shared))) shared = shared.slice(0, -1);
  const start = shared.replace(/[^/\\]*$/, '').length;

  const folders = new Map<string, string>();
  for (const [key, files] of [...filesByKey]) {
    const { uploaders, tag } = files[0]!;
    if (uploaders.length > 0) continue;

    filesByKey.delete(key);
    for (const [folder, own] of indexBy(files, ({ file }) => [index.folderOf(file.slice(start), tag)])) {
      const ownKey = folder === undefined ? key : `${key} in ${folder}`;
      filesByKey.set(ownKey, own);
      if (folder !== undefined) folders.set(ownKey, folder);
    }
  }
  return folders;
}

function submitterOf(key: string, files: readonly Placed[]): Submitter {
  const names = files.map(({ tag }) => tidy(tag)).filter((name) => name !== '');
  const spellings = indexBy(names.sort(), (name) => [keyOfName(name)]);
  const typed = Array.from(spellings.values(), ([first]) => first!);
  return { key, uploader: files[0]!.uploaders.find((one) => one.key === key), typed };
}

export function nameOfSubmitter({ uploader, typed }: Submitter): string {
  if (!uploader) return typed[0]!;
  if (uploader.name !== '' && !PLATFORMS[uploader.platform].joinsNames) return uploader.name;
  // Canvas's "leeann" is hard to read by itself.
  const own = typed.find((name) => uploader.name === '' || fitsName(name, uploader.name));
  const account = uploader.name || uploader.id;
  return own === undefined ? account : `${own} (${account})`;
}

const CANVAS_TEAMS =
  'Canvas names only one member of each team. On import it gives the others the same grade, unless you grade them individually. To fill in every row here, add a “Group” column.';

export interface Matching {
  roster?: Roster | null | undefined;
  /** With the teacher's own matches. */
  marks?: Marks | undefined;
  /** Whether a doubtful match waits for the teacher. Otherwise it counts, with a remark. */
  canAsk?: boolean | undefined;
}

export function identify<File extends Placed>(
  all: readonly File[],
  { roster, marks = new Map(), canAsk }: Matching,
): Identified<File>[] {
  const filesByKey = filesBySubmitter(all);
  const index = roster && new RosterIndex(roster);
  const folders = index && splitByFolder(filesByKey, index);
  const submitters = [...filesByKey.keys()]
    .sort()
    .map((key): Submitter => ({ ...submitterOf(key, filesByKey.get(key)!), folder: folders?.get(key) }));

  const chosen = roster ? handMatchesIn(marks, filesByKey, roster) : new Map<string, RosterEntry>();
  const matches = roster && index && matchesOf(submitters, roster, index, chosen);
  for (const [key, { entries, rivals }] of canAsk && matches ? matches : []) {
    if (rivals.length > 0) matches!.set(key, { entries: [], candidates: [...entries, ...rivals], rivals });
  }

  const byEntry = indexBy(submitters, ({ key }) => matches?.get(key)?.entries ?? []);
  const unmatched = submitters.filter(({ key }) => !matches?.get(key)?.entries.length);
  const byCandidate = indexBy(submitters, ({ key }) => {
    const { candidates = [], rivals = [] } = matches?.get(key) ?? {};
    return [...candidates, ...rivals];
  });

  const hasUnlistedTeams = [...byEntry].some(
    ([entry, own]) => !entry.team && own.some(({ uploader }) => standsForTeam(entry, uploader)),
  );

  const owned = new Set([...filesByKey.values()].flat());
  const hasWorkLeft = unmatched.length > 0 || all.some((file) => !owned.has(file));
  const noWork = hasWorkLeft
    ? 'No submission was matched, but some work has no row yet.'
    : 'No submission was found.';

  const students: Identified<File>[] = [];
  for (const entry of roster?.entries ?? []) {
    const own = byEntry.get(entry) ?? [];
    const files = lookUp(
      filesByKey,
      own.map(({ key }) => key),
    );
    const remarks = own.flatMap((submitter) => doubtAbout(submitter, matches!.get(submitter.key)!));
    if (own.length === 0) {
      const [likely] = byCandidate.get(entry) ?? [];
      const text = likely ? `No submission was matched, but see “${nameOfSubmitter(likely)}”.` : noWork;
      remarks.push({ kind: 'no submission', text: hasUnlistedTeams ? `${text} ${CANVAS_TEAMS}` : text });
    }
    // A team's upload has the team's name.
    const individuals = own.filter(({ key }) => matches?.get(key)?.entries.length === 1);
    const id = entry.platformId || (entry.ids[0] ?? '');
    students.push({
      key: `row ${entry.row}`,
      name: nameOfRow(entry, individuals),
      id,
      entry,
      submitters: own,
      matchedByHand: own.map(({ key }) => key).filter((key) => chosen.has(key)),
      candidates: [],
      files,
      remarks,
    });
  }
  for (const submitter of unmatched) {
    const { key, uploader } = submitter;
    const candidates = matches?.get(key)?.candidates ?? [];
    students.push({
      key,
      name: nameOfSubmitter(submitter),
      id: uploader?.id ?? '',
      entry: null,
      submitters: [submitter],
      matchedByHand: [],
      candidates,
      files: filesByKey.get(key)!,
      remarks: matches ? [notOnRoster(submitter, candidates)] : [],
    });
  }
  if (!roster) noteSimilarNames(students);
  noteOtherNames(students);
  return students;
}

/** A gradebook in another language may have no column that we recognize as the name. */
function nameOfRow(entry: RosterEntry, submitters: readonly Submitter[]): string {
  if (entry.name !== '') return entry.name;

  const named = submitters.find(({ uploader }) => uploader?.name);
  return named ? nameOfSubmitter(named) : nameOfEntry(entry);
}

const placeOf = ({ folder }: Submitter): string =>
  folder === undefined ? '' : ` The work is in “${folder}”.`;

function notOnRoster(submitter: Submitter, candidates: readonly RosterEntry[]): Remark {
  const hint = candidates.length > 0 ? ` This may be ${candidates.map(labelOfEntry).join(' or ')}.` : '';
  return { kind: 'unclear match', text: `No clear match on the roster.${placeOf(submitter)}${hint}` };
}

function doubtAbout(submitter: Submitter, { entries, rivals }: Match): Remark[] {
  if (rivals.length === 0) return [];

  const [own, others] = [entries, rivals].map((some) => some.map(labelOfEntry).join(' or '));
  const text = `The work of “${nameOfSubmitter(submitter)}” went to ${own}, but may be from ${others}.`;
  return [{ kind: 'unclear match', text: text + placeOf(submitter) }];
}

const typedBy = ({ submitters }: Identified<Placed>): string[] => submitters.flatMap(({ typed }) => typed);

/** A word that more students share says nothing, and comparing them all would take quadratic time. */
const MAX_NAMESAKES = 20;

/** "Ann" and "Ann Lee 123" keep their own rows, but may be one student. */
function noteSimilarNames(students: readonly Identified<Placed>[]): void {
  const wordsIn = (student: Identified<Placed>): string[] =>
    [student.name, ...typedBy(student)].flatMap(wordsOf);
  const byWord = indexBy(students, wordsIn);
  for (const student of students) {
    if (student.submitters[0]!.uploader) continue;
    const words = wordsOf(student.name);
    const rare = words.filter((word) => byWord.get(word)!.length <= MAX_NAMESAKES);
    const similar = lookUp(byWord, rare).filter(
      (other) => other !== student && words.every((word) => wordsIn(other).includes(word)),
    );
    if (similar.length === 0) continue;
    const names = similar.map(({ name }) => `“${name}”`).join(' or ');
    student.remarks.push({
      kind: 'unclear match',
      text: `May be the same student as ${names}. The rows were not merged.`,
    });
  }
}

/** The student as the platform and the roster know them, along with the other members of their group. */
function peopleOf({ entry, files }: Identified<Placed>): Person[] {
  const uploaders = new Map(files.flatMap((file) => file.uploaders).map((one) => [one.key, one]));
  return [...(entry ? [entry] : []), ...uploaders.values()];
}

/** Whether a file's name is not that of any of its uploaders. An ID that we don't know proves nothing. */
function isOtherName(typed: string, uploaders: readonly Person[]): boolean {
  const canCompare = wordsOf(withoutIds(typed)).length > 0 && uploaders.some(({ name }) => name !== '');
  return canCompare && !uploaders.some((person) => fitsPerson(typed, person));
}

function noteOtherNames(students: readonly Identified<Placed>[]): void {
  const owners = indexBy(students, (student) =>
    peopleOf(student).flatMap(({ name, ids }) => [...formsOf(name), ...ids]),
  );
  const typists = indexBy(students, (student) => typedBy(student).map(keyOfName));
  const teams = indexBy(students, ({ files }) => files.slice(0, 1));
  for (const student of students) {
    if (!student.submitters.some(({ uploader }) => uploader)) continue;
    const people = teams.get(student.files[0]!)!.flatMap(peopleOf);
    const isOther = (other: Identified<Placed>): boolean => !other.files.includes(student.files[0]!);
    for (const typed of typedBy(student)) {
      if (people.some(({ name }) => isSameName(typed, name))) continue;
      const fits = people.some((person) => fitsPerson(typed, person));
      const owner = lookUp(owners, [...formsOf(typed), ...(fits ? [] : idsIn(typed))]).find(isOther);
      const typist = typists.get(keyOfName(typed))!.find(isOther);
      const note = (text: string) =>
        student.remarks.push({ kind: 'other name', text: `Uploaded work made under ${text}` });
      if (owner) note(`another student’s name, “${typed}”.`);
      else if (isOtherName(typed, people)) note(`a different name, “${typed}”.`);
      else if (typist && !fits) note(`the name “${typed}”, as did ${typist.name}.`);
    }
  }
}
