/** Form fields that each edit one value of the exercise and show its error inline. */
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import type { BadInput } from '../../engine/protocol/protocol';
import { AskFirst } from '../../ui/fields';
import { Icon } from '../../ui/icons';
import { useId } from '../../ui/use-id';
import { at, validation, write } from './draft';
import { pathTo, placeOf, type Json, type Path } from '../own-task/json';

/** An error from the core, placed at the field that it concerns. */
export interface FieldError extends BadInput {
  /** The value is missing or empty, not invalid. */
  open: boolean;
}

/** The core reports a missing key at its parent object. This moves the error to the key. */
export function placed({ place, message, missingKey }: BadInput): FieldError {
  const where = missingKey === undefined ? place : `${place}.${missingKey}`;
  const there = where.startsWith('exercise.') ? at(pathTo(where)) : null;
  return { place: where, message, open: there === undefined || there === '' };
}

/** The error at a path. Null if the value is valid or still empty. */
export function errorAt(path: Path): string | null {
  const read = validation.value;
  if (read === null || 'opened' in read) return null;
  const { place, message, open } = placed(read.wrong);
  return place === placeOf(path) && !open ? message : null;
}

/** The text at a path, whether stored as a string or as a list of lines. */
function textAt(path: Path): string {
  const value = at(path);
  if (Array.isArray(value)) return value.map(String).join('\n');
  return typeof value === 'string' || typeof value === 'number' ? String(value) : '';
}

interface FieldProps {
  path: Path;
  label: string;
  children(of: { id: string; 'data-place': string; 'aria-invalid': boolean }): ComponentChildren;
}

function Field({ path, label, children }: FieldProps) {
  const id = useId();
  const error = errorAt(path);
  return (
    <div class="field">
      <label for={id}>{label}</label>
      {children({ id, 'data-place': placeOf(path), 'aria-invalid': error !== null })}
      {error ? <p class="wrong">{error}</p> : null}
    </div>
  );
}

interface TextProps {
  path: Path;
  label: string;
  hint?: string;
  /** Makes the field multi-line. The file then holds a list of lines. */
  lines?: number;
  /** Overrides the default write to `path`. */
}

export function TextAt({ path, label, hint = '', lines }: TextProps) {
  const common = { autoComplete: 'off', placeholder: hint, value: textAt(path) };
  return (
    <Field path={path} label={label}>
      {(of) =>
        lines === undefined ? (
          <input {...of} {...common} type="text" onInput={(e) => write(path, e.currentTarget.value)} />
        ) : (
          <textarea
            {...of}
            {...common}
            rows={lines}
            onInput={(e) => write(path, linesOf(e.currentTarget.value))}
          />
        )
      }
    </Field>
  );
}

const linesOf = (text: string): Json => (text.includes('\n') ? text.split('\n') : text);

interface NumberProps {
  path: Path;
  label: string;
  unit?: string;
  hint?: string;
}

/** An optional number. The core checks its range. */
export function NumberAt({ path, label, unit, hint = '' }: NumberProps) {
  // Keep the raw text until blur: "1." may become "1.5".
  const [typed, setTyped] = useState<string | null>(null);
  return (
    <Field path={path} label={label}>
      {(of) => (
        <span class="with-unit">
          <input
            {...of}
            type="text"
            inputMode="decimal"
            autoComplete="off"
            placeholder={hint}
            value={typed ?? textAt(path)}
            onInput={(e) => {
              const text = e.currentTarget.value;
              setTyped(text);
              // An empty list item keeps its position.
              const nothing = typeof path.at(-1) === 'number' ? '' : undefined;
              write(path, text.trim() === '' ? nothing : numberIn(text));
            }}
            onBlur={() => setTyped(null)}
          />
          {unit ? <span class="unit">{unit}</span> : null}
        </span>
      )}
    </Field>
  );
}

function numberIn(text: string): Json {
  const number = Number(text);
  return Number.isFinite(number) ? number : text;
}

interface GroupProps {
  title: string;
  path: Path;
  children: ComponentChildren;
}

/** A group of fields. Errors about the whole group appear at its end. */
export function Group({ title, path, children }: GroupProps) {
  const error = errorAt(path);
  return (
    <fieldset class="form-group" data-place={placeOf(path)} tabIndex={-1}>
      <legend>{title}</legend>
      {children}
      {error ? <p class="wrong">{error}</p> : null}
    </fieldset>
  );
}

export function Remove({ label, path }: { label: string; path: Path }) {
  return (
    <AskFirst
      look="quiet square"
      label={label}
      title="Remove"
      question="Remove it?"
      loses={() => at(path) !== ''}
      press={() => write(path, undefined)}
    >
      <Icon name="close" />
    </AskFirst>
  );
}
