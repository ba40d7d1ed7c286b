/** The totals that wait for a match, and the options that confirm them without the page. */
import { handMatches, type Choice } from '../../src/grading/class/hand-matches';
import { segmentsOf } from '../../src/grading/class/gradescope-metadata';
import { keyOfAnswer, type Marks } from '../../src/grading/class/marks';
import { idOfEntry, type Roster } from '../../src/grading/class/roster';
import { RosterIndex } from '../../src/grading/class/roster-index';
import type { Sheet } from '../../src/grading/class/sheet';
import { nameOfSubmitter, type Submitter } from '../../src/grading/class/submitters';
import { matchedWorkIn, singleSuggestions } from '../../src/grading/class/suggestions';
import { labelOfRecipient, teamFinder, type Recipient } from '../../src/grading/class/teams';
import { flag, list } from '../options';
import { plain } from '../output';
import { quoted } from '../shell';
import { Failure } from '../status';

export const matchOptions = {
  match: list('PATH=STUDENT', 'give the work in PATH to an ID, a whole name, a team, "row N", or "nobody"'),
  'confirm-suggestions': flag('confirm each suggested match that has a single candidate'),
};

export interface MatchChoices {
  matches: readonly string[];
  confirmsSuggestions: boolean;
}

/** Adds the matches that the options ask for. They overrule stored ones. */
export function withChosenMatches(
  marks: Marks,
  { matches, confirmsSuggestions }: MatchChoices,
  roster: Roster | null,
  sheetWith: (marks: Marks) => Sheet,
): Marks {
  const all = new Map(marks);
  const workNow = () => matchedWorkIn(sheetWith(all), roster !== null);
  function add(choices: readonly [Submitter, Choice][]): void {
    for (const decision of handMatches(choices, roster))
      all.set(keyOfAnswer(decision), { ...decision, at: Number.MAX_SAFE_INTEGER });
  }

  if (matches.length > 0) {
    const submitters = workNow().map(({ submitter }) => submitter);
    const choiceOf = choiceReader(roster);
    add(matches.map((option) => readMatch(option, submitters, choiceOf)));
  }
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
): [Submitter, Choice] {
  const refusal = (cause: string) => new Failure(plain(`--match ${option}: ${cause}`));
  const cut = option.lastIndexOf('=');
  if (cut < 1) throw refusal('expected PATH=STUDENT');

  const [path, student] = [option.slice(0, cut), option.slice(cut + 1)];
  const asFolder = (name: string): string => `${segmentsOf(name).filter(Boolean).join('/')}/`;
  const inPath = submitters.filter(
    (one) =>
      one.uploader?.id === path || one.files.some(({ file }) => asFolder(file).startsWith(asFolder(path))),
  );
  if (inPath.length === 0) throw refusal(`there is no submission in ${path}`);
  if (inPath.length > 1) throw refusal(`${path} has ${inPath.length} submissions, so name a file of one`);

  const choices = choiceOf(student);
  if (choices.length !== 1)
    throw refusal(`"${student}" fits ${choices.length} rows, but must fit exactly one`);
  return [inPath[0]!, choices[0]!];
}

function choiceReader(roster: Roster | null): (student: string) => Choice[] {
  if (roster === null) {
    return (student) => {
      if (student === 'uploader') return [student];
      throw new Failure('without --roster, --match takes only PATH=uploader');
    };
  }

  const index = new RosterIndex(roster);
  const teamsNamed = teamFinder(roster);
  return (student) => {
    if (student === 'nobody') return [student];
    if (student.startsWith('team ') && teamsNamed(student.slice(5)).length > 0)
      return teamsNamed(student.slice(5));

    const inRow = roster.entries.filter(({ row }) => student === `row ${row + 1}`);
    const rows = new Set([...inRow, ...index.withPlatformId([student]), ...index.exactly(student)]);
    return rows.size > 0 ? Array.from(rows, (entry) => ({ entries: [entry] })) : teamsNamed(student);
  };
}

/** Lists each total that waits, with the option that confirms each of its candidates. */
export function waitingLines(sheet: Sheet, roster: Roster | null): string[] {
  const all = matchedWorkIn(sheet, roster !== null);
  const waiting = all.filter(({ waits }) => waits);
  if (waiting.length === 0) return [];

  // An ID still fits after the list is sorted again.
  const choiceOf = choiceReader(roster);
  function wordFor({ entries, team }: Recipient): string {
    if (team !== undefined) return `team ${team}`;

    const [entry] = entries;
    const unique = [idOfEntry(entry!), entry!.name].find(
      (word) => word !== '' && choiceOf(word).length === 1,
    );
    return unique ?? `row ${entry!.row + 1}`;
  }

  const lines = waiting.flatMap(({ submitter, earned, candidates, hasClassmateName }) => {
    const option = (student: string): string => `  --match ${quoted(`${handleOf(submitter)}=${student}`)}`;
    const typed = submitter.typed.map((name) => `“${name}”`).join(' and ') || 'nothing';
    const cause = hasClassmateName ? ', which is another student’s name' : '';
    const who = submitter.uploader ? nameOfSubmitter(submitter) : submitter.path;

    const options = candidates.map((one) => `${option(wordFor(one))}   for ${labelOfRecipient(one)}`);
    if (options.length === 0) options.push(option(roster ? 'STUDENT' : 'uploader'));
    return [`${who} (${earned} points, not entered) typed ${typed}${cause}:`, ...options];
  });

  const singles = singleSuggestions(all).length;
  return [
    `Totals that wait for you: ${waiting.length}. To confirm one, run the command again with its option.`,
    ...lines,
    ...(singles > 0
      ? [`To confirm all that have a single candidate (${singles}), add --confirm-suggestions.`]
      : []),
    'You can also match them on the page under Teach, press "Save marks", and pass that file with --marks.',
  ];
}
