/** The branches of the current run and their landmarks, kept up to date while they are on screen. */
import { signal } from '@preact/signals';
import type { TimelineView } from '../../engine/protocol/protocol';
import type { Request } from '../../engine/protocol/requests';
import { syncWithRun } from './recording';
import { ask, changes } from '../run/run';
import { readOnly } from '../read-only';

const state = {
  timeline: signal<TimelineView | null>(null),
  /** Where a task starts in its run, in µs. */
  startMark: signal<{ at: number; label: string } | null>(null),
  /** How often a branch was renamed or deleted. That does not change the recording on screen. */
  branchEdits: signal(0),
};

export const { timeline, startMark, branchEdits } = readOnly(state);

/** Returns a function that removes the mark, unless another has replaced it. */
export function markStart(at: number, label: string): () => void {
  const mark = { at, label };
  state.startMark.value = mark;

  return () => {
    if (startMark.peek() === mark) state.startMark.value = null;
  };
}

/** The recording that `timeline` belongs to, and how far it reached. */
let known = { run: -1, upTo: -1 };

export function syncTimeline(): () => void {
  return syncWithRun({
    pace: 400,
    known: () => known,
    wanted: ({ end }) => end,
    fetch: (run) => show(run, { type: 'timeline' }),
  });
}

export async function nameBranch(branch: number, name: string): Promise<void> {
  await show(changes.value, { type: 'name', branch, name });
  state.branchEdits.value += 1;
}

/** Deletes a branch, but not the first one nor the one on screen. */
export async function deleteBranch(branch: number): Promise<void> {
  await show(changes.value, { type: 'delete', branch });
  state.branchEdits.value += 1;
}

async function show(run: number, body: Request): Promise<boolean> {
  const answer = await ask(body);
  if (answer?.type !== 'timeline') return false;
  const { current, branches } = answer.timeline;
  known = { run, upTo: branches.find(({ number }) => number === current)?.end ?? -1 };
  state.timeline.value = answer.timeline;
  return true;
}
