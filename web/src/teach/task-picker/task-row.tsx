/** One task in the assignment form: what to know about it, its points, and a preview on request. */
import { signal, useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { DEFAULT_POINTS, MAX_POINTS } from '../../share/assignment';
import { AskFirst, NumberField } from '../../ui/fields';
import { Icon } from '../../ui/icons';
import { onDemand } from '../../ui/on-demand';
import { readOnly } from '../../state/read-only';
import { points } from '../assignment/form';
import type { TaskFacts } from '../assignment/task-facts';
import { givePoints } from '../assignment/task-edits';
import type { Previewed } from './task-preview';

const TaskPreview = onDemand(() => import('./task-preview').then((m) => m.TaskPreview));

const state = {
  /** Whether the form lists every task with a checkbox. Otherwise it lists only the chosen ones. */
  isPicking: signal(false),
};

export const { isPicking } = readOnly(state);

export function startPicking(): void {
  state.isPicking.value = true;
}

export function stopPicking(): void {
  state.isPicking.value = false;
}

interface TaskRowProps {
  title: string;
  /** A few words after the title. */
  about: string;
  facts: TaskFacts;
  previewed: Previewed;
  /** For a task that the teacher ticks. */
  choice?: { on: boolean; disabled?: boolean; toggle(): void };
  /** For a task that the teacher has added. */
  remove?(): void;
  /** Whether the page can generate it again after it is removed. */
  isGenerated?: boolean;
  edit?(): void;
  /** The task's id, if it is in the assignment and earns points. */
  graded?: string | undefined;
  /** Further settings of a graded task. */
  children?: ComponentChildren;
}

export function TaskRow({
  title,
  about,
  facts,
  previewed,
  choice,
  remove,
  isGenerated = false,
  edit,
  graded,
  children,
}: TaskRowProps) {
  const isOpen = useSignal(false);
  if (choice && !choice.on && !isPicking.value) return null;

  const name = (
    <span class="task-name">
      <span>{title}</span> <small>{about}</small>
    </span>
  );
  return (
    <div class="task-row">
      {choice && isPicking.value ? (
        <label class="choice">
          <input type="checkbox" checked={choice.on} disabled={choice.disabled} onChange={choice.toggle} />
          {name}
        </label>
      ) : (
        <div class="choice task-added">
          <AskFirst
            look="quiet square"
            label={`Remove ${title}`}
            title="Remove"
            question="Remove this task?"
            // A bundled task can be ticked again, but the assignment may have the only copy of her own.
            loses={() => remove !== undefined && !isGenerated}
            press={() => (remove ?? choice?.toggle)?.()}
          >
            <Icon name="close" />
          </AskFirst>
          {name}
        </div>
      )}
      <p class="task-facts">
        <span>≈ {facts.minutes} min</span>
        <span>{facts.varies ? 'Varies by student' : 'Same for all'}</span>
        <span>{facts.reveals ? 'Page can reveal it' : 'Page hides the solution'}</span>
      </p>
      <button
        class="quiet task-more"
        aria-label={`Preview of ${title}`}
        aria-expanded={isOpen.value}
        onClick={() => (isOpen.value = !isOpen.value)}
      >
        <span>Preview</span>
        <Icon name={isOpen.value ? 'up' : 'down'} size={12} />
      </button>
      {graded === undefined ? null : (
        <div class="choice-row task-settings">
          <NumberField
            label="Points"
            value={points.value.get(graded) ?? DEFAULT_POINTS}
            min={0}
            max={MAX_POINTS}
            set={(maxPoints) => givePoints(graded, maxPoints)}
          />
          {children}
          {edit && (
            <button aria-label={`Edit ${title}`} onClick={edit}>
              Edit
            </button>
          )}
        </div>
      )}
      {isOpen.value ? (
        <div class="task-preview">
          <TaskPreview of={previewed} />
          <p class="quiet-text">{facts.details}</p>
        </div>
      ) : null}
    </div>
  );
}
