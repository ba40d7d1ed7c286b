/** An expression field with a completion menu. */
import { useSignal } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import type { Suggestion } from '../../engine/protocol/find-protocol';
import type { BadInput } from '../../engine/protocol/protocol';
import { addStyles } from '../../add-styles';
import { useId } from '../../ui/use-id';
import css from './expression.css?inline';
import { isInputMethodKey } from '../../ui/input-method';

addStyles(css);

/** The suggestions at the cursor, and how many characters before it they replace. */
export interface Completion {
  begun: number;
  words: readonly Suggestion[];
}

interface ExpressionFieldProps {
  /** The label for screen readers. */
  label: string;
  value: string;
  placeholder: string;
  error: BadInput | null;
  /** Suggests what can follow a text. Null if the field holds no expression. */
  complete: ((text: string) => Promise<Completion | null>) | null;
  set(text: string): void;
  entered?(withShift: boolean): void;
  /** Takes the focus when mounted. */
  first?: boolean;
}

/** Whether a space follows the suggestion. Not after a replica: a field may follow. */
const isWhole = ({ word, about }: Suggestion): boolean => !/[[("]$/.test(word) && !/replica$/.test(about);

export function ExpressionField(props: ExpressionFieldProps) {
  const { label, value, placeholder, error, complete, set, entered, first } = props;
  const id = useId();
  const input = useRef<HTMLInputElement>(null);
  const menu = useSignal<Completion | null>(null);
  const active = useSignal(-1);
  const asked = useRef(0);
  useEffect(() => {
    if (first) input.current?.focus();
  }, []);

  const closeMenu = (): void => {
    asked.current++;
    menu.value = null;
  };
  useEffect(() => closeMenu, []);

  const suggest = async (text: string): Promise<void> => {
    const mine = ++asked.current;
    const answer = (await complete?.(text)) ?? null;
    if (mine === asked.current) menu.value = answer && answer.words.length > 0 ? answer : null;
  };

  const changed = (): void => {
    const { value: text, selectionStart } = input.current!;
    set(text);
    active.value = -1;
    if (complete) void suggest(text.slice(0, selectionStart ?? text.length));
  };

  const take = (chosen: Suggestion): void => {
    const field = input.current!;
    const cursor = field.selectionStart ?? field.value.length;
    const before = field.value.slice(0, cursor - (menu.peek()?.begun ?? 0));
    const put = `${before}${chosen.word}${isWhole(chosen) ? ' ' : ''}`;
    field.value = put + field.value.slice(cursor).trimStart();
    field.setSelectionRange(put.length, put.length);
    field.focus();
    changed();
  };

  const words = menu.value?.words ?? [];
  const keys = (e: KeyboardEvent): void => {
    if (isInputMethodKey(e)) return;

    const chosen = words[active.peek()];
    if (e.key === 'ArrowDown' || e.key === 'ArrowUp') {
      const [at, count] = [active.peek(), words.length];
      if (count === 0) changed();
      else active.value = (e.key === 'ArrowDown' ? at + 1 : Math.max(at, 0) - 1 + count) % count;
    } else if ((e.key === 'Enter' || e.key === 'Tab') && chosen !== undefined) take(chosen);
    else if (e.key === 'Enter') {
      closeMenu();
      entered?.(e.shiftKey);
    } else if (e.key === 'Escape' && words.length > 0) closeMenu();
    else return;
    e.preventDefault();
    e.stopPropagation();
  };

  return (
    <div class="expression-field">
      <input
        ref={input}
        type="text"
        class="mono"
        role="combobox"
        aria-label={label}
        aria-expanded={words.length > 0}
        aria-controls={`${id}-menu`}
        aria-autocomplete="list"
        aria-activedescendant={active.value < 0 ? undefined : `${id}-${active.value}`}
        aria-invalid={error !== null}
        aria-describedby={`${id}-wrong`}
        autoComplete="off"
        spellcheck={false}
        placeholder={placeholder}
        value={value}
        onInput={changed}
        onKeyDown={keys}
        onBlur={closeMenu}
      />
      <Menu id={id} words={words} active={active.value} take={take} />
      <p class="wrong" id={`${id}-wrong`} aria-live="polite">
        {error ? (
          <>
            {complete ? <Mark place={error.place} /> : null}
            {error.place}: {error.message}
          </>
        ) : null}
      </p>
    </div>
  );
}

interface MenuProps {
  /** The id of the input. */
  id: string;
  words: readonly Suggestion[];
  active: number;
  take(one: Suggestion): void;
}

function Menu({ id, words, active, take }: MenuProps) {
  return (
    <ul
      id={`${id}-menu`}
      class="expression-menu"
      role="listbox"
      aria-label="Suggestions"
      hidden={words.length === 0}
    >
      {words.map((one, i) => (
        <li
          key={one.word}
          id={`${id}-${i}`}
          role="option"
          aria-selected={i === active}
          ref={(line) => {
            if (i === active) line?.scrollIntoView({ block: 'nearest' });
          }}
          // Keep the focus in the field.
          onPointerDown={(e) => {
            e.preventDefault();
            take(one);
          }}
        >
          <code>{one.word}</code>
          <span>{one.about}</span>
        </li>
      ))}
    </ul>
  );
}

/** Marks the column of the error in the field above. */
function Mark({ place }: { place: string }) {
  const column = Number(/^column (\d+)$/.exec(place)?.[1] ?? NaN);
  if (!(column <= 80)) return null;
  return (
    <i class="expression-mark" style={{ '--column': String(column - 1) }} aria-hidden="true">
      ▴
    </i>
  );
}
