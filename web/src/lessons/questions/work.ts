/** Manages a teacher's own task while it is open: its run's start and end, the best run, and its answer keys. */
import { batch, computed, effect, signal, untracked } from '@preact/signals';
import type { AnswerKeys, Done } from '../../engine/protocol/exercise-protocol';
import { openText } from '../../state/run/open-text';
import { lendClicker, showGuide } from '../../panels/presenter/guide';
import { presenting } from '../../state/places/presenting';
import { endAtQuestions } from '../../state/run/limits';
import { actions, ask, frame, notifyAboutMoment, pause, play, playing, runsSeen } from '../../state/run/run';
import { markStart } from '../../state/inquiries/timeline';
import { readOnly } from '../../state/read-only';
import { earlierAnswers } from '../answers/edited';
import { draftIn } from '../answers/exercise-draft';
import { judgeAnswer, scored } from '../answers/score';
import {
  questionIdsOf,
  questionNumber,
  replacedQuestions,
  storeRunIfBetter,
  withLatestGiven,
} from '../answers/questions';
import { answerOf, outdatedAnswerOf, storeIfBetter, type Answer } from '../answers/store';
import type { Answerable } from '../answers/task';
import { exercise, notifyAboutExercise, type CurrentExercise } from '../state/current';
import { taskOf } from '../exercise/owner';
import { hasQuestions, scenarioOf, startOf } from '../exercise/scenario';
import { isOnStage } from '../exercise/stage';
import { goalProgress } from '../exercise/verdict';
import { examine, inquire } from '../exercise/examiner';
import { timed } from '../exercise/watch-progress';

const state = {
  /** The keys of a practice task, once the student has asked for them. */
  shownKeys: signal<AnswerKeys | null>(null),
  /** In Present: the position of the one question or goal that the room sees. */
  presentedItem: signal(0),
};

export const { shownKeys, presentedItem } = readOnly(state);

export const itemCount = ({ questions, goal }: CurrentExercise): number =>
  (questions?.list.length ?? 0) + (goal.length > 0 ? 1 : 0);

export const practiceKeys = (at: CurrentExercise): Promise<AnswerKeys | null> =>
  examine({ ask: 'unseal', exercise: at.of.exercise, salts: [] });

export async function showAnswer(at: CurrentExercise): Promise<void> {
  const item = presentedItem.peek();
  const keys = await practiceKeys(at);
  if (exercise.peek() === at && presentedItem.peek() === item) state.shownKeys.value = keys;
}

export function hideAnswer(): void {
  state.shownKeys.value = null;
}

/** Presents another question, without its answer. */
export function presentItem(at: CurrentExercise, nth: number): void {
  if (nth < 0 || nth >= itemCount(at)) return;

  batch(() => {
    hideAnswer();
    state.presentedItem.value = nth;
  });
}

/** Plays the solution as a scripted run of its own, so that it neither replaces the student's run nor counts as theirs. */
export async function playSolution(
  at: CurrentExercise,
  solution: NonNullable<AnswerKeys['solution']>,
): Promise<void> {
  const scenario = scenarioOf(at);
  const script = [...(scenario.actions ?? []), ...solution.actions];
  const text = JSON.stringify({
    ...scenario,
    title: 'A solution',
    actions: script,
    end_ms: solution.until_ms,
  });

  if ((await openText(text, null, { to: startOf(at) })) === null) play();
}

/** Null if the grader refuses the work. The student has asked for nothing, so that is not shown. */
async function answerFor(task: Answerable, work: Done): Promise<Answer | null> {
  const file = await inquire({ ask: 'submission', ...task, ...work });
  if (file === null || 'refused' in file) return null;

  return scored(task, file.answer, await judgeAnswer(task, file.answer));
}

