/** A task as an exercise's file with its answer keys, and the way back. */
import type { AnswerKey, AnswerKeys } from '../../engine/protocol/exercise-protocol';
import { isSameJson } from '../../share/same-json';
import {
  endOf,
  goalOf,
  limitsOf,
  MAX,
  questionsOf,
  startOf,
  startsStep,
  titleOf,
  type Choice,
  type Goal,
  type Item,
  type TaskMoment,
  type Question,
  type Start,
  type Task,
} from './task';

export interface StoredQuestion {
  id: string;
  says: string;
  points: number;
  choices?: Choice['options'];
  several?: true;
  number?: true;
  unit?: string;
  written?: true;
  version?: string;
}

/** What the editor needs beyond the file and the keys. It is sealed with them. */
interface EditorNotes {
  hash: string;
  replicas: number;
  ticks: { means: string; at: TaskMoment }[];
  limits: Goal['limits'];
}

export function fileOf(task: Task) {
  const start = startOf(task);
  const goal = goalOf(task);
  const asks = questionsOf(task).map(storedQuestionOf);

  return {
    id: task.id,
    title: titleOf(task),
    section: '',
    kind: 'schedule',
    text: task.text,
    ...(start && { scenario: start.scenario, start_ms: start.atMs }),
    ...(start && goal && { ...goalFields(goal, start), goal_position: task.items.indexOf(goal) }),
    ...(asks.length > 0 && { asks }),
  };
}

function storedQuestionOf(question: Question): StoredQuestion {
  const { id, says, points, version } = question;
  const asked = { id, says, points, ...(version && { version }) };

  switch (question.kind) {
    case 'choice':
      return { ...asked, choices: question.options, ...(question.several && { several: true }) };
    case 'number':
      return { ...asked, number: true, ...(question.unit.trim() && { unit: question.unit.trim() }) };
    case 'written':
      return { ...asked, written: true };
  }
}

function goalFields(goal: Goal, start: Start) {
  const { allowed, actions, seconds } = limitsOf(goal, start);

  return {
    allowed: allowed.map((name) => ({ do: name })),
    budget: { actions, time_ms: Math.min(Math.ceil(start.atMs + seconds * 1000), MAX.timeMs) },
    goal: goal.lines.map(({ says, holds }, nth) => ({
      says,
      holds,
      ...(startsStep(goal, nth) && { then: true }),
    })),
    goal_points: goal.points,
  };
}

export function keysOfTask(task: Task): AnswerKeys {
  const goal = goalOf(task);
  const editor: EditorNotes = {
    hash: task.start?.hash ?? '',
    replicas: task.start?.replicas ?? 0,
    ticks: goal?.lines.map(({ means, at }) => ({ means, at })) ?? [],
    limits: goal?.limits ?? {},
  };

  return {
    asks: task.items.flatMap(keysOfItem),
    ...(goal && { solution: { actions: goal.solution, until_ms: endOf(goal) } }),
    editor,
  };
}

/** The goal has a key only for its reason. */
function keysOfItem(item: Item): AnswerKey[] {
  const reason = item.reason?.trim();
  if (item.kind === 'goal') return reason ? [{ id: item.id, reason }] : [];

  return [{ ...keyOf(item), ...(reason && { reason }) }];
}

function keyOf(question: Question): AnswerKey {
  const { id } = question;

  switch (question.kind) {
    case 'choice':
      return { id, choices: question.right };
    case 'number':
      return question.value === null ? { id } : { id, value: question.value, tolerance: question.tolerance };
    case 'written':
      return { id, notes: question.notes };
  }
}

/** Reads a valid exercise. Null if it was written or changed by hand, so that the editor would lose a part of it. */
export function taskIn(text: string, keys: AnswerKeys): Task | null {
  const notes = keys.editor as EditorNotes | undefined;
  if (!Array.isArray(notes?.ticks)) return null;

  const { sealed: _sealed, ...file } = JSON.parse(text) as ReturnType<typeof fileOf> & { sealed?: string };
  const { hash, replicas, ticks, limits } = notes;
  if (typeof file.text !== 'string' || (file.goal?.length ?? 0) !== ticks.length) return null;

  const items: Item[] = (file.asks ?? []).map((stored) =>
    questionOf(
      stored,
      keys.asks.find(({ id }) => id === stored.id),
    ),
  );
  if (file.goal) {
    items.splice(file.goal_position ?? items.length, 0, {
      kind: 'goal',
      id: 'goal',
      points: file.goal_points ?? 1,
      lines: file.goal.map(({ says, holds }, nth) => ({ says, holds, ...ticks[nth]! })),
      solution: keys.solution?.actions ?? [],
      limits,
    });
  }

  for (const item of items) {
    const reason = keys.asks.find(({ id }) => id === item.id)?.reason;
    if (reason) item.reason = reason;
  }

  const start = file.scenario ? { scenario: file.scenario, atMs: file.start_ms ?? 0, hash, replicas } : null;
  const task = { id: file.id, title: file.title, text: file.text, start, noRun: start === null, items };
  return isSameJson(fileOf(task), file) ? task : null;
}

function questionOf(stored: StoredQuestion, key: AnswerKey | undefined): Question {
  const asked = {
    id: stored.id,
    says: stored.says,
    points: stored.points,
    ...(stored.version && { version: stored.version }),
  };

  if (stored.choices) {
    return {
      ...asked,
      kind: 'choice',
      options: stored.choices,
      several: stored.several === true,
      right: key?.choices ?? [],
    };
  }
  if (stored.number) {
    return {
      ...asked,
      kind: 'number',
      value: key?.value ?? null,
      tolerance: key?.tolerance ?? 0,
      unit: stored.unit ?? '',
    };
  }
  return { ...asked, kind: 'written', notes: key?.notes ?? '' };
}
