/**
 * Defines marks, and applies them to results. The page, `verify` and `merge` share this. A mark is a decision that the
 * teacher makes by hand: points for a written answer, points in place of the grader's (an override), an answer that she
 * accepts from everybody, or whose work an upload is (a match). A `digest` is a hash of the marked answer.
 */
import { isDerived } from '../../../share/assignment-id';
import type { ComparedResult, Result } from '../../results';
import { MAX_ID_LENGTH, type MatchDecision } from '../students/hand-matches';
import { hasKey, hasText, withDecidedShare, withItems, type Item } from './items';
import { keyOfName } from '../names/names';
import { withoutOverride, withOverride } from './overrides';
import { profileOf } from '../submissions/uploads';

interface OfTask {
  assignment: string;
  task: string;
}

/** The marked upload and its evidence, by which `owners.ts` finds the student. */
interface OfStudent extends OfTask {
  /** One of the upload's keys. Marks up to version 4 have none. */
  upload?: string | undefined;
  /** The name in the submission. */
  name: string;
  /** The student's account, if the download names it. */
  uploader?: string | undefined;
  profile?: string | undefined;
  /** The teacher's answer to "Whose is this?", as the keys of uploads. */
  givenTo?: string | undefined;
  notFor?: string[] | undefined;
}

/** A written text, which the grader never scores. */
interface WrittenId extends OfStudent {
  kind: 'written';
  question: string;
  digest: string;
}

/** A choice or number, whoever gave it. */
interface AcceptedId extends OfTask {
  kind: 'accepted';
  question: string;
  digest: string;
}

/** One student's choice, number or run. */
interface ItemId extends OfStudent {
  kind: 'item';
  question: string;
  digest: string;
}

/** One student's whole task, or a task that the student did not submit. */
type TaskId = OfStudent & ({ kind: 'task'; digest: string } | { kind: 'missing' });

/** Identifies one answer. It has no file name and no task version, so a mark survives a new upload and an edit. */
export type AnswerId = WrittenId | AcceptedId | ItemId | TaskId;

export type MarkId = AnswerId | Pick<MatchDecision, 'kind' | 'assignment' | 'task' | 'submitter'>;

interface Kept {
  /** Lets an answer from before an edit count, so that the key decides. It holds while the item has this `changed_to`. */
  kept?: string | undefined;
}

interface Credit {
  /** Set if the points are for an answer that the key rejected. They lapse once a corrected key accepts it. */
  isCredit?: boolean | undefined;
}

export type Decision = (
  | WrittenId
  | AcceptedId
  | (ItemId & Kept & Credit)
  | (TaskId & Credit)
  | MatchDecision
) & {
  /** A fraction of the full points, which an edit may change. Null if the teacher gave none, or removed them. */
  share: number | null;
  comment: string;
};

export type Mark = Decision & {
  /** In ms since 1970. Of two marks for one answer, the later one counts. */
  at: number;
};

/** A mark for one student. */
export type OwnMark = Exclude<Mark, { kind: 'match' | 'accepted' }>;

/** By `keyOfMark`. */
export type Marks = ReadonlyMap<string, Mark>;

export type Markable = Result & Partial<Pick<ComparedResult, 'uploaders'>>;

/** Whether a mark on this answer overrules the grader for one student. */
export function isOverride<Id extends MarkId>(id: Id): id is Extract<Id, ItemId | TaskId> {
  return id.kind === 'item' || id.kind === 'task' || id.kind === 'missing';
}

/** Stands for the question where a mark is for a whole task. */
export const WHOLE_TASK = '';

export const questionOf = (id: MarkId): string => ('question' in id ? id.question : WHOLE_TASK);

/** The assignment's identity, or "" if it has none of its own. A derived one would change with the title. */
export const assignmentOf = ({ made_for }: Result): string =>
  made_for && !isDerived(made_for.identity) ? made_for.identity : '';

const ofTask = (result: Result): OfTask => ({ assignment: assignmentOf(result), task: result.exercise });

function ofStudent(result: Markable): OfStudent {
  const uploader = result.uploaders?.[0]?.key.slice(0, MAX_ID_LENGTH) ?? result.uploader;
  const upload = result.upload?.slice(0, MAX_ID_LENGTH);
  const profile = profileOf({ ...result, uploaders: result.uploaders ?? [] });
  return { ...ofTask(result), upload, name: result.studentName, uploader, profile };
}

export function taskId(result: Markable): TaskId {
  const { digest } = result;
  return digest ? { kind: 'task', ...ofStudent(result), digest } : { kind: 'missing', ...ofStudent(result) };
}

