/** Whether the toolbar offers Load, the network's settings and Faults. */
import { computed } from '@preact/signals';
import { activityOnStage } from '../learner/learning';
import { inStory } from '../places/introduction';
import { presenting } from '../places/presenting';
import { guard } from '../run/limits';
import { narration, playback, scenarioText } from '../run/run';
import { embedded } from '../browser/storage';
import { storyOf } from '../run/variations';

/** Lessons, exercises, stories and embeds stay calm. */
export const hasRunControls = computed(() => {
  const isTask = activityOnStage.value !== null || guard.value !== null;
  const isStory = narration.value !== null || storyOf(scenarioText.value) !== null;
  return !embedded && playback.value === null && !isTask && !isStory;
});

/** Whether a click on a region or a link opens their editor. */
export const canEditRegions = computed(() => hasRunControls.value && !inStory.value && !presenting.value);
