/**
 * Copies a task's answer from where earlier releases stored it into today's record:
 *
 * 1. Release 1.0 stored it under the legacy key.
 * 2. Release 1.1 stored it in the original record, which all assignments shared.
 * 3. Today, each student has a record in each assignment.
 *
 * The old keys stay, and a tab with an old release may still write to them. So a record's field `migrated` remembers
 * what was last copied. Below, `ours` is the answer in the record that gets the copy.
 */
import { objectIn, readWork, writeWork } from '../../state/browser/saved-work';
import { adoptEarlierAnswers } from './edited';
import { ORIGINAL_OWNER } from './owner';
import { puzzleAnswersIn, withPuzzleAnswers } from './puzzles';
import { isSameJson } from './same-json';
import { judgeAnswer, scored } from './score';
import { answerIn, answerOf, originalOf, recordOf, updateRecord, type Answer } from './store';
import { draftKey, legacyKey, type Answerable } from './task';

/** Await this before comparing with a task's answer. An effect that calls it runs again when an old tab writes. */
export async function migrate(task: Answerable): Promise<void> {
  await migrateReleases(task);
  await adoptEarlierAnswers(task);
}

async function migrateReleases(task: Answerable): Promise<void> {
  if (task.owner === ORIGINAL_OWNER) return migrateLegacyKey(task);

  const original = originalOf(task);
  if (original === null) return;

  // This read subscribes the calling effect. It must come here, because an effect tracks no reads after an `await`.
  answerOf(original);
  await migrateLegacyKey(original);
  migrateOriginalRecord(task, original);
  if (task.kind === 'predict') moveDraft(task, original);
}

/** Moves a prediction's draft. With a copy, a student could watch the run in one record, and answer in the other. */
function moveDraft(task: Answerable, original: Answerable): void {
  const draft = readWork(draftKey(original));
  if (draft === null || readWork(draftKey(task)) !== null) return;
  if (writeWork(draftKey(task), draft)) writeWork(draftKey(original), null);
}

/** From release 1.0 to 1.1. */
async function migrateLegacyKey(task: Answerable): Promise<void> {
  const stored = readWork(legacyKey(task));
  const fields = objectIn(stored);
  let legacy = answerIn(fields);
  if (legacy === null || recordOf(task).migrated === stored) return;

  // That release stored no score where part of the verdict is hidden.
  if (task.kind !== 'puzzles' && typeof fields['score'] !== 'number') {
    const judged = await judgeAnswer(task, legacy.text);
    if (judged === null) return;

    // Start over if an old tab has changed the answer during the grading.
    if (readWork(legacyKey(task)) !== stored) return migrateLegacyKey(task);
    legacy = { ...legacy, score: scored(task, legacy.text, judged)?.score ?? legacy.score };
  }

  const { answer: ours, migrated } = recordOf(task);
  if (migrated === stored) return;

  let answer = legacy;
  if (ours && task.kind === 'puzzles') answer = mergedPuzzles(ours, legacy, migrated);
  else if (ours && legacy.score < ours.score) answer = ours;
  updateRecord(task, { answer, migrated: stored });
}

/** From release 1.1 to the record of one assignment. */
function migrateOriginalRecord(task: Answerable, original: Answerable): void {
  const theirs = answerOf(original);
  const stored = JSON.stringify(theirs);
  const { answer: ours, migrated } = recordOf(task);
  if (theirs === null) return;
  if (migrated === stored) {
    // This stores the copy, so that it no longer depends on the original.
    updateRecord(task, {});
    return;
  }

  let answer = theirs;
  if (ours && task.kind === 'puzzles') {
    answer = mergedPuzzles(ours, theirs, migrated);
  } else if (ours) {
    // The higher score wins. With equal scores, ours stays only if the student has changed it since the last copy.
    const isUntouched = ours.text === objectIn(migrated)['text'];
    const staysOurs = isUntouched ? ours.score > theirs.score : ours.score >= theirs.score;
    if (staysOurs) answer = ours;
  }
  updateRecord(task, { answer, migrated: stored });
}

/** The old tab does not see this release's answers, so take only the puzzles that it has changed. */
function mergedPuzzles(ours: Answer, theirs: Answer, migrated: string | null): Answer {
  const base = puzzleAnswersIn(answerIn(objectIn(migrated))?.text);
  const own = puzzleAnswersIn(ours.text);
  const answers = puzzleAnswersIn(theirs.text).map((answer, nth) => {
    const isChanged = answer !== null && !isSameJson(answer, base[nth]);
    return isChanged ? answer : (own[nth] ?? null);
  });
  return { ...ours, ...withPuzzleAnswers(theirs.text, answers) };
}
