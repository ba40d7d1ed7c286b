/** Which bundled tour is on the stage, and whether it has a card beside the stage or a strip below it. */
import { computed, signal } from '@preact/signals';
import { isSameButRevision } from '../../engine/run/revision';
import { shown } from '../../panels/layout/open-panels';
import { workbench } from '../../panels/layout/workbench';
import { room } from '../../state/browser/screen-size';
import { embedded } from '../../state/browser/storage';
import { hasTask } from '../../state/places/activity-card';
import { presenting } from '../../state/places/presenting';
import { settingsOpen } from '../../state/places/settings-sheet';
import { isBundledText } from '../../state/run/bundled-texts';
import { title } from '../../state/run/open-text';
import { runsSeen, scenarioText } from '../../state/run/run';
import { scenarios } from '../../state/run/scenario-list';
import { FIRST_SCENARIO } from '../../state/run/scenarios';
import { storyOf } from '../../state/run/variations';

/** The scenario on the stage, as it was before the reader changed a rule or the seed. */
const originalText = computed(() => storyOf(scenarioText.value) ?? scenarioText.value);

/** The ID of the bundled scenario on the stage. Free play has captions too, but is no activity. */
export const bundledId = computed(() => {
  if (embedded || isSameButRevision(originalText.value, FIRST_SCENARIO)) return undefined;

  return scenarios.find((one) => one.title === title.value && one.group !== 'Course tests')?.id;
});

/** The run with a real bug's fix belongs to that bug's tour. */
const FIXED = /-fixed$/;

export const isFixedRun = (scenarioId: string): boolean => FIXED.test(scenarioId);

export const tourIdOf = (scenarioId: string): string => scenarioId.replace(FIXED, '');

/** The run whose card the reader has closed. */
const closedRun = signal<number | null>(null);

export const closeCard = (): void => void (closedRun.value = runsSeen.value);

/** A bundled tour has a card, unless something else needs the card's place. Then it has the strip. */
export const wantsCard = computed(() => {
  if (bundledId.value === undefined || !isBundledText(originalText.value)) return false;
  if (presenting.value || closedRun.value === runsSeen.value) return false;

  const hasSheet = settingsOpen.value || (room.value === 'phone' && shown.value.length > 0);
  return !hasTask.value && !workbench.value && !hasSheet;
});
