/** The captions of a scenario, one at a time. The story of a real bug adds an opening and an ending. */
import { useEffect, useRef } from 'preact/hooks';
import { addStyles } from '../../add-styles';
import { finish } from '../../lessons/state/progress';
import { openAtStart } from '../../panels/gallery/open-at-start';
import { storyOf } from '../../panels/gallery/real-bugs';
import { title } from '../../state/run/open-text';
import { presenting } from '../../state/places/presenting';
import { showOnly } from '../../stage/labels/layers';
import { importOrNotify } from '../../state/browser/parts';
import { scenarioText } from '../../state/run/run';
import { hasLeftStory } from '../../state/controls/story';
import { captions, ending, latest } from '../../state/controls/tour';
import { ManualLink } from '../../ui/manual-link';
import { onDemand } from '../../ui/on-demand';
import {
  bundledId,
  CaptionCount,
  CaptionText,
  knownStory,
  NextCaption,
  PreviousCaption,
  tourIdOf,
  tourPosition,
  wantsCard,
} from './tour-parts';
import { choiceOfTour } from './tour-choice';
import { isFocusFree } from '../../ui/focus';
import css from './tour.css?inline';

addStyles(css);

// These need the catalog, which a visitor who only plays never loads.
const NextLink = onDemand(() => import('../../site/next').then((m) => m.NextLink));
const TourCard = onDemand(() => import('./tour-card').then((m) => m.TourCard));

function followStory(text: string): () => void {
  let isCurrent = true;
  void importOrNotify(() => storyOf(title.peek(), text)).then((story) => {
    if (!isCurrent) return;
    knownStory.value = { text, story };
    ending.value = story && {
      goOn() {
        const link = document.querySelector<HTMLElement>('.tour .next-activity, .tour-card .next-activity');
        if (link) link.click();
        else if (story.next) void openAtStart(story.next.scenario);
      },
    };
  });
  return () => {
    isCurrent = false;
    knownStory.value = ending.value = null;
  };
}

/** The card stays while the reader tries a run of their own, so that the stage does not move. */
export function BundledTour() {
  return wantsCard.value ? <TourCard scenarioId={bundledId.value!} /> : null;
}

/** Follows the tour on the stage, and shows it below the stage unless it has a card. */
export function Tour() {
  const text = scenarioText.value ?? '';
  const id = bundledId.value;
  const isWatched = id !== undefined && latest.value > 0 && latest.value === captions.value.length;

  useEffect(() => {
    if (isWatched) finish(`watched ${tourIdOf(id)}`, 0);
  }, [id, isWatched]);

  useEffect(() => followStory(text), [text]);
  const isAway = hasLeftStory.value;
  useEffect(() => (isAway ? undefined : showOnly(choiceOfTour(title.peek(), text))), [text, isAway]);

  return wantsCard.value ? null : <Strip />;
}

function Strip() {
  const id = bundledId.value;
  const at = tourPosition();
  const hasPressed = useRef(false);
  const caption = useRef<HTMLParagraphElement>(null);

  // The link that opened this tour is gone.
  useEffect(() => {
    if (id && isFocusFree()) caption.current?.focus({ preventScroll: true });
  }, [id, at === null]);
  if (at === null) return null;

  return (
    <section
      class="tour"
      aria-label="Tour"
      data-region
      data-real={at.story !== null}
      data-ending={at.ended !== null}
      tabIndex={-1}
    >
      <CaptionCount {...at} />
      <CaptionText at={at} textRef={caption} />
      <div class="tour-buttons">
        {id && !presenting.value ? <ManualLink topic="learn" /> : null}
        <PreviousCaption {...at} />
        {id && at.leadsOn && (
          <NextLink after={`scenario ${tourIdOf(id)}`} isDone takesFocus={hasPressed.current} />
        )}
        {at.leadsOn || at.ended?.next === null ? null : (
          <NextCaption at={at} text="Next" onPress={() => (hasPressed.current = true)} />
        )}
      </div>
    </section>
  );
}
