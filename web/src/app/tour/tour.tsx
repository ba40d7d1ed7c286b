/** A tour shows a scenario's captions one at a time: in a card beside the stage, or else in a strip below it. */
import { useEffect } from 'preact/hooks';
import { finish } from '../../lessons/state/progress';
import { showOnly } from '../../stage/labels/layers';
import { captions, latest } from '../../state/controls/captions';
import { hasLeftStory } from '../../state/controls/story';
import { title } from '../../state/run/open-text';
import { scenarioText } from '../../state/run/run';
import { onDemand } from '../../ui/on-demand';
import { bundledId, tourIdOf, wantsCard } from './bundled-tour';
import { choiceOfTour } from './tour-choice';
import { loadStory } from './tour-position';
import { TourStrip } from './tour-strip';

// This needs the catalog, which a visitor who only plays never loads.
const TourCard = onDemand(() => import('./tour-card').then((m) => m.TourCard));

/** The card stays while the reader tries a run of their own, so that the stage does not move. */
export function BundledTour() {
  return wantsCard.value ? <TourCard scenarioId={bundledId.value!} /> : null;
}

/** Rendered below the stage for as long as the run has captions. */
export function Tour() {
  const text = scenarioText.value ?? '';

  useMarkAsWatched();
  useEffect(() => loadStory(text), [text]);
  useTourLayers(text);

  return wantsCard.value ? null : <TourStrip />;
}

/** A bundled tour counts as done on the learning path once its last caption has appeared. */
function useMarkAsWatched(): void {
  const id = bundledId.value;
  const isAtLastCaption = latest.value > 0 && latest.value === captions.value.length;

  useEffect(() => {
    if (id !== undefined && isAtLastCaption) finish(`watched ${tourIdOf(id)}`, 0);
  }, [id, isAtLastCaption]);
}

/** The stage draws only what the tour speaks of, until the reader changes the run. */
function useTourLayers(text: string): void {
  const isOwnRun = hasLeftStory.value;

  useEffect(() => (isOwnRun ? undefined : showOnly(choiceOfTour(title.peek(), text))), [text, isOwnRun]);
}
