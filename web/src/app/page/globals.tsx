/** Page-wide parts that load once the cluster runs: shortcuts, drop and paste, announcements, lessons and places. */
import { useEffect, useLayoutEffect } from 'preact/hooks';
import { Announcer } from '../../panels/page/announcer';
import { SeekProgress } from '../../panels/timeline/seek-progress';
import { openPlace } from '../../ui/dialogs';
import { DropArea } from '../../panels/files/drop-area';
import { onDemand } from '../../ui/on-demand';
import { workbench } from '../../panels/layout/workbench';
import { inStory } from '../../state/places/introduction';
import { presenting } from '../../state/places/presenting';
import { ViewSwitch } from '../../stage/view/view-switch';
import { learning } from '../../state/learner/learning';
import { highlightLinked } from '../../panels/events/highlight';
import { listenToKeys } from './keys';
import { Place } from './place';
import { syncTabTitle } from './tab-title';
import { useStorage } from './use-storage';
import { keepFocus } from '../../ui/focus';
import { submitFormsInSandbox } from '../../ui/sandboxed-forms';
import { speakSteps } from '../screen-reader/spoken-steps';

const Lessons = onDemand(() => import('../../lessons/card/lessons-on-page').then((m) => m.LessonsOnPage));
const BundledTour = onDemand(() => import('../tour/tour').then((m) => m.BundledTour));
const Presenter = onDemand(() => import('../../panels/presenter/presenter').then((m) => m.PresenterBar));

export function Globals() {
  useKeyboardAndSpeech();
  useStorage();
  useEffect(syncTabTitle, []);
  useEffect(highlightLinked, []);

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

function useKeyboardAndSpeech(): void {
  // As early as possible: Safari lets a key copy a link only within its own event, not when it is replayed.
  useLayoutEffect(listenToKeys, []);
  useEffect(keepFocus, []);
  useEffect(submitFormsInSandbox, []);
  useEffect(speakSteps, []);
}
