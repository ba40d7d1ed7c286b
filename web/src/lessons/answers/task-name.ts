/** Chooses the name from which a task is generated. After a small correction, a begun task keeps its earlier name. */
import { isSmallCorrection } from '../../grading/corrected-name';
import { objectIn } from '../../state/browser/saved-work';
import { nameOfStudent } from '../../state/learner/student';
import { earlierNamesOf } from './earlier-names';
import { earlierAnswers } from './edited';
import { studentOf } from './owner';
import { answerOf, nameIn, readDraft, recordOf, type Answer } from './store';
import { isSameTypedName, needsName, type Answerable } from './task';

const anyAnswerTo = (task: Answerable): Answer | undefined =>
  answerOf(task) ?? recordOf(task).outdated ?? earlierAnswers(task)[0];

function hasDraft(task: Answerable): boolean {
  const draft = readDraft(task);
  return draft !== null && objectIn(draft)['blank'] !== true;
}

/** The task as the student gets it, if her name is `task.studentName`. */
export function withTaskName(task: Answerable): Answerable {
  if (!needsName(task)) return task;

  const { studentName: name = '' } = task;
  const id = studentOf(task.owner);
  const earlier = [nameOfStudent(id), ...earlierNamesOf(id)].filter(
    (one) => !isSameTypedName(one, name) && isSmallCorrection(one, name),
  );
  if (earlier.length === 0) return task;

  const candidates = [task, ...earlier.map((studentName) => ({ ...task, studentName }))];
  for (const candidate of candidates) {
    const answer = anyAnswerTo(candidate);
    if (!answer) continue;

    // Earlier names are stored in lower case, and the answer has the name as it was typed.
    const isTyped = candidate !== task && isSameTypedName(nameIn(answer), candidate.studentName!);
    return isTyped ? { ...task, studentName: nameIn(answer) } : candidate;
  }
  return candidates.find(hasDraft) ?? task;
}
