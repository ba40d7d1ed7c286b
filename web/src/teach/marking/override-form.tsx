/** The fields with which the teacher sets the points of an item or a task for one student. */
import { useSignal } from '@preact/signals';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { shownPoints } from '../../grading/class/marks/items';
import { MAX_COMMENT_LENGTH } from '../../grading/class/marks/marks-file';
import { AskFirst } from '../../ui/fields';
import { useId } from '../../ui/use-id';
import { shareIn } from './mark-form';
import { isInputMethodKey } from '../../ui/input-method';

interface OverrideProps {
  /** Such as "question 2". */
  name: string;
  maxPoints: number;
  /** What the student has now. */
  share: number | undefined;
  comment: string;
  isOverridden: boolean;
  /** Null leaves the points to the grader. */
  set(share: number | null, comment: string): void;
}

export function Override(props: OverrideProps) {
  const { name, isOverridden, set } = props;
  const isOpen = useSignal(false);
  const button = useRef<HTMLButtonElement>(null);

  function close(): void {
    isOpen.value = false;
    button.current?.focus();
  }

  function undo(): void {
    set(null, '');
    close();
  }

  return (
    <>
      <button
        ref={button}
        class="go"
        aria-label={`Change points: ${name}`}
        aria-expanded={isOpen.value}
        onClick={() => (isOpen.value = !isOpen.value)}
      >
        Change points
      </button>
      {isOverridden ? (
        <AskFirst
          look="go"
          label={`Undo your points: ${name}`}
          question="Delete your comment too?"
          loses={() => Boolean(props.comment)}
          press={undo}
        >
          Undo
        </AskFirst>
      ) : null}
      {isOpen.value ? <Fields {...props} close={close} /> : null}
    </>
  );
}

function Fields({
  name,
  maxPoints,
  share,
  comment,
  isOverridden,
  set,
  close,
}: OverrideProps & { close(): void }) {
  const id = useId();
  const field = useRef<HTMLInputElement>(null);

  // Null until the teacher types, because the shown points are rounded.
  const points = useSignal<string | null>(null);
  const text = useSignal(comment);
  const error = useSignal<string | null>(null);

  function selectPoints(): void {
    field.current?.focus();
    field.current?.select();
  }

  useLayoutEffect(selectPoints, []);

  function onSubmit(event: Event): void {
    event.preventDefault();
    const given = points.value === null ? (share ?? null) : shareIn(points.value, maxPoints);
    if (typeof given === 'string' || (given === null && !isOverridden)) {
      error.value = given ?? `Enter a number from 0 to ${maxPoints}.`;
      selectPoints();
      return;
    }

    set(given, given === null ? '' : text.value.trim());
    close();
  }

  function onKeyDown(event: KeyboardEvent): void {
    if (event.key !== 'Escape' || isInputMethodKey(event)) return;
    // The student's answers stay open.
    event.preventDefault();
    event.stopPropagation();
    close();
  }

  return (
    <form
      class="override-form mark-fields"
      aria-label={`Your points for ${name}`}
      onSubmit={onSubmit}
      onKeyDown={onKeyDown}
    >
      <label for={`${id}-points`}>Points</label>
      <input
        ref={field}
        id={`${id}-points`}
        type="text"
        inputMode="decimal"
        autoComplete="off"
        aria-invalid={error.value !== null}
        aria-describedby={`${id}-range`}
        value={points.value ?? (share === undefined ? '' : shownPoints(share * maxPoints))}
        onInput={(event) => (points.value = event.currentTarget.value)}
      />
      <span id={`${id}-range`} class={error.value === null ? 'quiet-text' : 'wrong'} aria-live="polite">
        {error.value ?? `of ${maxPoints}`}
      </span>
      <label for={`${id}-comment`}>Comment</label>
      <input
        id={`${id}-comment`}
        class="mark-comment"
        type="text"
        autoComplete="off"
        maxLength={MAX_COMMENT_LENGTH}
        placeholder="Optional. The student sees it."
        value={text.value}
        onInput={(event) => (text.value = event.currentTarget.value)}
      />
      <div class="override-buttons">
        <button type="button" class="quiet" onClick={close}>
          Cancel
        </button>
        <button type="submit" class="primary">
          Set points
        </button>
      </div>
    </form>
  );
}
