/** Page-wide parts that load once the cluster runs: shortcuts, drop and paste, announcements, lessons and places. */
import { useSignalEffect } from '@preact/signals';
import { useEffect, useLayoutEffect } from 'preact/hooks';
import { Announcer } from '../../panels/page/announcer';
import { SeekProgress } from '../../panels/timeline/seek-progress';
import { openDialog, openPlace, PLACES, placeTitle } from '../../ui/dialogs';
import { DropArea } from '../../panels/files/drop-area';
import { onDemand } from '../../ui/on-demand';
import { syncPanelsToStorage } from '../../panels/layout/remember';
import { workbench } from '../../panels/layout/workbench';
import { inStory } from '../../state/places/introduction';
import { presenting } from '../../state/places/presenting';
import { ViewSwitch } from '../../stage/view/view-switch';
import { isStoredByNewerVersion } from '../../state/browser/storage';
import { notify } from '../../state/browser/notices';
import { activityOnStage, learning } from '../../state/learner/learning';
import { narration } from '../../state/run/run';
import { highlightLinked } from '../../panels/events/highlight';
import { takeBufferedKeys } from '../start/early-keys';
import { onFocus, onKey } from './keys';
import { Place } from './place';
import { title } from '../../state/run/open-text';
import { keepFocus } from '../../ui/focus';
import { submitFormsInSandbox } from '../../ui/sandboxed-forms';
import { speakSteps } from '../screen-reader/spoken-steps';

const Lessons = onDemand(() => import('../../lessons/card/lessons-on-page').then((m) => m.LessonsOnPage));
const BundledTour = onDemand(() => import('../tour/tour').then((m) => m.BundledTour));
const Presenter = onDemand(() => import('../../panels/presenter/presenter').then((m) => m.PresenterBar));

const STORED_BY_NEWER_VERSION =
  'A newer version of this page has saved your progress, assignments and salts in this browser. To keep them intact, this version saves nothing. Reload to update.';

function showTitle(): void {
  const parts = ['Raft Playground'];
  if (openPlace.value) parts.unshift(placeTitle.value ?? PLACES[openPlace.value].title);
  else if (activityOnStage.value) parts.unshift(title.value);
  else if (workbench.value?.isDebug) parts.unshift(workbench.value.name);
  else if (narration.value !== null) parts.unshift(title.value);
  document.title = parts.join(' · ');
}

export function Globals() {
  // As early as possible: Safari lets a key copy a link only within its own event, not when it is replayed.
  useLayoutEffect(() => {
    addEventListener('keydown', onKey);
    addEventListener('focusin', onFocus);
    for (const event of takeBufferedKeys()) onKey(event);
    return () => {
      removeEventListener('keydown', onKey);
      removeEventListener('focusin', onFocus);
    };
  }, []);
  useEffect(keepFocus, []);
  useEffect(submitFormsInSandbox, []);
  useEffect(speakSteps, []);
  // Stored panels mark a returning visitor, who gets no introduction.
  useEffect(() => (inStory.value ? undefined : syncPanelsToStorage()), [inStory.value]);
  useEffect(highlightLinked, []);
  useEffect(() => {
    if (isStoredByNewerVersion()) notify(STORED_BY_NEWER_VERSION);
  }, []);
  useSignalEffect(() => {
    // Teachers preview their exercises in the students' UI.
    if (openDialog.value === 'lessons' || openDialog.value === 'teach') learning.value = true;
  });
  useSignalEffect(showTitle);

  const place = openPlace.value;
  return (
    <>
      {presenting.value ? <Presenter tools={<ViewSwitch />} /> : null}
      {workbench.value?.hidesStage?.() ? null : <Announcer />}
      <SeekProgress />
      <DropArea />
      {learning.value ? <Lessons /> : null}
      {inStory.value ? null : <BundledTour />}
      {place && <Place key={place} name={place} />}
    </>
  );
}
