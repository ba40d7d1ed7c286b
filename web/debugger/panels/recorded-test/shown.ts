/** The recorded test that the page shows, and the line of its code that is open. */
import { signal } from '@preact/signals';
import type { SourceLocation, Playback } from '../../../src/engine/playback/events';
import type { Player } from '../../../src/engine/playback/player';
import { readOnly } from '../../../src/state/read-only';
import type { RecordedTest } from '../../formats/recorded-test';

export interface ShownTest {
  test: RecordedTest;
  /** One for each group. */
  playbacks: Playback[];
  /** The group that was last put on the stage, and its player. */
  group: number;
  player: Player;
  /** Opens the column beside the stage. */
  openPanel(): void;
}

type Tab = 'Report' | 'Code';

const state = {
  shownTest: signal<ShownTest | null>(null),
  tab: signal<Tab>('Report'),
  shownLine: signal<SourceLocation | null>(null),
};

export const { shownTest, tab, shownLine } = readOnly(state);

export function showTest(test: ShownTest): void {
  state.shownTest.value = test;
}

export function showTab(chosen: Tab): void {
  state.tab.value = chosen;
}

/** `place` is where the code opens, if the user turns to it. */
export function showReport(place: SourceLocation | null): void {
  state.tab.value = 'Report';
  state.shownLine.value = place;
}

export function showCode(place: SourceLocation): void {
  state.shownLine.value = place;
  state.tab.value = 'Code';
}
