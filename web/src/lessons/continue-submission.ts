/** Loads a student's own submission into this browser, to continue the assignment here. No work is lost. */
import { course } from '../panels/course';
import { programs } from '../panels/programs';
import { idOfStep, type Course } from '../share/course';
import { isCode } from '../share/hand-in-files';
import { readCodeHandIn } from '../share/shared-program';
import { tell } from '../state/notices';
import { fetched } from '../state/parts';
import { openDialog } from '../ui/dialogs';
import { plural } from '../ui/format';
import { bundledExercises } from './bundled-exercises';
import {
  isSameTag,
  keepAnswer,
  keepIfBest,
  keptAnswer,
  loadedSubmissions,
  puzzleAnswersIn,
  whatIfScore,
  type Answerable,
} from './course-answers';
import { exercisesOf, type CourseTask } from './course-tasks';
import { MAX_TAG_LENGTH, tag } from './current';
import { examine } from './examiner';
import { solve } from './progress';

/** `kept`: this browser has another answer, which stays. `replaced`: it has other code, which stays stored. */
type Outcome = 'loaded' | 'kept' | 'replaced' | 'rejected';

function nameIn(text: string): string {
  const { tag: name } = (isCode(text) ? readCodeHandIn(text) : JSON.parse(text)) as { tag?: unknown };
  return typeof name === 'string' ? name.trim().slice(0, MAX_TAG_LENGTH) : '';
}

/** Takes the texts of hand-ins. Returns false without an assignment, or if they are from several students. */
export async function continueFrom(texts: readonly string[]): Promise<boolean> {
  const assignment = course.peek();
  const [name, ...others] = texts.map(nameIn).filter((one) => one !== '');
  if (assignment === null || name === undefined || others.some((other) => !isSameTag(other, name)))
    return false;
  const bundled = await fetched(bundledExercises);
  if (bundled === null) return true;

  const tasks = exercisesOf(assignment, bundled, name);
  const outcomes: Outcome[] = [];
  for (const text of texts)
    outcomes.push(await (isCode(text) ? loadCode(text, assignment) : loadAnswer(text, tasks)));
  const rejected = outcomes.filter((outcome) => outcome === 'rejected').length;
  if (rejected === texts.length) {
    tell(
      `This submission is damaged, or is not for “${assignment.title}”. Open its assignment’s link, and drop it again.`,
      'bad',
    );
    return true;
  }
  tag.value = name;
  loadedSubmissions.value += 1;
  openDialog.value = 'lessons';
  const sentences = [`Loaded the submission of ${name}.`];
  if (outcomes.includes('kept'))
    sentences.push('Where this browser had a different answer, that answer stays.');
  if (outcomes.includes('replaced'))
    sentences.push('This browser’s earlier code is under “Steps and programs”.');
  if (rejected > 0)
    sentences.push(`Skipped ${plural(rejected, 'file')}: damaged, or for another assignment.`);
  tell(sentences.join(' '), sentences.length > 1 ? 'info' : 'good');
  return true;
}

async function loadAnswer(text: string, tasks: readonly CourseTask[]): Promise<Outcome> {
  const { exercise } = JSON.parse(text) as { exercise?: unknown };
  const task = tasks.find(({ id }) => id === exercise)?.known?.task;
  if (!task) return 'rejected';
  const own = task.exercise.startsWith('{') ? [task.exercise] : [];
  const judged = await examine({ ask: 'judge', hand_in: text, key: task.key ?? '', own });
  if (judged?.verdict !== 'solved' && judged?.verdict !== 'unsolved') return 'rejected';

  if (task.kind === 'puzzles') return loadPuzzles(text, task);
  // For the other kinds, showing the verdict would let a student try every answer.
  if (['schedule', 'shrink', 'tune', 'predict'].includes(task.kind)) {
    keepIfBest(task, text, judged);
    if (judged.verdict === 'solved') solve({ ...task, kind: task.kind });
    return 'loaded';
  }
  const before = keptAnswer(task);
  if (before !== null) return before.text === text ? 'loaded' : 'kept';
  keepAnswer(task, { text, score: task.kind === 'what-if' ? whatIfScore(judged) : null });
  return 'loaded';
}

async function loadPuzzles(text: string, task: Answerable): Promise<Outcome> {
  const here = puzzleAnswersIn(keptAnswer(task)?.text);
  const dropped = puzzleAnswersIn(text);
  const answers = dropped.map((answer, nth) => here[nth] ?? answer);
  const merged = await examine({ ask: 'hand_in', ...task, answers });
  if (merged === null) return 'rejected';
  keepAnswer(task, { text: merged, score: null });
  const differs = dropped.some(
    (answer, nth) => answer !== null && JSON.stringify(answer) !== JSON.stringify(answers[nth]),
  );
  return differs ? 'kept' : 'loaded';
}

async function loadCode(text: string, { steps = [] }: Course): Promise<Outcome> {
  const code = readCodeHandIn(text);
  if ('place' in code) return 'rejected';
  const step = steps.find((one) => idOfStep(one) === code.step);
  const stored = step && (await (await programs())?.storeCodeOfStep(step, code));
  if (!stored) return 'rejected';
  return stored.hadOtherCode ? 'replaced' : 'loaded';
}
