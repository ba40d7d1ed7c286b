/** A tour below the stage: its current caption, and the buttons that lead back and on. */
import { useEffect, useRef } from 'preact/hooks';
import { addStyles } from '../../add-styles';
import { presenting } from '../../state/places/presenting';
import { isFocusFree } from '../../ui/focus';
import { ManualLink } from '../../ui/manual-link';
import { onDemand } from '../../ui/on-demand';
import { bundledId, tourIdOf } from './bundled-tour';
import { CaptionCount, CaptionText, NextCaption, PreviousCaption } from './tour-parts';
import { tourPosition } from './tour-position';
import css from './tour.css?inline';

addStyles(css);

// This needs the catalog, which a visitor who only plays never loads.
const NextLink = onDemand(() => import('../../site/next').then((m) => m.NextLink));

export function TourStrip() {
  const id = bundledId.value;
  const at = tourPosition();
  const hasPressed = useRef(false);
  const caption = useRef<HTMLParagraphElement>(null);

  // The link that opened this tour is gone.
  useEffect(() => {
    if (id && isFocusFree()) caption.current?.focus({ preventScroll: true });
  }, [id, at === null]);

  if (at === null) return null;

  const hasNextCaption = !at.leadsOn && at.ended?.next !== null;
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
        {hasNextCaption && <NextCaption at={at} text="Next" onPress={() => (hasPressed.current = true)} />}
      </div>
    </section>
  );
}
