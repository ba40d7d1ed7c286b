/** Only the module that declares a signal changes it. Other modules read it, and call that module's actions. */
import type { ReadonlySignal } from '@preact/signals';

type ReadOnly<Signals extends Record<string, ReadonlySignal<unknown>>> = {
  readonly [Name in keyof Signals]: ReadonlySignal<Signals[Name]['value']>;
};

/** The same signals, with a type that refuses assignments: `export const { selected } = readOnly(state)`. */
export function readOnly<Signals extends Record<string, ReadonlySignal<unknown>>>(
  signals: Signals,
): ReadOnly<Signals> {
  return signals;
}
