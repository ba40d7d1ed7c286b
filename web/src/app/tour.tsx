/** The captions of a scenario, one at a time. The story of a real bug adds an opening and an ending. */
import { signal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { adopt } from '../adopt';
import { openAtStart } from '../panels/gallery/open-at-start';
import { storyOf, type Passage, type RealStory } from '../panels/gallery/real-bugs';
import { title } from '../panels/open-text';
import { showOnly } from '../scene/layers';
import { fetched } from '../state/parts';
import { scenarioText } from '../state/run';
import {
  captions,
  ending,
  goesOn,
  isAtEnding,
  latest,
  toNextCaption,
  toPreviousCaption,
} from '../state/tour';
import { plural } from '../ui/format';
import { symbolsOfTour } from './tour-symbols';
import css from './tour.css?inline';

adopt(css);

/** The story of the scenario with this text, once it is known whether there is one. */
const known = signal<{ text: string; story: RealStory | null } | null>(null);

function followStory(text: string): () => void {
  let isCurrent = true;
  void fetched(() => storyOf(title.peek(), text)).then((story) => {
    if (!isCurrent) return;
    known.value = { text, story };
    ending.value = story && {
      goOn() {
        if (story.next) void openAtStart(story.next.scenario);
      },
    };
  });
  return () => {
    isCurrent = false;
    known.value = ending.value = null;
  };
}

export function Tour() {
  const text = scenarioText.value ?? '';
  useEffect(() => followStory(text), [text]);
  useEffect(() => showOnly({ symbols: symbolsOfTour(title.peek(), text) }), [text]);
  if (known.value?.text !== text) return null;
  const { story } = known.value;
  const [nth, all] = [latest.value, captions.value.length];
  const ended = isAtEnding.value ? story : null;
  const passage: Passage | undefined = ended?.ending ?? (nth === 0 ? story?.opening : undefined);
  return (
    <section
      class="tour"
      aria-label="Tour"
      data-region
      data-real={story !== null}
      data-ending={ended !== null}
      tabIndex={-1}
    >
      <span class="tour-count" aria-hidden="true">
        {nth} / {all}
      </span>
      <p class="tour-text" aria-live="polite">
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
      </p>
      <div class="tour-buttons">
        <button
          class="quiet square"
          aria-label="Previous caption"
          title="Back to the previous caption"
          disabled={nth === 0}
          onClick={() => void toPreviousCaption()}
        >
          <span aria-hidden="true">‹</span>
        </button>
        {/* One button throughout, so that it keeps the focus. */}
        {ended?.next === null ? null : (
          <button
            class="primary"
            aria-label={ended ? undefined : 'Next caption'}
            title={ended ? 'Open it (N)' : 'Play to the next caption (N); press again to jump there'}
            disabled={!goesOn.value}
            onClick={toNextCaption}
          >
            {ended?.next?.label ?? 'Next'}
          </button>
        )}
      </div>
    </section>
  );
}
