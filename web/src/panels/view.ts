/** The old names of `layout`, until their callers use its actions. */
/* oxlint-disable typescript/no-unsafe-class-instance-assignment */
import { signal, type ReadonlySignal, type Signal } from '@preact/signals';
import { room } from '../state/browser/screen-size';
import * as card from '../state/places/activity-card';
import * as presenter from '../state/places/presenting';
import * as sheet from '../state/places/settings-sheet';
import { playback } from '../state/run/run';
import { question } from '../state/run/selection';
import * as panels from './layout/open-panels';
import * as field from './layout/request-field';
import * as bench from './layout/workbench';

export * from './layout/open-panels';
export { room, type Room } from '../state/browser/screen-size';
export { isGuided } from '../state/places/activity-card';
export { showSettings, toggleSettings } from '../state/places/settings-sheet';
export { focusRequestField, hasToolbarField, type Asked } from './layout/request-field';
export { timeTools } from './layout/time-tools';

const writable = <Value>(source: ReadonlySignal<Value>) => source as Signal<Value>;

function assignable<Value>(source: ReadonlySignal<Value>, assign: (value: Value) => void): Signal<Value> {
  return {
    get value() {
      return source.value;
    },
    set value(next) {
      assign(next);
    },
    peek: () => source.peek(),
    subscribe: (listener) => source.subscribe(listener),
  } as Signal<Value>;
}

export const opened = writable(panels.opened);
export const bottomPanels = writable(panels.bottomPanels);
export const view = assignable(panels.view, (to) => (to ? panels.bringToFront(to) : panels.hideFrontPanel()));
export const presenting = writable(presenter.presenting);
export const hasTask = writable(card.hasTask);
export const workbench = writable(bench.workbench);
export const runNote = writable(bench.runNote);
export const placeLink = writable(bench.placeLink);
export const asked = writable(field.asked);
export const showsChart = signal(false);
export const settingsOpen = assignable(sheet.settingsOpen, sheet.closeSettings);
export const isStageEmpty = assignable(bench.isStageEmpty, (isEmpty) => {
  if (isEmpty) bench.noteEmptyPlayback(playback.peek()!);
});

question.subscribe((asked) => {
  if (asked && room.peek() !== 'wide') sheet.closeSettings();
});
