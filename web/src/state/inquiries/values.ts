/** Watch expressions and their values at the current moment. */
import { effect, signal, type ReadonlySignal } from '@preact/signals';
import type { Valued } from '../../engine/protocol/find-protocol';
import type { Frame } from '../../engine/protocol/protocol';
import { inquire } from './inquire';
import { writeStorage, readStorage } from '../browser/storage';
import { readOnly } from '../read-only';

const STORAGE_KEY = 'raft-playground.watched';
const MAX_WATCHED = 20;

const state = {
  /** The expressions, as they were typed. */
  expressions: signal<readonly string[]>(storedExpressions()),
  /** The value of each. */
  values: signal<ReadonlyMap<string, Valued>>(new Map()),
};

export const { expressions, values } = readOnly(state);

export function watchExpression(text: string): void {
  const now = expressions.value;
  if (text !== '' && !now.includes(text) && now.length < MAX_WATCHED) replaceExpressions([...now, text]);
}

export function unwatch(text: string): void {
  replaceExpressions(expressions.value.filter((other) => other !== text));
}

function replaceExpressions(texts: readonly string[]): void {
  state.expressions.value = texts;
  writeStorage(STORAGE_KEY, JSON.stringify(texts));
}

function storedExpressions(): string[] {
  try {
    const read = JSON.parse(readStorage(STORAGE_KEY) ?? '[]') as unknown;
    return Array.isArray(read) ? read.filter((text) => typeof text === 'string').slice(0, MAX_WATCHED) : [];
  } catch {
    return [];
  }
}

/** Asks for the values at each frame, one question at a time. Returns a function that stops it. */
export function syncValues(frames: ReadonlySignal<Frame | null>): () => void {
  let isAsking = false;
  /** Whether another frame has come while a question was open. */
  let isOutdated = false;
  /** The expressions that crashed the core. Asking again after the run is restored would crash it again. */
  let failed: readonly string[] | null = null;

  const fetchValues = async (texts: readonly string[]): Promise<void> => {
    isAsking = true;
    const answer = await inquire({ ask: 'values', of: [...texts] });
    isAsking = false;
    if (answer === null) failed = texts;
    if (answer?.ask === 'values')
      state.values.value = new Map(answer.values.map((value, i) => [texts[i]!, value]));
    if (isOutdated && expressions.peek() !== failed) void fetchValues(expressions.peek());
    isOutdated = false;
  };

  return effect(() => {
    const texts = expressions.value;
    if (frames.value === null || texts.length === 0 || texts === failed) return;
    if (isAsking) isOutdated = true;
    else void fetchValues(texts);
  });
}
