/** Copies the answers of earlier releases into the store. Their keys stay, and an old tab may still write to them. */
import { objectIn, readWork } from '../../state/saved-work';
import { puzzleAnswersIn, withPuzzleAnswers } from './puzzles';
import { isSameJson } from './same-json';
import { judgeAnswer, scored } from './score';
import { answerIn, recordOf, updateRecord, type Answer, type TaskRecord } from './store';
import { legacyKey, type Answerable } from './task';

/** Await this before comparing with a task's answer. In an effect, it also follows a tab of an earlier release. */
export async function migrate(task: Answerable): Promise<void> {
  const stored = readWork(legacyKey(task));
  const fields = objectIn(stored);
  let legacy = answerIn(fields);
  if (legacy === null || recordOf(task).migrated === stored) return;

  // Those releases stored no score where part of the verdict is hidden.
  if (task.kind !== 'puzzles' && typeof fields['score'] !== 'number') {
    const judged = await judgeAnswer(task, legacy.text);
    if (judged === null) return;
    if (readWork(legacyKey(task)) !== stored) return migrate(task);
    legacy = scored(task, legacy.text, judged) ?? legacy;
  }

  const record = recordOf(task);
  if (record.migrated === stored) return;
  updateRecord(task, { answer: merged(task, record, legacy), migrated: stored });
}

function merged(task: Answerable, { answer, migrated }: TaskRecord, legacy: Answer): Answer {
  if (answer === null) return legacy;
  if (task.kind !== 'puzzles') return legacy.score < answer.score ? answer : legacy;

  // The old tab does not see this release's answers, so take only the puzzles that it has changed.
  const base = puzzleAnswersIn(answerIn(objectIn(migrated))?.text);
  const ours = puzzleAnswersIn(answer.text);
  const answers = puzzleAnswersIn(legacy.text).map((theirs, nth) => {
    const isChanged = theirs !== null && !isSameJson(theirs, base[nth]);
    return isChanged ? theirs : (ours[nth] ?? null);
  });
  return withPuzzleAnswers(legacy.text, answers);
}
