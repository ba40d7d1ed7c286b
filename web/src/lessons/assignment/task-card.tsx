/** The card of a task that opens in the assignment's list: puzzles, "You are the replica" cases, or a "What if?" question. */
import type { ComponentChildren } from 'preact';
import { KIND_NAMES, withPage } from '../../site/activity';
import { ActivityFrame } from '../../site/frame';
import { kindOfSet } from '../../share/generated-set';
import { statusOf } from '../answers/status';
import type { Answerable } from '../answers/task';

export interface AssignmentTaskProps {
  id: string;
  title: string;
  task: Answerable;
}

interface CardProps extends AssignmentTaskProps {
  /** What the student works on. */
  children: ComponentChildren;
  /** A button that leads to the task's next puzzle. If given, the card shows it in place of Next, which leaves the task. */
  stepButton?: ComponentChildren;
}

const GOALS = {
  replica: (
    <>
      Answer every case by{' '}
      <a href={withPage('#rules')} target="_blank" rel="noopener">
        the rules of Raft
      </a>
      . You can change your answers until you upload your submission.
    </>
  ),
  puzzle: 'Answer every puzzle. You can change your answers until you upload your submission.',
  'what-if':
    'Decide what this change does to Raft. You can change your answer until you upload your submission.',
};

export function AssignmentTaskCard({ id, title, task, children, stepButton }: CardProps) {
  const kind = task.kind === 'puzzles' ? kindOfSet(task.exercise).name : 'what-if';

  return (
    <ActivityFrame
      {...{ kind, id, title, stepButton }}
      activityKey={`exercise ${id}`}
      class="assignment-card"
      label={KIND_NAMES[kind]}
      isDone={statusOf(task).isDone}
      // Leave the focus to the task's row. The card mounts again when the student enters another name, and must not
      // pull the focus out of the name field then.
      focusKey={null}
      work={children}
    >
      <p class="assignment-goal">{GOALS[kind]}</p>
    </ActivityFrame>
  );
}
