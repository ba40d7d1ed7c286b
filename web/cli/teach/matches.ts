/** Lists the totals that wait because their student is unclear, and applies the options that say whose they are. */
import {
  asDifferentStudents,
  asOneStudent,
  handMatches,
  type Choice,
  type Chosen,
} from '../../src/grading/class/students/hand-matches';
import { segmentsOf } from '../../src/grading/class/submissions/gradescope-metadata';
import { keyOfMark, type Marks } from '../../src/grading/class/marks/marks';
import { idOfEntry, type ClassList } from '../../src/grading/class/class-list/class-list';
import { ListIndex } from '../../src/grading/class/class-list/list-index';
import type { ClassTable } from '../../src/grading/class/class-table/class-table';
import { nameOfSubmitter, type Submitter } from '../../src/grading/class/students/submitters';
import {
  matchedWorkIn,
  namesakesIn,
  singleSuggestions,
} from '../../src/grading/class/class-table/suggestions';
import { labelOfRecipient, teamFinder, type Recipient } from '../../src/grading/class/students/teams';
import type { Upload } from '../../src/grading/class/submissions/uploads';
import { flag, list, value } from '../options';
import { plain } from '../output';
import { quoted } from '../shell';
import { Failure } from '../status';

export const matchOptions = {
  match: list(
    'PATH=STUDENT',
    'give the work in PATH to an ID, a whole name, a team, "row N", or "nobody". Without --roster, paths with the same STUDENT are one student',
  ),
  'same-name': value(
    'one|several',
    'without --roster, whether uploads that wait under one name are from one student or several',
  ),
  'confirm-suggestions': flag('confirm each suggested match that has a single candidate'),
};

export interface MatchChoices {
  matches: readonly string[];
  sameName: 'one' | 'several' | undefined;
  confirmsSuggestions: boolean;
}

export function withChosenMatches(
  marks: Marks,
  { matches, sameName, confirmsSuggestions }: MatchChoices,
  classList: ClassList | null,
  classTableWith: (marks: Marks) => ClassTable,
): Marks {
  const all = new Map(marks);
  const workNow = () => matchedWorkIn(classTableWith(all), classList !== null);
  function add(choices: readonly Chosen[]): void {
    for (const decision of handMatches(choices, classList)) {
      // The latest match counts, so this date lets an option overrule any marks file.
      all.set(keyOfMark(decision), { ...decision, at: Number.MAX_SAFE_INTEGER });
    }
  }

  if (matches.length > 0) {
    const submitters = workNow().map(({ submitter }) => submitter);
    const choiceOf = choiceReader(classList);
    const read = matches.map((option) => readMatch(option, submitters, choiceOf));

    // A submitter's other uploads follow, unless another option names them.
    add(read.map(({ submitter, choice }) => [submitter, choice]));
    add(read.map(({ uploads, choice }) => [{ uploads }, choice]));
  }
  if (sameName) add(namesakesIn(workNow()).flatMap(sameName === 'one' ? asOneStudent : asDifferentStudents));
  if (confirmsSuggestions) add(singleSuggestions(workNow()));
  return all;
}

/** The members of a group on Gradescope share their files, so their accounts tell them apart. */
const handleOf = (submitter: Submitter): string =>
  submitter.files[0]!.uploaders.length > 1 ? submitter.uploader!.id : submitter.path;

function readMatch(
  option: string,
  submitters: readonly Submitter[],
  choiceOf: (student: string) => Choice[],
): { submitter: Submitter; uploads: Upload[]; choice: Choice } {
  const refusal = (cause: string) => new Failure(plain(`--match ${option}: ${cause}`));
  const cut = option.lastIndexOf('=');
  if (cut < 1) throw refusal('expected PATH=STUDENT');

  const [path, student] = [option.slice(0, cut), option.slice(cut + 1)];
  const asFolder = (name: string): string => `${segmentsOf(name).filter(Boolean).join('/')}/`;
  const isInPath = ({ uploader, files }: Upload): boolean =>
    uploader?.id === path || files.some(({ file }) => asFolder(file).startsWith(asFolder(path)));
  const inPath = submitters.filter(({ uploads }) => uploads.some(isInPath));
  if (inPath.length === 0) throw refusal(`there is no submission in ${path}`);
  if (inPath.length > 1) throw refusal(`${path} has ${inPath.length} submissions, so name a file of one`);

  const choices = choiceOf(student);
  if (choices.length !== 1)
    throw refusal(`"${student}" fits ${choices.length} rows, but must fit exactly one`);
  const submitter = inPath[0]!;
  return { submitter, uploads: submitter.uploads.filter(isInPath), choice: choices[0]! };
}

