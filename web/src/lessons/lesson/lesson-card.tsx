/** The current lesson, one step at a time: its task and, once that is done, the explanation. */
import { useComputed, useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import { AskFirst } from '../../ui/fields';
import { ActivityFrame } from '../../site/frame';
import { hideFromLine } from '../../state/run/limits';
import { showOnly } from '../../stage/labels/layers';
import { presenting } from '../../state/places/presenting';
import { noteLessonScript } from '../../state/run/run';
import { actions, frame, play, playing } from '../../state/run/run';
import { visitCount, goToLesson } from '../state/resume';
import { beginLesson, leaveLesson, step as at } from '../state/current';
import { departureOf } from './departure';
import { releaseTimers, watchHeldTimers } from './held-timers';
import { doneInRun, watchTasks } from './lesson-tasks';
import { type Lesson, type LessonStep, type Question } from './lesson';
import { LessonProse } from './lesson-prose';
import {
  backToLessonRun,
  followOwnActions,
  goToStep,
  isAtOtherStep,
  nextMove,
  playingTask,
  playTask,
} from './play-task';
import { doneIn, finish, markMissed } from '../state/progress';
import { answer, answered } from './presenting';
import { offerTaskRequests } from '../state/task-requests';
import { isRunOf } from '../exercise/watch-progress';

export function LessonCard({ lesson }: { lesson: Lesson }) {
  useEffect(() => watchTasks(lesson), [lesson]);
  useEffect(() => followOwnActions(lesson), [lesson]);
  const isOnStage = isRunOf(lesson.scenario);
  const hidden = layerWithAnswer(lesson);
  useEffect(() => (isOnStage ? arrangeStage(lesson, hidden) : undefined), [lesson, isOnStage, hidden]);
  const hides = isOnStage ? whatToHide(lesson) : null;
  useLayoutEffect(() => hideFromLine(hides), [hides]);
  useEffect(() => (isOnStage ? watchHeldTimers(lesson) : undefined), [lesson, isOnStage]);
  useEffect(() => (isOnStage ? offerTaskRequests(lesson) : undefined), [lesson, isOnStage]);

  const count = useComputed(() => actions.value.filter((one) => one.at <= frame.value!.now).length);
  const index = at.value;
  const { title } = lesson.steps[index]!;
  const { lead, body, secondary, stepButton } = isOnStage ? currentStep(lesson, count.value) : away(lesson);

  // The run stays on the stage, where nothing would explain its held timers.
  const close = (): void => {
    void releaseTimers(lesson);
    leaveLesson();
  };

  const startOver = (
    <AskFirst
      look="quiet"
      key={lesson.id}
      question="Clear your progress?"
      loses={() => doneIn(lesson.id).length > 0}
      press={() => void beginLesson(lesson.id, true)}
    >
      Start over
    </AskFirst>
  );

  return (
    <ActivityFrame
      kind="lesson"
      id={lesson.id}
      class="guide lesson"
      data={{ 'data-away': !isOnStage }}
      label={`Lesson: ${lesson.title}`}
      title={title}
      isDone={stepButton === null}
      focusKey={isOnStage ? `${index} ${visitCount.value}` : null}
      tools={startOver}
      progress={<Steps lesson={lesson} />}
      {...{ lead, secondary, stepButton }}
      onNext={() => finish(lesson.id, index)}
      onClose={close}
    >
      {body}
    </ActivityFrame>
  );
}

/** What the card shows for the current step. */
interface StepParts {
  lead?: ComponentChildren;
  body: ComponentChildren;
  secondary?: ComponentChildren;
  /** Null at the lesson's end. */
  stepButton: ComponentChildren;
}

/** The layer of the stage that would give away the answer to a question that is still to come. */
function layerWithAnswer(lesson: Lesson): Question['reveals'] {
  for (const [index, { task }] of lesson.steps.entries()) {
    const isToCome = index >= at.value && !isDone(lesson, index);
    if (isToCome && 'predict' in task && task.predict.reveals) return task.predict.reveals;
  }
  return undefined;
}

/** An open question gets no sentence below the stage, and the step before a question no explanations. */
function whatToHide(lesson: Lesson): 'sentence' | 'reasons' | null {
  const asks = (index: number): boolean => {
    const task = lesson.steps[index]?.task;
    return task !== undefined && 'predict' in task && !isDone(lesson, index);
  };
  if (asks(at.value)) return 'sentence';
  return asks(at.value + 1) || layerWithAnswer(lesson) !== undefined ? 'reasons' : null;
}

/** Returns a function that brings back the usual stage. */
function arrangeStage({ shows, scenario }: Lesson, hidden: Question['reveals']): () => void {
  const { actions: script = [] } = JSON.parse(scenario) as { actions?: { at_ms: number }[] };
  const forgetScript = noteLessonScript((script.at(-1)?.at_ms ?? 0) * 1000);
  const showAll = showOnly({
    ...shows,
    layers: shows.layers?.filter((layer) => layer !== hidden),
    nextIndex: shows.nextIndex === true && hidden !== 'nextIndex',
  });
  return () => {
    showAll();
    forgetScript();
  };
}

/** A step's text and question are about the lesson's run, and would mislead beside another. */
function away(lesson: Lesson): StepParts {
  return {
    body: <p role="status">Another run is on the stage.</p>,
    stepButton: <button onClick={() => void goToLesson(lesson.id)}>Return to the lesson’s run</button>,
  };
}

/** An audience sees what was done in front of it, not the presenter's stored progress. */
function isDone(lesson: Lesson, index: number): boolean {
  if (!presenting.value) return doneIn(lesson.id).includes(index);
  return answered.value.includes(index) || doneInRun.value?.includes(index) === true;
}

/** `actionCount` is the number of the student's actions up to the moment on the stage. */
function currentStep(lesson: Lesson, actionCount: number): StepParts {
  const index = at.value;
  const step = lesson.steps[index]!;
  // The explanation describes the result, so it waits until that is on the stage.
  const done = isDone(lesson, index) && playingTask.value !== index;
  const last = Math.max(index, playingTask.value ?? 0, ...(doneInRun.value ?? []));
  const departure = departureOf(lesson, last, actions.value.slice(0, actionCount));
  const back = () => void backToLessonRun(lesson, index, done);

  // Any way to a task's goal counts. But a question needs the lesson's run, and so does a scripted task's text.
  const hasStoppedScript = actions.value.some(({ endsScript }) => endsScript);
  const fitsAnyRun = 'do' in step.task && (!hasStoppedScript || doneInRun.value?.includes(index) === true);
  if (departure === 'actions' && !fitsAnyRun) return ownRun(back);

  let difference = departure && 'The text names other keys, values or clients than you used.';
  if (departure === 'actions')
    difference = 'Any way to the goal counts, but the text describes other moves than yours.';
  if (doneInRun.value && playingTask.value !== index && isAtOtherStep(lesson, index, doneInRun.value)) {
    difference = 'The text describes another moment of this run.';
  }

  const lead = (
    <>
      {difference && (
        <p class="lesson-departure" role="status">
          <span>{difference}</span>{' '}
          <button class="go" onClick={back}>
            Back to the story
          </button>
        </p>
      )}
      {index === 0 ? (
        <div key={lesson.id} class="lesson-intro">
          <LessonProse of={lesson.caption} />
        </div>
      ) : null}
    </>
  );

  const secondary = (
    <>
      <button class="quiet" disabled={index === 0} onClick={() => void goToStep(lesson, index - 1)}>
        Back
      </button>
      {done && 'do' in step.task ? (
        <button class="quiet" onClick={() => void playTask(lesson, index)}>
          Watch again
        </button>
      ) : null}
    </>
  );

  const task = { lesson, step, stepIndex: index, done };
  const isAtEnd = index + 1 === lesson.steps.length && (done || 'read' in step.task);
  return {
    lead,
    body: <StepBody key={`${lesson.id} ${index}`} {...task} />,
    secondary,
    stepButton: isAtEnd ? null : <StepButton {...task} />,
  };
}

/** Takes the place of a step's text, which may be false of a run with other actions. */
function ownRun(back: () => void): StepParts {
  return {
    body: (
      <p role="status">
        <b>This is your run now.</b> Try whatever you like. The lesson waits at this step.
      </p>
    ),
    stepButton: (
      <button class="primary" onClick={back}>
        Back to the story
      </button>
    ),
  };
}

function StepBody({ lesson, step, stepIndex, done }: TaskProps) {
  const before = useRef(done);
  return (
    <>
      <LessonProse of={step.text} />
      <Task {...{ lesson, step, stepIndex, done }} />
      {/* The focus stays on the button that leads on, so a screen reader would otherwise skip the explanation. */}
      <div aria-live="polite">
        {done || 'read' in step.task ? <Reveal of={step.reveal} fresh={!before.current} /> : null}
      </div>
      {done && step.extra ? (
        <details class="lesson-extra">
          <summary>{`Go deeper: ${step.extra.question}`}</summary>
          <LessonProse of={step.extra.answer} />
        </details>
      ) : null}
    </>
  );
}

function Steps({ lesson }: { lesson: Lesson }) {
  const done = [...lesson.steps.keys()].filter((nth) => isDone(lesson, nth));
  return (
    <ol class="guide-steps" aria-label="Steps">
      {lesson.steps.map(({ title }, nth) => (
        <li key={title}>
          <button
            class={done.includes(nth) ? 'done' : ''}
            aria-current={nth === at.value ? 'step' : undefined}
            aria-label={`${nth + 1}: ${title}${done.includes(nth) ? ', done' : ''}`}
            title={title}
            onClick={() => void goToStep(lesson, nth)}
          />
        </li>
      ))}
    </ol>
  );
}

interface TaskProps {
  lesson: Lesson;
  step: LessonStep;
  stepIndex: number;
  done: boolean;
}

function Task({ lesson, step: { task }, stepIndex, done }: TaskProps) {
  if ('predict' in task) {
    const onAnswer = (isRight: boolean): void => {
      if (!isRight) markMissed(lesson.id, stepIndex);
      answer(lesson, stepIndex);
    };
    return <Prediction {...task.predict} done={done} onAnswer={onAnswer} />;
  }
  if ('read' in task) return null;
  return <TaskStatus lesson={lesson} stepIndex={stepIndex} done={done} />;
}

function TaskStatus({ lesson, stepIndex, done }: Omit<TaskProps, 'step'>) {
  // Progress in another run says nothing about this one, so wait for the first check.
  if (done && doneInRun.value?.includes(stepIndex) === true) {
    return (
      <p class="guide-task done" role="status">
        {lesson.steps.every((_, nth) => isDone(lesson, nth)) ? 'Done: you have finished this lesson' : 'Done'}
      </p>
    );
  }
  if (done && doneInRun.value !== null) {
    return (
      <p class="guide-task holds" role="status">
        You completed this earlier
      </p>
    );
  }
  // The hint returns for a moment between a task's last move and its check, which is no news.
  return (
    <p class="guide-task lesson-hint" role="status">
      <span aria-live="off">
        {done || playingTask.value === stepIndex ? null : (
          <OpenTask isWatched={lesson.steps[stepIndex]!.task.by?.length === 0} />
        )}
      </span>
    </p>
  );
}

function OpenTask({ isWatched }: { isWatched: boolean }) {
  if (isWatched) return <span>Press the button below.</span>;
  return (
    <span>
      Press the button below, or do it yourself in the picture
      {playing.value ? null : (
        <>
          {' '}
          and{' '}
          <button class="go" onClick={play}>
            let it run
          </button>
        </>
      )}
      .
    </span>
  );
}

interface PredictionProps extends Question {
  done: boolean;
  onAnswer(isRight: boolean): void;
}

/** Only the first answer counts, which makes students think first. The buttons then show the right one. */
function Prediction({ options, right, why_not, done, onAnswer }: PredictionProps) {
  const said = useSignal<number | null>(null);
  // A presenter can take the answer back.
  useEffect(() => {
    if (!done) said.value = null;
  }, [done]);
  const chosen = said.value;

  function feedback(): string {
    if (chosen === null) return `The answer is “${options[right]!}”`;
    if (chosen === right) return 'Right';
    return `Not quite. ${why_not[chosen < right ? chosen : chosen - 1]!}`;
  }

  return (
    <>
      <div class="guide-options" role="group" aria-label="Your prediction" data-open={!done}>
        {options.map((option, nth) => (
          <button
            key={option}
            disabled={done && nth !== right && nth !== chosen}
            class={done && nth === right ? 'correct' : done && nth === chosen ? 'missed' : ''}
            aria-pressed={nth === chosen}
            onClick={() => {
              if (done) return;
              said.value = nth;
              onAnswer(nth === right);
            }}
          >
            {option}
          </button>
        ))}
      </div>
      <div role="status">
        {done ? (
          <p class={`guide-task ${chosen === null || chosen === right ? 'done' : 'missed'}`}>{feedback()}</p>
        ) : null}
      </div>{' '}
    </>
  );
}

/** Scrolls a newly revealed explanation into view. */
function Reveal({ of, fresh }: { of: string; fresh: boolean }) {
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (fresh) box.current?.scrollIntoView({ block: 'nearest' });
  }, []);
  return (
    <div ref={box} class="guide-reveal">
      <LessonProse of={of} />
    </div>
  );
}

/** One button until the lesson's end, so that it keeps the focus: it does the task, skips to the result, and leads on. */
function StepButton(props: TaskProps) {
  const { label, press } = mainAction(props);
  return (
    <button class="primary" disabled={!press} onClick={() => void press?.()}>
      {label}
    </button>
  );
}

function mainAction({ lesson, step: { task }, stepIndex, done }: TaskProps): {
  label: string;
  press?(): unknown;
} {
  if (playingTask.value === stepIndex) return nextMove();
  if ('do' in task && !done)
    return { label: task.button ?? 'Show me', press: () => playTask(lesson, stepIndex) };

  const label = 'Next';
  if ('predict' in task && !done) return { label };
  const press = async (): Promise<void> => {
    finish(lesson.id, stepIndex);
    await goToStep(lesson, stepIndex + 1);
  };
  return { label, press };
}
