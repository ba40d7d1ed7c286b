/** An assignment's file is not an exercise, but it may hold some that the teacher wants to edit. */
import { nameOf } from '../../share/assignment';
import { readAssignmentFile } from '../../share/assignment-link';
import { questionIn } from '../../share/single-question';

interface Props {
  /** The text of the assignment's file. */
  file: string;
  choose(exercise: string): void;
  close(): void;
}

export function AssignmentChoice({ file, choose, close }: Props) {
  const assignment = readAssignmentFile(file);
  const tasks = 'place' in assignment ? [] : assignment.exercises;
  const exercises = tasks.flatMap((one) => ('text' in one && questionIn(one.text) === null ? one.text : []));

  return (
    <div class="write-opened">
      {'place' in assignment ? (
        <p role="alert">
          This file is an assignment, and cannot be read: {assignment.place}: {assignment.message}
        </p>
      ) : (
        <p role="status">
          <b>{assignment.title}</b> is a whole assignment.{' '}
          {exercises.length > 0 ? 'Choose the exercise to edit.' : 'It has no exercises of your own to edit.'}
        </p>
      )}
      <div class="write-buttons">
        {exercises.map((text) => (
          <button key={text} onClick={() => choose(text)}>
            {nameOf(text)?.title}
          </button>
        ))}
        <button class="quiet" onClick={close}>
          Back to the form
        </button>
      </div>
    </div>
  );
}
