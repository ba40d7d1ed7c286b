/** What happens when Compare closes. */
import { notifyAboutRun, runsSeen } from '../../state/run/run';
import { closeWorkbench, workbench } from '../layout/workbench';
import { returnToOriginal, standIn } from './stand-in';
import { stop } from './state';

let runAtClose = 0;

export const isAnotherRunSinceClose = (): boolean => runsSeen.peek() !== runAtClose;

/** Call this whatever has closed the panel. A lesson, a scenario or Back brings a run of its own. */
export function noteClosed(): void {
  stop();
  runAtClose = runsSeen.peek();

  // She may have opened the other tool for this very run, so it stays on the stage.
  if (workbench.peek() !== null && standIn.peek() !== null) {
    const wayBack = { text: 'Back to the original', press: () => void returnToOriginal() };
    notifyAboutRun('The stage still shows a run from Compare.', wayBack);
  }
}

/** Only the panel has the way back to the reader's own run, so closing it takes that way. */
export async function leaveCompare(): Promise<void> {
  closeWorkbench();
  await returnToOriginal();

  // It is the run that was compared, so the options still suit it.
  runAtClose = runsSeen.peek();
}
