/** Opens a link whose program has failed, or has its own state machine. `app/linked-run/failure-line.tsx` shows the result. */
import type { FailedCallView } from '../../engine/pkg/raft_playground';
import type { MachineRecord } from '../../engine/protocol/machine';
import { failureOf, type EarlierCall, type Failure } from '../../share/failure';
import { machineOf } from '../../share/machine';
import type { SharedRun } from '../../share/shared-run';
import { embedded } from '../../state/browser/storage';
import { inquire } from '../../state/inquiries/inquire';
import { noteLinkMachine, showLinkFailure, type LinkFailure, type Timeout } from '../../state/run/linked-run';
import { runsSeen } from '../../state/run/run';
import { showBottomPanel } from '../layout/open-panels';

/** A test may expect a timeout, and then panic for another reason. If it needs faults to fail, those are the news. */
const isAboutCall = ({ call, panic, faults }: Failure): boolean =>
  call !== undefined && panic?.isOfCall !== false && faults?.firstAt === undefined;

/** A green "Linearizable" would distract from a failed call. The link names the history for earlier pages. */
export function withoutHistory(run: SharedRun): SharedRun {
  const failure = failureOf(run);
  if (!failure || !isAboutCall(failure) || run.view.foot !== 'history') return run;
  if (machineOf(run)?.finding) return run;

  const { foot: _foot, ...view } = run.view;
  return { ...run, view };
}

/** The run must be open. */
export function noteMachine(run: SharedRun): void {
  const record = machineOf(run);
  noteLinkMachine(run.machine !== undefined, record && { ...record, answers: answersOf(record) });
}

function answersOf({ entries }: MachineRecord): Map<number, string> {
  const answers = new Map<number, string>();
  for (const { request, answer } of entries) {
    // Without sessions, a call can be executed twice, and the link does not say which answer has arrived.
    const isOnly = entries.every((other) => other.request !== request || other.answer === answer);
    if (answer !== undefined && isOnly) answers.set(request, answer);
  }
  return answers;
}

/** A phone keeps the history closed for other links. Here the cause is in the past, so only the history shows it. */
export function showFaults(run: SharedRun): void {
  const isCauseInPast = failureOf(run)?.faults !== undefined || run.machine !== undefined;
  if (isCauseInPast && run.view.foot === 'history' && !embedded) showBottomPanel('history');
}

/** The run must be at the link's moment. */
export async function explainFailure(run: SharedRun): Promise<void> {
  const failure = failureOf(run);
  if (!failure) return;

  const { call, panic, faults, hash, earlier = [] } = failure;
  const { now } = run.moment;
  const waitError = call?.kind === 'wait' ? call.text : undefined;
  const last = call?.kind === 'wait' ? undefined : call;
  const known = { now, hash, panic, faults, waitError, isAboutCall: isAboutCall(failure) };

  const opened = runsSeen.peek();
  showLinkFailure({ ...known, isLoading: true });

  const timeouts = await timeoutsOf(last ? [...earlier, last] : earlier);
  const story = last && (await storyOf(last, now, false));
  const before = await earlierOf(failure, now);
  if (runsSeen.peek() !== opened) return;

  const hasFailed = story || before || panic || waitError !== undefined;
  showLinkFailure(hasFailed ? { ...known, story, earlier: before, timeouts } : null);
}

async function storyOf(
  call: EarlierCall,
  now: number,
  isEarlier: boolean,
): Promise<FailedCallView | undefined> {
  const answer = await inquire({ ask: 'failed call', call, now, isEarlier });
  return answer?.ask === 'failed call' ? answer.story : undefined;
}

async function earlierOf(
  { earlier, earlierCount = 1 }: Failure,
  now: number,
): Promise<LinkFailure['earlier']> {
  const latest = earlier?.at(-1);
  const story = latest && (await storyOf(latest, now, true));
  return story && { story, count: earlierCount };
}

/** The requests that had no answer when the program gave up. A redirect is a failure too, but shows as one anyway. */
async function timeoutsOf(calls: EarlierCall[]): Promise<Timeout[]> {
  const timeouts: Timeout[] = [];

  for (const call of calls) {
    if (call.kind !== 'request') continue;

    const answer = await inquire({ ask: 'answer', request: call.request });
    if (answer?.ask !== 'answer' || !answer.found) continue;

    const { client, asked, answered } = answer.found;
    const wasOpen = asked <= call.at && call.at < (answered ?? Infinity);
    if (wasOpen) timeouts.push({ request: call.request, client, asked, at: call.at });
  }
  return timeouts.sort((a, b) => a.at - b.at);
}
