/** Follows the student's work on the current exercise, and notices when it meets the goal. */
import { computed, effect, type ReadonlySignal } from '@preact/signals';
import type { AttemptProgress } from '../../engine/protocol/exercise-protocol';
import { changes, frame, runsSeen } from '../../state/run/run';
import { playOutViolation } from './after-violation';
import { submittedDraft, workIn } from '../answers/exercise-draft';
import { HUNT_SCORES } from '../answers/score';
import { answerOf } from '../answers/store';
import { storeIfSolved } from '../answers/unchecked';
import { exercise, notifyAboutExercise, type CurrentExercise } from '../state/current';
import { examine } from './examiner';
import { isSolved } from '../state/progress';
import { watchProgress } from './watch-progress';
import { submissionOf, judge } from './check';
import { currentDraft, hasBegun } from './draft';
import { actsOnRun, kindOf } from './kinds/all';
import { attempted } from './kinds/schedule';
import { remainingOf } from './kinds/shrink';
import { awaitsName, canJudgeLocally, isInAssignment, nameFirst, taskOf } from './owner';
import { hasQuestions } from './scenario';
import { isOnStage, openStage, stage } from './stage';
import {
  advice,
  clearVerdict,
  expectVerdict,
  goalProgress,
  meetsGoal,
  showProgress,
  showSolved,
} from './verdict';
import { namedRule, remainingActions } from './student-work';

/** Keeps `goalProgress` up to date. Returns a function that stops it. */
export function watchExercise(at: CurrentExercise): () => void {
  const { edited } = kindOf(at);
  const stops: (() => void)[] = [];
  if (actsOnRun(at)) stops.push(watchRun(at));
  if (at.kind === 'shrink') stops.push(watchShrunkRun(at));
  if (edited) stops.push(judgeEachEdit(at, edited));
  if (actsOnRun(at)) stops.push(clearVerdictOnEdit());
  if (at.kind === 'bug') stops.push(holdUntilNamed(at), watchNamedRule(at));
  return () => {
    for (const stop of stops) stop();
  };
}

const watchRun = (at: CurrentExercise) =>
  watchProgress({
    of: () => at.of,
    // The next exercise can take the stage before this one's card stops watching.
    stage: computed(() => (exercise.value === at ? stage.value : '')),
    done: (own) => own,
    onProgress: (progress) => setProgress(at, progress),
  });

/** Holds the run at its start until the student has typed a name. */
const holdUntilNamed = (at: CurrentExercise) =>
  frame.subscribe((shown) => {
    if (!shown?.now || !isOnStage.peek() || !awaitsName(at)) return;
    notifyAboutExercise(nameFirst(at));
    void openStage();
  });

/** An answer may arrive after the student has switched to another exercise. */
function setProgress(at: CurrentExercise, progress: AttemptProgress | null): void {
  if (exercise.peek() !== at) return;

  // The run keeps playing after a Check. If that changes which parts of the goal are met, the Check's advice is stale.
  const before = goalProgress.peek();
  const hasMovedOn = advice.peek() !== null && advice.peek()?.at !== frame.peek()?.now;
  if (hasMovedOn && before?.met.join() !== progress?.met.join()) clearVerdict();

  showProgress(progress);
  if (progress?.met.includes(false)) playOnToGoal(at);
  void noticeGoal(at);
}

/** The last run that was played past its violation. If the student goes back there, it must not jump ahead again. */
let playedOn = '';

/** The run pauses at a violation, which may be just before the goal: a stale answer still has to reach its client. */
function playOnToGoal(at: CurrentExercise): void {
  const shown = frame.peek();
  const isAtViolation = shown !== null && shown.violation?.at === shown.now;
  const run = `${runsSeen.peek()} ${changes.peek()}`;
  if (!isAtViolation || !actsOnRun(at) || playedOn === run) return;

  playedOn = run;
  void playOutViolation(at.of, { endMs: at.budget?.timeMs, onlyToSolve: true });
}

const watchNamedRule = (at: CurrentExercise) => namedRule.subscribe(() => void noticeGoal(at));

