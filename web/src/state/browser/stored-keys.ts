/**
 * A table of everything that the page stores in the browser. Each row says whose data a key holds, and whether it goes
 * into a progress file. The code that saves, opens and removes a person's work reads this table, and a key without a
 * row does not compile.
 *
 * A key is "raft-playground." and a row's name. A name that ends in a space or a dot stands for all that begin with it.
 * Names never change, because everything that an earlier release stored must still open.
 */

/** How a text from a progress file joins the one in the browser. `lessons/progress-file/joins.ts` has the rules. */
export type Join =
  | 'answer'
  | 'cases'
  | 'closing-puzzles'
  | 'draft'
  | 'drawings'
  | 'essay'
  | 'keep-ours'
  | 'lessons'
  | 'marks'
  | 'practice'
  | 'win'
  | 'words';

/** How a learner's key says whose it is. */
export type Home =
  /** The key has the prefix "student ID". */
  | 'own'
  /** The same, except for the browser's first student, who has the keys of releases up to 1.1. */
  | 'first'
  /** The same, except for the one student who has the progress keys that everyone shared up to release 1.11. */
  | 'heir'
  /** Its text says whose it is. Removing any student deletes it, because the next check stores it again. */
  | 'check'
  /** The editor has it, and notes each program's owner. */
  | 'editor';

export interface LearnerRow {
  of: 'learner';
  home: Home;
  /** Set if it goes into a progress file: the rule that merges it, or `field` if the file has a field for it. */
  travels?: Join | 'field';
  /** Whether this key alone shows that a student has work, which must not get mixed with another student's. */
  isWork?: true;
  /** Whether it is in `sessionStorage`. */
  isOfTab?: true;
}

/** Only a learner's rows can set `travels`, so a progress file cannot reveal or change a teacher's data. */
type Row = LearnerRow | { of: 'teacher' | 'browser' | 'tab' };

const TEACHER = { of: 'teacher' } as const;
const BROWSER = { of: 'browser' } as const;

/** The browser's, and in `sessionStorage`. */
const TAB = { of: 'tab' } as const;