export function answerId(result: Markable, item: Item): WrittenId | ItemId {
  const question = item.id;
  if (hasText(item)) return { kind: 'written', ...ofStudent(result), question, digest: item.digest };
  return { kind: 'item', ...ofStudent(result), question, digest: item.answer_digest ?? '' };
}

export function classAnswerId(result: Result, { id, answer_digest = '' }: Item): AcceptedId {
  return { kind: 'accepted', ...ofTask(result), question: id, digest: answer_digest };
}

/** Equal for equal answers, whoever gave them. */
export function keyOfAnswer(id: MarkId): string {
  if (id.kind === 'match') return JSON.stringify([id.kind, id.assignment, id.submitter]);

  const digest = id.kind === 'missing' ? '' : id.digest;
  return JSON.stringify([id.kind, id.assignment, id.task, questionOf(id), digest]);
}

/** Equal for two marks of which the later one replaces the other in a file. */
export function keyOfMark(id: MarkId): string {
  if (id.kind === 'match' || id.kind === 'accepted') return keyOfAnswer(id);
  return JSON.stringify([keyOfAnswer(id), keyOfName(id.name), id.uploader, id.upload]);
}

export function latestMarks<One extends Mark>(marks: readonly One[]): Map<string, One> {
  const oldestFirst = marks.toSorted((one, other) => one.at - other.at);
  return new Map(oldestFirst.map((mark) => [keyOfMark(mark), mark]));
}

/**
 * `own` has the student's marks, by `keyOfAnswer`, and `all` has the accepted answers. An answer that these marks don't
 * cover keeps the mark that it may already have from `verify`.
 */
export function withMarks<File extends Markable>(result: File, own: Marks, all: Marks = own): File {
  let marked = withoutOverride(result);
  if (marked.items) {
    const items = marked.items.map((item) => markedItem(result, item, own, all));
    marked = withItems(marked, items);
  }

  const canHaveMark = own.size > 0 && result.digest !== undefined;
  const mark = canHaveMark ? own.get(keyOfAnswer(taskId(result))) : undefined;
  if (mark && isOutdatedCredit(mark, marked.items)) return marked;

  const override = mark ?? result.override;
  if (override === undefined || override.share === null) return marked;
  return withOverride(marked, { share: override.share, comment: override.comment, at: override.at });
}

/** Whether the teacher gave credit for wrong answers, which her corrected key now accepts. */
function isOutdatedCredit(mark: Mark, items: readonly Item[] | undefined): boolean {
  const isRight = ({ automatic_share, changed, kept }: Item) => automatic_share === 1 && (!changed || kept);
  return isOverride(mark) && mark.isCredit === true && items !== undefined && items.every(isRight);
}

function markedItem(result: Markable, item: Item, ownMarks: Marks, all: Marks): Item {
  if (ownMarks.size + all.size === 0) return item;

  const own = ownMarks.get(keyOfAnswer(answerId(result, item)));
  const forClass = hasKey(item) ? all.get(keyOfAnswer(classAnswerId(result, item))) : undefined;
  if (!own && !forClass) return item;

  const marked: Item = { ...item, ...(own && { comment: own.comment }) };

  // A text has no key, so without its mark it has no points at all.
  if (own?.kind === 'written') {
    if (own.share === null) delete marked.share;
    else marked.share = own.share;
    return marked;
  }

  if (own?.kind === 'item') {
    // The teacher kept the answer for one edit. A further edit needs a new decision.
    marked.kept = own.kept !== undefined && own.kept === item.changed_to;
    if (own.share === null) delete marked.override;
    else marked.override = own.share;

    // The comment explained the points, so it lapses with them.
    if (isOutdatedCredit(own, [marked])) {
      delete marked.override;
      delete marked.comment;
    }
  }
  if (forClass) marked.accepted = forClass.share !== null;
  return withDecidedShare(marked);
}

/** Counts the marks whose question is in no result. They may be for another assignment, or for a removed question. */
export function countUnusedMarks(results: readonly Result[], marks: readonly Mark[]): number {
  const questions = new Set(
    results.flatMap((result) => {
      const ids = [WHOLE_TASK, ...(result.items ?? []).map(({ id }) => id)];
      return ids.map((id) => JSON.stringify([assignmentOf(result), result.exercise, id]));
    }),
  );
  const assignments = new Set(results.map(assignmentOf));

  // The points for a missing task need no submission for that task.
  const isUsed = (mark: Mark): boolean =>
    mark.kind === 'missing'
      ? assignments.has(mark.assignment)
      : questions.has(JSON.stringify([mark.assignment, mark.task, questionOf(mark)]));
  return marks.filter((mark) => mark.share !== null && mark.kind !== 'match' && !isUsed(mark)).length;
}