function choiceReader(classList: ClassList | null): (student: string) => Choice[] {
  if (classList === null) {
    return (student) => {
      if (student === 'nobody') throw new Failure('--match PATH=nobody needs --roster');
      return [student === 'uploader' ? student : { student }];
    };
  }

  const rowsNamed = recipientReader(classList);
  return (student) => (student === 'nobody' ? [student] : rowsNamed(student));
}

/** Returns a function that finds the rows or teams that an option names. */
export function recipientReader(classList: ClassList): (student: string) => Recipient[] {
  const index = new ListIndex(classList);
  const teamsNamed = teamFinder(classList);
  return (student) => {
    if (student.startsWith('team ') && teamsNamed(student.slice(5)).length > 0)
      return teamsNamed(student.slice(5));

    const inRow = classList.entries.filter(({ row }) => student === `row ${row + 1}`);
    const rows = new Set([...inRow, ...index.withPlatformId([student]), ...index.exactly(student)]);
    return rows.size > 0 ? Array.from(rows, (entry) => ({ entries: [entry] })) : teamsNamed(student);
  };
}

/** Returns a function that names a row or a team for an option. An ID still fits after the list is sorted again. */
export function choiceWriter(classList: ClassList | null): (recipient: Recipient) => string {
  const choiceOf = choiceReader(classList);

  return ({ entries, team }) => {
    if (team !== undefined) return `team ${team}`;

    const [entry] = entries;
    const unique = [idOfEntry(entry!), entry!.name].find(
      (word) => word !== '' && choiceOf(word).length === 1,
    );
    return unique ?? `row ${entry!.row + 1}`;
  };
}

/** Lists each total that waits, with the option that confirms each of its candidates. */
export function waitingLines(classTable: ClassTable, classList: ClassList | null): string[] {
  const all = matchedWorkIn(classTable, classList !== null);
  const waiting = all.filter(({ waits }) => waits);
  if (waiting.length === 0) return [];

  const wordFor = choiceWriter(classList);
  const lines = waiting.flatMap(({ submitter, earned, candidates, classmateName, caution }) => {
    const option = (student: string): string => `  --match ${quoted(`${handleOf(submitter)}=${student}`)}`;
    const typed = submitter.typed.map((name) => `“${name}”`).join(' and ') || 'nothing';
    let cause = '';
    if (classmateName !== undefined) {
      const earlier = submitter.typed.includes(classmateName) ? '' : ` after “${classmateName}”`;
      cause = `${earlier}, which is another student’s name`;
    }
    if (submitter.namesakes.length > 0) cause = ', and other uploads have the same name';
    const who = submitter.uploader ? nameOfSubmitter(submitter) : submitter.path;

    const options = candidates.map((one) => `${option(wordFor(one))}   for ${labelOfRecipient(one)}`);
    if (options.length === 0)
      options.push(option(classList || classmateName === undefined ? 'STUDENT' : 'uploader'));
    if (caution) options.push(`  ${caution}`);
    return [`${who} (${earned} points, not entered) typed ${typed}${cause}:`, ...options];
  });

  const singles = singleSuggestions(all).length;
  return [
    `Totals that wait for you: ${waiting.length}. To confirm one, run the command again with its option.`,
    ...lines,
    ...(singles > 0
      ? [`To confirm all that have a single candidate (${singles}), add --confirm-suggestions.`]
      : []),
    ...(namesakesIn(all).length > 0
      ? [
          'Give one student’s uploads the same word for STUDENT. To answer for all names at once, add --same-name one or --same-name several.',
        ]
      : []),
    'You can also match them on the page under Teach, press "Save marks", and pass that file with --marks.',
  ];
}
