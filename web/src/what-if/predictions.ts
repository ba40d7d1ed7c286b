/** What the learner has predicted. It lasts as long as the tab, so the next class starts afresh. */
import { signal } from '@preact/signals';
import type { WhatIfVerdict } from '../engine/pkg/raft_playground';
import { markAnswered } from '../site/position';
import { writeStorage, readStorage } from '../state/browser/storage';
import { learnerKey, onAnotherStudent } from '../state/learner/student';
import { CHOICES } from './verdicts';

export type Prediction = WhatIfVerdict | 'skipped';

/** Holds `ID=PREDICTION` for each question, as in a query string. */
const read = (): string => readStorage(learnerKey('predictions'), 'sessionStorage') ?? '';

const stored = signal(read());

onAnotherStudent(() => (stored.value = read()));

export function predictionOf(id: string): Prediction | undefined {
  const found = new URLSearchParams(stored.value).get(id);
  return found === 'skipped' ? found : CHOICES.find(({ verdict }) => verdict === found)?.verdict;
}

/** Null hides the answer again. */
export function predict(id: string, prediction: Prediction | null): void {
  const all = new URLSearchParams(stored.peek());
  if (prediction === null) all.delete(id);
  else all.set(id, prediction);
  stored.value = all.toString();
  writeStorage(learnerKey('predictions'), stored.peek(), 'sessionStorage');
  if (prediction !== null) markAnswered(id);
}
