/** A teacher's task as the editor holds it, and the edits that she can make. Nothing here touches the page. */
import type { TimedAction } from '../../engine/protocol/exercise-protocol';
import { replicaNames } from '../../engine/protocol/packed';
import { ACTION_NAMES, type ActionName } from '../../lessons/exercise/actions';
import { splitAtLogs, splitAtTables } from '../../share/text-blocks';
import { randomId } from '../../share/assignment-id';
import { wellFormed } from '../../ui/format';
import type { JsonObject } from './json';

/** The limits of the exercise format. */
export const MAX = {
  title: 100,
  questions: 20,
  questionLength: 1000,
  options: 20,
  optionLength: 500,
  goalLines: 12,
  points: 1000,
  number: 1e9,
  actions: 500,
  timeMs: 600_000,
};

const MIN_SECONDS = 10;

/** The run so far. */
export interface Start {
  scenario: JsonObject;
  atMs: number;
  /** The trace hash that the stage showed, which the students' run has to reproduce. */
  hash: string;
  replicas: number;
}

interface Asked {
  id: string;
  says: string;
  points: number;
  /** Why the answer is right. */
  reason?: string;
  /** Each version has its own key. Adding the task to an assignment sets it: see `changed-questions.ts`. */
  version?: string | undefined;
}

export interface Choice extends Asked {
  kind: 'choice';
  options: { id: string; says: string }[];
  several: boolean;
  /** The IDs of the right options. */
  right: string[];
}

export interface Numeric extends Asked {
  kind: 'number';
  value: number | null;
  tolerance: number;
  unit: string;
}

export interface Written extends Asked {
  kind: 'written';
  notes: string;
}

export type Question = Choice | Numeric | Written;

/** A statement about the cluster, in words and as a predicate. */
export interface Sentence {
  means: string;
  holds: string;
}

/** The time alone is not enough, because an action on a paused run may leave the clock where it is. */
export interface TaskMoment {
  ms: number;
  events: number;
}

export const compareMoments = (one: TaskMoment, other: TaskMoment): number =>
  one.ms - other.ms || one.events - other.events;

export const isAt = (line: GoalLine, moment: TaskMoment): boolean => compareMoments(line.at, moment) === 0;

export interface GoalLine extends Sentence {
  /** What students read. The teacher may reword it. */
  says: string;
  /** When it was ticked. The lines of one moment form a step. */
  at: TaskMoment;
}

export interface Limits {
  allowed: ActionName[];
  actions: number;
  /** Counted from the start. */
  seconds: number;
}

export interface Goal {
  kind: 'goal';
  id: 'goal';
  points: number;
  /** Why the solution works. */
  reason?: string;
  /** In the order of their moments. */
  lines: GoalLine[];
  solution: TimedAction[];
  /** The limits that the teacher has changed. The others follow her solution. */
  limits: Partial<Limits>;
}

export type Item = Question | Goal;

export interface Task {
  id: string;
  title: string;
  text: string;
  /** Stays while "No run" is ticked, so that unticking it loses nothing. */
  start: Start | null;
  noRun: boolean;
  items: Item[];
}

export const newTask = (): Task => ({
  id: randomId(),
  title: '',
  text: '',
  start: null,
  noRun: false,
  items: [],
});

export const startOf = (task: Task): Start | null => (task.noRun ? null : task.start);

export const goalOf = (task: Task): Goal | undefined => task.items.find((item) => item.kind === 'goal');

export const questionsOf = (task: Task): Question[] => task.items.filter((item) => item.kind !== 'goal');

/** An untitled task is named after its first question. The run's own title could give the answer away. */
export function titleOf(task: Task): string {
  const says = questionsOf(task)[0]?.says ?? goalOf(task)?.lines.at(-1)?.says ?? '';
  const [firstWords = ''] = splitAtTables(says);
  const title = task.title.trim() || firstWords.trim().replace(/\s+/g, ' ') || 'Untitled task';

  return title.length > MAX.title ? `${wellFormed(title.slice(0, MAX.title - 1))}…` : title;
}

const shortId = (): string => randomId().slice(0, 8);

export const newOption = () => ({ id: shortId(), says: '' });

/** A student who ticks nothing has not answered, so "none of them" needs an option. */
export const NO_REPLICA = 'none';

export function replicaOptions(names: readonly string[]): Pick<Choice, 'options' | 'several' | 'right'> {
  const replicas = names.map((says, row) => ({ id: `s${row + 1}`, says }));

  // Radio buttons would tell students that only one replica is right.
  return { options: [...replicas, { id: NO_REPLICA, says: 'None' }], several: true, right: [] };
}

