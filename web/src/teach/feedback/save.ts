/** Saves a zip with a page of feedback for each student who submitted something. */
import { strToU8, Zip, ZipDeflate } from 'fflate';
import type { Cell, Column, Row } from '../../grading/class/sheet';
import type { Explanations } from '../../grading/explanations';
import { questionIn } from '../../share/single-question';
import { replicaSetOf } from '../../share/replica-set';
import { download, fileName } from '../../ui/download';
import { answerIn } from '../answer';
import { puzzlesOf, reviewsOf } from '../graded-puzzles';
import { showsAnswers } from '../grading-choices';
import { textOfHandIn } from '../hand-ins';
import { assignmentTitle, sheet, textOfExercise } from '../sheet-state';
import { explanationsOf, ownAnswersOf } from './answers';
import { feedbackPage, type TaskFeedback } from './page';
import { needsAcceptance } from '../../grading/class/students';

/** File systems allow 255 bytes, and a character takes up to four. */
const LONGEST_NAME = 60;

/** Throws if a submission can no longer be read. */
export async function saveFeedback(onProgress: (done: number, all: number) => void): Promise<void> {
  const { columns, most, students: everyone } = sheet.peek();
  const students = everyone.filter(({ files }) => files.length > 0);
  const title = assignmentTitle.peek() || 'Raft Playground';
  const explanations = showsAnswers.peek() ? await explanationsByTask(columns) : null;
  const chunks: Uint8Array<ArrayBuffer>[] = [];
  const zip = new Zip((_, chunk) => void chunks.push(new Uint8Array(chunk)));
  const taken = new Set<string>();
  for (const [done, student] of students.entries()) {
    onProgress(done, students.length);
    const tasks: TaskFeedback[] = [];
    for (const [nth, column] of columns.entries()) {
      if (!column.counts) continue;

      const task = await feedbackOn(column, student.cells[nth] ?? null);
      tasks.push(explanations ? await withAnswers(task, explanations.get(column.id)) : task);
    }
    const stem = fileName(`${student.name} ${student.id}`.slice(0, LONGEST_NAME), 'student');
    let name = stem;
    for (let nth = 2; taken.has(name); nth++) name = `${stem}-${nth}`;
    taken.add(name);
    const file = new ZipDeflate(`${name}.html`);
    zip.add(file);
    const isOtherVersion = student.remarks.some(({ kind }) => needsAcceptance(kind));
    file.push(
      strToU8(feedbackPage({ title, isOtherVersion, name: student.name, total: student.total, most, tasks })),
      true,
    );
  }
  zip.end();
  download(`${fileName(title, 'assignment')}-feedback.zip`, 'application/zip', new Blob(chunks));
}

async function explanationsByTask(columns: readonly Column[]): Promise<Map<string, Explanations>> {
  const all = new Map<string, Explanations>();
  for (const { id, title, counts } of columns) {
    const exercise = textOfExercise(id);
    if (counts && exercise !== undefined) all.set(id, await explanationsOf(exercise, title));
  }
  return all;
}

async function withAnswers(
  task: TaskFeedback,
  explanations: Explanations = new Map(),
): Promise<TaskFeedback> {
  const exercise = textOfExercise(task.column.id);
  const own = task.cell && exercise !== undefined ? await ownAnswersOf(task.cell.result, exercise) : [];
  return { ...task, answers: { explanations, own } };
}

async function feedbackOn(column: Column, cell: Cell | null): Promise<TaskFeedback> {
  const exercise = textOfExercise(column.id);
  const { hints = [] } = JSON.parse(exercise ?? '{}') as { hints?: string[] };
  const task: TaskFeedback = { column, cell, hints, puzzles: [], answer: [] };
  if (exercise !== undefined && questionIn(exercise)?.kind === 'what-if') {
    const handIn = cell?.result.parts.length ? await textOfHandIn(cell.result.file) : undefined;
    if (handIn === null) throw new Error(`${cell!.result.file} can no longer be read. Drop it again`);
    const { whatIfFeedback } = await import('./what-if');
    return { ...task, solution: await whatIfFeedback(exercise, handIn, showsAnswers.peek()) };
  }
  if (cell === null || cell.result.items) return task;
  if (replicaSetOf(column.id) && cell.result.parts.length > 0) {
    const { replicaFeedback } = await import('./replica');
    return { ...task, solution: replicaFeedback(await countedParts(cell, reviewsOf), showsAnswers.peek()) };
  }
  if (cell.result.kind === 'puzzles') return { ...task, puzzles: await countedParts(cell, puzzlesOf) };
  return { ...task, answer: answerIn((await textOfHandIn(cell.result.file)) ?? '', exercise).lines };
}

/** Each puzzle or case from the file whose answer counted. */
async function countedParts<Part>(
  { sources }: Cell,
  partsOf: (row: Row) => Promise<Part[] | null>,
): Promise<Part[]> {
  const byFile = new Map<Row, Part[]>();
  for (const row of new Set(sources)) {
    const parts = await partsOf(row);
    if (parts === null) throw new Error(`${row.file} can no longer be read. Drop it again`);
    byFile.set(row, parts);
  }
  return sources.map((row, nth) => byFile.get(row)![nth]!);
}
