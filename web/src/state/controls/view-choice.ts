/** Whether the stage is a ring or a table, and which part of the logs it shows. */

import { computed, signal } from '@preact/signals';
import { wasOpen } from '../browser/last-panels';
import { embedded } from '../browser/storage';
import { isGuided } from '../places/activity-card';
import { introductionRun } from '../places/introduction';
import { narration, runsSeen, scenarioText } from '../run/run';
import { readOnly } from '../read-only';

type StageView = 'ring' | 'table';

const state = {
  /** What the reader or a link has chosen. Without a choice, the scenario decides. */
  chosenView: signal<StageView | null>(null),
  /** The first index in view, after the reader has scrolled. Null follows the newest entries. */
  scrolledTo: signal<number | null>(null),
  /** Whether a table marks commitIndex, lastApplied, matchIndex and nextIndex. */
  showsMarkers: signal(wasOpen('log-details')),
  /** An embed can ask for the logs alone. */
  hidesMessages: signal(false),
  /** While the reader steps through a repair: the index that is compared. */
  comparedIndex: signal<number | null>(null),
};

export const { chosenView, scrolledTo, showsMarkers, hidesMessages, comparedIndex } = readOnly(state);

/** Whether an activity speaks of the logs. It gets a table where a ring has no room for them. */
export const needsLogs = computed(() => !embedded && (isGuided.value || narration.value !== null));

/** The core has accepted the text, so these patterns can only match its own keys. */
const scenarioHas = (pattern: RegExp): boolean => pattern.test(scenarioText.value ?? '');

/** Long keys, long values and membership changes get wide tiles. This is settled when a run opens, so nothing moves later. */
export const hasLongCommands = computed(
  () =>
    introductionRun.value === runsSeen.value ||
    scenarioHas(/"(key|value)":\s*"[^"]{5}|"do":\s*"(add|remove|configure)"/),
);

export const scenarioView = computed(() => {
  if (scenarioHas(/"view"\s*:\s*"table"/)) return 'table';
  return scenarioHas(/"view"\s*:\s*"ring"/) ? 'ring' : null;
});

export const wantedView = computed(() => {
  if (comparedIndex.value !== null) return 'table';
  if (chosenView.value) return chosenView.value;
  return showsMarkers.value ? 'table' : scenarioView.value;
});

/** Null leaves the choice to the scenario. */
export function chooseView(view: StageView | null): void {
  state.chosenView.value = view;
}

/** Null follows the newest entries. */
export function scrollLogsTo(first: number | null): void {
  state.scrolledTo.value = first;
}

runsSeen.subscribe(() => scrollLogsTo(null));

export function showMarkers(): void {
  state.showsMarkers.value = true;
}

export function hideMarkers(): void {
  state.showsMarkers.value = false;
}

/** An embed's address names the stage, the logs, or both. */
export function showEmbeddedParts({ hasStage, hasLogs }: { hasStage: boolean; hasLogs: boolean }): void {
  state.showsMarkers.value = hasLogs;
  state.hidesMessages.value = !hasStage;
}

/** Lines up the logs at an index, in a table. Null ends that. */
export function compareLogsAt(index: number | null): void {
  state.comparedIndex.value = index;
}
