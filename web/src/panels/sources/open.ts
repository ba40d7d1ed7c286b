/** Opens server logs, histories and playbacks on the page. */
import { batch, signal } from '@preact/signals';
import { timeOfWall, type Playback } from '../../engine/playback/events';
import type { Player } from '../../engine/playback/player';
import { DESTINATIONS } from '../../site/destinations';
import type { Rebuilt } from '../../sources/logs/rebuild';
import type { Loss, Report } from '../../sources/logs/answer/why';
import type { Opened } from '../../sources/sources';
import type { Job, SourceOutcome, SourceCalls } from '../../sources/worker';
import { room } from '../../state/browser/screen-size';
import { readOnly } from '../../state/read-only';
import { noteLinkedRun } from '../../state/run/linked-run';
import { showBottomPanel } from '../layout/open-panels';
import { type Bench, workbench, openWorkbench, closeWorkbench } from '../layout/workbench';
import { goTo } from '../../state/run/moment';
import { notify } from '../../state/browser/notices';
import { importOrNotify } from '../../state/browser/parts';
import { setSpeedOfRun, showPlayback } from '../../state/run/playback';
import { frame, playback, notifyAboutMoment, notifyAboutRun, playControls } from '../../state/run/run';
import { onDemand } from '../../ui/on-demand';
import { inWorker, Remote } from '../../workers/remote';
import { openText } from '../../state/run/open-text';
import { debuggerPart } from '../programs';
import { notifyErrors, withZipsOpened } from '../zips/open-zips';

const BENCH = {
  name: 'Your logs',
  isDebug: true,
  address: DESTINATIONS.logs.address,
  Panel: onDemand(() => import('./answer').then((m) => m.Answer)),
};

const state = {
  /** The logs that were opened last, with their files: another member's log can be added to them. */
  logs: signal<(Opened & { report: Report; files: readonly File[] }) | null>(null),
  /** The loss of a leader that the panel explains. */
  chosen: signal<Loss | undefined>(undefined),
  /** The scenario that was made from these logs. */
  rebuilt: signal<Rebuilt | null>(null),
  /** The job in progress. */
  working: signal<{ share?: number; cancel(): void } | null>(null),
};

export const { logs, chosen, rebuilt, working } = readOnly(state);

/** The playback of these logs, once it has been on the stage. */
let player: Player | undefined;

/** Resolves to null if it is cancelled, or replaced by another job. */
async function work(job: Job): Promise<SourceOutcome | null> {
  working.peek()?.cancel();
  const worker = new Remote<SourceCalls, number>(
    inWorker(new Worker(new URL('../../sources/worker.ts', import.meta.url), { type: 'module' })),
  );
  const cancel = (): void => {
    worker.close();
    state.working.value = null;
  };
  state.working.value = 'files' in job ? { share: 0, cancel } : { cancel };
  const outcome = await worker
    .call('work', [job], { onProgress: (share) => (state.working.value = { share, cancel }) })
    .catch(() => ({ refused: 'Part of the page could not be loaded. Try again.' }));
  if (working.peek()?.cancel !== cancel) return null;
  cancel();
  if ('refused' in outcome) notify(outcome.refused, 'bad');
  return outcome;
}

export function openLogsPanel(): void {
  openWorkbench(BENCH);
}

export async function openAsLogs(given: readonly File[]): Promise<void> {
  const wrong: string[] = [];
  const files = await withZipsOpened(given, wrong);
  if (files.length > 0) await openElsewhere(files);
  notifyErrors(wrong);
}

function returnTo(bench: Bench | null): void {
  if (bench) openWorkbench(bench);
  else closeWorkbench();
}

/** Fewer bytes than this are read before a progress bar could be seen. */
const QUICK = 200_000;

