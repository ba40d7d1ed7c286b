/** What happens when Compare closes. */
import { runsSeen } from '../../state/run/run';
import { closeWorkbench } from '../layout/workbench';
import { returnToOriginal } from './stand-in';
import { stop } from './state';

let runAtClose = 0;

export const isAnotherRunSinceClose = (): boolean => runsSeen.peek() !== runAtClose;

/** Call this whatever has closed the panel. A lesson, a scenario or Back brings a run of its own. */
export function noteClosed(): void {
  stop();
  runAtClose = runsSeen.peek();
}

/** Only the panel has the way back to the reader's own run, so closing it takes that way. */
export async function leaveCompare(): Promise<void> {
  closeWorkbench();
  await returnToOriginal();

  // It is the run that was compared, so the options still suit it.
  runAtClose = runsSeen.peek();
}
