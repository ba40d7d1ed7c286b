/** Scores a task with a teacher's own questions. Each question, and the goal, is an "item" with its own points. */
import type { GradedItem, SubmissionVerdict } from '../../../engine/protocol/exercise-protocol';

export interface Item extends GradedItem {
  /** The teacher's comment. */
  comment?: string;
  /** The share that the teacher gave this student in place of the grader's. */
  override?: number;
  /** Whether the teacher accepts this answer from everybody. */
  accepted?: boolean;
  /** Whether the teacher lets this answer count, although the item has `changed` since. */
  kept?: boolean;
  /** Whether the student may have had a newer question than the teacher's key is for. */
  newer?: boolean;
}

interface Scored {
  verdict: SubmissionVerdict | 'unjudged';
  reason: string;
  score: number;
  items?: Item[];
  override?: object;
}

export const isWritten = ({ kind }: { kind: string }): boolean => kind === 'written';

/** Whether the student wrote a text, which only the teacher's mark can score. An empty one needs no mark. */
export const hasText = (item: Item): item is Item & { digest: string } => item.digest !== undefined;

/** Whether the answer is compared with a key, so that a student could guess it. */
export function hasKey({ kind }: Item): boolean {
  switch (kind) {
    case 'choice':
    case 'number':
      return true;
    case 'goal':
    case 'written':
      return false;
  }
}

export const isWrongByKey = (item: Item): boolean => hasKey(item) && item.automatic_share === 0;

/** The goal's answer is a run, which every file has. */
export const isAnswered = ({ kind, answer }: Item): boolean => kind === 'goal' || answer !== '';

/** Whether the question changed after this answer. The teacher must mark it, or "keep" it for her key to grade. */
export const awaitsKeeping = (item: Item): boolean =>
  item.changed === true && item.share === undefined && !hasText(item);

/** False if the student had a newer question, because the teacher's answer key may not fit that one. */
export const canBeKept = (item: Item): boolean => awaitsKeeping(item) && !item.newer;

export const awaitsNewerKey = (item: Item): boolean => awaitsKeeping(item) && item.newer === true;

/** An override beats an accepted answer, which beats the key. Not for a written text, which only has its mark. */
export function withDecidedShare(item: Item): Item {
  const byKey = item.accepted ? 1 : item.automatic_share;
  const waitsForTeacher = item.changed && !item.kept;
  const share = item.override ?? (waitsForTeacher ? undefined : byKey);

  const decided = { ...item };
  if (share === undefined) delete decided.share;
  else decided.share = share;
  return decided;
}

/** Which of the teacher's decisions gives the item its points, if any. */
export function decisionOn({ override, accepted, changed, kept, share }: Item) {
  if (override !== undefined) return 'override';
  if (share === undefined) return null;
  if (accepted) return 'accepted';
  return changed && kept ? 'kept' : null;
}

export const pointsOfItems = (items: readonly { points: number }[]): number =>
  items.reduce((sum, { points }) => sum + points, 0);

/** Nothing needs a mark if the teacher has set the whole task's points. */
export const countUnmarked = ({ items = [], override }: Pick<Scored, 'items' | 'override'>): number =>
  override ? 0 : items.filter(({ share }) => share === undefined).length;

/** Scores a result from these items. While one has no mark, the verdict is `unjudged`, so totals stay blank. */
export function withItems<File extends Scored>(result: File, items: Item[]): File {
  const earned = items.reduce((sum, { points, share = 0 }) => sum + points * share, 0);
  const scored = { ...result, items, score: items.length === 0 ? 1 : earned / pointsOfItems(items) };

  const changed = items.filter(awaitsKeeping).length;
  if (changed > 0)
    return { ...scored, verdict: 'unjudged', reason: `answers to changed questions: ${changed}` };

  const unmarked = countUnmarked({ items });
  if (unmarked > 0) return { ...scored, verdict: 'unjudged', reason: `written answers to mark: ${unmarked}` };

  const right = items.filter(({ share }) => share === 1).length;
  if (right === items.length) return { ...scored, verdict: 'solved', reason: '' };
  return { ...scored, verdict: 'unsolved', reason: `fully correct answers: ${right} of ${items.length}` };
}

export const shownPoints = (points: number): string => String(Number(points.toFixed(2)));

/** Such as "2 of 3". */
export const outcomeOf = ({ points, share }: Item): string =>
  share === undefined ? 'not marked yet' : `${shownPoints(share * points)} of ${points}`;

export const OVERRIDE_NOTE = 'Your teacher set these points.';

/** Tells the student what, besides the key, explains an item's points. */
export function noteForStudent(item: Item): string | null {
  switch (decisionOn(item)) {
    case 'override':
      return OVERRIDE_NOTE;
    case 'accepted':
      return 'Your teacher accepted this answer.';
    case 'kept':
      return 'This question was added or changed after you got the task. Your teacher counted your answer as it is.';
    case null:
      if (awaitsKeeping(item)) return 'This question was added or changed after you got the task.';
      if (item.not_a_number) return 'This answer could not be read as a number.';
      return item.earlier === undefined
        ? null
        : 'This question was changed later. You were graded on the version that you answered.';
  }
}

/** Explains the difference if the assignment gives the task other points than its questions add up to. */
export function scalingNote(items: readonly Item[], maxPoints: number): string | null {
  const sum = shownPoints(pointsOfItems(items));
  return sum === shownPoints(maxPoints) ? null : `These ${sum} points count as ${maxPoints} in the total.`;
}

/** The share of the points that needs no marking. */
export const automaticShare = (items: readonly { kind: string; points: number }[]): number =>
  pointsOfItems(items.filter((item) => !isWritten(item))) / pointsOfItems(items);
