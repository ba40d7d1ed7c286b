/** The title of the browser's tab names what is open. */
import { effect } from '@preact/signals';
import { workbench } from '../../panels/layout/workbench';
import { activityOnStage } from '../../state/learner/learning';
import { title } from '../../state/run/open-text';
import { narration } from '../../state/run/run';
import { openPlace, PLACES, placeTitle } from '../../ui/dialogs';

const SITE = 'Raft Playground';

/** Null in free play. */
function subject(): string | null {
  if (openPlace.value) return placeTitle.value ?? PLACES[openPlace.value].title;
  if (activityOnStage.value) return title.value;
  if (workbench.value?.isDebug) return workbench.value.name;
  return narration.value === null ? null : title.value;
}

export const syncTabTitle = (): (() => void) =>
  effect(() => {
    const name = subject();
    document.title = name === null ? SITE : `${name} · ${SITE}`;
  });