/** In an assignment, the student decides when a rule is their answer. A hidden rule is never judged here. */
const judgesRuleAtOnce = (at: CurrentExercise): boolean => canJudgeLocally(at) && !isInAssignment(at);

async function noticeGoal(at: CurrentExercise): Promise<void> {
  const progress = goalProgress.peek();
  const isReached = progress?.complete && !progress.refused && progress.met.every(Boolean);
  if (!isReached || !actsOnRun(at) || exercise.peek() !== at || autoChecking === at) return;

  const rule = namedRule.peek();
  const isWholeAnswer = at.kind === 'schedule' || (rule !== '' && judgesRuleAtOnce(at));
  await (isWholeAnswer ? markSolved(at) : storeRunOfBug(at));

  // The student may have chosen another rule in the meantime.
  if (namedRule.peek() !== rule) await noticeGoal(at);
}

/** The exercise that is being judged without a press of "Check". */
let autoChecking: CurrentExercise | null = null;

/** The exercise that was last announced as solved. */
let announced: CurrentExercise | null = null;

/** Marks the exercise as solved as soon as the whole goal is met. */
async function markSolved(at: CurrentExercise): Promise<void> {
  const task = taskOf(at);
  const isKnown = announced === at || workIn(currentDraft(at)) === workIn(submittedDraft(task));
  if (isKnown && answerOf(task)?.score === 1 && (isSolved(task) || hasQuestions(at))) return;

  autoChecking = at;
  const rule = namedRule.peek();
  const text = await submissionOf(at);
  const judged = text === null ? null : await judge(at, text);
  autoChecking = null;

  // The run may have moved on in the meantime.
  if (!judged || !meetsGoal(judged) || exercise.peek() !== at) return;

  // Only a verdict says that the rule is right.
  if (at.kind === 'bug' && namedRule.peek() === rule) showSolved(judged);
  announceSolved(at);
}

function announceSolved(at: CurrentExercise): void {
  announced = at;
  notifyAboutExercise(hasQuestions(at) ? 'You reached the goal.' : `You solved “${at.title}”.`, 'good');
}

/** Keeps a run that shows the bug, so that starting over cannot lose it. The rule may still be a guess. */
async function storeRunOfBug(at: CurrentExercise): Promise<void> {
  if ((answerOf(taskOf(at))?.score ?? 0) >= HUNT_SCORES.showsBug) return;

  autoChecking = at;
  const text = await examine({ ask: 'submission', ...at.of, ...attempted() });
  if (text !== null) await judge(at, text);
  autoChecking = null;
}

/** Evaluates a shrunk run to its end at once, without waiting for the stage to play it. */
const watchShrunkRun = (at: CurrentExercise) =>
  effect(() => {
    const mine = remainingActions.value;
    const asked = {
      ask: 'progress',
      ...at.of,
      actions: remainingOf(at),
      now_ms: at.budget?.timeMs ?? 0,
    } as const;
    void examine(asked).then((progress) => {
      if (remainingActions.peek() === mine) setProgress(at, progress);
    });
  });

/** Judges every edit, so that neither the next one nor starting over can lose a solution. */
function judgeEachEdit(at: CurrentExercise, work: ReadonlySignal<unknown>): () => void {
  return work.subscribe(() => {
    clearVerdict();
    if (exercise.peek() !== at || at.back || !hasBegun(at)) return;

    // In an assignment, the teacher's secret seeds may fail it, so the page says "Solved" only after Check.
    const isWanted = expectVerdict();
    const showsVerdict = () => exercise.peek() === at && isWanted() && !isInAssignment(at);

    void storeIfSolved(taskOf(at), kindOf(at).workOf(at), showsVerdict).then((judged) => {
      if (judged === null || !showsVerdict()) return;

      showSolved(judged);
      if (announced !== at) announceSolved(at);
    });
  });
}

const clearVerdictOnEdit = () => computed(() => [namedRule.value, changes.value]).subscribe(clearVerdict);