/** After the teacher has changed the questions, keeps the answers that still fit, and the run if it is still allowed. */
export async function carryOver(task: Answerable): Promise<void> {
  const outdated = outdatedAnswerOf(task);
  const earlier = answerOf(task) === null ? draftIn(outdated?.text) : null;
  if (earlier === null) return;

  const { answers: given = [], actions = [], until_ms = 0 } = earlier;
  const replaced = replacedQuestions(task, outdated?.text);
  const answers = given.filter(({ question }) => !replaced.includes(question));
  const kept =
    (await answerFor(task, { answers, actions, until_ms })) ?? (await answerFor(task, { answers }));
  if (kept && answerOf(task) === null) {
    storeIfBetter(task, withLatestGiven({ ...kept, at: outdated?.at }, earlierAnswers(task)));
    notifyAboutExercise(`Your teacher has changed this task. ${adviceAfterEdit(task, replaced)}`);
  }
}

function adviceAfterEdit(task: Answerable, replaced: readonly string[]): string {
  if (replaced.length === 0) return 'Check that your earlier answers still fit.';

  const numbers = replaced.map((id) => questionNumber(task, questionIdsOf(task).indexOf(id)));
  return `Answer ${numbers.length === 1 ? 'question' : 'questions'} ${numbers.join(', ')} again. Until then, your submission keeps what you answered before.`;
}

/** Returns a function that stops it. */
export function watchQuestions(at: CurrentExercise): () => void {
  const isShown = () => exercise.value === at && isOnStage.value;
  const ends: (() => void)[] = [
    effect(() =>
      isShown() && at.startMs && at.goal.length > 0 ? markStart(startOf(at), 'You start here') : undefined,
    ),
  ];

  if (at.questions) ends.push(effect(() => (presenting.value ? untracked(() => present(at)) : undefined)));
  if (hasQuestions(at) && at.goal.length > 0 && !at.back) ends.push(keepBestRun(at));
  if (at.questions && at.goal.length === 0) {
    ends.push(effect(() => (isShown() && !shownKeys.value ? holdAtStart(at, runsSeen.value) : undefined)));
  }

  return () => {
    for (const end of ends) end();
    hideAnswer();
  };
}

/** Shows the room one question at a time. A clicker goes from each question to its answer, and on to the next. */
function present(at: CurrentExercise): () => void {
  showGuide();
  presentItem(at, 0);

  const giveClickerBack = lendClicker(async (direction) => {
    const isShown = shownKeys.peek() !== null;
    if (direction > 0 && !isShown && at.questions?.isPractice) await showAnswer(at);
    else if (direction < 0 && isShown) hideAnswer();
    else presentItem(at, presentedItem.peek() + direction);
  });

  return () => {
    giveClickerBack();
    // The card shows all questions again, and the room must not see all their answers.
    hideAnswer();
  };
}

/** Answers are submitted without a button, so a run that meets only a part of the goal has to be as well. */
function keepBestRun(at: CurrentExercise): () => void {
  return computed(() => goalProgress.value?.met.join()).subscribe(() => {
    const now = frame.peek()?.now ?? 0;
    const done = timed(actions.peek(), now);
    if (exercise.peek() !== at || done.length === 0 || !goalProgress.peek()?.met.includes(true)) return;

    const task = taskOf(at);
    void answerFor(task, { actions: done, until_ms: now / 1000 }).then(
      (run) => run && storeRunIfBetter(task, run),
    );
  });
}

/** What happens next may be the answer. This holds only the run on the stage, and no other with its seed. */
function holdAtStart(at: CurrentExercise, run: number): () => void {
  const last = startOf(at);
  untracked(() => void ask({ type: 'hold', hold: { seed: at.seed, last }, isForOpenRun: true }));
  const letRunGoOn = endAtQuestions();

  let before = frame.peek();
  const stopWatching = frame.subscribe((shown) => {
    const isStuck = shown !== before && shown?.now === last && before?.now === last;
    before = shown;
    if (!isStuck || !playing.peek()) return;

    pause();
    if (!at.noRun) notifyAboutMoment('The run ends here. Go back on the timeline to see what led to this.');
  });

  return () => {
    stopWatching();
    letRunGoOn();
    if (runsSeen.peek() === run) void ask({ type: 'hold', hold: null, isForOpenRun: true });
  };
}