export async function openElsewhere(files: readonly File[]): Promise<void> {
  const [before, wasPlaying] = [workbench.peek(), playControls.playing.peek()];
  // The stage would compete with the reading for the processor.
  playControls.pause();
  if (files.reduce((sum, { size }) => sum + size, 0) > QUICK) openLogsPanel();
  const outcome = await work({ files });
  if (!outcome || !('opened' in outcome)) {
    if (working.peek()) return;
    if (workbench.peek() === BENCH) returnTo(before);
    if (wasPlaying) playControls.play();
    return;
  }
  const { report, notes, playback: read } = outcome.opened;
  if (!report) {
    returnTo(before === BENCH || read.header.members.length === 0 ? null : before);
    await showOther(read, notes);
    return;
  }
  const opened = { ...outcome.opened, report, files };
  const worst = report.excerpt ? undefined : worstOf(report.losses);
  batch(() => {
    state.logs.value = opened;
    state.chosen.value = worst;
    state.rebuilt.value = null;
  });
  player = undefined;
  openLogsPanel();
  // What is still wrong at the end comes first, on the stage too.
  await showAt(worst && report.problems.length === 0 ? worst.at : Infinity);
}

/** Shows a history, or a playback file. */
export async function showOther(read: Playback, notes: string[] = []): Promise<void> {
  await showWithReport(read);
  if (notes.length > 0) notifyAboutRun(notes.join(' '));

  const { members, opensAt } = read.header;
  if (members.length === 0) {
    showBottomPanel('history');
    await goTo(opensAt ?? read.events.at(-1)?.at ?? 0);
  } else if (opensAt !== undefined) {
    const now = Math.min(opensAt, frame.peek()!.end);
    noteLinkedRun({ actions: [], moment: { now, processed: Infinity } });
    await goTo(now);
  }
}

/** The debugger shows the reports that a file may have. Without the debugger, the run still opens. */
async function showWithReport(read: Playback): Promise<void> {
  const { test, rustLab } = read.header;

  const lab = rustLab === undefined ? null : await importOrNotify(() => debuggerPart('labReport'));
  if (lab) return lab.openLabReport(read);

  const recorded = test === undefined ? null : await importOrNotify(() => debuggerPart('recordedTest'));
  if (!(await recorded?.openRecordedTest(read))) await showPlayback(read);
}

/** The loss that nobody asked for and that kept the cluster waiting longest. */
function worstOf(losses: readonly Loss[]): Loss | undefined {
  const unplanned = losses.filter(({ cause }) => !['shutdown', 'transfer', 'removed'].includes(cause));
  const cost = ({ leaderless, successor }: Loss) =>
    leaderless ?? (successor === undefined ? Number.MAX_VALUE : 0);
  return (unplanned.length > 0 ? unplanned : losses).toSorted((one, other) => cost(one) - cost(other)).at(-1);
}

export async function choose(loss: Loss): Promise<void> {
  state.chosen.value = loss;
  await showAt(loss.at);
}

/** Real timeouts last seconds, so slow motion would show nothing. */
const inRealTime = (): void => setSpeedOfRun(1);

/** Shows the logs at a time of the wall clock, even if another run has taken the stage since. */
export async function showAt(wall: number): Promise<void> {
  const read = logs.peek()!.playback;
  if (playback.peek() !== player) {
    player = await showPlayback(read);
    inRealTime();
    // Logs tell of no entries that the usual panel could show.
    if (room.peek() !== 'phone') showBottomPanel('diagram');
  }
  await goTo(Math.min(timeOfWall(read.header, wall), read.header.end!));
  if (wall < read.header.epoch!)
    notifyAboutMoment('This happened too early to show: the logs are long, so the stage only has their end.');
}

export async function watch({ at, fault }: Loss): Promise<void> {
  await showAt(Math.min(at, fault?.from ?? at) - 1000);
  playControls.play();
}

/** Losses in one scenario. */
const MAX_REBUILT = 10;

export async function rebuildScenario(): Promise<void> {
  const { report } = logs.peek()!;
  const first = Math.max(
    0,
    Math.min(report.losses.indexOf(chosen.peek()!), report.losses.length - MAX_REBUILT),
  );
  const outcome = await work({
    report: { ...report, losses: report.losses.slice(first, first + MAX_REBUILT) },
  });
  if (outcome && 'rebuilt' in outcome && !(await openText(outcome.rebuilt.text))) {
    state.rebuilt.value = outcome.rebuilt;
    inRealTime();
  }
}
