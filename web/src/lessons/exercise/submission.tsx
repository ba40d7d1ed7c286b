/** The end of an exercise's card: the name, the buttons, the submitted answer and the verdict. */
import { capitalized } from '../../engine/words/grammar';
import type { Judgement } from '../../engine/protocol/exercise-protocol';
import { focusRequestField } from '../../panels/layout/request-field';
import { room } from '../../state/browser/screen-size';
import { isStorageRefusing } from '../../state/browser/saved-work';
import { ms } from '../../ui/format';
import { EvictionNote } from '../../ui/eviction-note';
import { StorageWarning } from '../../ui/storage-warning';
import { storedDraft, submittedDraft, workIn } from '../answers/exercise-draft';
import { isFileOutdated, SAVE_AGAIN } from '../answers/saved-files';
import { statusOf } from '../answers/status';
import { answerOf } from '../answers/store';
import { SubmittedAnswer } from '../answers/submitted-answer';
import { answerKey } from '../answers/task';
import type { CurrentExercise } from '../state/current';
import { check } from './check';
import { actsOnRun, isPersonal, kindOf } from './kinds/all';
import { openSubmitted, leavesRun, setName } from './open';
import { awaitsName, canJudgeLocally, isInAssignment, taskOf } from './owner';
import { hasQuestions } from './scenario';
import { advice, judgement, meetsGoal } from './verdict';
import { addToSubmission, downloadSubmission, isUnlocked } from './submit-exercise';
import { NameField } from '../assignment/name-field';
import { useScrolledIntoView } from '../card/scrolled-into-view';

/** Someone who only practices needs neither a name nor a file, unless the browser cannot store their work. */
export const offersFile = (exercise: CurrentExercise, wantsFile: boolean): boolean =>
  isInAssignment(exercise) || awaitsName(exercise) || wantsFile || isStorageRefusing.value;

export function Submission({ exercise, showsFile }: { exercise: CurrentExercise; showsFile: boolean }) {
  const isAssigned = isInAssignment(exercise);
  const isOpen = isUnlocked(exercise);
  const task = taskOf(exercise);
  const isOutdated = isFileOutdated(isAssigned ? task.owner : answerKey(task));

  return (
    <div class="submission">
      {showsFile && !isPersonal(exercise) ? <ExerciseName /> : null}
      <div class="submission-buttons">
        {canBeChecked(exercise) ? (
          <button onClick={() => ifValid(() => check(exercise))}>
            {hasQuestions(exercise) ? 'Check the run' : 'Check'}
          </button>
        ) : null}
        {isAssigned && !hasQuestions(exercise) ? (
          <button
            class={statusOf(task).isDone ? '' : 'primary'}
            disabled={isOpen}
            onClick={() => ifValid(() => addToSubmission(exercise))}
          >
            Add to submission
          </button>
        ) : null}
        {showsFile && (
          <button
            class={isAssigned && !hasQuestions(exercise) ? 'quiet' : ''}
            disabled={isOpen}
            onClick={() => ifValid(() => downloadSubmission(exercise, isAssigned))}
          >
            Save submission
          </button>
        )}
      </div>
      {isOutdated && <p class="verdict advice">{SAVE_AGAIN}</p>}
      {showsFile && !isAssigned && <EvictionNote of="answers" />}
      {exercise.back ? null : <StoredAnswer exercise={exercise} />}
      {!kindOf(exercise).isCheckedByRun && <LastCheck exercise={exercise} />}
    </div>
  );
}

function StoredAnswer({ exercise }: { exercise: CurrentExercise }) {
  const task = taskOf(exercise);
  const draft = storedDraft(task);
  const differs =
    draft !== null &&
    !(hasQuestions(exercise) && draft.blank) &&
    workIn(draft) !== workIn(submittedDraft(task));
  const isAssigned = isInAssignment(exercise);

  const answer = answerOf(task);
  if (answer === null) return null;
  // In practice, it matters only as a way back to something worth keeping.
  if (!isAssigned && (!differs || answer.score === 0)) return null;
  return (
    <SubmittedAnswer
      {...{ task, differs, isAssigned }}
      label={statusOf(task).label}
      differsInRun={hasQuestions(exercise)}
      open={() => void openSubmitted(exercise)}
      losesDraft={() => !draft?.blank}
    />
  );
}

export function UnsavedExercise({ exercise }: { exercise: CurrentExercise }) {
  if (exercise.back) return null;
  return (
    <StorageWarning
      file="submission"
      save={() => void downloadSubmission(exercise, isInAssignment(exercise))}
    />
  );
}

/** An invalid field still holds its previous value, so focus the field instead of judging that value. */
function ifValid(then: () => Promise<void>): void {
  const field = document.querySelector<HTMLElement>('.settings-to-choose [aria-invalid="true"]');
  if (field === null) void then();
  else field.focus();
}

/** The field for the student's name. It comes first if the run depends on the name. */
export function ExerciseName({ explained }: { explained?: string }) {
  return (
    <NameField
      id="student-name"
      explained={explained}
      take={setName}
      leavesRun={leavesRun}
      correct={(name, id) => setName(name, true, id)}
    />
  );
}

/** A prediction is checked by the run itself, and a practice task has its own button for that. */
function canBeChecked(at: CurrentExercise): boolean {
  if (at.questions) return actsOnRun(at) && !at.questions.isPractice;
  return !kindOf(at).isCheckedByRun && canJudgeLocally(at);
}

function LastCheck({ exercise }: { exercise: CurrentExercise }) {
  if (advice.value) return <Advice of={advice.value} exercise={exercise} />;
  if (hasQuestions(exercise) && judgement.value && meetsGoal(judgement.value)) {
    return (
      <p class="verdict good" role="status">
        This run reaches the goal.
      </p>
    );
  }
  return judgement.value && <Verdict of={judgement.value} />;
}

function Advice({ of, exercise }: { of: { text: string; at: number }; exercise: CurrentExercise }) {
  const box = useScrolledIntoView(of);

  // The advice may send the student to the Client panel. Only a phone always has a tab for it.
  const allowsRequests = exercise.allowed?.some((action) => action.do === 'request') === true;
  const offersClient = allowsRequests && room.value !== 'phone';

  return (
    <div ref={box} class="verdict advice" role="status">
      <p>
        <b>Not solved yet</b> at {ms(of.at)} ms. {of.text}
      </p>
      {offersClient && <button onClick={() => focusRequestField({})}>Open Client</button>}
    </div>
  );
}

function Verdict({ of }: { of: Judgement }) {
  const box = useScrolledIntoView(of);
  const { verdict, reason, kind } = of;
  const solved = verdict === 'solved';
  const word = verdict === 'unsolved' ? 'not solved yet' : verdict.replaceAll('-', ' ');
  return (
    <div ref={box} class={`verdict ${solved ? 'good' : 'bad'}`} role="status">
      <p>
        <b>{capitalized(word)}</b>
        {kind === 'tune' ? ', on practice seeds' : ''}
        {reason ? `. ${capitalized(reason)}` : ''}
      </p>
    </div>
  );
}
