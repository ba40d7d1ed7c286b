/** Takes logs from the stage, and puts a puzzle's run on it. */
import { effect } from '@preact/signals';
import type { Refusable } from '../../engine/core/core';
import {
  isDown,
  lastIndexOf,
  leaderRow,
  membershipOf,
  replicaCount,
  replicaName,
  termOf,
} from '../../engine/protocol/packed';
import { openText } from '../../state/run/open-text';
import { room } from '../../state/browser/screen-size';
import { chooseView } from '../../state/controls/view-choice';
import { entry } from '../../state/run/moment';
import { memberOf } from '../../state/controls/roles';
import { ask, frame, pause, play, runsSeen, shownName, notifyAboutRun } from '../../state/run/run';
import { goesOn, toNextCaption } from '../../state/controls/tour';
import { closeDialog } from '../../ui/dialogs';
import { openPuzzles } from './open';
import { writeLogs } from '../logs/solver';
import type { Puzzle, PuzzleLimits, PuzzleReplica, PuzzleRun } from '../logs/types';

const refused = (message: string) => ({ refused: { place: 'The logs on the stage do not fit', message } });

/** Pauses the run and reads its logs. */
export async function logsOnStage(limits: PuzzleLimits): Promise<Refusable<Puzzle>> {
  pause();
  // A frame may still be on its way.
  await ask({ type: 'advance', to: 0 });
  const packed = frame.peek() ?? { replicas: new Float64Array() };
  const count = replicaCount(packed);
  if (count < limits.least_replicas || count > limits.most_replicas) {
    const range = `${limits.least_replicas} to ${limits.most_replicas}`;
    return refused(`a puzzle has ${range} replicas, and this run has ${count}.`);
  }
  const replicas: PuzzleReplica[] = [];
  for (let replica = 0; replica < count; replica++) {
    const key = replicaName(replica);
    const name = shownName(key, limits.longest_name);
    const last = lastIndexOf(packed, replica);
    if (memberOf(membershipOf(packed, replica)) !== 'voter')
      return refused(`${name} is not an ordinary voter, and puzzles have no membership changes.`);
    if (last > limits.most_entries)
      return refused(
        `${name} has ${last} entries, and the limit is ${limits.most_entries}. Go back in time.`,
      );
    const entries = await Promise.all(Array.from({ length: last }, (_, at) => entry(key, at + 1)));
    const log = entries.flatMap((found) => found?.term ?? []);
    // A snapshot has replaced some entries, or a playback does not record them.
    replicas.push({ name, log: log.length === last ? log : null, down: isDown(packed, replica) });
  }
  const leading = leaderRow(packed);
  const leader = leading < 0 ? null : { replica: leading, term: termOf(packed, leading) };
  const checked = await writeLogs({ replicas, leader });
  return 'refused' in checked ? refused(checked.refused.message) : { answer: { replicas, leader } };
}

/** Plays to the first caption once the captions are known. Played straight through, they pass too fast to read. */
async function beginTour(): Promise<void> {
  const run = runsSeen.peek();
  let stop: (() => void) | undefined;
  await new Promise<void>((resolve) => {
    stop = effect(() => {
      if (goesOn.value || runsSeen.value !== run) resolve();
    });
  });
  stop?.();
  if (runsSeen.peek() === run) toNextCaption();
}

type Start = 'from the start' | 'from the logs' | 'paused at the logs';

export async function showRun(puzzle: Puzzle, run: PuzzleRun, start: Start): Promise<void> {
  const to = start === 'from the start' ? 0 : Math.round(run.drawn_at_ms * 1000);
  if (await openText(run.scenario, null, { to })) return;
  closeDialog();
  chooseView('table');
  if (start === 'from the start') void beginTour();
  if (start === 'from the logs') play();
  // On a phone, a notice would take the place of the captions.
  if (room.peek() === 'phone') return;
  const renamed = puzzle.replicas.flatMap(({ name }, replica) =>
    name === replicaName(replica) ? [] : `${name} is S${replica + 1}`,
  );
  const names = renamed.length > 0 ? ` Here, ${renamed.join(', ')}.` : '';
  notifyAboutRun(`This run comes from your logs.${names}`, {
    text: 'Back to the puzzle',
    press: openPuzzles,
  });
}
