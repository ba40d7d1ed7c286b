/** Opens a link whose program has failed. `app/failure-line.tsx` shows the result. */
import { failureOf, type Failure } from '../../share/failure';
import type { SharedRun } from '../../share/shared-run';
import { inquire } from '../../state/inquiries/find';
import { linkFailure } from '../../state/run/linked-run';
import { runsSeen } from '../../state/run/run';

/** A test may expect a timeout, and then panic for another reason. */
const isAboutCall = ({ call, panic }: Failure): boolean => call !== undefined && panic?.isOfCall !== false;

/** A green "Linearizable" would distract from a failed call. The link names the history for earlier pages. */
export function withoutHistory(run: SharedRun): SharedRun {
  const failure = failureOf(run);
  if (!failure || !isAboutCall(failure) || run.view.foot !== 'history') return run;

  const { foot: _foot, ...view } = run.view;
  return { ...run, view };
}

/** The run must be at the link's moment. */
export async function explainFailure(run: SharedRun): Promise<void> {
  const failure = failureOf(run);
  if (!failure) return;

  const { call, panic, hash } = failure;
  const known = { now: run.moment.now, hash, panic, isAboutCall: isAboutCall(failure) };
  if (!call || call.kind === 'wait') {
    linkFailure.value = { ...known, waitError: call?.text };
    return;
  }

  const opened = runsSeen.peek();
  linkFailure.value = { ...known, isLoading: true };
  const answer = await inquire({ ask: 'failed call', call, now: known.now });
  if (runsSeen.peek() !== opened) return;

  const story = answer?.ask === 'failed call' ? answer.story : undefined;
  linkFailure.value = story || panic ? { ...known, story } : null;
}
