/** The body of a task that a teacher wrote on the stage: her questions, with the goal in its place among them. */
import { batch, useComputed, useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useEffect } from 'preact/hooks';
import { addStyles } from '../../add-styles';
import type { AnswerKeys, TeacherQuestion, GradedItem } from '../../engine/protocol/exercise-protocol';
import { room } from '../../state/browser/screen-size';
import { presenting } from '../../state/places/presenting';
import { importOrNotify } from '../../state/browser/parts';
import { goTo } from '../../state/run/moment';
import { slowFrame } from '../../state/run/paced-frame';
import { poll } from '../../state/run/poll';
import { play } from '../../state/run/run';
import { ms, plural } from '../../ui/format';
import { answerQuestion } from '../answers/edited';
import { judgeAnswer } from '../answers/score';
import { givenIn, overlongOf, withGiven, type TypedAnswers } from '../answers/questions';
import { answerOf } from '../answers/store';
import type { CurrentExercise } from '../state/current';
import { check } from '../exercise/check';
import { taskOf } from '../exercise/owner';
import { hasQuestions, startOf } from '../exercise/scenario';
import { isOnStage } from '../exercise/stage';
import { goalProgress } from '../exercise/verdict';
import { describeSolution } from '../../engine/words/describe-action';
import { examine } from '../exercise/examiner';
import { answers, typeAnswer } from '../exercise/student-work';
import noRunCss from './no-run.css?inline';
import { Reason, QuestionField } from './question';
import css from './questions.css?inline';
import {
  carryOver,
  hideAnswer,
  itemCount,
  playSolution,
  practiceKeys,
  presentedItem,
  presentItem,
  showAnswer,
  shownKeys,
} from './work';

addStyles(css);
addStyles(noRunCss);

const MAX_NUMBER_LENGTH = 100;

/** An author's preview stores nothing. */
const givenTo = (at: CurrentExercise): TypedAnswers =>
  at.back ? answers.value : givenIn(answerOf(taskOf(at))?.text);

/** The file that the first answer goes into. Null until the student may begin. */
function useBlankFile(at: CurrentExercise): string | null {
  const file = useSignal<string | null>(null);

  useEffect(() => {
    async function load(): Promise<void> {
      if (!at.back) await carryOver(taskOf(at));
      file.value = await examine({ ask: 'submission', ...at.of, answers: [] });
    }
    if (hasQuestions(at)) void load();
  }, [at]);

  return file.value;
}

/** How the grader reads each answer. Without the keys, that only tells whether a number is readable. */
function useGraded(
  at: CurrentExercise,
  blankFile: string | null,
): (question: TeacherQuestion) => GradedItem | undefined {
  const graded = useSignal<{ file: string; items: GradedItem[] } | null>(null);

  // The grader only needs to know whether there is a text, so typing one does not keep it busy.
  const shortened = ({ id, kind }: TeacherQuestion): string => {
    const text = givenTo(at)[id] ?? '';
    return kind === 'written' ? text.trim() && 'written' : text;
  };

  useEffect(() => {
    if (blankFile === null) return undefined;

    return poll({
      pace: 0,
      query: () => {
        const file = withGiven(
          blankFile,
          Object.fromEntries(at.questions!.list.map((question) => [question.id, shortened(question)])),
        );
        return file === graded.peek()?.file ? null : file;
      },
      ask: async (file) => {
        graded.value = { file, items: (await judgeAnswer(taskOf(at), file))?.items ?? [] };
        return true;
      },
    });
  }, [at, blankFile]);

  return (question) => {
    const isCurrent = givenIn(graded.value?.file)[question.id] === shortened(question);
    return isCurrent ? graded.value?.items.find(({ id }) => id === question.id) : undefined;
  };
}

