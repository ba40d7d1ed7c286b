/** Tracks the running export: one at a time, with progress and cancellation. */
import { signal } from '@preact/signals';

export interface Work {
  /** For example "Writing the trace". */
  doing: string;
  /** From 0 to 1. */
  share: number;
}

export const work = signal<Work | null>(null);

/** The result of the last export. */
export const outcome = signal<{ text: string; bad: boolean } | null>(null);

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
  outcome.value = null;
  work.value = { doing: what, share: 0 };
  let result: string | ExportError;
  try {
    result = await task({
      stop: own.signal,
      at: (share) => {
        if (isOn()) work.value = { doing: what, share };
      },
    });
  } catch (failure) {
    result = new ExportError(failure instanceof Error ? failure.message : String(failure));
  }
  if (!isOn()) return;
  stopping = null;
  work.value = null;
  outcome.value =
    result instanceof ExportError
      ? { text: result.why, bad: true }
      : { text: `Saved ${result}.`, bad: false };
}

/** Cancels the running export without a message. */
export function stop(): void {
  stopping?.abort();
  stopping = null;
  work.value = null;
  outcome.value = null;
}

/** The reason an export failed. */
export class ExportError {
  readonly why: string;

  constructor(why: string) {
    this.why = why;
  }
}
