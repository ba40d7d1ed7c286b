/** Where the tour on the stage stands. The story of a real bug adds an opening and an ending to its captions. */
import { signal } from '@preact/signals';
import { openAtStart } from '../../panels/gallery/open-at-start';
import { storyOf, type RealStory } from '../../panels/gallery/real-bugs';
import { importOrNotify } from '../../state/browser/parts';
import { captions, latest } from '../../state/controls/captions';
import { addEnding, isAtEnding } from '../../state/controls/tour';
import { presenting } from '../../state/places/presenting';
import { title } from '../../state/run/open-text';
import { scenarioText } from '../../state/run/run';
import { bundledId, isFixedRun, tourIdOf } from './bundled-tour';

/** The story of the scenario with this text, once it is known whether there is one. */
const knownStory = signal<{ text: string; story: RealStory | null } | null>(null);

export interface TourPosition {
  /** The number of the latest caption, from 1, and how many there are. */
  nth: number;
  all: number;
  story: RealStory | null;
  /** The story, once its ending is shown. */
  ended: RealStory | null;
  /** Whether the path's Next takes the place of the next caption. */
  leadsOn: boolean;
}

/** Null until the captions and the story are known. */
export function tourPosition(): TourPosition | null {
  const known = knownStory.value;
  const nth = latest.value;
  const all = captions.value.length;
  if (all === 0 || known?.text !== scenarioText.value) return null;

  const { story } = known;
  const ended = isAtEnding.value ? story : null;
  const id = bundledId.value;

  // A real bug's story ends after its fixed run. A presenter goes on to the next story instead.
  const isOver = id !== undefined && nth === all && (story === null || (ended !== null && isFixedRun(id)));
  return { nth, all, story, ended, leadsOn: isOver && !presenting.value };
}

/** Finds out whether a scenario is a real bug's story. Returns the function to call when it leaves the stage. */
export function loadStory(text: string): () => void {
  let isOnStage = true;
  let removeEnding: (() => void) | undefined;

  void importOrNotify(() => storyOf(title.peek(), text)).then((story) => {
    if (!isOnStage) return;

    knownStory.value = { text, story };
    if (story) removeEnding = addEnding(() => void leaveEnding(story));
  });

  return () => {
    isOnStage = false;
    removeEnding?.();
    knownStory.value = null;
  };
}

/** Goes where the ending's button leads: along the learning path, or to the story's next run. */
async function leaveEnding({ next }: RealStory): Promise<void> {
  const id = bundledId.peek();

  if (id !== undefined && tourPosition()?.leadsOn) {
    const path = await importOrNotify(() => import('./next-activity'));
    await path?.openActivityAfter(tourIdOf(id));
  } else if (next) await openAtStart(next.scenario);
}