export const ROWS = {
  // Who a learner is.
  tag: { of: 'learner', home: 'first', travels: 'field' },
  'earlier-names': { of: 'learner', home: 'own', travels: 'words' },
  'namesake-number': { of: 'learner', home: 'own' },
  'profile-id': { of: 'learner', home: 'own', travels: 'field' },
  'joined-profiles': { of: 'learner', home: 'own', travels: 'words' },

  // The learning path.
  essay: { of: 'learner', home: 'heir', travels: 'essay', isWork: true },
  'chapter-marks': { of: 'learner', home: 'heir', travels: 'marks' },
  'earlier-marks': { of: 'learner', home: 'heir' },
  'last-activity': { of: 'learner', home: 'heir', travels: 'keep-ours' },
  'closing-puzzles': { of: 'learner', home: 'heir', travels: 'closing-puzzles', isWork: true },
  replica: { of: 'learner', home: 'heir', travels: 'cases', isWork: true },
  practice: { of: 'learner', home: 'heir', travels: 'practice', isWork: true },
  'repaired-logs': { of: 'learner', home: 'heir', travels: 'keep-ours', isWork: true },
  'drawn-logs': { of: 'learner', home: 'heir', travels: 'drawings', isWork: true },
  'what-if-answered ': { of: 'learner', home: 'heir', travels: 'win', isWork: true },
  predictions: { of: 'learner', home: 'own', isOfTab: true },
  lessons: { of: 'learner', home: 'first', travels: 'lessons', isWork: true },

  // Tasks. In an assignment, "in IDENTITY" comes before the name of an answer or a draft.
  'task-answer ': { of: 'learner', home: 'first', travels: 'answer', isWork: true },
  'task-draft ': { of: 'learner', home: 'first', travels: 'draft', isWork: true },
  'listed ': { of: 'learner', home: 'own', travels: 'field' },
  'saved-file ': { of: 'learner', home: 'own' },

  // Code. The programs themselves are in IndexedDB.
  programs: { of: 'learner', home: 'editor', travels: 'field' },
  'unsaved.': { of: 'learner', home: 'editor', travels: 'field' },
  'has-programs': { of: 'learner', home: 'first', isWork: true },
  'steps-solved': { of: 'learner', home: 'first', travels: 'words', isWork: true },
  'copied-code ': { of: 'learner', home: 'first' },
  'saved-tests': { of: 'learner', home: 'own' },
  'program-results': { of: 'learner', home: 'check' },
  'known-bugs': { of: 'learner', home: 'check' },

  // Only earlier releases wrote these. They travel once the page has copied them into the rows above.
  'answer ': { of: 'learner', home: 'first', isWork: true },
  'step-passed ': { of: 'learner', home: 'first' },
  program: { of: 'learner', home: 'editor' },
  'earlier-programs': { of: 'learner', home: 'editor' },
  'step.': { of: 'learner', home: 'editor' },

  'asked ': TEACHER,
  asking: TEACHER,
  'created-assignment ': TEACHER,
  'decimal-mark': TEACHER,
  'dismissed-assignment ': TEACHER,
  draft: TEACHER,
  exam: TEACHER,
  'grade-column ': TEACHER,
  'linked-exercise ': TEACHER,
  'marks ': TEACHER,
  'may-store-secrets': TEACHER,
  'no-stored-salts': TEACHER,
  'private-file ': TEACHER,
  salt: TEACHER,
  'salt ': TEACHER,
  salts: TEACHER,
  'set-up': TEACHER,
  'shared-assignment': TEACHER,
  'step-draft': TEACHER,
  'student-columns ': TEACHER,

  version: BROWSER,
  'current-student': BROWSER,
  'progress-heir': BROWSER,
  // A progress file brings what its learner's work needs of these five, if the browser lacks it.
  'assignment ': BROWSER,
  course: BROWSER,
  language: BROWSER,
  'step-starter ': BROWSER,
  'step-title ': BROWSER,
  'bench-width': BROWSER,
  'no-single-keys': BROWSER,
  'open-program': BROWSER,
  'own-tests': BROWSER,
  'page-language': BROWSER,
  panels: BROWSER,
  // The saved tests that everyone shared up to release 2.0.
  'program-faults': BROWSER,
  'same-assignment ': BROWSER,
  'scenario-faults': BROWSER,
  // Its key has a hyphen instead of the dot.
  theme: BROWSER,
  watched: BROWSER,

  'at-hand': TAB,
  builds: TAB,
  'covered-run': TAB,
  'dropped-progress': TAB,
  'dropped-progress-name': TAB,
  introduction: TAB,
  'last-link': TAB,
  'last-switch': TAB,
  'left-runs': TAB,
  speed: TAB,
  unguided: TAB,
  variation: TAB,
  'variation-of': TAB,
  workbench: TAB,
} as const satisfies Record<string, Row>;

export type RowName = keyof typeof ROWS;

export type RowsLike<Wanted> = {
  [Name in RowName]: (typeof ROWS)[Name] extends Wanted ? Name : never;
}[RowName];

type NamesOf<Name extends RowName> = Name extends `${string}${' ' | '.'}` ? `${Name}${string}` : Name;

type PersonalRow = RowsLike<{ home: 'own' | 'first' | 'heir' }>;

/** The name of something that each learner has under a key of her own. */
export type LearnerName = NamesOf<PersonalRow>;

/** Only `learnerKey` makes one, so nothing of a learner's gets a key that everyone shares. */
export type LearnerKey = string & { readonly isLearnerKey: true };

export type StoredKey =
  | LearnerKey
  | 'raft-playground-theme'
  | `raft-playground.${NamesOf<Exclude<RowName, PersonalRow | 'theme' | 'programs'>>}`;

/** Undefined for a name that a later release has stored, or that a file has made up. */
export function rowOf(name: string): Row | undefined {
  const row = /^[^ .]*[ .]?/.exec(name)![0];
  return Object.hasOwn(ROWS, row) ? ROWS[row as RowName] : undefined;
}
