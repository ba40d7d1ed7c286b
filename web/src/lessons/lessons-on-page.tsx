/** The lazily loaded UI of lessons and exercises: the list, and the card of the current one. */
import { useEffect } from 'preact/hooks';
import { adopt } from '../adopt';
import { openDialog } from '../ui/dialogs';
import { isGuideBeside, wantsGuide, toggleGuide } from '../panels/presenter/guide';
import { isGuided, view, presenting } from '../panels/view';
import { wantedLesson } from '../state/learning';
import { tell } from '../state/notices';
import { exercise, lesson } from './current';
import { ExerciseCard } from './exercise-card';
import css from './guide.css?inline';
import { LearnDialog } from './learn-dialog';
import { LESSONS } from './lesson';
import { LessonCard } from './lesson-card';
import './opening-speed';
import { markWatchedTours } from './path-items';
import { followPresenter } from './presenting';
import { saveOnPageHide } from './restore';
import { goToLesson } from './resume';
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

function openWantedLesson(id: string | null): void {
  if (id === null) return;
  wantedLesson.value = null;
  if (LESSONS.some((known) => known.id === id)) void goToLesson(id);
  else tell('This link points to a lesson that this page does not have.');
}

export function LessonsOnPage() {
  useEffect(() => wantedLesson.subscribe(openWantedLesson), []);
  useEffect(markWatchedTours, []);
  useEffect(saveOnPageHide, []);
  useEffect(() => effect(() => void (isGuided.value = lesson.value !== null || exercise.value !== null)), []);
  useEffect(followPresenter, []);
  return (
    <>
      {lesson.value ? <LessonCard lesson={lesson.value} /> : null}
      {exercise.value ? <ExerciseCard exercise={exercise.value} /> : null}
      {lesson.value || exercise.value ? <BackButton /> : null}
      {openDialog.value === 'lessons' ? <LearnDialog /> : null}
    </>
  );
}
