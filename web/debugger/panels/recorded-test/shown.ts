/** The recorded test that the page shows, and the line of its code that is open. */
import { signal } from '@preact/signals';
import type { SourceLocation, Playback } from '../../../src/engine/playback/events';
import type { Player } from '../../../src/engine/playback/player';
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

export const shownTest = signal<ShownTest | null>(null);

export const tab = signal<'Report' | 'Code'>('Report');

export const shownLine = signal<SourceLocation | null>(null);
