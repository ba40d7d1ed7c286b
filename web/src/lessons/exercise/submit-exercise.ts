/** Adds the student's attempt at the open exercise to her submission, and downloads the submission's file. */
import { currentAssignment } from '../../panels/tasks/assignment';
import { digest } from '../../share/digest';
import { download, fileName } from '../../ui/download';
import { dismissBad } from '../../state/browser/notices';
import { importOrNotify } from '../../state/browser/parts';
import { markDownloaded, objectIn } from '../../state/browser/saved-work';
import { showPlace } from '../../ui/dialogs';
import { storedDraft, workIn } from '../answers/exercise-draft';
import { profileIdOf } from '../answers/profile-id';
import { chooseAnswer, namesOtherRule } from '../answers/replace';
import { noteSavedFile, savedContentOf, savedMessage, watchSavedFile } from '../answers/saved-files';
import { scored } from '../answers/score';
import { answerOf, isWorse, restorePrevious, type Answer } from '../answers/store';
import { answerKey, draftKey } from '../answers/task';
import { UPLOAD_RULE } from '../answers/upload-rule';
import {
  exercise as openExercise,
  studentName,
  notifyAboutExercise,
  type CurrentExercise,
} from '../state/current';
import { submissionOf, judge } from './check';
import { hasBegun } from './draft';
import { actsOnRun, kindOf } from './kinds/all';
import { canJudgeLocally, taskOf } from './owner';
import { hasQuestions } from './scenario';
import { isOnStage } from './stage';
import { isMet } from './verdict';
import { namedRule, revealed } from './student-work';
import { pendingName } from '../answers/people';
import '../assignment/watch-submission';
import { withStudentName } from '../answers/student-name';

/** Predictions can change until the run has continued, so they must not be judged before. */
export const isUnlocked = (at: CurrentExercise): boolean =>
  kindOf(at).isCheckedByRun === true && !revealed.value;

const SHOW_TASKS = { text: 'Show all tasks', press: () => showPlace('lessons') };

/** Judges the attempt on the stage, which keeps it if it is the best so far. Null after an error. */
async function judgeAttempt(exercise: CurrentExercise): Promise<Answer | null> {
  const text = await submissionOf(exercise);
  if (text === null) return null;

  const judged = await judge(exercise, text);
  const answer = scored(taskOf(exercise), text, judged);
  if (judged && !answer) notifyAboutExercise(`This answer cannot be graded: ${judged.reason}`, 'bad');
  return answer;
}

export async function addToSubmission(exercise: CurrentExercise): Promise<void> {
  if (pendingName.peek() !== null) {
    document.getElementById('student-name')?.focus();
    return;
  }

  const task = taskOf(exercise);
  const answer = await judgeAttempt(exercise);
  if (answer === null) return;

  const lowersScore = isWorse(task, answer);
  if (!(await chooseAnswer(task, answer))) return;

  dismissBad();
  const unmet = countUnmet(exercise, answer.text);
  const rest = unmet > 0 ? ` Goals not met yet: ${unmet} of ${exercise.goal.length}.` : '';
  const remedy = lowersScore ? { text: 'Undo', press: () => restorePrevious(task) } : SHOW_TASKS;
  notifyAboutExercise(`This answer is now in your submission.${rest}`, unmet > 0 ? 'info' : 'good', remedy);
}

/** Adds the attempt on the stage, unless the submission has a better one. False if that failed. */
async function storeAttempt(exercise: CurrentExercise): Promise<boolean> {
  const task = taskOf(exercise);
  if (hasQuestions(exercise) && answerOf(task) !== null) return true;
  if (actsOnRun(exercise) && !isOnStage.peek() && answerOf(task) !== null) return true;
  if (isUnlocked(exercise) || (!canJudgeLocally(exercise) && !hasBegun(exercise))) return true;

  const answer = await judgeAttempt(exercise);
  if (answer !== null && namesOtherRule(task, answer)) await chooseAnswer(task, answer);
  return answer !== null;
}

