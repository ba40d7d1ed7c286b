/** How the teacher overrules the grader: for one student, or for everybody who gave one answer. */
import { computed } from '@preact/signals';
import { indexBy } from '../../grading/class/names/index-by';
import { canBeKept, hasKey, hasText, isWrongByKey, type Item } from '../../grading/class/marks/items';
import { answerId, classAnswerId, taskId, type AnswerId } from '../../grading/class/marks/marks';
import { withoutOverride } from '../../grading/class/marks/overrides';
import type { Cell, Column, GradedFile, Student } from '../../grading/class/class-table/class-table';
import { isAccepted } from '../assignment/grading-choices';
import { classTable } from '../submissions/class-table-state';
import { setMarks } from '../submissions/stored-marks';

interface Given {
  row: GradedFile;
  item: Item;
}

const answersTo = ({ files }: Cell, question: string): Given[] =>
  files.flatMap((row) =>
    (row.items ?? []).filter(({ id }) => id === question).map((item) => ({ row, item })),
  );

const keptNow = ({ changed_to }: Item) => (changed_to === undefined ? {} : { kept: changed_to });

/** Sets the points in each of the student's files, or a worse answer would count instead. Null removes them. */
export function overrideItem(cell: Cell, question: string, share: number | null, comment: string): void {
  const graded = answersTo(cell, question).filter(({ item }) => !hasText(item));
  setMarks(
    graded.map(({ row, item }) => ({
      ...answerId(row, item),
      share,
      comment,
      isCredit: isWrongByKey(item),
      ...(item.kept && keptNow(item)),
    })),
  );
}

export function overrideTask(files: readonly GradedFile[], share: number | null, comment: string): void {
  // Fewer points than the grader's are a penalty, which holds whatever the key says.
  const isCredit = (row: GradedFile): boolean =>
    (row.items ?? []).some(isWrongByKey) && share !== null && share >= withoutOverride(row).score;

  setMarks(files.map((row) => ({ ...taskId(row), share, comment, isCredit: isCredit(row) })));
}

/** Lets the answers from before an edit count as they are, or takes that back. */
export function setKept(cells: readonly Cell[], question: string, keeps: boolean): void {
  const changed = cells
    .flatMap((cell) => answersTo(cell, question))
    .filter(({ item }) => item.changed && !hasText(item));
  setMarks(
    changed.map(({ row, item }) => ({
      ...answerId(row, item),
      share: item.override ?? null,
      comment: item.comment ?? '',
      isCredit: isWrongByKey(item),
      ...(keeps && keptNow(item)),
    })),
  );
}

export interface AnswerGroup {
  /** One of the equal answers. */
  item: Item;
  /** The students for whom this answer counts. */
  names: string[];
  /** Whether they all answered before an edit that changed the question. */
  isEarlier: boolean;
  ids: AnswerId[];
}

export function setAnswerAccepted({ ids }: AnswerGroup, accepts: boolean): void {
  setMarks(ids.map((id) => ({ ...id, share: accepts ? 1 : null, comment: '' })));
}

export interface ClassQuestion {
  column: Column;
  /** As students see it, from 1. */
  number: number;
  item: Item;
  /** The most frequent first. Only a choice or a number has any. */
  groups: AnswerGroup[];
  /** The students' answers that wait to be kept or marked. */
  waiting: Cell[];
}

/** A duplicated assignment has the same task, perhaps with another key. A decision for this class must not reach it. */
const isInThisAssignment = ({ remarks, files }: Student): boolean =>
  isAccepted(files) || !remarks.some(({ kind }) => kind === 'other assignment');

/** Every item of the teacher's own tasks, in each version, with the class's answers. */
export const classQuestions = computed((): ClassQuestion[] => {
  const { columns } = classTable.value;
  const students = classTable.value.students.filter(isInThisAssignment);

  return columns.flatMap((column, nth) => {
    const answered = students.flatMap(({ label: name, cells }) =>
      cells[nth]?.result.items ? [{ name, cell: cells[nth] }] : [],
    );
    const items = column.counts ? (answered[0]?.cell.result.items ?? []) : [];
    const cells = answered.map(({ cell }) => cell);

    return items.flatMap(({ id }, index) =>
      versionsOf(cells, id).map((item) => ({
        column,
        number: index + 1,
        item,
        groups: hasKey(item) ? groupsOf(answered, item) : [],
        waiting: item.earlier === undefined ? cells.filter((cell) => isWaiting(cell, id)) : [],
      })),
    );
  });
});

/** One answer to each version of a question, newest first. */
function versionsOf(cells: readonly Cell[], question: string): Item[] {
  const items = cells.flatMap((cell) => answersTo(cell, question).map(({ item }) => item));
  const byVersion = new Map(items.map((item) => [item.earlier ?? Number.MAX_VALUE, item]));
  return [...byVersion].sort(([one], [other]) => other - one).map(([, item]) => item);
}

const isWaiting = ({ result }: Cell, question: string): boolean =>
  !result.override && result.items!.some((item) => item.id === question && canBeKept(item));

function groupsOf(answered: readonly { name: string; cell: Cell }[], { id, earlier }: Item): AnswerGroup[] {
  const isAsked = (item: Item): boolean => item.id === id && item.earlier === earlier;
  const digestIn = ({ result }: Cell) => result.items!.find(isAsked)?.answer_digest;
  const students = indexBy(answered, ({ cell }) => [digestIn(cell)]);
  const given = answered.flatMap(({ cell }) => answersTo(cell, id)).filter(({ item }) => isAsked(item));

  const groups = Array.from(
    indexBy(given, ({ item }) => [item.answer_digest]),
    ([digest, same]) => ({
      item: same[0]!.item,
      names: students.get(digest)?.map(({ name }) => name) ?? [],
      isEarlier: same.every(({ item }) => item.changed),
      ids: same.map(({ row, item }) => classAnswerId(row, item)),
    }),
  );

  // An accepted answer stays listed, so that the teacher can take that back.
  return groups
    .filter(({ names, item }) => names.length > 0 || item.accepted)
    .sort(
      (one, other) =>
        other.names.length - one.names.length ||
        one.item.answer.localeCompare(other.item.answer, 'en', { numeric: true }),
    );
}
