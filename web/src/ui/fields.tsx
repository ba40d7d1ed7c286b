/** Shared form fields: a label, a control, a unit, and an error that names the valid range. */
import { useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { addStyles } from '../add-styles';
import css from './fields.css?inline';
import { readNumber, type Limits } from './format';
import { absorbSecondClick, ignoreHeldEnter } from './second-click';
import type { SelectProps } from './select';
import { Slider } from './slider';
import { useId } from './use-id';

addStyles(css);

interface NumberFieldProps extends Limits {
  label: string;
  value: number;
  unit?: string;
  /** Called with a valid value. A returned string is shown as an error. */
  set(n: number): string | null | void | Promise<string | null | void>;
}

export function NumberField({ label, value, unit, set, ...limits }: NumberFieldProps) {
  const id = useId();
  const [wrong, setWrong] = useState<string | null>(null);
  // Keep the typed text if the settings change in the meantime.
  const [typed, setTyped] = useState<string | null>(null);
  const take = async (text: string): Promise<void> => {
    const n = readNumber(text, limits);
    const refused = typeof n === 'string' ? n : ((await set(n)) ?? null);
    setWrong(refused);
    if (refused === null) setTyped((now) => (now === text ? null : now));
  };
  return (
    <div class="field">
      <label for={id}>{label}</label>
      <span class="with-unit">
        <input
          id={id}
          type="text"
          inputMode="decimal"
          autoComplete="off"
          value={typed ?? String(value)}
          aria-invalid={wrong !== null}
          aria-describedby={wrong ? `${id}-wrong` : undefined}
          onInput={(e) => setTyped(e.currentTarget.value)}
          onChange={(e) => void take(e.currentTarget.value)}
        />
        {unit ? <span class="unit">{unit}</span> : null}
      </span>
      {wrong ? (
        <p class="wrong" id={`${id}-wrong`}>
          {wrong}
        </p>
      ) : null}
    </div>
  );
}

interface SliderFieldProps {
  label: string;
  value: number;
  min: number;
  max: number;
  step: number;
  written: string;
  set(n: number): void;
}

export function SliderField({ label, value, min, max, step, written, set }: SliderFieldProps) {
  const id = useId();
  return (
    <div class="field">
      <label for={id}>{label}</label>
      <span class="with-unit">
        <Slider {...{ id, value, min, max, step, set }} text={written} />
        <span class="written">{written}</span>
      </span>
    </div>
  );
}

/** A segmented control, built from radio buttons. */
export function Segments<T extends string>({ label, value, options, set }: SelectProps<T>) {
  const name = useId();
  return (
    <fieldset class="segments">
      <legend class="unseen">{label}</legend>
      {options.map(([v, text]) => (
        <label key={v}>
          <input type="radio" name={name} value={v} checked={v === value} onChange={() => set(v)} />
          <span>{text}</span>
        </label>
      ))}
    </fieldset>
  );
}

interface SwitchProps {
  on: boolean;
  set(on: boolean): void;
  children: ComponentChildren;
}

export function Switch({ on, set, children }: SwitchProps) {
  return (
    <label class="switch">
      <input type="checkbox" role="switch" checked={on} onChange={(e) => set(e.currentTarget.checked)} />
      <span>{children}</span>
    </label>
  );
}

interface AskFirstProps {
  /** The button's class while it is not asking. */
  look?: string;
  /** Names a button whose text does not, while it is not asking. */
  label?: string;
  title?: string;
  disabled?: boolean;
  question: string;
  /** Says what will be lost, if the question is too short for that. */
  explanation?: ComponentChildren;
  /** By default, the button always asks. */
  loses?: (() => boolean) | undefined;
  press(): void;
  children: ComponentChildren;
}

/**
 * The button for every action that cannot be undone. If work would be lost, the first press asks and the second
 * confirms. Neither a double click nor a held key counts as a second press.
 */
export function AskFirst(props: AskFirstProps) {
  const { look = '', label, title, disabled, question, explanation, loses, press, children } = props;
  const asks = useSignal(false);
  const explanationId = useId();

  function onClick(event: MouseEvent): void {
    if (event.detail > 1) return;

    asks.value = !asks.value && (loses?.() ?? true);
    // Not every browser counts the taps of a double tap in `detail`.
    if (asks.value) absorbSecondClick(event);
    else press();
  }

  function onKeyDown(event: KeyboardEvent): void {
    ignoreHeldEnter(event);
    if (event.key !== 'Escape' || !asks.value) return;

    event.preventDefault();
    event.stopPropagation();
    asks.value = false;
  }

  const explains = asks.value && explanation !== undefined;
  return (
    <>
      <button
        type="button"
        class={asks.value ? 'danger' : look}
        aria-label={asks.value ? undefined : label}
        aria-describedby={explains ? explanationId : undefined}
        title={asks.value ? undefined : title}
        onBlur={() => (asks.value = false)}
        {...{ disabled, onClick, onKeyDown }}
      >
        {asks.value ? question : children}
      </button>
      {explains && (
        <p id={explanationId} role="alert">
          {explanation}
        </p>
      )}
    </>
  );
}
