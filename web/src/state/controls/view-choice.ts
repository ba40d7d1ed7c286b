/** Whether the stage is a ring or a table, and which part of the logs it shows. */

import { computed, signal } from '@preact/signals';
import { runsSeen, scenarioText } from '../run/run';

/** What the reader or a link has chosen. Without a choice, the scenario decides. */
export const chosenView = signal<'ring' | 'table' | null>(null);

/** Whether an activity speaks of the logs. It gets a table where a ring has no room for them. */
export const needsLogs = signal(false);

/** The first index in view, after the reader has scrolled. Null follows the newest entries. */
export const scrolledTo = signal<number | null>(null);

runsSeen.subscribe(() => (scrolledTo.value = null));

/** Whether a table marks commitIndex, lastApplied, matchIndex and nextIndex. */
export const showsMarkers = signal(false);

/** An embed can ask for the logs alone. */
export const hidesMessages = signal(false);

/** The core has accepted the text, so these patterns can only match its own keys. */
const scenarioHas = (pattern: RegExp): boolean => pattern.test(scenarioText.value ?? '');

/** The run in which the introduction asks for "color=red". */
export const introductionRun = signal(-1);

/** Long keys, long values and membership changes get wide tiles. This is settled when a run opens, so nothing moves later. */
export const hasLongCommands = computed(
  () =>
    introductionRun.value === runsSeen.value ||
    scenarioHas(/"(key|value)":\s*"[^"]{5}|"do":\s*"(add|remove|configure)"/),
);

/** While the reader steps through a repair: the index that is compared. */
export const comparedIndex = signal<number | null>(null);

export const scenarioView = computed(() => {
  if (scenarioHas(/"view"\s*:\s*"table"/)) return 'table';
  return scenarioHas(/"view"\s*:\s*"ring"/) ? 'ring' : null;
});

export const wantedView = computed(() => {
  if (comparedIndex.value !== null) return 'table';
  if (chosenView.value) return chosenView.value;
  return showsMarkers.value ? 'table' : scenarioView.value;
});
