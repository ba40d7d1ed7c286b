/** Whether a task can be given to students. The editor names what is still empty, and the grader proves the rest. */
import type { Readiness } from '../../engine/protocol/exercise-protocol';
import type { BadInput } from '../../engine/protocol/protocol';
import { ACTIONS } from '../../lessons/exercise/actions';
import { inquire } from '../../lessons/exercise/examiner';
import {
  limitsOf,
  MAX,
  startOf,
  type Choice,
  type Goal,
  type Item,
  type Start,
  type Task,
} from '../own-task/task';
import { fileOf, keysOfTask } from '../own-task/task-file';

export interface Proof extends Readiness {
  /** The exercise's file, whose keys open without a salt. Sharing an assignment seals them again. */
  text: string;
}

export type Checked = { proof: Proof } | { problem: string };

const FAILED = { problem: 'The task could not be checked. Reload the page to try again.' };

export async function checkTask(task: Task): Promise<Checked> {
  const missing = missingIn(task);
  if (missing !== null) return { problem: missing };

  const exercise = JSON.stringify(fileOf(task));
  const sealed = await inquire({ ask: 'seal', exercise, keys: keysOfTask(task), salt: '' });
  if (sealed === null) return FAILED;
  if ('refused' in sealed) return { problem: inWords(sealed.refused) };

  const start = startOf(task);
  const ready = await inquire({ ask: 'ready', exercise: sealed.answer, ...(start && { hash: start.hash }) });
  if (ready === null) return FAILED;
  if ('refused' in ready) return { problem: inWords(ready.refused) };

  const [problem] = ready.answer.problems;
  return problem ? { problem: problem.text } : { proof: { ...ready.answer, text: sealed.answer } };
}

const FIELD_NAMES = {
  title: 'The title',
  text: 'The text',
  scenario: 'The run',
  goal: 'The goal',
  asks: 'A question',
};

function inWords({ place, message }: BadInput): string {
  if (place.includes('.holds')) return 'One of the goal’s logs has too many terms. Remove its line.';

  const field = Object.entries(FIELD_NAMES).find(([name]) => place.includes(`.${name}`));
  return `${field?.[1] ?? 'The task'} cannot be used: ${message}.`;
}

function missingIn(task: Task): string | null {
  const start = startOf(task);
  if (start && start.atMs >= MAX.timeMs)
    return 'A task has to start within the first ten minutes of its run.';
  if (task.items.length === 0) return start ? 'Add a question or a goal.' : 'Add a question.';

  const problems = task.items.map((item, nth) => missingInItem(item, `question ${nth + 1}`, start));
  return problems.find((problem) => problem !== null) ?? null;
}

function missingInItem(item: Item, name: string, start: Start | null): string | null {
  if (item.kind === 'goal') return missingInGoal(item, start);
  if (item.says.trim() === '') return `Write ${name}.`;
  if (item.says.length > MAX.questionLength) return `Shorten ${name} to ${MAX.questionLength} characters.`;
  if (item.kind === 'choice') return missingInChoice(item, name);

  return item.kind === 'number' && item.value === null ? `Enter the right answer to ${name}.` : null;
}

function missingInChoice({ options, right }: Choice, name: string): string | null {
  const texts = options.map(({ says }) => says.trim());
  if (texts.includes('')) return `Fill in every option of ${name}.`;
  if (new Set(texts).size < texts.length) return `Two options of ${name} are the same.`;

  return right.length === 0 ? `Tick the right answer to ${name}.` : null;
}

function missingInGoal(goal: Goal, start: Start | null): string | null {
  if (start === null) return 'A goal needs a run. Remove the goal, or untick “No run”.';
  if (goal.lines.length === 0) return 'Do on the stage what students should do, and then tick what is true.';
  if (goal.lines.some(({ says }) => says.trim() === '')) return 'One of the goal’s lines has no text.';
  if (goal.solution.length === 0)
    return 'This goal needs no action. Act on the stage, and then tick what has changed.';

  if (goal.solution.some((action) => !Object.hasOwn(ACTIONS, action.do))) {
    return 'Students cannot use timed faults, freezes, regions, or clock and disk faults. Redo your solution without them.';
  }

  const { allowed } = limitsOf(goal, start);
  const forbidden = limitsOf({ ...goal, limits: {} }, start).allowed.find((name) => !allowed.includes(name));
  return forbidden
    ? `Your solution needs “${ACTIONS[forbidden].label}”. Allow that, or redo your solution.`
    : null;
}

/** How a student could find the answers without working them out. */
export function lookUpsIn(task: Task): string {
  if (task.noRun) return 'Students see no run, but they can solve any logs in your text under “Log puzzles”.';
  if (task.items.every(({ kind }) => kind === 'goal'))
    return 'Students see when they meet the goal, and can solve logs as a puzzle.';

  const future = task.items.some(({ kind }) => kind === 'goal') ? 'play on' : 'copy the run';
  return `Students can look answers up: rewind, ask “Why?”, use Log puzzles, or ${future}.`;
}