export function Questions({ exercise, goal }: { exercise: CurrentExercise; goal: ComponentChildren }) {
  const { list: questions, goalPosition, goalPoints, isPractice, maxWritten } = exercise.questions!;
  const task = taskOf(exercise);
  const blankFile = useBlankFile(exercise);
  const gradedOf = useGraded(exercise, blankFile);
  const checked = useSignal<TypedAnswers | null>(null);
  const checkedKeys = useSignal<AnswerKeys | null>(null);
  if (questions.length > 0 && blankFile === null) return null;

  const overlong = exercise.back ? {} : overlongOf(task);
  const given = { ...givenTo(exercise), ...overlong };
  const hasGoal = exercise.goal.length > 0;
  const items: (TeacherQuestion | 'goal')[] = [...questions];
  if (hasGoal) items.splice(goalPosition, 0, 'goal');

  /** A reason may give the answer away, so it waits for the student's own. */
  function reasonFor(id: string, isAnswered: boolean): string | undefined {
    const keys = shownKeys.value ?? (isAnswered ? checkedKeys.value : null);
    return keys?.asks.find((key) => key.id === id)?.reason;
  }

  function fieldOf(question: TeacherQuestion, number: number | null) {
    const { id } = question;
    const maxLength = question.kind === 'number' ? MAX_NUMBER_LENGTH : maxWritten;
    const showsVerdict = checked.value !== null && checked.value[id] === given[id];

    function set(text: string): void {
      if (exercise.back) typeAnswer(id, text);
      else batch(() => answerQuestion(task, { id, text, maxLength, blankFile: blankFile! }));
    }

    return (
      <QuestionField
        key={id}
        {...{ question, number, maxLength, showsVerdict, set }}
        value={given[id] ?? ''}
        isRefused={id in overlong}
        graded={gradedOf(question)}
        reason={reasonFor(id, showsVerdict && Boolean(given[id]?.trim()))}
        answerKey={shownKeys.value?.asks.find((key) => key.id === id)}
      />
    );
  }

  function checkAll(): void {
    checked.value = given;
    void practiceKeys(exercise).then((keys) => (checkedKeys.value = keys));
    if (hasGoal && isOnStage.peek()) void check(exercise);
  }

  return (
    <>
      {!exercise.noRun && questions.length > 0 && <Moment exercise={exercise} />}
      {items.map((item, nth) => {
        if (presenting.value && nth !== presentedItem.value) return null;

        const number = items.length > 1 ? nth + 1 : null;
        if (item !== 'goal') return fieldOf(item, number);

        return (
          <div key="goal" class="task-question">
            <p class="question-says">
              <span>{number && `${number}. `}Reach this goal on the stage</span>
              <small>{plural(goalPoints, 'point')}</small>
            </p>
            {goal}
            <Solution exercise={exercise} />
            <Reason of={reasonFor('goal', goalProgress.value?.met.every(Boolean) ?? false)} />
          </div>
        );
      })}
      {presenting.value && items.length > 1 && <TurnButtons exercise={exercise} />}
      {isPractice && <PracticeButtons exercise={exercise} checkAll={checkAll} />}
    </>
  );
}

function Moment({ exercise }: { exercise: CurrentExercise }) {
  const start = startOf(exercise);
  const isElsewhere = useComputed(() => isOnStage.value && slowFrame.value?.now !== start).value;

  return (
    <p class="budget">
      This task starts at {ms(start)} ms.{' '}
      {isElsewhere && (
        <button class="go" onClick={() => void goTo(start)}>
          Go to that moment
        </button>
      )}
    </p>
  );
}

function Solution({ exercise }: { exercise: CurrentExercise }) {
  const solution = shownKeys.value?.solution;
  if (!solution) return null;

  return (
    <p class="question-key">
      One solution: {describeSolution(solution.actions)}.{' '}
      <button class="go" onClick={() => void playSolution(exercise, solution)}>
        Watch it
      </button>
    </p>
  );
}

/** A task without a run has no Tools menu to do this from. */
const present = async () =>
  (await importOrNotify(() => import('../../panels/presenter/presenter')))?.togglePresenter();

function TurnButtons({ exercise }: { exercise: CurrentExercise }) {
  const nth = presentedItem.value;
  const count = itemCount(exercise);

  return (
    <div class="question-turn">
      <button class="quiet" aria-disabled={nth === 0} onClick={() => presentItem(exercise, nth - 1)}>
        Previous
      </button>
      <span class="quiet-text" role="status">
        {nth + 1} of {count}
      </span>
      <button class="quiet" aria-disabled={nth === count - 1} onClick={() => presentItem(exercise, nth + 1)}>
        Next question
      </button>
    </div>
  );
}

function PracticeButtons({ exercise, checkAll }: { exercise: CurrentExercise; checkAll(): void }) {
  const isShown = shownKeys.value !== null;
  const canPlayOn = isShown && !exercise.noRun && exercise.goal.length === 0 && isOnStage.value;

  return (
    <>
      <div class="submission-buttons">
        <button class="primary" onClick={checkAll}>
          Check
        </button>
        <button onClick={() => (isShown ? hideAnswer() : void showAnswer(exercise))}>
          {isShown ? 'Hide the answer' : 'Show the answer'}
        </button>
        {canPlayOn && <button onClick={play}>Play on</button>}
        {!presenting.value && room.value !== 'phone' && (
          <button class="quiet" onClick={() => void present()}>
            Present
          </button>
        )}
      </div>
      {exercise.back && (
        <p class="budget">In an assignment, students can neither check nor see the answers.</p>
      )}
    </>
  );
}
