/** Hashes what a program does in a run, to prove that a replay is the same run. */
import { EMPTY_HASH, fnv } from '../../../src/files/fnv';
import type { ProcessCall } from '../../core/pkg/raft_debugger.js';
import type { GuestStep } from '../guest';

export type StepCall = Extract<ProcessCall, { do: 'step' }>;

export const SECOND = 1_000_000;

export interface RunTrace {
  /** When the run ends, in µs. */
  end: number;
  steps: number;
  /** One for each second, so that a replay can stop early. Each covers the steps up to and including its time. */
  hashes: number[];
  /** Whether a process has run into an endless loop. */
  isStuck?: boolean;
}

export const emptyTrace = (): RunTrace => ({ end: 0, steps: 0, hashes: [] });

/** A Raft in Go sends its messages inside its reports. */
export const wireIn = (report: string): string => /"wire":"[^"]*/.exec(report)?.[0] ?? '';

export function addToTrace(trace: RunTrace, { process, now }: StepCall, { wake, output }: GuestStep): void {
  const second = Math.ceil(now / SECOND);
  while (trace.hashes.length <= second) trace.hashes.push(EMPTY_HASH);

  let hash = fnv(`${process} ${now} ${wake}`, trace.hashes[second]);
  for (const [type, text] of output) {
    if (type === 'send') hash = fnv(text, hash);
    if (type === 'report') hash = fnv(wireIn(text), hash);
    if (type === 'error' || type === 'exit' || type === 'stuck') hash = fnv(type, hash);
    if (type === 'stuck') trace.isStuck = true;
  }

  trace.hashes[second] = hash;
  trace.steps += 1;
  trace.end = Math.max(trace.end, now);
}

/** A trace that can afterward be cut at any time. */
export class CuttableTrace {
  readonly #whole = emptyTrace();
  /** Each step's time, and its second's hash after it. */
  readonly #steps: { now: number; hash: number }[] = [];

  add(call: StepCall, step: GuestStep): void {
    addToTrace(this.#whole, call, step);
    this.#steps.push({ now: call.now, hash: this.#whole.hashes.at(-1)! });
  }

  until(end: number): RunTrace {
    const steps = this.#steps.findLastIndex(({ now }) => now <= end) + 1;
    const last = this.#steps[steps - 1];
    const hashes = last ? [...this.#whole.hashes.slice(0, Math.ceil(last.now / SECOND)), last.hash] : [];
    return { ...this.#whole, end, steps, hashes };
  }
}

export function isSameUntil(until: number, one: RunTrace, other: RunTrace): boolean {
  const seconds = Array.from({ length: Math.ceil(until / SECOND) + 1 }, (_, second) => second);
  const hashOf = ({ hashes }: RunTrace, second: number) => hashes[second] ?? EMPTY_HASH;
  return seconds.every((second) => hashOf(one, second) === hashOf(other, second));
}
