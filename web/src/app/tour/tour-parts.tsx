/** What a tour's strip and its card share: its caption and its buttons. */
import { computed } from '@preact/signals';
import { captions, isPastCaption } from '../../state/controls/captions';
import { isWalking } from '../../state/controls/play-to';
import type { RefObject } from 'preact';
import { useRef } from 'preact/hooks';
import type { Passage } from '../../panels/gallery/real-bugs';
import { title } from '../../state/run/open-text';
import { useVisibleLine, Words } from '../../stage/guide/caption';
import { CAPTION, isGuiding, line } from '../../stage/guide/narration';
import { embedded } from '../../state/browser/storage';
import { goesOn, isAtEnding, toNextCaption, toPreviousCaption } from '../../state/controls/tour';
import { plural } from '../../ui/format';
import type { TourPosition } from './tour-position';

export function CaptionCount({ nth, all }: TourPosition) {
  return (
    <span class="tour-count" aria-hidden="true">
      {nth} / {all}
    </span>
  );
}

/** A caption is about one moment, so it makes way for the steps that follow. A fixed speed gives no time to read it. */
const isBetweenCaptions = computed(
  () => isPastCaption.value && !isAtEnding.value && (isWalking.value || isGuiding.value),
);

function StepBetween({ nth, all }: TourPosition) {
  const step = line.value;
  return (
    <span class="tour-between" aria-hidden="true">
      <small>{nth < all ? `On the way to caption ${nth + 1}…` : 'That was the last caption.'}</small>
      {step && !step.id.startsWith(CAPTION) && <Words key={step.id} {...step} />}
    </span>
  );
}

export function CaptionText({
  at,
  textRef,
}: {
  at: TourPosition;
  textRef?: RefObject<HTMLParagraphElement | null>;
}) {
  const ownRef = useRef<HTMLParagraphElement>(null);
  useVisibleLine(textRef ?? ownRef);

  const { nth, all, story, ended } = at;
  const passage: Passage | undefined = ended?.ending ?? (nth === 0 ? story?.opening : undefined);

  // An embed has no header to name its tour. Some tours have a caption from the start.
  const showsTitle = embedded && (nth === 0 || captions.value[nth - 1]?.at === 0);

  return (
    <p
      ref={textRef ?? ownRef}
      tabIndex={-1}
      class="tour-text"
      aria-live="polite"
      data-between={isBetweenCaptions.value}
    >
      <span class="tour-caption">
        {showsTitle && <b>{/[.?!]$/.test(title.value) ? title.value : `${title.value}.`} </b>}
        {passage ? (
          <>
            <b>{passage.lead}</b> {passage.text}
          </>
        ) : (
          (captions.value[nth - 1]?.text ?? `A tour with ${plural(all, 'caption')}.`)
        )}{' '}
        {ended ? (
          <a href={ended.source} target="_blank" rel="noreferrer">
            Source: {new URL(ended.source).hostname}
          </a>
        ) : null}
      </span>
      {isBetweenCaptions.value && <StepBetween {...at} />}
    </p>
  );
}

export function PreviousCaption({ nth }: TourPosition) {
  return (
    <button
      class="quiet square"
      aria-label="Previous caption"
      title="Back to the previous caption"
      disabled={nth === 0}
      onClick={() => void toPreviousCaption()}
    >
      <span aria-hidden="true">‹</span>
    </button>
  );
}

interface NextCaptionProps {
  at: TourPosition;
  text: string;
  onPress?: () => void;
}

/** One button up to the end, so that it keeps the focus. */
export function NextCaption({ at: { ended }, text, onPress }: NextCaptionProps) {
  const press = (): void => {
    onPress?.();
    toNextCaption();
  };

  return (
    <button
      class="primary"
      aria-label={ended ? undefined : 'Next caption'}
      title={ended ? 'Open it (N)' : 'Play to the next caption (N); press again to jump there'}
      disabled={!goesOn.value}
      onClick={press}
    >
      {ended?.next?.label ?? text}
    </button>
  );
}
