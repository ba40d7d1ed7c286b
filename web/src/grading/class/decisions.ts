/** Lists where the teacher has overruled the grader for a student, and which of her overrides have lapsed. */
import { pointsEarned } from './counting';
import { indexBy, lookUp } from './index-by';
import { decisionOn, hasText, outcomeOf, shownPoints, type Item } from './items';
import { assignmentOf, isOverride, questionOf, taskId, WHOLE_TASK, type Mark, type Marks } from './marks';
import { keyOfName } from './names';
import { nameOfItem, type Answered } from './reasons';
import type { Remark } from './students';
import type { Placed } from '../results';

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
    // Only a name ties the points for a missing task to this student, so they may be from another year.
    const when = taskId(result).kind === 'missing' ? ` on ${dateOfMark(result.override)}` : '';
    return withComment(`You gave ${given} for “${title}”${when}`, result.override.comment);
  });
  return texts.map((text) => ({ kind: 'your decision', text }));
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

type Override = Exclude<Mark, { kind: 'written' | 'accepted' | 'match' }>;

/** By the task and the student's name. */
export type Overrides = ReadonlyMap<string, Override[]>;

const keyOf = (assignment: string, task: string, name: string): string =>
  JSON.stringify([assignment, task, keyOfName(name)]);

/** Lists the latest first. */
export function overridesIn(marks: Marks = new Map()): Overrides {
  const overrides = [...marks.values()].filter(isOverride).filter(({ share }) => share !== null);
  overrides.sort((one, other) => other.at - one.at);
  return indexBy(overrides, ({ assignment, task, name }) => [keyOf(assignment, task, name)]);
}

interface Uploaded extends Answered {
  files: readonly Placed[];
}

/** An override belongs to one answer, and lapses when another answer counts. */
export function lapseRemarks(tasks: readonly Uploaded[], overrides: Overrides): Remark[] {
  if (overrides.size === 0) return [];

  return tasks.flatMap((task) => {
    const { result, title, points } = task;
    if (result.override) return [];

    const own = overridesFor(task.files, overrides);
    const accounts = task.files.map((file) => taskId(file).uploader);
    const lapsed = (question: string, name: string, worth: number): Remark[] => {
      const mark = own.find((one) => questionOf(one) === question);
      if (!mark) return [];

      // `marksForClass` has copied the mark to this student's account, unless the name is not unique.
      const isOwn = own.some((one) => questionOf(one) === question && accounts.includes(one.uploader));
      const outcome = isOwn
        ? 'no longer counts, because the answer has changed'
        : 'does not count here, because two uploaders have this name';
      const given = `${shownPoints(mark.share! * worth)} of ${worth}`;
      return [{ kind: 'lapsed', text: `The ${given} that you gave for ${name} ${outcome}.` }];
    };

    const graded = (result.items ?? []).filter((item) => !isMarked(item));
    return [
      ...lapsed(WHOLE_TASK, `“${title}”`, points),
      ...graded.flatMap((item) => lapsed(item.id, nameOfItem(task, item), item.points)),
    ];
  });
}

const isMarked = (item: Item): boolean =>
  item.override !== undefined || (hasText(item) && item.share !== undefined);

/** Leaves out those of a namesake, if the export tells them apart. */
function overridesFor(files: readonly Placed[], overrides: Overrides): Override[] {
  const keys = files.map((file) => keyOf(assignmentOf(file), file.exercise, file.tag));
  const accounts = files.flatMap(({ uploaders }) => uploaders.map(({ key }) => key));

  return lookUp(overrides, keys).filter(
    ({ uploader }) => uploader === undefined || accounts.length === 0 || accounts.includes(uploader),
  );
}
