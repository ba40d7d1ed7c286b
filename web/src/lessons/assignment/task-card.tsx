/** The card of a task that opens in the assignment's list: puzzles, or a "What if?" question. */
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
  /** Takes the place of Next before the last puzzle. */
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
      // The task's row takes the focus. A new name renews the card, and must not move the focus.
      focusKey={null}
      work={children}
    >
      <p class="assignment-goal">{GOALS[kind]}</p>
    </ActivityFrame>
  );
}
