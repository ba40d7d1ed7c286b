/** The rows of the assignment form: lessons, exercises, puzzles, steps of code, and the teacher's own tasks. */
import type { ComponentChildren } from 'preact';
import { useSignal } from '@preact/signals';
import type { ExerciseKind } from '../../engine/protocol/exercise-protocol';
import { readStepFile, STEPS } from '../../grading/steps';
import type { Budget } from '../../lessons/exercise/bundled-exercises';
import {
  GENERATOR,
  idOfPuzzleSet,
  MAX_PUZZLES,
  puzzleSetOf,
  titleOfPuzzleSet,
  type PuzzleSet,
} from '../../share/puzzle-set';
import { DIFFICULTIES, type QuestionId } from '../../share/puzzle-questions';
import { nameOfStep } from '../../share/assignment';
import { questionIn } from '../../share/single-question';
import { KIND_NAMES, type Activity } from '../../site/activity';
import { NumberField } from '../../ui/fields';
import { Select } from '../../ui/select';
import { budgets, exercises, lessons, ownTasks, steps } from '../assignment/form';
import { removeTask } from '../assignment/earlier-tasks';
import { removeStep, toggleStep } from '../assignment/steps';
import { FilePicker } from '../assignment/parts';
import { QuestionAdders, OwnQuestions } from './question-lists';
import { hasSalt } from '../assignment/assignments';
import { addFiles } from '../assignment/read-files';
import { bundled } from '../assignment/set-up';
import {
  factsOfExercise,
  factsOfOwnTask,
  factsOfLesson,
  factsOfPuzzles,
  factsOfStep,
} from '../assignment/task-facts';
import { importOrNotify } from '../../state/browser/parts';
import { hasKeys } from '../assignment/keys';
import { changeBudget, replaceExercise, toggleExercise, toggleLesson } from '../assignment/task-edits';
import { TaskRow } from './task-row';

/** The core's limits. */
const MAX_BUDGET = { actions: 500, time_ms: 600_000 } as const;

interface RowProps {
  activity: Activity;
}

/** "Exercise · §5.2". */
const aboutOf = ({ kind, section }: Activity): string =>
  section ? `${KIND_NAMES[kind]} · ${section}` : KIND_NAMES[kind];

export function LessonRow({ activity }: RowProps) {
  const { id, title, minutes } = activity;
  return (
    <TaskRow
      title={title}
      about={aboutOf(activity)}
      facts={factsOfLesson(minutes)}
      previewed={{ lesson: id }}
      choice={{ on: lessons.value.includes(id), toggle: () => toggleLesson(id) }}
    />
  );
}

export function ExerciseRow({ activity }: RowProps) {
  const { id, title, exerciseKind: kind = 'schedule' } = activity;
  const budget = bundled.value.find((exercise) => exercise.id === id)?.budget;
  const on = exercises.value.includes(id);
  const replaced = ownTasks.value.some((other) => other.id === id);
  const now = budgets.value[id] ?? budget;
  const set = (what: Partial<Budget>): void => {
    if (now) changeBudget(id, { ...now, ...what });
  };
  return (
    <TaskRow
      title={title}
      about={replaced ? 'Replaced by your own' : aboutOf(activity)}
      facts={factsOfExercise(id, kind, hasSalt.value)}
      previewed={{ exercise: id }}
      choice={{ on, disabled: replaced, toggle: () => toggleExercise(id) }}
      graded={on ? id : undefined}
    >
      {now ? (
        <>
          <NumberField
            label="Actions"
            value={now.actions}
            min={1}
            max={MAX_BUDGET.actions}
            whole
            set={(actions) => set({ actions })}
          />
          <NumberField
            label="Time"
            unit="ms"
            value={now.time_ms}
            min={1}
            max={MAX_BUDGET.time_ms}
            set={(time_ms) => set({ time_ms })}
          />
        </>
      ) : null}
    </TaskRow>
  );
}

const chosenPuzzleSets = (): PuzzleSet[] => exercises.value.flatMap((id) => puzzleSetOf(id) ?? []);

/** An assignment that was written by hand may have several sets with one question. The catalog's row has the first. */
function FurtherPuzzleSets() {
  const chosen = chosenPuzzleSets();
  const further = chosen.filter((set) => chosen.find((other) => other.question === set.question) !== set);
  return (
    <>
      {further.map((set) => {
        const id = idOfPuzzleSet(set);
        return (
          <TaskRow
            key={id}
            title={titleOfPuzzleSet(set)}
            about=""
            facts={factsOfPuzzles(set)}
            previewed={{ puzzles: id }}
            remove={() => toggleExercise(id)}
            isGenerated
            graded={id}
          />
        );
      })}
    </>
  );
}

