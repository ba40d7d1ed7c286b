/**
 * Decides whose work is whose, and adds a remark for every doubt about that. No other file forms students.
 *
 * An upload is all that one account sent, or one zip, folder or file. A submitter is a group of uploads that seem to be
 * from one person. A student is a row of the class list with its submitters, or a submitter who has no row.
 */
import type { AssignmentName } from '../../../share/assignment-id';
import type { ComparedResult } from '../../results';
import { Claims } from './claims';
import { segmentsOf } from '../submissions/gradescope-metadata';
import { chosenRows, matchesByUpload, type MatchMark } from './hand-matches';
import { indexBy, lookUp } from '../names/index-by';
import { matchesOf, textsOf, type Match } from './matching';
import { idsIn, keyOfName, wordsOf } from '../names/names';
import { noteOtherNames } from './other-names';
import { idOfEntry, nameOfEntry, type ClassList, type ListEntry } from '../class-list/class-list';
import type { Clues } from '../class-list/layout';
import { mayBeFromTwoStudents, nameOfSubmitter, submittersOf, type Submitter } from './submitters';
import { labelOfRecipient, standsForTeam, type Recipient } from './teams';
import { currentAnswersIn, typedIn, type Upload } from '../submissions/uploads';

/** Something that the teacher should look at before publishing a grade. */
export interface Remark {
  kind:
    | 'unclear match'
    | 'same name'
    | 'unclear mark'
    | 'classmate’s name'
    | 'other name'
    | 'other assignment'
    | 'set aside'
    | 'other version'
    | 'unknown version'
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
  kind === 'other assignment' || kind === 'other version' || kind === 'unknown version';

/** A student and her files, before they are graded. */
export interface UngradedStudent<File> {
  key: string;
  name: string;
  /** The name. If a classmate has it too, an ID or the name of an upload follows. */
  label: string;
  /** The platform's or the class list's ID, if there is one. */
  id: string;
  /** The student's row in the class list. */
  entry: ListEntry | null;
  /** Empty for a student on the class list who submitted nothing. */
  submitters: Submitter[];
  /** The keys of the submitters whose work the teacher has decided about. */
  matchedByHand: string[];
  /** The submitters whose files have a classmate's name, by their keys. The total waits for the teacher. */
  withClassmateName: { key: string; name: string }[];
  /** Set while this may be only part of a student's work. It then gets neither a total nor feedback. */
  mayBePart: boolean;
  /** Without an entry, the likeliest students or teams. */
  candidates: Recipient[];
  /** Why even a single candidate may be the wrong one. */
  caution?: string | undefined;
  files: File[];
  remarks: Remark[];
}

/** Collects the submissions' names, IDs and platforms, which help to find the class list's student columns. */
export function cluesOf(files: readonly ComparedResult[], title: string): Clues {
  const byAccount = indexBy(files, ({ uploaders }) => uploaders.map(({ key }) => key));
  const accounts = Array.from(byAccount, ([key, own]) => ({
    uploader: own[0]!.uploaders.find((one) => one.key === key)!,
    typed: typedIn(own),
  }));

  const others = files.filter(({ uploaders, exercise }) => uploaders.length === 0 && exercise !== '');
  const names = typedIn(others).map((name) => ({ uploader: undefined, typed: [name] }));

  const platforms = new Set(accounts.map(({ uploader }) => uploader.platform));
  return { submitters: [...accounts, ...names].map(textsOf), platforms: [...platforms], title };
}

const CANVAS_TEAMS =
  'Canvas names only one member of each team. On import it gives the others the same grade, unless you grade them individually. To fill in every row here, add a “Group” column.';

export interface Class<File> {
  students: UngradedStudent<File>[];
  /** The teacher's latest match for the upload with this key. The upload may be absent. */
  matchOf(key: string | undefined): MatchMark | undefined;
  /** Whether two students on the class list might type this. */
  hasListedNamesake(typed: string): boolean;
}

/**
 * Uploads join by the first of these that decides:
 *
 * 1. The teacher's match.
 * 2. The account. Two accounts of one download never join.
 * 3. The same typed ID, or the same proven row of the class list.
 * 4. The same name and profile.
 * 5. For files without a profile: the same name, unless their answers differ.
 *
 * Otherwise, uploads with one name wait for the teacher. A team's upload belongs to every member.
 */
export function studentsOf<File extends ComparedResult>(
  uploads: readonly Upload<File>[],
  classList: ClassList | null,
  matchMarks: readonly MatchMark[],
  graded: readonly AssignmentName[] = [],
): Class<File> {
  const claims = classList ? new Claims(classList) : undefined;
  const submitters = submittersOf(uploads, matchesByUpload(matchMarks, uploads), claims?.index, graded);

  const decided = new Map(submitters.flatMap(({ key, match }) => (match ? [[key, match] as const] : [])));
  const rows = classList && chosenRows(decided, classList);
  const matches = claims && rows ? matchesOf(submitters, claims, rows) : new Map<string, Match>();
  const isByHand = ({ key }: Submitter): boolean => (rows ? matches.get(key)!.isByHand : decided.has(key));

  const unmatched = submitters.filter(({ key }) => !matches.get(key)?.entries.length);
  const students = [
    ...studentsOn(classList?.entries ?? [], submitters, matches, unmatched.length > 0),
    ...unmatched.map((submitter) => withoutRow(submitter, matches.get(submitter.key), isByHand(submitter))),
  ];
  for (const student of students)
    student.matchedByHand = student.submitters.filter(isByHand).map(({ key }) => key);

  addLabels(students);
  if (classList) notePartialWork(students);
  else noteSimilarNames(students);
  noteOtherNames(students, classList?.platform ?? null);

  const oldestFirst = matchMarks.toSorted((one, other) => one.at - other.at);
  const latest = new Map(oldestFirst.map((match) => [match.submitter, match]));
  return {
    students,
    matchOf: (key) => (key === undefined ? undefined : latest.get(key)),
    hasListedNamesake: (typed) => claims?.index.fitsSeveral(typed) ?? false,
  };
}

/** Sets `mayBePart` for work without a row, if other work has the same typed name. Both may be one student's. */
function notePartialWork(students: readonly UngradedStudent<ComparedResult>[]): void {
  const byTyped = indexBy(students, (student) => typedBy(student).map(keyOfName));

  for (const student of students.filter(({ entry, matchedByHand }) => !entry && matchedByHand.length === 0)) {
    const { uploader, typed } = student.submitters[0]!;
    student.mayBePart = !uploader && lookUp(byTyped, typed.map(keyOfName)).length > 1;
  }
}

/** Labels students with the same name, as in "Ann Lee (123)". It adds the ID or file name, or else the whole path. */
function addLabels(students: readonly UngradedStudent<ComparedResult>[]): void {
  const pathOf = ({ entry, submitters }: UngradedStudent<ComparedResult>): string =>
    entry ? `row ${entry.row + 1}` : submitters[0]!.path;

  for (const same of indexBy(students, ({ name }) => [keyOfName(name)]).values()) {
    if (same.length === 1) continue;

    const short = same.map((student) => student.id || segmentsOf(pathOf(student)).at(-1)!);
    const details = new Set(short).size === same.length ? short : same.map(pathOf);
    for (const [nth, student] of same.entries()) student.label = `${student.name} (${details[nth]})`;
  }
}

/** A student for each row of the class list. `hasWorkLeft` says whether some submitter has no row. */
function studentsOn<File extends ComparedResult>(
  entries: readonly ListEntry[],
  submitters: readonly Submitter<File>[],
  matches: ReadonlyMap<string, Match>,
  hasWorkLeft: boolean,
): UngradedStudent<File>[] {
  const byEntry = indexBy(submitters, ({ key }) => matches.get(key)?.entries ?? []);
  const byCandidate = indexBy(
    submitters,
    ({ key }) => matches.get(key)?.candidates.flatMap((one) => one.entries) ?? [],
  );
  const hasUnlistedTeams = [...byEntry].some(
    ([entry, own]) => !entry.team && own.some(({ uploader }) => standsForTeam(entry, uploader)),
  );

  function noSubmission(entry: ListEntry): Remark {
    const [likely] = byCandidate.get(entry) ?? [];
    let text = hasWorkLeft
      ? 'No submission was matched, but some work has no row yet.'
      : 'No submission was found.';
    if (likely) text = `No submission was matched, but see “${nameOfSubmitter(likely)}”.`;
    return { kind: 'no submission', text: hasUnlistedTeams ? `${text} ${CANVAS_TEAMS}` : text };
  }

  return entries.map((entry) => {
    const own = byEntry.get(entry) ?? [];
    // A team's upload has the team's name.
    const individuals = own.filter(({ key }) => matches.get(key)!.entries.length === 1);
    const name = nameOfRow(entry, individuals);
    return {
      key: `row ${entry.row}`,
      name,
      label: name,
      id: idOfEntry(entry),
      entry,
      submitters: own,
      matchedByHand: [],
      withClassmateName: [],
      mayBePart: false,
      candidates: [],
      files: [...new Set(own.flatMap(({ files }) => files))],
      remarks: own.length === 0 ? [noSubmission(entry)] : joinedRemarks(own),
    };
  });
}

/** Warns if a row has uploads that may be from two students. The list may lack a student with the same name. */
function joinedRemarks(submitters: readonly Submitter[]): Remark[] {
  const hasId = ({ typed }: Submitter): boolean => typed.flatMap(idsIn).length > 0;
  const withoutAccount = submitters.filter(({ uploader, match }) => !uploader && !match);
  if (withoutAccount.length < 2 || withoutAccount.every(hasId)) return [];
  if (!mayBeFromTwoStudents(currentAnswersIn(withoutAccount.flatMap(({ files }) => files)))) return [];

  const paths = withoutAccount.map(({ path }) => `“${path}”`).join(' and ');
  return [{ kind: 'unclear match', text: `${paths} count together, because they fit only this row.` }];
}

const SAME_NAME =
  'Other uploads have this name too. The total stays blank until you say whether they are one student’s.';

/** `match` is undefined without a class list. */
function withoutRow<File extends ComparedResult>(
  submitter: Submitter<File>,
  match: Match | undefined,
  isDecided: boolean,
): UngradedStudent<File> {
  const remarks: Remark[] = [];
  if (match && isDecided)
    remarks.push({ kind: 'your decision', text: 'You gave this work to nobody on the class list.' });
  else if (match) remarks.push(notOnList(submitter, match));
  if (submitter.namesakes.length > 0) remarks.push({ kind: 'same name', text: SAME_NAME });

  return {
    key: submitter.key,
    name: nameOfSubmitter(submitter),
    label: nameOfSubmitter(submitter),
    id: submitter.uploader?.id ?? '',
    entry: null,
    submitters: [submitter],
    matchedByHand: [],
    withClassmateName: [],
    mayBePart: submitter.namesakes.length > 0,
    candidates: match?.candidates ?? [],
    caution: match?.caution,
    files: submitter.files,
    remarks,
  };
}

/** A gradebook in another language may have no column that we recognize as the name. */
function nameOfRow(entry: ListEntry, submitters: readonly Submitter[]): string {
  if (entry.name !== '') return entry.name;

  const named = submitters.find(({ uploader }) => uploader?.name);
  return named ? nameOfSubmitter(named) : nameOfEntry(entry);
}

function notOnList(submitter: Submitter, { candidates, caution }: Match): Remark {
  const hint = candidates.length > 0 ? ` This may be ${candidates.map(labelOfRecipient).join(' or ')}.` : '';
  return {
    kind: 'unclear match',
    text: `No clear match on the class list for “${submitter.path}”.${hint}${caution ? ` ${caution}` : ''}`,
  };
}

const typedBy = ({ submitters }: UngradedStudent<ComparedResult>): string[] =>
  submitters.flatMap(({ typed }) => typed);

/** A word that more students share says nothing, and comparing them all would take quadratic time. */
const MAX_NAMESAKES = 20;

/** "Ann" and "Ann Lee 123" keep their own rows, but may be one student. */
function noteSimilarNames(students: readonly UngradedStudent<ComparedResult>[]): void {
  const wordsIn = (student: UngradedStudent<ComparedResult>): string[] =>
    [student.name, ...typedBy(student)].flatMap(wordsOf);
  const byWord = indexBy(students, wordsIn);
  for (const student of students) {
    const { uploader, match } = student.submitters[0]!;
    if (uploader || match || student.mayBePart) continue;

    const words = wordsOf(student.name);
    const rare = words.filter((word) => byWord.get(word)!.length <= MAX_NAMESAKES);
    const similar = lookUp(byWord, rare).filter(
      (other) => other !== student && words.every((word) => wordsIn(other).includes(word)),
    );
    if (similar.length === 0) continue;
    const names = similar.map(({ label }) => `“${label}”`).join(' or ');
    student.remarks.push({
      kind: 'unclear match',
      text: `May be the same student as ${names}. The rows were not merged.`,
    });
  }
}