async function saveAssignment(exercise: CurrentExercise): Promise<void> {
  const assignment = currentAssignment.peek();
  if (assignment === null || !(await storeAttempt(exercise))) return;
  const saved = await importOrNotify(async () =>
    (await import('../assignment/submission')).saveSubmission(assignment),
  );
  if (saved === null) return;
  dismissBad();
  notifyAboutExercise(`${saved.text} ${UPLOAD_RULE}`, saved.isComplete ? 'good' : 'info', SHOW_TASKS);
}

/** Downloads the whole assignment's submission if `isAssigned`, or else a file for this exercise alone. */
export async function downloadSubmission(exercise: CurrentExercise, isAssigned: boolean): Promise<void> {
  // The change of name beside the field must be confirmed first.
  if (pendingName.peek() !== null) {
    document.getElementById('student-name')?.focus();
    return;
  }
  if (studentName.peek() === '') {
    notifyAboutExercise('Enter your name or ID to save a submission.', 'bad');
    document.getElementById('student-name')?.focus();
    return;
  }
  if (isAssigned) return saveAssignment(exercise);
  if (isUnlocked(exercise)) {
    notifyAboutExercise('Answer the questions and continue the run first.');
    return;
  }

  const stored = hasQuestions(exercise) ? answerOf(taskOf(exercise)) : null;
  const text = stored ? stored.text : await submissionOf(exercise);
  if (text === null) return;
  const name = `${exercise.id}-${fileName(studentName.peek(), 'submission')}.json`;
  const file = {
    ...objectIn(withStudentName(taskOf(exercise), text, studentName.peek())),
    profile: profileIdOf(),
  };
  download(name, 'application/json', `${JSON.stringify(file)}\n`);
  noteSavedFile(answerKey(taskOf(exercise)), { work: digest(workToSave(exercise)), file: digest(text) });

  dismissBad();
  const unmet = countUnmet(exercise, text);
  const rest = unmet > 0 ? ` Goals not met yet: ${unmet} of ${exercise.goal.length}.` : '';
  notifyAboutExercise(savedMessage(name) + rest, unmet > 0 ? 'info' : 'good');
  if (canJudgeLocally(exercise)) await judge(exercise, text);
  markDownloaded([answerKey(taskOf(exercise)), draftKey(taskOf(exercise))]);
}

/** Outside an assignment, the file has the attempt on the stage. With a teacher's questions, it has the stored answer. */
function workToSave(exercise: CurrentExercise): string {
  const task = taskOf(exercise);
  const stored = hasQuestions(exercise) ? answerOf(task) : null;
  return stored?.text ?? workIn(storedDraft(task));
}

function watchSubmission(exercise: CurrentExercise): void {
  const key = answerKey(taskOf(exercise));

  watchSavedFile(key, {
    isOutdated() {
      const isOpen = openExercise.value !== null && answerKey(taskOf(openExercise.value)) === key;
      const saved = isOpen ? savedContentOf(key) : null;
      if (saved === null) return false;
      if (studentName.value.trim() !== saved.name) return true;

      // Saving may store the file as the first answer. Work that was removed leaves nothing to save.
      const work = workToSave(exercise);
      return work !== '' && !Object.values(saved.digests).includes(digest(work));
    },
  });
}

openExercise.subscribe((exercise) => {
  if (exercise) watchSubmission(exercise);
});

/** Counts the goal parts that the student's page knows to be unmet. Most submissions list them in `claim`. */
export function countUnmet({ goal, kind }: CurrentExercise, submission: string): number {
  const { claim = [] } = JSON.parse(submission) as { claim?: boolean[] };
  // The last part is the missing rule. Only the teacher can judge it, but an empty answer is clearly unmet.
  const unnamed = kind === 'bug' && namedRule.peek() === '' ? goal.length - 1 : -1;
  return goal.filter((_, nth) => nth === unnamed || (claim[nth] ?? isMet(nth)) === false).length;
}
