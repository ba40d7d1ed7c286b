/** Shared form fields: a label, a control, a unit, and an error that names the valid range. */
import { useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { addStyles } from '../add-styles';
import css from './fields.css?inline';
import { readNumber, type Limits } from './format';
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
  question: string;
  loses(): boolean;
  press(): void;
  children: ComponentChildren;
}

/** A button for irreversible actions. If work would be lost, the first press asks and the second confirms. */
export function AskFirst({ look = '', question, loses, press, children }: AskFirstProps) {
  const asks = useSignal(false);
  const pressed = (): void => {
    asks.value = !asks.value && loses();
    if (!asks.value) press();
  };
  return (
    <button class={asks.value ? 'danger' : look} onClick={pressed} onBlur={() => (asks.value = false)}>
      {asks.value ? question : children}
    </button>
  );
}
