/** The gallery: every tour of the catalog, in learning order, and the CS 3700 tests. */
import { useSignal } from '@preact/signals';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import { addStyles } from '../../add-styles';
import type { Activity } from '../../site/activity';
import { ActivityFacts, Card, CardGroup } from '../../site/cards';
import { scenario, type Bundled } from '../../state/run/scenario-list';
import { closeDialog } from '../../ui/dialogs';
import { plural } from '../../ui/format';
import { CS3700_TESTS, cs3700TestsMatching, Cs3700TestList, OwnFile } from './scenario-list';
import { pictureOf, sectionsMatching } from './entries';
import css from './gallery.css?inline';
import { neighbour } from './navigation';
import { takeWantedChapter } from './open';
import { openAtStart } from './open-at-start';
import { Picture } from './picture';
import { realBugOf } from './real-bugs';
import { isInputMethodKey } from '../../ui/input-method';

addStyles(css);

/** What the arrow keys move between. */
const CARDS = 'section :is(.site-card, button)';

const visit = (bundled: Bundled): void => void openAtStart(bundled, closeDialog);

export function Gallery() {
  const typed = useSignal('');
  const sections = sectionsMatching(typed.value);
  const tests = cs3700TestsMatching(typed.value);
  const count = sections.flatMap(({ activities }) => activities).length + tests.length;
  const headings = sections.map(({ heading }) => heading);
  if (tests.length > 0) headings.push(CS3700_TESTS);

  const box = useRef<HTMLDivElement>(null);
  // A layout effect, so that the very next keystroke lands in the field. A phone's keyboard would hide the cards.
  useLayoutEffect(() => {
    if (!matchMedia('(pointer: coarse)').matches) box.current!.querySelector('input')!.focus();
  }, []);
  useEffect(() => goToChapter(box.current!, takeWantedChapter()), []);

  return (
    <div
      class="gallery"
      ref={box}
      onKeyDown={(event) => {
        if (!isInputMethodKey(event) && moveFocus(event, box.current)) event.preventDefault();
      }}
    >
      <div class="gallery-head">
        <input
          type="search"
          aria-label="Search the scenarios"
          placeholder="Filter: vote, §5.4, lease…"
          value={typed.value}
          onInput={(event) => (typed.value = event.currentTarget.value)}
        />
        <p class="quiet-text" role="status">
          {plural(count, 'scenario')}
        </p>
        <OwnFile />
      </div>
      <nav class="gallery-chapters" aria-label="Chapters">
        {headings.map((name) => (
          <button key={name} class="quiet" onClick={() => goToChapter(box.current!, name)}>
            {name}
          </button>
        ))}
      </nav>
      <div>
        {sections.map(({ heading, activities }) => (
          <CardGroup key={heading} title={heading}>
            {activities.map((tour) => (
              <Entry key={tour.id} tour={tour} />
            ))}
          </CardGroup>
        ))}
        <Cs3700TestList of={tests} />
        {count === 0 ? <p class="quiet-text">No scenarios match.</p> : null}
      </div>
    </div>
  );
}

/** Scrolls a chapter to just below the search field, whose height depends on the screen, and focuses its first card. */
function goToChapter(box: HTMLElement, name: string | undefined): void {
  const section = [...box.querySelectorAll('h3')].find((head) => head.textContent === name)?.parentElement;
  if (!section) return;
  const below = box.querySelector('.gallery-head')!.getBoundingClientRect().bottom;
  box.closest('.place-body')!.scrollTop += section.getBoundingClientRect().top - below;
  section.querySelector<HTMLElement>(CARDS)?.focus({ preventScroll: true });
}

function Entry({ tour }: { tour: Activity }) {
  const bundled = scenario(tour.id)!;
  const recorded = pictureOf(tour.id);
  const card = (
    <Card to={tour} picture={recorded && <Picture of={recorded} />} open={() => visit(bundled)}>
      <ActivityFacts activity={tour} />
    </Card>
  );

  const bug = realBugOf(bundled);
  if (bug === null) return card;
  return (
    <div class="gallery-bug" role="group" aria-label={tour.title}>
      {card}
      <p>
        <b>Simplified:</b> {bug.simplified}
      </p>
      <div class="gallery-bug-end">
        <button onClick={() => visit(bug.fixed)}>The same run, fixed</button>
        <a href={bug.source} target="_blank" rel="noreferrer">
          {`Source: ${new URL(bug.source).hostname}`}
        </a>
      </div>
    </div>
  );
}

/** Moves the focus among the search field and the cards. Returns whether it handled the key. */
function moveFocus({ key }: KeyboardEvent, box: HTMLElement | null): boolean {
  const all = [...(box?.querySelectorAll<HTMLElement>(CARDS) ?? [])];
  const at = all.findIndex((card) => card === document.activeElement);
  // In the field, the other keys move the cursor.
  if (at < 0 && key !== 'ArrowDown') return false;
  const to = neighbour(
    all.map((card) => ({ left: card.offsetLeft, top: card.offsetTop })),
    at,
    key,
  );
  if (to === null) return false;
  const target = to < 0 ? box?.querySelector('input') : all[to];
  target?.focus();
  return true;
}
