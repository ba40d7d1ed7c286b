/** A run with all its branches, kept so that the reader can return to it exactly as it was. */
import type { RunMoment, SavedBranches } from '../../engine/protocol/requests';
import { isBundledText, noteBundledText } from '../../state/run/bundled-texts';
import { linkedRun, noteLinkedRun, type LinkedRun } from '../../state/run/linked-run';
import { goTo } from '../../state/run/moment';
import {
  ask,
  askForSavedRun,
  changes,
  frame,
  playback,
  runsSeen,
  scenarioText,
  type At,
} from '../../state/run/run';
import { openText, title } from '../../state/run/open-text';

export interface SavedRun {
  text: string;
  /** Whether the text is one of the page's own scenarios. */
  isBundled?: boolean;
  title: string;
  seed: number;
  moment: RunMoment;
  branches: SavedBranches;
  link: LinkedRun | null;
}

/** Where the recording on the stage will be once it has been replayed, and how far it will reach. */
let destination: { recording: number; moment: RunMoment; end: RunMoment } | null = null;

/** While `replay` runs, a saved copy has its destination, and not the moment that it happens to pass. */
export async function replayTo<Result>(
  moment: RunMoment,
  end: RunMoment,
  replay: () => Promise<Result>,
): Promise<Result> {
  const mine = (destination = { recording: changes.peek(), moment, end });
  try {
    return await replay();
  } finally {
    if (destination === mine) destination = null;
  }
}

/** Null if the stage has a playback or nothing, or if its run is replaced during the call. */
export async function saveRun(): Promise<SavedRun | null> {
  const [text, run, wanted] = [scenarioText.peek(), runsSeen.peek(), destination];
  if (text === null || playback.peek()) return null;

  const answer = await askForSavedRun();
  if (answer?.type !== 'saved' || runsSeen.peek() !== run) return null;

  const { seed, moment, branches } = answer;
  const isBundled = isBundledText(text);
  const saved = { text, isBundled, title: title.peek(), seed, moment, branches, link: linkedRun.peek() };

  // The replay may have begun or ended while the engine answered.
  const goal = destination ?? wanted;
  if (goal?.recording !== changes.peek()) return saved;

  const all = branches.all.map((one) => (one.number === branches.current ? { ...one, end: goal.end } : one));
  return { ...saved, moment: goal.moment, branches: { ...branches, all } };
}

/** Returns whether the run opened. It is then paused at its moment, unless the reader has stopped the replay. */
export async function restoreRun(run: SavedRun, at: At = {}, onOpened?: () => void): Promise<boolean> {
  const { text, seed, moment, branches } = run;
  if (run.isBundled) noteBundledText(text);
  if (await openText(text, run.title, { ...at, seed, branches, to: 0 })) return false;

  noteLinkedRun(run.link);
  onOpened?.();

  const { end } = branches.all.find(({ number }) => number === branches.current)!;
  await replayTo(moment, end, () => replay(moment, end));
  return true;
}

async function replay(moment: RunMoment, end: RunMoment): Promise<void> {
  const recording = changes.peek();
  const isAt = ({ now }: RunMoment): boolean => changes.peek() === recording && frame.peek()!.now >= now;

  // The timeline shows only as much as the run has reached.
  await goTo(end.now);
  if (!isAt(end)) return;

  await goTo(moment.now);
  if (isAt(moment) && frame.peek()!.counters.processed > moment.processed)
    await ask({ type: 'go', processed: moment.processed });
}

/** The same actions in another scenario. Its events differ, so only the times still hold. */
export function withScenario(run: SavedRun, text: string): SavedRun {
  const all = run.branches.all.map((branch) => ({
    ...branch,
    from: { now: branch.from.now, processed: 0 },
    end: { now: branch.end.now, processed: 0 },
    marks: null,
  }));
  const moment = { now: run.moment.now, processed: Infinity };
  return { ...run, text, isBundled: false, moment, branches: { ...run.branches, all }, link: null };
}
