/** The result of grading one file. The page and the command line share it. */
import type { GradescopeSubmission } from './class/submissions/gradescope-metadata';
import { countUnmarked, type Item } from './class/marks/items';
import type { Uploader } from './class/submissions/uploaders';
import { digest } from '../share/digest';
import { profileIdIn } from '../share/profile-id';
import type { Points } from '../share/assignment';
import type { NoText } from '../files/decoded';
import type { SubmissionVerdict, Judgement } from '../engine/protocol/exercise-protocol';
import { assignmentNamedIn, isForOtherAssignment, type AssignmentName } from '../share/assignment-id';

/** The result for a file. `unjudged`: the judge failed, the file could not be read, or it needs another salt or a mark. */
export interface Result extends Omit<Judgement, 'verdict'> {
  file: string;
  verdict: SubmissionVerdict | 'unjudged';
  items?: Item[];
  /** Identifies the work in the file, so that an override survives an unchanged resubmission. */
  digest?: string;
  /** If it is set, the score and the verdict are the teacher's. */
  override?: TaskOverride;
  /** The random ID of the student's profile. Files of release 2.0 or earlier have none. */
  profile?: string;
  /** The name from which the task was generated, if the student has corrected her name since. */
  generated_for?: string;
  /** The questions that the student had in a later version than their first. */
  edited_questions?: string[];
  /** The key of the file's upload, once the class table has formed them. A list of results has it only for a missing task. */
  upload?: string | undefined;
  /** For a missing task that the teacher gave points, the student's account, if the export names it. */
  uploader?: string;
  /** The marks that may be for this file, as in their own file. `verify` leaves them to `merge`. */
  marks?: object[];
  /** What a score of 1 is worth, if the command line was given an assignment with points. */
  max_points?: number;
  /** The assignment that `verify` was given, so that `merge` can compute the same totals. */
  assignment?: AssignmentSummary;
  /** The assignment that the file itself names. */
  made_for?: AssignmentName;
  /** Which part of the class `verify` graded, so that `merge` notices a missing one. */
  shard?: ShardNumber;
  /** Who uploaded the file, if it is from a Gradescope export. */
  gradescope?: GradescopeSubmission;
  /** For a project's test: the command that repeats its failure, and further lines about it. */
  replay?: string;
  details?: string[];
  /** For a project's test: the student's files that ran, beginning with the main file if there is one. */
  ran?: string[];
  /** For a Go lab's test: the submission's other versions and archives, in words. */
  untested?: string[];
}

export interface TaskOverride {
  share: number;
  comment: string;
  /** In ms since 1970. */
  at: number;
  graded: Pick<Result, 'verdict' | 'reason' | 'score'>;
}

export interface AssignmentSummary {
  title: string;
  /** Lists every task. */
  points: Points;
  /** One for each assignment file. Results of earlier releases have none. */
  names?: AssignmentName[];
  /** By ID, for the tasks whose IDs are random. */
  titles?: Record<string, string>;
  /** The tasks in which the latest upload counts for the teacher's choices and numbers. */
  latest?: string[];
  /** For a project, a hash of its tests and seeds. */
  tests?: string;
}

/** What a result says about its file besides the verdict. */
export function identifiersOf(
  submission: string,
): Pick<Result, 'made_for' | 'digest' | 'profile' | 'edited_questions'> {
  const name = assignmentNamedIn(submission);
  const profile = profileIdIn(submission);
  const edited = editedQuestionsIn(submission);
  return {
    ...(name && { made_for: name }),
    digest: digest(workIn(submission)),
    ...(profile && { profile }),
    ...(edited.length > 0 && { edited_questions: edited }),
  };
}

function editedQuestionsIn(submission: string): string[] {
  if (!submission.includes('"versions"')) return [];

  try {
    return Object.keys((JSON.parse(submission) as { versions?: object }).versions ?? {});
  } catch {
    // The grader reports the damage.
    return [];
  }
}

/** The keys of a submission that hold the student's work. The others change with the assignment or the release. */
const WORK_KEYS = ['actions', 'until_ms', 'rule', 'settings', 'draw', 'code'];

function workIn(submission: string): string {
  try {
    const file = JSON.parse(submission) as { answers?: { answer?: string }[]; asked?: unknown } & Record<
      string,
      unknown
    >;

    // The teacher may have added or moved her questions since.
    const given = file.asked === undefined ? null : file.answers?.filter(({ answer }) => answer !== '');
    const answers = given?.map((one) => JSON.stringify(one)).sort() ?? file.answers;
    const work = [answers, ...WORK_KEYS.map((key) => file[key])];

    // The same answers to a question's new version are other work. Without versions, stored marks keep their digest.
    const versions = Object.entries(file['versions'] ?? {}).map((entry) => JSON.stringify(entry));
    return JSON.stringify([...work, ...versions.sort()]);
  } catch {
    // The grader reports the damage.
    return submission;
  }
}

export interface ShardNumber {
  /** From 1. */
  part: number;
  /** How many shards have files. */
  of: number;
}

/** A result before anything is known of the submission. */
export const BLANK: Omit<Result, 'file' | 'verdict' | 'reason'> = {
  exercise: '',
  kind: '',
  studentName: '',
  score: 0,
  parts: [],
  actions: 0,
  sequence: '',
  events: 0,
};

export const unjudged = (file: string, reason: string): Result => ({
  file,
  verdict: 'unjudged',
  reason,
  ...BLANK,
});

/** The result for a file without a text. `why` is null if the file is gone or access is denied. */
export const unread = (file: string, why: NoText | null): Result =>
  why === null
    ? unjudged(file, 'it cannot be read')
    : { ...unjudged(file, why.message), verdict: 'unreadable' };

export const solved = ({ verdict }: Result): boolean => verdict === 'solved';

/** "123 solved, 67 unsolved, 1 truncated", most frequent first. A verdict says nothing about another assignment's file. */
export function byVerdict(results: readonly Result[], graded: readonly AssignmentName[] = []): string {
  const counts = new Map<string, number>();
  for (const result of results) {
    let verdict: string = countUnmarked(result) > 0 ? 'to mark' : result.verdict;
    if (graded.length > 0 && isForOtherAssignment(result, graded)) verdict = 'for another assignment';
    counts.set(verdict, (counts.get(verdict) ?? 0) + 1);
  }
  const sorted = [...counts].sort(([, one], [, other]) => other - one);
  return sorted.map(([verdict, count]) => `${count} ${verdict}`).join(', ');
}

/** A result, compared with the others. */
export interface ComparedResult extends Result {
  /** The rank by fewest actions, among those who found the bug; null for all others. */
  rank: number | null;
  /** How many other students did much the same. */
  alike: number;
  /** The index of the first result in its group of similar ones, which may be its own. */
  first: number;
  uploaders: Uploader[];
}
