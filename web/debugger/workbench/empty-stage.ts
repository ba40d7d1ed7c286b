/** Beside a person's code, another run would pass for a run of that code. So the stage is empty until the code runs. */
import { effect, untracked } from '@preact/signals';
import { isStageEmpty, noteEmptyPlayback } from '../../src/panels/layout/workbench';
import { openText } from '../../src/state/run/open-text';
import { playerOf } from '../../src/state/run/playback';
import { pause, playback, playBack, setRunAside } from '../../src/state/run/run';
import { FREE_PLAY } from '../../src/state/run/scenarios';

const openFreePlay = (): void => void openText(FREE_PLAY);

/** Brings back the run that had to make way. */
let putBack = openFreePlay;

/** `title` names the code. `isWanted` is asked at the last moment, since the page may still be starting. */
export async function emptyStage(title: string, isWanted: () => boolean): Promise<void> {
  const player = await playerOf({ header: { title, members: [], end: 1000 }, events: [] });
  if (!isWanted() || (isStageEmpty.peek() && playback.peek()?.header.title === title)) return;
  // The run of a program ends with its sandbox.
  if (!isStageEmpty.peek()) putBack = playback.peek()?.can('act') ? openFreePlay : setRunAside();
  pause();
  await playBack(player);
  noteEmptyPlayback(player);
  pause();
}

/** Whenever the stage is empty while `isNeeded` is false, the earlier run comes back. */
export function refillUnless(isNeeded: () => boolean): void {
  effect(() => {
    if (isStageEmpty.value && !isNeeded()) untracked(putBack);
  });
}
