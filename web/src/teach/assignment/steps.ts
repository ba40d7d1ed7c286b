/** Adds and removes the form's coding steps. A step is a program with a part for students to write. */
import { methodsOf, readStep, STEPS, withBodies } from '../../grading/steps';
import { ASSIGNMENT_LIMITS, idOfStep, nameOfStep, type AssignmentStep } from '../../share/assignment';
import { programFile, readProgramFile, type SharedProgram } from '../../share/shared-program';
import { editForm, steps } from './form';
import type { FeedbackMessage } from './form-message';
import { giveUsualPoints } from './task-edits';

export function removeStep(id: string): void {
  editForm({ steps: steps.value.filter((step) => idOfStep(step) !== id) });
}

export function toggleStep(id: string): void {
  giveUsualPoints(id);
  if (steps.value.some((step) => idOfStep(step) === id)) removeStep(id);
  else editForm({ steps: [...steps.value, { id }] });
}

/** Bundled steps in their order, then the teacher's own in the order of adding. */
export function stepsInOrder(): AssignmentStep[] {
  const rank = (step: AssignmentStep): number => {
    const nth = STEPS.findIndex(({ id }) => id === idOfStep(step));
    return nth < 0 ? STEPS.length : nth;
  };
  return steps.value.toSorted((one, other) => rank(one) - rank(other));
}

/** Adds the step in a program's file, replacing any with the same id. */
export function addStep(file: string, text: string): FeedbackMessage {
  const refused = (why: string): FeedbackMessage => ({ text: `${file}: ${why}`, good: false });

  const program = readProgramFile(text);
  if (!('files' in program)) return refused(`${program.place}: ${program.message}`);
  if (typeof program.step !== 'object')
    return refused('this program has no custom step. Create one under “Write an exercise”, “Coding step”.');

  const step = readStep(program.step);
  if ('place' in step) return refused(`${step.place}: ${step.message}`);

  const { id, title } = step;
  const starter = starterIn(program, id);
  if (starter === null)
    return refused(
      'its code was edited in “Write Raft”, so it may contain a solution. Add the step’s original file.',
    );
  if (hasNothingToWrite(program))
    return refused('it has your whole solution, because no method is ticked for students to write.');

  const added = { text: programFile(starter) };
  if (added.text.length > ASSIGNMENT_LIMITS.text)
    return refused(
      `a step in an assignment can have at most ${ASSIGNMENT_LIMITS.text.toLocaleString('en')} characters.`,
    );

  const before = steps.value.find((other) => idOfStep(other) === id);
  const replaced = before && 'text' in before && before.text !== added.text && nameOfStep(before.text);
  giveUsualPoints(id);
  editForm({
    steps: before ? steps.value.with(steps.value.indexOf(before), added) : [...steps.value, added],
  });

  const instead = replaced ? `. It replaces “${replaced.title}”, which had the same id` : '';
  return { text: `“${title}” is now in your assignment${instead}.`, good: true };
}

function hasNothingToWrite(program: SharedProgram): boolean {
  const methods = program.ofFile?.['methods'];
  return Array.isArray(methods) && !methods.some((name) => methodsOf(program).has(String(name)));
}

/** The program without the methods that students write. Null if it names none, and may contain a solution. */
function starterIn({ ofFile, typed, ...program }: SharedProgram, id: string): SharedProgram | null {
  const methods = ofFile?.['methods'];
  if (!Array.isArray(methods)) return typed === true ? null : { ...program, ...(ofFile && { ofFile }) };
  return {
    ...program,
    ...withBodies(program, id, new Map(methods.map((name) => [String(name), undefined]))),
  };
}
