/** Learn: the path through the essay's chapters, with the student's progress and the next step. */
import { signal, useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { adopt } from '../adopt';
import { course } from '../panels/course';
import { openGallery, REAL_BUGS } from '../panels/gallery/open';
import { openPuzzles } from '../puzzles/open';
import { fetched } from '../state/parts';
import { Dialog } from '../ui/dialog';
import { openDialog } from '../ui/dialogs';
import { Icon } from '../ui/icons';
import { bundledExercises, type BundledExercise } from './bundled-exercises';
import { StorageNote } from './answers/storage-note';
import { awaitsLanguage, LANGUAGES, openCodeStep } from './code-steps';
import { CourseList } from './course-list';
import css from './learn.css?inline';
import { chaptersOfPath, nextItem, skip, type Chapter, type PathItem } from './path-items';

adopt(css);

const exercises = signal<readonly BundledExercise[] | null>(null);

export function LearnDialog() {
  useEffect(() => {
    // Without the exercises, the rest of the path still works.
    void fetched(bundledExercises).then((all) => (exercises.value = all ?? []));
    return () => void (awaitsLanguage.value = null);
  }, []);
  return (
    <Dialog title="Lessons and exercises" help="learn">
      <CourseList />
      <div class="learn">
        {exercises.value ? <Path exercises={exercises.value} /> : <p class="quiet-text">Loading…</p>}
        <nav class="learn-also" aria-label="See also">
          <button onClick={() => (openDialog.value = 'what-if')}>What if? Change a rule…</button>
          <button onClick={openPuzzles}>Log puzzles…</button>
          <button onClick={() => openGallery()}>All scenarios…</button>
          <button onClick={() => openGallery(REAL_BUGS)}>{REAL_BUGS}…</button>
        </nav>
      </div>
      <div class="dialog-end">
        <StorageNote />
        <button onClick={() => (openDialog.value = 'teach')}>For teachers…</button>
      </div>
    </Dialog>
  );
}

function Path({ exercises }: { exercises: readonly BundledExercise[] }) {
  // The essay stores what was read without telling this page, which may be in the back/forward cache meanwhile.
  const visits = useSignal(0);
  useEffect(() => {
    const count = (): void => void (visits.value += 1);
    addEventListener('pageshow', count);
    return () => removeEventListener('pageshow', count);
  }, []);
  const chapters = chaptersOfPath(exercises);
  const next = nextItem(chapters);
  const current = chapters.find(({ items }) => next && items.includes(next));
  return (
    <div key={visits.value}>
      {/* In a course, the teacher decides what is next. */}
      {course.value ? null : <NextStep next={next} chapter={current} all={chapters} />}
      <ol class="path" aria-label="Chapters">
        {chapters.map((chapter, nth) => (
          <ChapterRow
            key={chapter.id}
            chapter={chapter}
            number={nth + 1}
            next={chapter === current ? next : undefined}
          />
        ))}
      </ol>
    </div>
  );
}

const countDone = (items: PathItem[]): number => items.filter(({ isDone }) => isDone).length;

interface NextStepProps {
  next: PathItem | undefined;
  chapter: Chapter | undefined;
  all: Chapter[];
}

function NextStep({ next, chapter, all }: NextStepProps) {
  const items = all.flatMap((one) => one.items);
  const done = countDone(items);
  const isAsked = useSignal(false);
  return (
    <section class="path-next" aria-label="Next step">
      <div aria-live="polite">
        <p class="eyebrow">{chapter ? `Next step · Chapter ${all.indexOf(chapter) + 1}` : 'The end'}</p>
        <h3>{next ? `${next.kind}: ${next.title}` : 'You have reached the end of the path'}</h3>
        <p class="lesson-about">{next?.about ?? 'You can revisit anything below.'}</p>
      </div>
      {next ? (
        <div class="path-next-buttons" onClick={() => (isAsked.value = true)}>
          <button class="quiet" onClick={() => skip(next)}>
            Skip
          </button>
          <Opener item={next} look="primary">
            {next.status === '' ? 'Start' : 'Continue'}
          </Opener>
        </div>
      ) : null}
      {next && isAsked.value ? <LanguageChoice item={next} /> : null}
      <p class="path-total">
        <progress aria-label="Your progress" value={done} max={items.length} />
        {done} of {items.length} done
      </p>
    </section>
  );
}

function ChapterRow({
  chapter,
  number,
  next,
}: {
  chapter: Chapter;
  number: number;
  next: PathItem | undefined;
}) {
  const { title, items, more } = chapter;
  const done = countDone(items);
  const isComplete = done === items.length;
  // The chapter of the next step starts open. After that, opening and closing is up to the student.
  const startsOpen = useRef(next !== undefined).current;
  return (
    <li>
      <details class="path-chapter" open={startsOpen}>
        <summary>
          <span class="path-number" data-done={isComplete}>
            {isComplete ? <Icon name="ok" size={14} /> : number}
          </span>
          <span class="lesson-title">{title}</span>
          <span class="path-dots" aria-hidden="true">
            {items.map(({ key, isDone }) => (
              <i key={key} data-done={isDone} />
            ))}
          </span>
          <span class="path-count">
            {done} of {items.length}
          </span>
          <Icon name="down" size={12} />
        </summary>
        <Items of={items} next={next} />
        {more.length > 0 ? (
          <details class="path-more">
            <summary>More runs to watch ({more.length})</summary>
            <Items of={more} next={undefined} />
          </details>
        ) : null}
      </details>
    </li>
  );
}

function Items({ of, next }: { of: PathItem[]; next: PathItem | undefined }) {
  const pressed = useSignal<string | null>(null);
  return (
    <ul class="path-items">
      {of.map((item) => (
        <li
          key={item.key}
          aria-current={item === next ? 'step' : undefined}
          onClick={() => (pressed.value = item.key)}
        >
          <Opener item={item} look="path-item">
            <span class="path-kind">{item.kind}</span>
            <span class="lesson-title">{item.title}</span>
            <span class="lesson-about">{item.about}</span>
            <span class="lesson-done">{item.status}</span>
          </Opener>
          {pressed.value === item.key ? <LanguageChoice item={item} /> : null}
        </li>
      ))}
    </ul>
  );
}

function Opener({
  item: { open },
  look,
  children,
}: {
  item: PathItem;
  look: string;
  children: ComponentChildren;
}) {
  if (typeof open === 'string') {
    return (
      <a class={look} href={open}>
        {children}
      </a>
    );
  }
  return (
    <button class={look} onClick={() => void open()}>
      {children}
    </button>
  );
}

/** The first step of code asks for a language. */
function LanguageChoice({ item }: { item: PathItem }) {
  const id = awaitsLanguage.value;
  if (id === null || item.key !== `code ${id}`) return null;
  return (
    <div class="course-language" role="status">
      Which language do you want to use?
      {LANGUAGES.map(([language, name]) => (
        <button key={name} onClick={() => void openCodeStep(id, language)}>
          {name}
        </button>
      ))}
    </div>
  );
}
