/** Hashes what a program does in a run, to prove that a replay is the same run. */
import type { ProcessCall } from '../../src/engine/pkg/raft_playground.js';
import type { Step } from '../guest';

export type StepCall = Extract<ProcessCall, { do: 'step' }>;

export const SECOND = 1_000_000;

export interface RunTrace {
  /** When the run ends, in µs. */
  end: number;
  steps: number;
  /** One for each second, so that a replay can stop early. Each covers the steps up to and including its time. */
  hashes: number[];
}

export const emptyTrace = (): RunTrace => ({ end: 0, steps: 0, hashes: [] });

/** FNV-1a. */
function hashed(start: number, text: string): number {
  let hash = start;
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  return hash >>> 0;
}

export function addToTrace(trace: RunTrace, { process, now }: StepCall, { wake, output }: Step): void {
  const second = Math.ceil(now / SECOND);
  while (trace.hashes.length <= second) trace.hashes.push(0x811c9dc5);

  let hash = hashed(trace.hashes[second]!, `${process} ${now} ${wake}`);
  for (const [type, text] of output) {
    if (type === 'send') hash = hashed(hash, text);
    if (type === 'error' || type === 'exit' || type === 'stuck') hash = hashed(hash, type);
  }

  trace.hashes[second] = hash;
  trace.steps += 1;
  trace.end = Math.max(trace.end, now);
}

export function isSameUntil(until: number, one: RunTrace, other: RunTrace): boolean {
  const seconds = Array.from({ length: Math.ceil(until / SECOND) + 1 }, (_, second) => second);
  const hashOf = ({ hashes }: RunTrace, second: number) => hashes[second] ?? 0x811c9dc5;
  return seconds.every((second) => hashOf(one, second) === hashOf(other, second));
}
