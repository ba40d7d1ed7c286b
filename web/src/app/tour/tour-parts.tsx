/** What a tour's strip and its card share: where the tour stands, its caption and its buttons. */
import { computed, signal } from '@preact/signals';
import type { RefObject } from 'preact';
import { useRef } from 'preact/hooks';
import type { Passage, RealStory } from '../../panels/gallery/real-bugs';
import { title } from '../../state/run/open-text';
import { shown } from '../../panels/layout/open-panels';
import { workbench } from '../../panels/layout/workbench';
import { room } from '../../state/browser/screen-size';
import { hasTask } from '../../state/places/activity-card';
import { presenting } from '../../state/places/presenting';
import { settingsOpen } from '../../state/places/settings-sheet';
import { useVisibleLine, Words } from '../../stage/guide/caption';
import { CAPTION, isGuiding, line } from '../../stage/guide/narration';
import { embedded } from '../../state/browser/storage';
import { isSameButRevision } from '../../engine/run/revision';
import { runsSeen, scenarioText } from '../../state/run/run';
import { isBundledText } from '../../state/run/bundled-texts';
import { scenarios } from '../../state/run/scenario-list';
import { FIRST_SCENARIO } from '../../state/run/scenarios';
import {
  captions,
  goesOn,
  isAtEnding,
  isPastCaption,
  isWalking,
  latest,
  toNextCaption,
  toPreviousCaption,
} from '../../state/controls/tour';
import { storyOf } from '../../state/run/variations';
import { plural } from '../../ui/format';

/** The story of the scenario with this text, once it is known whether there is one. */
export const knownStory = signal<{ text: string; story: RealStory | null } | null>(null);

/** The scenario on the stage, as it was before the reader changed a rule or the seed. */
const originalText = computed(() => storyOf(scenarioText.value) ?? scenarioText.value);

/** The ID of the bundled scenario on the stage. Free play has captions too, but is no activity. */
export const bundledId = computed(() => {
  if (embedded || isSameButRevision(originalText.value, FIRST_SCENARIO)) return undefined;

  return scenarios.find((one) => one.title === title.value && one.group !== 'Course tests')?.id;
});

/** The run with a real bug's fix belongs to that bug's tour. */
const FIXED = /-fixed$/;

export const tourIdOf = (scenarioId: string): string => scenarioId.replace(FIXED, '');

/** The run whose card the reader has closed. */
const closedRun = signal<number | null>(null);

export const closeCard = (): void => void (closedRun.value = runsSeen.value);

/** A bundled tour has a card, unless something else needs the card's place. Then it has the strip. */
export const wantsCard = computed(() => {
  if (bundledId.value === undefined || !isBundledText(originalText.value)) return false;
  if (presenting.value || closedRun.value === runsSeen.value) return false;

  const hasSheet = settingsOpen.value || (room.value === 'phone' && shown.value.length > 0);
  return !hasTask.value && !workbench.value && !hasSheet;
});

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
  const isOver = id !== undefined && nth === all && (story === null || (ended !== null && FIXED.test(id)));
  return { nth, all, story, ended, leadsOn: isOver && !presenting.value };
}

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
