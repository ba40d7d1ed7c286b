/** The lazily loaded UI of lessons and exercises: the card of the current one. */
import { useEffect } from 'preact/hooks';
import { adopt } from '../adopt';
import { title } from '../panels/open-text';
import { isGuideBeside, wantsGuide, toggleGuide } from '../panels/presenter/guide';
import { isGuided, view, presenting } from '../panels/view';
import { ACTIVITIES } from '../site/catalog';
import { captions, latest } from '../state/tour';
import './addresses';
import { exercise, lesson } from './current';
import { ExerciseCard } from './exercise-card';
import css from './guide.css?inline';
import { LessonCard } from './lesson-card';
import './opening-speed';
import { followPresenter } from './presenting';
import { finish } from './progress';
import { saveOnPageHide } from './restore';
import { effect } from '@preact/signals';

adopt(css);

/** Leads back to the card when a panel hides it on a phone, or the stage does in presenter mode. */
function BackButton() {
  useEffect(() => () => void (wantsGuide.value = false), []);
  if (!presenting.value) {
    return (
      <button class="guide-back" onClick={() => (view.value = null)}>
        Back to the {lesson.value ? 'lesson' : 'exercise'}
      </button>
    );
  }
  return (
    <button class="guide-beside" aria-expanded={isGuideBeside.value} onClick={toggleGuide}>
      {lesson.value ? 'Lesson' : 'Exercise'}
    </button>
  );
}

/** Records each bundled tour that reaches its last caption. Returns a function that stops this. */
const markWatchedTours = (): (() => void) =>
  effect(() => {
    if (latest.value === 0 || latest.value < captions.value.length) return;
    const watched = ACTIVITIES.find(
      (activity) => activity.kind === 'scenario' && activity.title === title.peek(),
    );
    if (watched) finish(`watched ${watched.id}`, 0);
  });

export function LessonsOnPage() {
  useEffect(markWatchedTours, []);
  useEffect(saveOnPageHide, []);
  useEffect(() => effect(() => void (isGuided.value = lesson.value !== null || exercise.value !== null)), []);
  useEffect(followPresenter, []);
  return (
    <>
      {lesson.value ? <LessonCard lesson={lesson.value} /> : null}
      {exercise.value ? <ExerciseCard exercise={exercise.value} /> : null}
      {lesson.value || exercise.value ? <BackButton /> : null}
    </>
  );
}
