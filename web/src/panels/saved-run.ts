/** A run with all its branches, kept so that the reader can return to it exactly as it was. */
import type { Moment, SavedBranches } from '../engine/protocol/requests';
import { linkedRun, type LinkedRun } from '../state/run/linked-run';
import { goTo } from '../state/run/moment';
import { ask, askForSavedRun, changes, frame, playback, runsSeen, scenarioText } from '../state/run/run';
import { openText, title } from './open-text';

export interface SavedRun {
  text: string;
  title: string;
  seed: number;
  moment: Moment;
  branches: SavedBranches;
  link: LinkedRun | null;
}

/** Null if the stage has a playback or nothing, or if its run is replaced during the call. */
export async function saveRun(): Promise<SavedRun | null> {
  const [text, run] = [scenarioText.peek(), runsSeen.peek()];
  if (text === null || playback.peek()) return null;

  const answer = await askForSavedRun();
  if (answer?.type !== 'saved' || runsSeen.peek() !== run) return null;

  const { seed, moment, branches } = answer;
  return { text, title: title.peek(), seed, moment, branches, link: linkedRun.peek() };
}

/** Returns whether the run opened. It is then paused at its moment. */
export async function restoreRun({
  text,
  title: name,
  seed,
  moment,
  branches,
  link,
}: SavedRun): Promise<boolean> {
  if (await openText(text, name, { seed, branches, to: 0 })) return false;
  linkedRun.value = link;

  // The timeline shows only as much as the run has reached.
  const recording = changes.peek();
  const { end } = branches.all.find(({ number }) => number === branches.current)!;
  await goTo(end.now);
  if (changes.peek() !== recording) return true;

  await goTo(moment.now);
  const isPast = changes.peek() === recording && frame.peek()!.counters.processed > moment.processed;
  if (isPast) await ask({ type: 'go', processed: moment.processed });
  return true;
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
  return { ...run, text, moment, branches: { ...run.branches, all }, link: null };
}
