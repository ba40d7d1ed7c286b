/** Sorts files by student, and notes every doubt about who is who. */
import type { Placed } from '../results';
import { Claims } from './claims';
import { chosenRows, matchMarksIn } from './hand-matches';
import { indexBy, lookUp } from './index-by';
import type { Marks } from './marks';
import { matchesOf, textsOf, type Match } from './matching';
import { wordsOf } from './names';
import { noteOtherNames } from './other-names';
import { idOfEntry, nameOfEntry, type Roster, type RosterEntry } from './roster';
import type { Clues } from './roster-layout';
import { nameOfSubmitter, submitterKeysOf, submitterOf, submittersOf, type Submitter } from './submitters';
import { labelOfRecipient, standsForTeam, type Recipient } from './teams';

/** Something that the teacher should look at before publishing a grade. */
export interface Remark {
  kind:
    | 'unclear match'
    | 'classmate’s name'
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
  /** The keys of the submitters whose work the teacher has decided about. */
  matchedByHand: string[];
  /** The keys of the submitters whose files have a classmate's name. The total waits for the teacher. */
  withClassmateName: string[];
  /** Without an entry, the likeliest students or teams. */
  candidates: Recipient[];
  files: File[];
  remarks: Remark[];
}

export function cluesOf(files: readonly Placed[], title: string): Clues {
  const submitters = Array.from(indexBy(files, submitterKeysOf), ([key, own]) => submitterOf(key, own));
  const platforms = new Set(submitters.flatMap(({ uploader }) => uploader?.platform ?? []));
  return { submitters: submitters.map(textsOf), platforms: [...platforms], title };
}

const CANVAS_TEAMS =
  'Canvas names only one member of each team. On import it gives the others the same grade, unless you grade them individually. To fill in every row here, add a “Group” column.';

export interface Matching {
  roster?: Roster | null | undefined;
  /** With the teacher's own matches. */
  marks?: Marks | undefined;
}

export function identify<File extends Placed>(
  all: readonly File[],
  { roster, marks = new Map() }: Matching,
): Identified<File>[] {
  const claims = roster && new Claims(roster);
  const submitters = submittersOf(all, claims?.index);

  const decided = matchMarksIn(marks, submitters);
  const rows = roster && chosenRows(decided, roster);
  const matches = claims && rows ? matchesOf(submitters, claims, rows) : new Map<string, Match>();
  const chosen = rows ?? decided;

  const owned = new Set(submitters.flatMap(({ files }) => files));
  const hasStrays = all.some((file) => !owned.has(file));
  const unmatched = submitters.filter(({ key }) => !matches.get(key)?.entries.length);
  const students = [
    ...studentsOn(roster?.entries ?? [], submitters, matches, hasStrays || unmatched.length > 0),
    ...unmatched.map((submitter) =>
      withoutRow(submitter, matches.get(submitter.key), chosen.has(submitter.key)),
    ),
  ];
  for (const student of students)
    student.matchedByHand = student.submitters.map(({ key }) => key).filter((key) => chosen.has(key));

  if (!roster) noteSimilarNames(students);
  noteOtherNames(students, roster?.platform ?? null);
  return students;
}

function studentsOn<File extends Placed>(
  entries: readonly RosterEntry[],
  submitters: readonly Submitter<File>[],
  matches: ReadonlyMap<string, Match>,
  hasWorkLeft: boolean,
): Identified<File>[] {
  const byEntry = indexBy(submitters, ({ key }) => matches.get(key)?.entries ?? []);
  const byCandidate = indexBy(
    submitters,
    ({ key }) => matches.get(key)?.candidates.flatMap((one) => one.entries) ?? [],
  );
  const hasUnlistedTeams = [...byEntry].some(
    ([entry, own]) => !entry.team && own.some(({ uploader }) => standsForTeam(entry, uploader)),
  );

  function noSubmission(entry: RosterEntry): Remark {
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
    return {
      key: `row ${entry.row}`,
      name: nameOfRow(entry, individuals),
      id: idOfEntry(entry),
      entry,
      submitters: own,
      matchedByHand: [],
      withClassmateName: [],
      candidates: [],
      files: [...new Set(own.flatMap(({ files }) => files))],
      remarks: own.length === 0 ? [noSubmission(entry)] : [],
    };
  });
}

/** `match` is undefined without a roster. */
function withoutRow<File extends Placed>(
  submitter: Submitter<File>,
  match: Match | undefined,
  isDecided: boolean,
): Identified<File> {
  const remarks: Remark[] = [];
  if (match && isDecided)
    remarks.push({ kind: 'your decision', text: 'You gave this work to nobody on the roster.' });
  else if (match) remarks.push(notOnRoster(submitter, match.candidates));

  return {
    key: submitter.key,
    name: nameOfSubmitter(submitter),
    id: submitter.uploader?.id ?? '',
    entry: null,
    submitters: [submitter],
    matchedByHand: [],
    withClassmateName: [],
    candidates: match?.candidates ?? [],
    files: submitter.files,
    remarks,
  };
}

/** A gradebook in another language may have no column that we recognize as the name. */
function nameOfRow(entry: RosterEntry, submitters: readonly Submitter[]): string {
  if (entry.name !== '') return entry.name;

  const named = submitters.find(({ uploader }) => uploader?.name);
  return named ? nameOfSubmitter(named) : nameOfEntry(entry);
}

function notOnRoster(submitter: Submitter, candidates: readonly Recipient[]): Remark {
  const hint = candidates.length > 0 ? ` This may be ${candidates.map(labelOfRecipient).join(' or ')}.` : '';
  return {
    kind: 'unclear match',
    text: `No clear match on the roster for “${submitter.path}”.${hint}`,
  };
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
