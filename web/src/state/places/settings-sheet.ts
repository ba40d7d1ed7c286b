/** The sheet beside the stage, which shows either the settings or the editor of regions and links. */
import { computed, signal } from '@preact/signals';
import { wasOpen } from '../browser/last-panels';
import { room } from '../browser/screen-size';

/** The part of the editor that gets the focus. A link's ends are regions or replicas. */
export interface RegionEditorTarget {
  region?: string;
  link?: readonly [string, string];
}

type Sheet = { shows: 'nothing' } | { shows: 'settings' } | { shows: 'regions'; target: RegionEditorTarget };

// On a phone the sheet covers half the stage, so it opens only on request.
const sheet = signal<Sheet>({
  shows: room.peek() !== 'phone' && wasOpen('settings') ? 'settings' : 'nothing',
});

/** Whether the sheet is open, with either content. */
export const settingsOpen = computed(() => sheet.value.shows !== 'nothing');

/** Null unless the sheet shows the editor of regions. */
export const regionEditor = computed(() => (sheet.value.shows === 'regions' ? sheet.value.target : null));

export function showSettings(): void {
  sheet.value = { shows: 'settings' };
}

export function editRegions(target: RegionEditorTarget = {}): void {
  sheet.value = { shows: 'regions', target };
}

export function closeSettings(): void {
  if (settingsOpen.peek()) sheet.value = { shows: 'nothing' };
}

export function toggleSettings(): void {
  if (sheet.peek().shows === 'settings') closeSettings();
  else showSettings();
}
