/** The lazily loaded UI of lessons and exercises: the card of the current one. */
import { useEffect } from 'preact/hooks';
import { addStyles } from '../../add-styles';
import { hideGuide, isGuideBeside, toggleGuide } from '../../panels/presenter/guide';
import { hideFrontPanel } from '../../panels/layout/open-panels';
import { noteTaskCard } from '../../state/places/activity-card';
import { presenting } from '../../state/places/presenting';
import '../state/addresses';
import { exercise, lesson } from '../state/current';
import { ExerciseCard } from '../exercise/exercise-card';
import css from './guide.css?inline';
import { LessonCard } from '../lesson/lesson-card';
import '../state/opening-speed';
import { followPresenter } from '../lesson/presenting';
import { saveOnPageHide } from '../state/restore';
import { effect } from '@preact/signals';

addStyles(css);

/** Leads back to the card when a panel hides it on a phone, or the stage does in presenter mode. */
function BackButton() {
  useEffect(() => hideGuide, []);
  if (!presenting.value) {
    return (
      <button class="guide-back" onClick={hideFrontPanel}>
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

export function LessonsOnPage() {
  useEffect(saveOnPageHide, []);
  useEffect(() => effect(() => noteTaskCard(lesson.value !== null || exercise.value !== null)), []);
  useEffect(followPresenter, []);
  return (
    <>
      {lesson.value ? <LessonCard lesson={lesson.value} /> : null}
      {exercise.value ? <ExerciseCard exercise={exercise.value} /> : null}
      {lesson.value || exercise.value ? <BackButton /> : null}
    </>
  );
}
