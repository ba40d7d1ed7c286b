/** What the submission holds for a task, in words. The list, the task's card and the saved file's summary all use it. */
import { whatIfResponseIn } from '../../share/single-question';
import { objectIn } from '../../state/browser/saved-work';
import { storedDraft } from './exercise-draft';
import { puzzleAnswersIn } from './puzzles';
import { HUNT_SCORES } from './score';
import { givenIn, overlongOf, questionIdsOf } from './questions';
import { answerOf, outdatedAnswerOf, type Answer } from './store';
import { hidesRule, type Answerable } from './task';

export interface Status {
  /** Empty if the student has not started. */
  label: string;
  /** Whether the submission has an answer that is complete, as far as a student may know. */
  isDone: boolean;
}

const done = (label: string): Status => ({ label, isDone: true });
const unfinished = (label: string): Status => ({ label, isDone: false });

export function statusOf(task: Answerable): Status {
  if (Object.keys(overlongOf(task)).length > 0) return unfinished('An answer is too long');

  const answer = answerOf(task);
  if (answer === null) {
    if (outdatedAnswerOf(task)) return unfinished('Changed: answer again');

    const hasWorked = storedDraft(task)?.blank === false;
    return unfinished(hasWorked ? 'Not in submission' : '');
  }

  if (task.kind === 'puzzles') return statusOfPuzzles(answer);
  if (task.kind === 'what-if') return statusOfWhatIf(answer);
  if (hidesRule(task)) return statusOfHunt(answer);
  if (questionIdsOf(task).length > 0) return statusOfQuestions(task, answer);

  if (answer.score < 1) return unfinished(answer.score > 0 ? 'Partly solved' : 'Not solved');
  return done(task.kind === 'tune' ? 'Solved on practice seeds' : 'Solved');
}

function statusOfPuzzles({ text }: Answer): Status {
  const answers = puzzleAnswersIn(text);
  const answered = answers.filter((answer) => answer !== null).length;
  return { label: `${answered} of ${answers.length} answered`, isDone: answered === answers.length };
}

function statusOfQuestions(task: Answerable, { text, score }: Answer): Status {
  const given = givenIn(text);
  const ids = questionIdsOf(task);
  const answered = ids.filter((id) => given[id]?.trim()).length;
  if (answered < ids.length) return unfinished(`${answered} of ${ids.length} answered`);

  const lacksRun = 'goal' in objectIn(task.exercise) && score < 1;
  return lacksRun ? unfinished('Answered, but goal not reached') : done('Answered');
}

function statusOfWhatIf({ text, score }: Answer): Status {
  if (score === 1) return done('Solved');

  const { verdict } = whatIfResponseIn(text);
  if (verdict === undefined) return unfinished('Needs a verdict');
  return verdict === 'unsafe' ? unfinished('Needs a run') : done('Answered');
}

function statusOfHunt({ score }: Answer): Status {
  if (score === HUNT_SCORES.namesRule) return done('Answered');
  return unfinished(score === HUNT_SCORES.showsBug ? 'Needs the rule' : 'Needs a run');
}
