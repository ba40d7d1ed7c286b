/** The gallery: the scenarios that show Raft best, in learning order. */
import { useComputed, useSignal } from '@preact/signals';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import type { Bundled } from '../../state/scenario-list';
import { adopt } from '../../adopt';
import { close } from '../../ui/dialog';
import { plural } from '../../ui/format';
import { cards, chapters, matching, type GalleryEntry } from './entries';
import css from './gallery.css?inline';
import { Picture } from './picture';
import { neighbour } from './navigation';
import { takeWantedChapter } from './open';
import { openAtStart } from './open-at-start';
import { realBugOf } from './real-bugs';
import { headingsOf, listed, OwnFile, ScenarioList } from '../scenario-list';

adopt(css);

const visit = (scenario: Bundled): Promise<void> => openAtStart(scenario, close);

export function Gallery() {
  const typed = useSignal('');
  const shown = useComputed(() => matching(cards, typed.value));
  const others = listed(typed.value);
  const count = shown.value.length + others.length;
  const box = useRef<HTMLDivElement>(null);
  const found = chapters(shown.value);
  // A layout effect, so that the very next keystroke lands in the field.
  useLayoutEffect(() => box.current!.querySelector('input')!.focus(), []);
  useEffect(() => goToChapter(box.current!, takeWantedChapter()), []);

  return (
    <div
      class="gallery"
      ref={box}
      onKeyDown={(event) => {
        if (moveFocus(event, box.current)) event.preventDefault();
      }}
    >
      <div class="gallery-head">
        <input
          type="search"
          aria-label="Search the scenarios"
          placeholder="Search:  vote, §5.4, lease …"
          value={typed.value}
          onInput={(event) => (typed.value = event.currentTarget.value)}
        />
        <p class="quiet-text" role="status">
          {plural(count, 'scenario')}
        </p>
        <OwnFile />
      </div>
      <nav class="gallery-chapters" aria-label="Chapters">
        {[...found.map(({ name }) => name), ...headingsOf(others)].map((name) => (
          <button key={name} class="quiet" onClick={() => goToChapter(box.current!, name)}>
            {name}
          </button>
        ))}
      </nav>
      <div>
        {found.map(({ name, entries }) => (
          <section key={name}>
            <h3>{name}</h3>
            <div class="gallery-cards">
              {entries.map((entry) => (
                <Entry key={entry.scenario.id} entry={entry} />
              ))}
            </div>
          </section>
        ))}
        <ScenarioList of={others} />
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
  section.querySelector('button')?.focus({ preventScroll: true });
}

function Entry({ entry }: { entry: GalleryEntry }) {
  const bug = realBugOf(entry.scenario);
  if (bug === null) return <Card entry={entry} />;
  return (
    <div class="gallery-bug" role="group" aria-label={entry.scenario.title}>
      <Card entry={entry} />
      <p>
        <b>Simplified:</b> {bug.simplified}
      </p>
      <div class="gallery-bug-end">
        <button onClick={() => void visit(bug.fixed)}>The same run, fixed</button>
        <a href={bug.source} target="_blank" rel="noreferrer">
          Source: {new URL(bug.source).hostname}
        </a>
      </div>
    </div>
  );
}

function Card({ entry }: { entry: GalleryEntry }) {
  const { scenario, about, section, captions } = entry;

  return (
    <button class="gallery-card" onClick={() => void visit(scenario)}>
      <Picture of={entry} />
      <span class="gallery-title">{scenario.title}</span>
      <span class="gallery-about">{about}</span>
      <span class="gallery-facts">
        <span>{section}</span>
        <span>{plural(captions, 'caption')}</span>
      </span>
    </button>
  );
}

/** Moves the focus among the search field and the cards. Returns whether it handled the key. */
function moveFocus({ key }: KeyboardEvent, box: HTMLElement | null): boolean {
  const all = [...(box?.querySelectorAll<HTMLElement>('section button') ?? [])];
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
