/** Tracks the running export: one at a time, with progress and cancellation. */
import { signal, type ReadonlySignal } from '@preact/signals';

/** `doing` is for example "Writing the trace", and `share` goes from 0 to 1. */
type Work = { is: 'running'; doing: string; share: number } | { is: 'saved' | 'failed'; text: string };

const lastWork = signal<Work | null>(null);

/** The export that runs, or how the last one ended. */
export const work: ReadonlySignal<Work | null> = lastWork;

let stopping: AbortController | null = null;

export interface Pace {
  /** Aborted when the export is cancelled. */
  readonly stop: AbortSignal;
  at(share: number): void;
}

/** Runs an export and reports the saved file's name or the error. */
export async function doing(
  what: string,
  task: (pace: Pace) => Promise<string | ExportError>,
): Promise<void> {
  stop();
  const own = new AbortController();
  stopping = own;
  const isOn = () => stopping === own;
  lastWork.value = { is: 'running', doing: what, share: 0 };

  let result: string | ExportError;
  try {
    result = await task({
      stop: own.signal,
      at: (share) => {
        if (isOn()) lastWork.value = { is: 'running', doing: what, share };
      },
    });
  } catch (failure) {
    result = new ExportError(failure instanceof Error ? failure.message : String(failure));
  }
  if (!isOn()) return;

  stopping = null;
  lastWork.value =
    result instanceof ExportError
      ? { is: 'failed', text: result.why }
      : { is: 'saved', text: `Saved ${result}.` };
}

/** Cancels the running export without a message. */
export function stop(): void {
  stopping?.abort();
  stopping = null;
  lastWork.value = null;
}

/** The reason an export failed. */
export class ExportError {
  readonly why: string;

  constructor(why: string) {
    this.why = why;
  }
}
