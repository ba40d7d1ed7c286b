/** The class's written answers in the order of marking, and what is open beside the table. */
import { batch, computed, signal } from '@preact/signals';
import { indexBy } from '../../grading/class/names/index-by';
import { hasText, type Item } from '../../grading/class/marks/items';
import { answerId, keyOfAnswer, type AnswerId, type Mark } from '../../grading/class/marks/marks';
import type { Cell } from '../../grading/class/class-table/class-table';
import { readOnly } from '../../state/read-only';
import { classTable } from '../submissions/class-table-state';

export interface WrittenAnswer {
  /** Unique on the page. */
  key: string;
  id: AnswerId;
  file: string;
  item: Item;
}

export type View = 'students' | 'answers' | 'files';

const state = {
  view: signal<View>('students'),
  /** The file whose cell is open. */
  openedFile: signal<string | null>(null),
  /** The `key` of the answer that is being marked. */
  openedAnswer: signal<string | null>(null),
};

export const { view, openedFile, openedAnswer } = readOnly(state);

/** A text that is in several uploads appears once. Empty texts need no mark. */
export function writtenAnswersIn({ files }: Cell): WrittenAnswer[] {
  const answers = new Map<string, WrittenAnswer>();
  for (const row of files) {
    for (const item of row.items?.filter(hasText) ?? []) {
      const id = answerId(row, item);
      answers.set(keyOfAnswer(id), { key: `${item.id} ${row.file}`, id, file: row.file, item });
    }
  }
  return [...answers.values()];
}

/** One question for the whole class, and then the next, which makes it easier to mark alike. */
export const queue = computed(() => {
  const { columns, students } = classTable.value;
  const answers = columns.flatMap(({ counts }, nth) => {
    const cells = counts ? students.flatMap((student) => student.cells[nth] ?? []) : [];
    const toMark = cells.filter(({ result }) => !result.override);
    const byQuestion = indexBy(toMark.flatMap(writtenAnswersIn), ({ item }) => [item.id]);
    const questions = cells.find(({ result }) => result.items)?.result.items ?? [];
    return questions.flatMap(({ id }) => byQuestion.get(id) ?? []);
  });

  // A team's members share their files.
  return [...new Map(answers.map((answer) => [answer.key, answer])).values()];
});

export const isUnmarked = ({ item }: WrittenAnswer): boolean => item.share === undefined;

const position = (): number => queue.value.findIndex(({ key }) => key === openedAnswer.value);

export const neighbor = (step: 1 | -1): WrittenAnswer | undefined => queue.value[position() + step];

/** Wraps around, to reach the answers that were skipped. Never the open one. */
export function nextUnmarked(): WrittenAnswer | undefined {
  const at = position();
  return [...queue.value.slice(at + 1), ...queue.value.slice(0, Math.max(at, 0))].find(isUnmarked);
}

export function chooseView(chosen: View): void {
  state.view.value = chosen;
}

export function show(file: string | null, answer: string | null = null): void {
  batch(() => {
    state.openedFile.value = file;
    state.openedAnswer.value = answer;
  });
}

export const showAnswer = ({ file, key }: WrittenAnswer): void => show(file, key);

export function showCell(cell: Cell): void {
  const answers = cell.result.override ? [] : writtenAnswersIn(cell);
  show(cell.result.file, (answers.find(isUnmarked) ?? answers[0])?.key);
}

/** The latest mark for another text that this student gave to this question. */
export function earlierMark({ id, file, item }: WrittenAnswer): Mark | undefined {
  const student = classTable.peek().students.find(({ files }) => files.some((one) => one.file === file));
  const forQuestion = [...(student?.marks.values() ?? [])].filter(
    (mark) => mark.kind === 'written' && keyOfAnswer({ ...mark, digest: item.digest! }) === keyOfAnswer(id),
  );
  const others = forQuestion.filter((mark) => mark.share !== null && keyOfAnswer(mark) !== keyOfAnswer(id));
  return others.sort((one, other) => other.at - one.at)[0];
}
