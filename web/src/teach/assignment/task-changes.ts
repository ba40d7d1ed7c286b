/** Compares two versions of an assignment, to warn the teacher. The grader goes by each answer's own version. */
import { readStepFile, STEPS, stepVersionOf } from '../../grading/steps';
import { gradedPartsOf } from '../../grading/versions';
import { generatedSetOf } from '../../share/generated-set';
import { idOfExercise, idOfStep, nameOf, nameOfStep, type Assignment } from '../../share/assignment';

type Tasks = Pick<Assignment, 'exercises' | 'steps'>;
type Bundled = readonly { id: string; text: string }[];

function tasksById({ exercises, steps = [] }: Tasks, bundled: Bundled) {
  const tasks = new Map<string, { title: string | undefined; graded?: string | undefined }>();

  for (const exercise of exercises) {
    const id = idOfExercise(exercise);
    const text = 'text' in exercise ? exercise.text : bundled.find((one) => one.id === id)?.text;
    const set = generatedSetOf(id);
    if (text === undefined) tasks.set(id, { title: set?.title ?? id });
    else tasks.set(id, { title: nameOf(text)?.title, graded: gradedPartsOf(text) });
  }

  for (const step of steps) {
    const id = idOfStep(step);
    if ('id' in step) tasks.set(id, { title: STEPS.find((one) => one.id === id)?.title });
    else
      tasks.set(id, {
        title: nameOfStep(step.text)?.title,
        graded: stepVersionOf(readStepFile(step.text)).version,
      });
  }
  return tasks;
}

/** A line for each change that can cost a student points. */
export function taskChanges(earlier: Tasks, later: Tasks, bundled: Bundled): string[] {
  const before = tasksById(earlier, bundled);
  const after = tasksById(later, bundled);
  const changes: string[] = [];

  for (const [id, { title = id, graded }] of before) {
    const now = after.get(id);
    if (!now) changes.push(`Removed: ${title}`);
    else if (now.graded !== graded) changes.push(`Changed: ${title}`);
  }

  for (const [id, { title = id }] of after) {
    if (!before.has(id)) changes.push(`Added: ${title}`);
  }
  return changes;
}
