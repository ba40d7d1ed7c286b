/** Remarks on the teacher's decisions for a student. Her points "lapse" when another answer counts instead, or when a corrected key accepts the answer. */
import { pointsEarned } from './counting';
import { decisionOn, hasText, outcomeOf, shownPoints, type Item } from '../marks/items';
import {
  answerId,
  assignmentOf,
  isOverride,
  keyOfAnswer,
  questionOf,
  taskId,
  type AnswerId,
  type Marks,
} from '../marks/marks';
import type { UnclearMark } from '../marks/owners';
import { nameOfItem, type Answered } from './reasons';
import type { Remark } from '../students/students';

const withComment = (sentence: string, comment = ''): string =>
  comment === '' ? `${sentence}.` : `${sentence}: “${comment}”`;

/** Such as "March 1, 2026". It is in UTC, so that every computer writes the same table. */
export const dateOfMark = ({ at }: { at: number }): string =>
  new Date(at).toLocaleDateString('en-US', { dateStyle: 'long', timeZone: 'UTC' });

export function decisionRemarks(tasks: readonly Answered[]): Remark[] {
  const texts = tasks.flatMap((task) => {
    const { result, title, points } = task;
    if (!result.override) return (result.items ?? []).flatMap((item) => decisionText(task, item) ?? []);

    const given = `${pointsEarned(result, points)} of ${points}`;
    // Points for a missing task may be left over from an earlier year, so the remark shows their date.
    const when = taskId(result).kind === 'missing' ? ` on ${dateOfMark(result.override)}` : '';
    return withComment(`You gave ${given} for “${title}”${when}`, result.override.comment);
  });
  return texts.map((text) => ({ kind: 'your decision', text }));
}

/** Leaves out the mark's comment, which may be for another student. */
export function unclearMarkRemark({ mark }: UnclearMark): Remark {
  const outcome = mark.kind === 'written' ? 'Its comment is left out' : 'The total stays blank';
  const text = `Your mark of ${dateOfMark(mark)} for “${mark.name}” may be for another student of this name. ${outcome} until you say whose it is.`;
  return { kind: 'unclear mark', text };
}

function decisionText(task: Answered, item: Item): string | null {
  const name = nameOfItem(task, item);
  switch (decisionOn(item)) {
    case 'override':
      return withComment(`You gave ${outcomeOf(item)} for ${name}`, item.comment);
    case 'accepted':
      return `You accepted ${item.answer ? `“${item.answer}”` : 'no answer'} for ${name}.`;
    case 'kept':
      return `You kept the earlier answer to ${name}.`;
    case null:
      return null;
  }
}

/** A remark for each override that no longer counts. `marks` has only this student's marks. */
export function lapseRemarks(tasks: readonly Answered[], marks: Marks): Remark[] {
  const overrides = [...marks.values()].filter((mark) => isOverride(mark) && mark.share !== null);
  overrides.sort((one, other) => other.at - one.at);

  return tasks.flatMap((task) => {
    const { result, title, points, files } = task;
    if (result.override) return [];

    const assignments = files.map(assignmentOf);
    const own = overrides.filter(
      (one) => one.task === result.exercise && assignments.includes(one.assignment),
    );
    const lapsed = (answer: AnswerId, name: string, maxPoints: number): Remark[] => {
      const mark = own.find((one) => questionOf(one) === questionOf(answer));
      if (!mark) return [];

      const given = `${shownPoints(mark.share! * maxPoints)} of ${maxPoints}`;
      const isCorrected = 'isCredit' in mark && mark.isCredit && keyOfAnswer(mark) === keyOfAnswer(answer);
      const cause = isCorrected ? 'your corrected key accepts the answer' : 'the answer has changed';
      const text = `The ${given} that you gave for ${name} no longer counts, because ${cause}.`;
      return [{ kind: 'lapsed', text }];
    };

    const graded = (result.items ?? []).filter((item) => !isMarked(item));
    return [
      ...lapsed(taskId(result), `“${title}”`, points),
      ...graded.flatMap((item) => lapsed(answerId(result, item), nameOfItem(task, item), item.points)),
    ];
  });
}

const isMarked = (item: Item): boolean =>
  item.override !== undefined || (hasText(item) && item.share !== undefined);
