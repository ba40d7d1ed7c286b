/** One written answer, with the fields for its points and comment. */
import { useSignal } from '@preact/signals';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { shownPoints } from '../../grading/class/marks/items';
import { MAX_COMMENT_LENGTH } from '../../grading/class/marks/marks-file';
import { numberIn, readingOf } from '../../share/typed-number';
import { readNumber } from '../../ui/format';
import { Icon } from '../../ui/icons';
import { useId } from '../../ui/use-id';
import { earlierMark, isUnmarked, neighbor, nextUnmarked, showAnswer, type WrittenAnswer } from './queue';
import { setMark } from '../submissions/stored-marks';
import { isInputMethodKey } from '../../ui/input-method';

interface MarkFormProps {
  answer: WrittenAnswer;
  heading: string;
  notes: string | undefined;
  close(): void;
}

/** Null for an empty field, or the message for a wrong one. */
export function shareIn(text: string, max: number): number | null | string {
  if (text.trim() === '') return null;

  const typed = numberIn(text);
  const points = readNumber(String(typed ?? ''), { min: 0, max });
  if (typeof points === 'number') return points / max;

  const reading = typed === null ? null : readingOf(text);
  return reading === null ? points : `${points} ${reading}`;
}

export function MarkForm({ answer, heading, notes, close }: MarkFormProps) {
  const { item } = answer;
  const id = useId();
  const field = useRef<HTMLInputElement>(null);

  // These are null until the teacher types, so the fields follow a mark from another tab or from a file.
  const points = useSignal<string | null>(null);
  const comment = useSignal<string | null>(null);
  const error = useSignal<string | null>(null);

  // Leaving a field stores the mark, which must not move or change the button that she is about to press.
  const [wasUnmarked] = useState(isUnmarked(answer));
  const [earlier] = useState(() => (wasUnmarked ? earlierMark(answer) : undefined));

  /** False if the points are wrong. The comment is stored anyway. */
  function store(): boolean {
    if (points.value === null && comment.value === null) return true;

    const stored = item.share ?? null;
    const share = points.value === null ? stored : shareIn(points.value, item.points);
    const isValid = typeof share !== 'string';
    if (isValid || comment.value !== null)
      setMark(answer.id, isValid ? share : stored, comment.value ?? item.comment ?? '');

    error.value = isValid ? null : share;
    comment.value = null;
    if (isValid) points.value = null;
    return isValid;
  }

  function selectPoints(): void {
    field.current?.focus();
    field.current?.select();
  }

  const following = () => nextUnmarked() ?? (wasUnmarked ? undefined : neighbor(1));

  function goTo(target: () => WrittenAnswer | undefined): void {
    if (!store()) {
      selectPoints();
      return;
    }

    const next = target();
    if (next) showAnswer(next);
    else close();
  }

  function onKeyDown(event: KeyboardEvent): void {
    if (event.key !== 'Enter' || !event.shiftKey || isInputMethodKey(event)) return;
    event.preventDefault();
    if (neighbor(-1)) goTo(() => neighbor(-1));
  }

  function onSubmit(event: Event): void {
    event.preventDefault();
    goTo(following);
  }

  // Before the next key arrives, or a quick typist would lose it.
  useLayoutEffect(() => {
    selectPoints();
    field.current?.form?.scrollIntoView({ block: 'nearest' });
  }, []);

  useEffect(() => {
    addEventListener('pagehide', store);
    return () => removeEventListener('pagehide', store);
  });

  let nextLabel = following() ? 'Next' : 'Done';
  if (nextUnmarked()) nextLabel = 'Next unmarked';

  return (
    <form class="mark-form" onSubmit={onSubmit} onKeyDown={onKeyDown} aria-labelledby={`${id}-question`}>
      <h4 id={`${id}-question`}>{heading}</h4>
      {notes ? (
        <p class="mark-note">
          <Icon name="key" size={14} />
          <span>Your notes: {notes}</span>
        </p>
      ) : null}
      <blockquote id={`${id}-text`} dir="auto" translate={false} tabIndex={0}>
        {item.answer}
      </blockquote>
      {earlier ? (
        <p class="mark-note mark-changed">
          <Icon name="warn" size={14} />
          <span>
            The text has changed since you gave {shownPoints(earlier.share! * item.points)} of {item.points}.
            {earlier.comment ? ` You wrote: “${earlier.comment}”` : ''}
          </span>
        </p>
      ) : null}

      <div class="mark-fields">
        <label for={`${id}-points`}>Points</label>
        <input
          ref={field}
          id={`${id}-points`}
          type="text"
          inputMode="decimal"
          autoComplete="off"
          aria-invalid={error.value !== null}
          aria-describedby={`${id}-range ${id}-text`}
          value={points.value ?? (item.share === undefined ? '' : shownPoints(item.share * item.points))}
          onInput={(event) => (points.value = event.currentTarget.value)}
          onBlur={store}
        />
        <span id={`${id}-range`} class={error.value === null ? 'quiet-text' : 'wrong'} aria-live="polite">
          {error.value ?? `of ${item.points}. Empty means not marked.`}
        </span>
        <label for={`${id}-comment`}>Comment</label>
        <input
          id={`${id}-comment`}
          class="mark-comment"
          type="text"
          autoComplete="off"
          maxLength={MAX_COMMENT_LENGTH}
          placeholder="Optional. The student sees it."
          value={comment.value ?? item.comment ?? ''}
          onInput={(event) => (comment.value = event.currentTarget.value)}
          onBlur={store}
        />
      </div>

      <div class="mark-buttons">
        <button
          type="button"
          disabled={!neighbor(-1)}
          title="Previous (Shift+Enter)"
          onClick={() => goTo(() => neighbor(-1))}
        >
          <Icon name="left" />
          Previous
        </button>
        <span class="quiet-text">Type the points, and press Enter</span>
        <button type="submit" class="primary">
          {nextLabel}
          <Icon name="right" />
        </button>
      </div>
    </form>
  );
}
