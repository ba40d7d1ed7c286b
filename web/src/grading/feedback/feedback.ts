/** Each student's feedback, for the page and the command line. It omits the class table's remarks, which may name others. */
import { questionIn } from '../../share/single-question';
import { pointsEarned, ruleText, wasJudged } from '../class/class-table/counting';
import { OVERRIDE_NOTE } from '../class/marks/items';
import { withoutOverride } from '../class/marks/overrides';
import { filesRunNotes } from '../class/class-table/reasons';
import {
  isMissing,
  type Cell,
  type Column,
  type ClassTable,
  type Student,
} from '../class/class-table/class-table';
import { currentAnswersIn } from '../class/submissions/uploads';
import type { Explanations } from '../explanations';
import type { Result } from '../results';
import { labeled, paragraph, type Block, type Feedback, type Section } from './blocks';
import { exerciseFeedback } from './exercises';
import { resultBlocks } from './questions';
import { setFeedback } from './sets';
import { inquire, type Sources } from './sources';
import { whatIfFeedback } from './what-if';

/** What a task adds to each student's result. It is prepared once for the class. */
interface Prepared {
  text?: Block[];
  /** The text and the explanations for the versions of the questions that this student answered. */
  asAnswered?(result: Result | undefined): Promise<{ text: Block[]; explanations: Explanations }>;
  answerBlocks(result: Result | undefined): Promise<Block[]>;
}

/** Uploads that may be two students' get none, until the teacher has said whose they are. */
export const getsFeedback = (student: Student): boolean => student.files.length > 0 && !student.mayBePart;

/** What the file's name is made of. */
export const feedbackNameOf = ({ name, id, label }: Student): string => (id ? `${name} ${id}` : label);

/** Without sources, as in `merge`, the feedback has only what the results hold. */
export async function feedbackWriter({ columns, maxPoints }: ClassTable, title: string, sources?: Sources) {
  const prepared = new Map<Column, Prepared | undefined>();
  for (const column of columns) {
    if (column.counts && sources) prepared.set(column, await prepare(column.id, sources));
  }

  return async (student: Student): Promise<Feedback> => {
    const { label, total, cells } = student;
    const tasks: Section[] = [];
    for (const [nth, column] of columns.entries()) {
      const cell = cells[nth] ?? undefined;
      // While the total is blank, the answer may be in a file that could not be graded.
      if (!cell && total === null) continue;

      if (column.counts) tasks.push(await taskSection(column, cell, prepared.get(column), sources));
      else if (cell && !isMissing(cell.result)) tasks.push(uncountedSection(column, cell));
    }

    const outcome = total === null ? 'no total yet. Ask your teacher.' : `${total} of ${maxPoints} points`;
    const notes = notesFor(student).flatMap((note) => paragraph(note));
    return { heading: label, outcome, blocks: [...paragraph(title, 'quiet'), ...notes], tasks };
  };
}

async function prepare(id: string, sources: Sources): Promise<Prepared | undefined> {
  const text = sources.textOfTask(id);
  const question = text === undefined ? null : questionIn(text);
  if (question?.kind === 'what-if') return whatIfFeedback(question.task, sources);

  // The core refuses to open puzzles and coding steps, which are no exercises.
  const exercise = text ?? id;
  const opened = await inquire(sources.core, { ask: 'open', exercise });
  return 'answer' in opened ? exerciseFeedback(exercise, opened.answer, sources) : undefined;
}

function notesFor({ cells, remarks, total, missing }: Student): string[] {
  const results = cells.flatMap((cell) => cell?.result ?? []);
  const notes = filesRunNotes(results);
  if (results.some(({ replay }) => replay))
    notes.push("Run the commands below in your code's folder, with your teacher's version of the tests.");

  const kinds = remarks.map(({ kind }) => kind);
  if (kinds.includes('other assignment')) notes.push('Your submission seems to be for another assignment.');
  if (kinds.includes('other version')) {
    notes.push(
      'Your submission is for another version of this assignment. Answers to tasks that were removed or changed are not counted.',
    );
  }

  if (total === null && missing.length > 0) notes.push(`No answer was found for: ${missing.join('; ')}`);
  return notes;
}

/** Leaves out which answers are right, because the task may belong to a homework that is still open. */
function uncountedSection({ title }: Column, { result }: Cell): Section {
  const note = paragraph('This task is not part of the assignment.', 'note');
  return { heading: title, outcome: 'not counted', blocks: [...note, ...paragraph(result.reason)] };
}

async function taskSection(
  { title, points }: Column,
  cell?: Cell,
  prepared?: Prepared,
  sources?: Sources,
): Promise<Section> {
  const counted = cell?.result;
  const result = counted && !isMissing(counted) ? withoutOverride(counted) : undefined;

  const blocks = result ? [] : paragraph('Your submission has no answer to this task.', 'note');
  if (counted?.override) {
    const otherwise =
      result && wasJudged(result) ? ` Otherwise the task would earn ${pointsEarned(result, points)}.` : '';
    blocks.push(
      ...paragraph(OVERRIDE_NOTE + otherwise, 'note'),
      ...labeled('Comment', counted.override.comment),
    );
  }

  // The page adds files for a task's earlier versions by itself, and they never repeat an answer.
  const fileCount = currentAnswersIn(cell?.files ?? []).length;
  if (cell && fileCount > 1)
    blocks.push(...paragraph(`You submitted ${fileCount} files for this task. ${ruleText(cell)}`, 'quiet'));

  const answered = await prepared?.asAnswered?.(result);
  blocks.push(...(answered?.text ?? prepared?.text ?? []));
  // Puzzles and cases are shown one by one, in place of the list of goals.
  if (sources && cell?.sources.length) blocks.push(...(await setFeedback(cell, sources)));
  else blocks.push(...resultBlocks(result, points, answered?.explanations));
  if (prepared) blocks.push(...(await prepared.answerBlocks(result)));

  const earned = counted ? pointsEarned(counted, points) : 0;
  const outcome = counted && !wasJudged(counted) ? 'not graded' : `${earned} of ${points}`;
  return { heading: title, outcome, blocks };
}
