/**
 * A new key alone corrects a mistake, and new words alone correct a typo. If both change, students may have answered
 * another question. Only the teacher knows, and her answer decides whether the question gets a new version.
 */
import type { AnswerKeys } from '../../engine/exercise-protocol';
import { isSameJson } from '../../lessons/answers/same-json';
import { digest } from '../../share/digest';
import type { Task } from './task';
import { fileOf, keysOfTask, type Ask } from './task-file';

type TaskFile = ReturnType<typeof fileOf>;

/** The task as students have it. Its keys are null if this browser cannot open them. */
export interface SharedTask {
  text: string;
  keys: AnswerKeys | null;
}

/** Whether the earlier answers still count, by the question's ID. */
export type Decisions = ReadonlyMap<string, boolean>;

/** Gives each question its version. `undecided` has the IDs of those that the teacher must be asked about first. */
export function withVersions(
  task: Task,
  shared: SharedTask,
  decisions: Decisions,
): { task: Task; undecided: string[] } {
  const earlierFile = JSON.parse(shared.text) as TaskFile;
  const file = fileOf(task);
  const keys = keysOfTask(task);
  const undecided: string[] = [];

  function versionOf(ask: Ask): string | undefined {
    const earlier = earlierFile.asks?.find(({ id }) => id === ask.id);
    if (!earlier) return ask.version;

    const words = wordsOf(file, ask, earlier);
    const hasSameWords = isSameJson(words, wordsOf(earlierFile, earlier, ask));
    const hasSameKey = shared.keys !== null && isSameJson(keyOf(keys, ask), keyOf(shared.keys, ask));
    if (hasSameWords || hasSameKey) return earlier.version;

    // The grader sees other options or another run by itself, so the earlier answers wait whatever she would say.
    const hasSameForm = isSameJson(formOf(file, ask), formOf(earlierFile, earlier));
    const stillCount = hasSameForm && decisions.get(ask.id);
    if (stillCount === undefined) undecided.push(ask.id);

    // Students can read the version, so it must not depend on the key.
    return stillCount ? earlier.version : digest(JSON.stringify([earlier.version, words]));
  }

  const versions = new Map(file.asks?.map((ask) => [ask.id, versionOf(ask)]));
  const items = task.items.map((item) =>
    item.kind === 'goal' ? item : { ...item, version: versions.get(item.id) },
  );
  return { task: { ...task, items }, undecided };
}

/** What a student reads. The task's text holds its logs. Only the options that `other` has too are compared. */
function wordsOf({ text, scenario, start_ms }: TaskFile, { says, choices = [] }: Ask, other: Ask) {
  const common = choices.filter(({ id }) => other.choices?.some((option) => option.id === id));
  const options = common.map((option) => `${option.id} ${option.says.trim()}`).sort();
  return { text, scenario, start_ms, says: says.trim(), options };
}

function formOf({ scenario, start_ms }: TaskFile, { choices = [], several, unit }: Ask) {
  return { scenario, start_ms, options: choices.map(({ id }) => id).sort(), several, unit };
}

function keyOf({ asks }: AnswerKeys, { id }: Ask) {
  const key = asks.find((one) => one.id === id);
  return [key?.choices?.toSorted(), key?.value, key?.tolerance ?? 0, key?.notes ?? ''];
}