export function PuzzleRow({ activity }: RowProps) {
  const question = activity.id as QuestionId;
  const chosen = chosenPuzzleSets().find((set) => set.question === question);
  const offered = useSignal<PuzzleSet>({ generator: GENERATOR, question, difficulty: 'medium', count: 3 });
  const set = chosen ?? offered.value;
  const id = idOfPuzzleSet(set);
  const change = (what: Partial<PuzzleSet>): void => {
    offered.value = { ...set, ...what };
    replaceExercise(id, idOfPuzzleSet(offered.value));
  };
  return (
    <TaskRow
      title={activity.title}
      about={aboutOf(activity)}
      facts={factsOfPuzzles(set)}
      previewed={{ puzzles: id }}
      choice={{ on: chosen !== undefined, toggle: () => toggleExercise(id) }}
      graded={chosen && id}
    >
      <NumberField
        label="Puzzles"
        value={set.count}
        min={1}
        max={MAX_PUZZLES}
        whole
        set={(count) => change({ count })}
      />
      <Select
        label="Difficulty"
        value={set.difficulty}
        options={DIFFICULTIES}
        set={(difficulty) => change({ difficulty })}
      />
      {set.generator < GENERATOR && (
        <button
          title="Newer puzzles are harder to guess. Students who have the old link keep the old ones."
          onClick={() => change({ generator: GENERATOR })}
        >
          Use newer puzzles
        </button>
      )}
    </TaskRow>
  );
}

const ownSteps = () =>
  steps.value.flatMap((step) => {
    const name = 'text' in step ? nameOfStep(step.text) : null;
    return name && 'text' in step ? [{ ...name, text: step.text }] : [];
  });

export function StepRow({ activity }: RowProps) {
  const { id, title, stepNumber } = activity;
  const { text } = STEPS.find((step) => step.id === id)!;
  const on = steps.value.some((step) => 'id' in step && step.id === id);
  const replaced = ownSteps().some((step) => step.id === id);
  return (
    <TaskRow
      title={title}
      about={replaced ? 'Replaced by your own' : `Coding step ${stepNumber}`}
      facts={factsOfStep(id)}
      previewed={{ markdown: text }}
      choice={{ on, disabled: replaced, toggle: () => toggleStep(id) }}
      graded={on ? id : undefined}
    />
  );
}

async function editOwn(exercise: string): Promise<void> {
  const editor = await importOrNotify(() => import('../question-editor/open'));
  await editor?.editExercise(exercise);
}

export function OwnRows({ beforeSteps }: { beforeSteps?: ComponentChildren }) {
  return (
    <>
      <FurtherPuzzleSets />
      <OwnQuestions />
      {ownTasks.value
        .filter(({ text }) => questionIn(text) === null)
        .map(({ id, title, text }) => (
          <TaskRow
            key={`exercise ${id}`}
            title={title}
            about="Exercise"
            facts={
              hasKeys(text)
                ? factsOfOwnTask(text)
                : factsOfExercise(id, (JSON.parse(text) as { kind: ExerciseKind }).kind, hasSalt.value)
            }
            previewed={{ exercise: text }}
            remove={() => removeTask(id)}
            edit={() => void editOwn(text)}
            graded={id}
          />
        ))}
      {beforeSteps}
      {ownSteps().map(({ id, title, text }) => {
        const step = readStepFile(text);
        return (
          <TaskRow
            key={`step ${id}`}
            title={title}
            about={`Step · ${id}`}
            facts={factsOfStep(id)}
            previewed={{ markdown: 'text' in step ? step.text : '' }}
            remove={() => removeStep(id)}
            graded={id}
          />
        );
      })}
    </>
  );
}

export function Own() {
  return (
    <fieldset class="task-group">
      <legend>Your own tasks</legend>
      <OwnRows />
      <QuestionAdders>
        <a class="link-button" href="#teach.write">
          Write an exercise…
        </a>
        <FilePicker label="Add files…" picked={({ files }) => void addFiles([...(files ?? [])])} />
      </QuestionAdders>
      <p class="quiet-text choices-end">You can also drop files here. Drop a saved assignment to edit it.</p>
    </fieldset>
  );
}
