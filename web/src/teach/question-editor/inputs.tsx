/** The editor's compact fields. Their labels are for screen readers, because the row around each says what it is. */
import { signal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';
import { loadPlaygroundCoreOnPage } from '../../engine/core/on-page';
import { numberIn, readingOf } from '../../share/typed-number';
import { readNumber, type Limits } from '../../ui/format';
import { AskFirst } from '../../ui/fields';
import { Icon } from '../../ui/icons';
import { onDemand } from '../../ui/on-demand';
import { useId } from '../../ui/use-id';
import { readOnly } from '../../state/read-only';

const state = {
  /** The errors of number fields. The task still has their previous values, so it must not be shared meanwhile. */
  fieldErrors: signal<readonly { text: string }[]>([]),
};

export const { fieldErrors } = readOnly(state);

interface NumberProps extends Limits {
  label: string;
  value: number | null;
  hint?: string;
  set(value: number): void;
}

/** The field waits for the core, which reads what is typed. */
export const NumberInput = onDemand(() => loadPlaygroundCoreOnPage().then(() => NumberField));

function NumberField({ label, value, hint, set, ...limits }: NumberProps) {
  // What was typed counts only until the value changes from elsewhere.
  const [typed, setTyped] = useState<{ text: string; value: number | null; error?: string } | null>(null);
  const current = typed?.value === value ? typed : null;
  const text = current?.text ?? String(value ?? '');
  const reading = current && numberIn(text) !== null ? readingOf(text) : null;
  const id = useId();

  useLayoutEffect(() => {
    if (!current?.error) return undefined;

    const error = { text: `${label}: ${current.error}` };
    state.fieldErrors.value = [...fieldErrors.peek(), error];
    return () => void (state.fieldErrors.value = fieldErrors.peek().filter((other) => other !== error));
  }, [current?.error, label]);

  function take(text: string): void {
    const read = readNumber(String(numberIn(text) ?? ''), limits);
    if (typeof read === 'string') {
      setTyped({ text, value, error: read });
      return;
    }

    setTyped({ text, value: read });
    set(read);
  }

  return (
    <>
      <input
        type="text"
        class="question-editor-number"
        inputMode="decimal"
        autoComplete="off"
        aria-label={label}
        aria-invalid={current?.error !== undefined}
        aria-describedby={reading ? id : undefined}
        placeholder={hint}
        style={{ '--digits': Math.max(text.length, hint?.length ?? 1) }}
        value={text}
        onInput={(event) => take(event.currentTarget.value)}
      />
      {reading && (
        <small id={id} class="question-editor-reading" role="status">
          {label}: {reading}
        </small>
      )}
    </>
  );
}

interface RemoveProps {
  label: string;
  /** Whether it removes something that nothing brings back. */
  loses?: boolean;
  press(): void;
}

export function RemoveButton({ label, loses = false, press }: RemoveProps) {
  return (
    <AskFirst
      look="quiet square question-editor-remove"
      title={label}
      question="Remove it?"
      loses={() => loses}
      {...{ label, press }}
    >
      <Icon name="close" size={12} />
    </AskFirst>
  );
}

/** A row of an item. The key in its margin marks what students don't get. */
export function Row({ isKey = false, children }: { isKey?: boolean; children: ComponentChildren }) {
  return (
    <div class="question-editor-row">
      {isKey && (
        <span class="question-editor-key" title="Hidden from students">
          <Icon name="key" />
        </span>
      )}
      {children}
    </div>
  );
}