/** The names of the drawn logs in the task's text. */
export function drawnNames({ text }: Task): string[] {
  const [, logs = ''] = splitAtLogs(text);
  return Array.from(logs.matchAll(/^([^:\n]+):/gm), ([, name]) => name!.trim());
}

/** The replicas that students see: on the stage, or else in the drawn logs. */
export function shownNames(task: Task): string[] {
  const start = startOf(task);
  return start ? replicaNames(start.replicas) : drawnNames(task);
}

/** With a run, the text has to say which replica on the stage has which drawn log. */
export function withNoRun(task: Task, noRun: boolean): Task {
  const onStage = replicaNames(task.start?.replicas ?? 0);
  const drawn = drawnNames(task);
  const renamed = onStage.flatMap((name, row) => (drawn[row] === name ? [] : `${drawn[row]} is ${name}`));
  if (drawn.length !== onStage.length || renamed.length === 0) return { ...task, noRun };

  const note = `\n\nOn the stage, ${renamed.join(', ')}.`;
  const text = task.text.replace(note, '');
  return { ...task, noRun, text: noRun ? text : text + note };
}

/** Each item keeps its ID, so the order affects no answer. */
export function withItemMoved(task: Task, from: number, to: number): Task {
  return { ...task, items: task.items.toSpliced(from, 1).toSpliced(to, 0, task.items[from]!) };
}

export const ownOptions = () => ({ options: [newOption(), newOption()], several: false, right: [] });

export const offersReplicas = ({ options }: Choice): boolean => options.at(-1)?.id === NO_REPLICA;

export function newItem(kind: Item['kind'], start: Start | null): Item {
  const asked = { id: shortId(), says: '', points: 1 };

  switch (kind) {
    case 'choice':
      return { ...asked, kind, ...(start ? replicaOptions(replicaNames(start.replicas)) : ownOptions()) };
    case 'number':
      return { ...asked, kind, value: null, tolerance: 0, unit: '' };
    case 'written':
      return { ...asked, kind, notes: '' };
    case 'goal':
      return { kind, id: 'goal', points: 1, lines: [], solution: [], limits: {} };
  }
}

export function toggledKey({ several, right }: Pick<Choice, 'several' | 'right'>, id: string): string[] {
  if (right.includes(id)) return right.filter((other) => other !== id);
  if (!several || id === NO_REPLICA) return [id];

  return [...right.filter((other) => other !== NO_REPLICA), id];
}

/** The goal's ticks and its solution belong to the previous start, and so may a list of replicas. */
export function withStart(task: Task, start: Start): Task {
  const items = task.items.map((item): Item => {
    if (item.kind === 'goal') return { ...item, lines: [], solution: [] };

    const isOutdated =
      item.kind === 'choice' && offersReplicas(item) && start.replicas !== task.start?.replicas;
    return isOutdated ? { ...item, ...replicaOptions(replicaNames(start.replicas)) } : item;
  });

  return { ...task, start, noRun: false, items };
}

export const lineOf = (sentence: Sentence, at: TaskMoment): GoalLine => ({
  ...sentence,
  says: `${sentence.means}.`,
  at,
});

export const endOf = ({ lines }: Pick<Goal, 'lines'>): number => lines.at(-1)?.at.ms ?? 0;

export const startsStep = ({ lines }: Goal, nth: number): boolean =>
  nth > 0 && !isAt(lines[nth]!, lines[nth - 1]!.at);

/** The solution is what the teacher did up to her last tick. */
export function withLines(goal: Goal, unsorted: GoalLine[], done = goal.solution): Goal {
  const lines = unsorted.toSorted((one, other) => compareMoments(one.at, other.at));
  return { ...goal, lines, solution: done.filter(({ at_ms }) => at_ms <= endOf({ lines })) };
}

/** Makes the step before line `nth` hold at the same moment as that line. */
export function withStepsJoined(goal: Goal, nth: number): Goal {
  const earlier = goal.lines[nth - 1]!.at;
  const { at } = goal.lines[nth]!;

  return { ...goal, lines: goal.lines.map((line) => (isAt(line, earlier) ? { ...line, at } : line)) };
}

export function limitsOf(goal: Goal, start: Start): Limits {
  const tookSeconds = (endOf(goal) - start.atMs) / 1000;

  return {
    allowed: ACTION_NAMES.filter((name) => goal.solution.some((action) => action.do === name)),
    actions: Math.min(2 * goal.solution.length, MAX.actions),
    seconds: Math.max(MIN_SECONDS, Math.ceil(2 * tookSeconds)),
    ...goal.limits,
  };
}
