/** Beside a person's code, another run would pass for a run of that code. So the stage is empty until the code runs. */
import { batch, effect, signal, untracked } from '@preact/signals';
import type { Player } from '../../src/engine/playback/player';
import { openText } from '../../src/state/run/open-text';
import { isStageEmpty } from '../../src/panels/view';
import { playerOf } from '../../src/state/run/playback';
import {
  actions,
  ask,
  changes,
  frame,
  pause,
  play,
  playback,
  playBack,
  playing,
} from '../../src/state/run/run';
import { runsSeen, scenarioText, settings } from '../../src/state/run/run';
import { FREE_PLAY } from '../../src/state/run/scenarios';
import { watched } from '../../src/state/run/selection';

const empty = signal<Player | null>(null);

effect(() => void (isStageEmpty.value = empty.value !== null && playback.value === empty.value));

const openFreePlay = (): void => void openText(FREE_PLAY);

/** Brings back the run that had to make way. */
let putBack = openFreePlay;

/** The engine keeps its run while a playback is on the stage, so only the page's state has to be saved. */
function saveRun(): () => void {
  const [player, text, wasPlaying] = [playback.peek(), scenarioText.peek(), playing.peek()];
  const saved = { settings: settings.peek(), actions: actions.peek(), frame: frame.peek() };
  return () => {
    batch(() => {
      changes.value += 1;
      runsSeen.value += 1;
      playback.value = player;
      scenarioText.value = text;
      settings.value = saved.settings;
      actions.value = saved.actions;
      frame.value = saved.frame;
    });
    void ask({ type: 'watch', watch: watched.peek() });
    if (wasPlaying) play();
  };
}

/** `title` names the code. `isWanted` is asked at the last moment, since the page may still be starting. */
export async function emptyStage(title: string, isWanted: () => boolean): Promise<void> {
  const player = await playerOf({ header: { title, members: [], end: 1000 }, events: [] });
  if (!isWanted() || (isStageEmpty.peek() && empty.peek()?.header.title === title)) return;
  // The run of a program ends with its sandbox.
  if (!isStageEmpty.peek()) putBack = playback.peek()?.can('act') ? openFreePlay : saveRun();
  pause();
  await playBack(player);
  empty.value = player;
  pause();
}

/** Whenever the stage is empty while `isNeeded` is false, the earlier run comes back. */
export function refillUnless(isNeeded: () => boolean): void {
  effect(() => {
    if (isStageEmpty.value && !isNeeded()) untracked(putBack);
  });
}
