/** The card of a bundled tour: what the tour shows, its current caption, and the button that leads on. */
import { useEffect, useLayoutEffect } from 'preact/hooks';
import { addStyles } from '../../add-styles';
import guideCss from '../../lessons/card/guide.css?inline';
import { title } from '../../state/run/open-text';
import { noteTourCard } from '../../state/places/activity-card';
import { findActivity } from '../../site/catalog';
import { ActivityFrame } from '../../site/frame';
import { narration } from '../../state/run/run';
import { hasLeftStory } from '../../state/controls/story';
import { watchCaptionAgain } from '../../state/controls/tour';
import { isPastCaption } from '../../state/controls/captions';
import { isWalking } from '../../state/controls/play-to';
import { isFocusFree } from '../../ui/focus';
import css from './tour-card.css?inline';
import { closeCard, tourIdOf } from './bundled-tour';
import { CaptionCount, CaptionText, NextCaption, PreviousCaption } from './tour-parts';
import { tourPosition, type TourPosition } from './tour-position';

addStyles(guideCss);
addStyles(css);

export function TourCard({ scenarioId }: { scenarioId: string }) {
  useLayoutEffect(noteTourCard, []);

  const id = tourIdOf(scenarioId);
  const at = tourPosition();

  // The link that opened this tour is gone. The card also returns after a panel, which places the focus itself.
  useEffect(() => {
    if (isFocusFree())
      document.querySelector<HTMLElement>('.tour-card .activity-title')?.focus({ preventScroll: true });
  }, [scenarioId, at === null]);

  // In the reader's own run, the line below the stage leads back to the story.
  const isAway = hasLeftStory.value;
  const hasNextCaption = at !== null && !at.leadsOn && at.ended?.next !== null;
  const hasCaptions = narration.value !== null && !isAway;
  const isLoading = hasCaptions && at === null;

  // A real bug's opening begins with the same words as its goal.
  const showsOpening = at !== null && at.story !== null && at.nth === 0;

  let stepButton = null;
  if (hasNextCaption) stepButton = <NextCaption at={at} text="Next caption" />;
  else if (isLoading) stepButton = <button disabled>Loading…</button>;

  return (
    <ActivityFrame
      kind="scenario"
      id={id}
      class="guide tour-card"
      data={{
        'data-away': isAway,
        'data-captions': hasCaptions,
        'data-begun': at !== null && at.nth > 0,
      }}
      title={title.value}
      isDone={at !== null && !hasNextCaption}
      focusKey={null}
      tools={at && <CaptionCount {...at} />}
      secondary={at && <WaysBack {...at} />}
      // Next takes the focus only from the last caption's button, or Space would not play the run.
      {...(hasCaptions && { stepButton })}
      onClose={closeCard}
    >
      {showsOpening ? null : <p class="tour-goal">{findActivity(`scenario ${id}`)?.summary}</p>}
      {at && <CaptionText at={at} />}
      {hasCaptions || isAway ? null : (
        <p class="tour-text">This run has no captions. Press Play to watch it.</p>
      )}
    </ActivityFrame>
  );
}

function WaysBack(at: TourPosition) {
  // A disabled button would lose the focus while the run plays.
  const isIdle = (at.nth === 0 && !isPastCaption.value) || isWalking.value;

  return (
    <>
      <PreviousCaption {...at} />
      {at.ended === null && (
        <button class="quiet" aria-disabled={isIdle} onClick={() => isIdle || void watchCaptionAgain()}>
          Watch again
        </button>
      )}
    </>
  );
}
