/** The lists of the course form: lessons, exercises, puzzles, steps of code, and the teacher's own tasks. */
import { useSignal } from '@preact/signals';
import type { ExerciseKind } from '../engine/exercise-protocol';
import { readStepFile, STEPS } from '../grading/steps';
import type { Budget, BundledExercise } from '../lessons/bundled-exercises';
import { LESSONS } from '../lessons/lesson';
import {
  GENERATOR,
  idOfPuzzleSet,
  MOST_PUZZLES,
  puzzleSetOf,
  titleOfPuzzleSet,
  type PuzzleSet,
} from '../lessons/puzzle-set';
import { DIFFICULTIES, QUESTION_TITLES, QUESTIONS, type QuestionId } from '../puzzles/questions';
import { nameOfStep } from '../share/course';
import { questionIn } from '../share/single-question';
import { NumberField } from '../ui/fields';
import { Select } from '../ui/select';
import { budgets, exercises, lessons, own, points, removeOwn, steps } from './course-form';
import { removeStep, toggleStep } from './course-steps';
import { FilePicker } from './parts';
import { Drawings } from './question-lists';
import { isBlank, salt } from './salts';
import { addFiles, bundled, toggle } from './set-up';
import { factsOfExercise, factsOfLesson, factsOfPuzzles, factsOfStep } from './task-facts';
import { TaskRow } from './task-row';

/** The core's limits. */
const MAX_BUDGET = { actions: 500, time_ms: 600_000 } as const;

export function Lessons() {
  return (
    <fieldset class="task-group">
      <legend>Lessons</legend>
      {LESSONS.map(({ id, title, section, minutes }) => (
        <TaskRow
          key={id}
          title={title}
          about={section}
          facts={factsOfLesson(minutes)}
          previewed={{ lesson: id }}
          choice={{ on: lessons.value.includes(id), toggle: () => toggle(lessons, id) }}
        />
      ))}
    </fieldset>
  );
}

export function Exercises() {
  return (
    <fieldset class="task-group">
      <legend>Exercises</legend>
      {bundled.value.map((exercise) => (
        <ExerciseRow key={exercise.id} {...exercise} />
      ))}
    </fieldset>
  );
}

function ExerciseRow({ id, kind, title, section, budget }: BundledExercise) {
  const on = exercises.value.includes(id);
  const replaced = own.value.some((other) => other.id === id);
  const now = budgets.value[id] ?? budget;
  const set = (what: Partial<Budget>): void => {
    if (now) budgets.value = { ...budgets.value, [id]: { ...now, ...what } };
  };
  return (
    <TaskRow
      title={title}
      about={replaced ? 'Replaced by your own' : section}
      facts={factsOfExercise(id, kind, !isBlank(salt.value))}
      previewed={{ exercise: id }}
      choice={{ on, disabled: replaced, toggle: () => toggle(exercises, id) }}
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

export function Puzzles() {
  const chosen = exercises.value.flatMap((id) => puzzleSetOf(id) ?? []);
  // A course that was written by hand may have several sets with one question.
  const further = chosen.filter((set) => chosen.find((other) => other.question === set.question) !== set);
  return (
    <fieldset class="task-group">
      <legend>Log puzzles</legend>
      {QUESTIONS.map(([question]) => (
        <PuzzleRow
          key={question}
          question={question}
          chosen={chosen.find((set) => set.question === question)}
        />
      ))}
      {further.map((set) => {
        const id = idOfPuzzleSet(set);
        return (
          <TaskRow
            key={id}
            title={titleOfPuzzleSet(set)}
            about=""
            facts={factsOfPuzzles(set)}
            previewed={{ puzzles: id }}
            remove={() => toggle(exercises, id)}
            graded={id}
          />
        );
      })}
      <Drawings />
    </fieldset>
  );
}

function PuzzleRow({ question, chosen }: { question: QuestionId; chosen: PuzzleSet | undefined }) {
  const offered = useSignal<PuzzleSet>({ generator: GENERATOR, question, difficulty: 'medium', count: 3 });
  const set = chosen ?? offered.value;
  const id = idOfPuzzleSet(set);
  // The settings are part of the id, so changing them replaces the task.
  const change = (what: Partial<PuzzleSet>): void => {
    offered.value = { ...set, ...what };
    const changed = idOfPuzzleSet(offered.value);
    const worth = points.value.get(id);
    if (worth !== undefined) points.value = new Map(points.value).set(changed, worth);
    exercises.value = [...new Set(exercises.value.map((other) => (other === id ? changed : other)))];
  };
  return (
    <TaskRow
      title={QUESTION_TITLES[question]}
      about=""
      facts={factsOfPuzzles(set)}
      previewed={{ puzzles: id }}
      choice={{ on: chosen !== undefined, toggle: () => toggle(exercises, id) }}
      graded={chosen && id}
    >
      <NumberField
        label="Puzzles"
        value={set.count}
        min={1}
        max={MOST_PUZZLES}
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

export function Steps() {
  const replaced = ownSteps().map(({ id }) => id);
  return (
    <fieldset class="task-group">
      <legend>Coding steps</legend>
      {STEPS.map(({ id, title, text }, nth) => {
        const on = steps.value.some((step) => 'id' in step && step.id === id);
        return (
          <TaskRow
            key={id}
            title={title}
            about={replaced.includes(id) ? 'Replaced by your own' : `Step ${nth + 1}`}
            facts={factsOfStep(id)}
            previewed={{ markdown: text }}
            choice={{ on, disabled: replaced.includes(id), toggle: () => toggleStep(id) }}
            graded={on ? id : undefined}
          />
        );
      })}
    </fieldset>
  );
}

export function Own() {
  return (
    <fieldset class="task-group">
      <legend>Your own exercises and steps</legend>
      {own.value
        .filter(({ text }) => questionIn(text) === null)
        .map(({ id, title, text }) => (
          <TaskRow
            key={`exercise ${id}`}
            title={title}
            about={`Exercise · ${id}`}
            facts={factsOfExercise(
              id,
              (JSON.parse(text) as { kind: ExerciseKind }).kind,
              !isBlank(salt.value),
            )}
            previewed={{ exercise: text }}
            remove={() => removeOwn(id)}
            graded={id}
          />
        ))}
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
      <p class="quiet-text choices-end">
        <FilePicker label="Add files…" picked={({ files }) => void addFiles([...(files ?? [])])} />
        Or drop them here. Drop a saved assignment to edit it.
      </p>
    </fieldset>
  );
}
