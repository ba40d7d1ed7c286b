/** Stores what is open, so that the next visit opens it again. `state/browser/last-panels.ts` reads it. */
import { effect } from '@preact/signals';
import { PANELS_KEY, writeStorage } from '../../state/browser/storage';
import { showsMarkers } from '../../state/controls/view-choice';
import { regionEditor, settingsOpen } from '../../state/places/settings-sheet';
import { bottomPanels, opened } from './open-panels';
import { timeTools } from './time-tools';

export const syncPanelsToStorage = (): (() => void) =>
  effect(() => {
    const open = [
      ...opened.value,
      ...bottomPanels.value,
      showsMarkers.value && 'log-details',
      timeTools.value && 'time',
      settingsOpen.value && !regionEditor.value && 'settings',
    ];
    writeStorage(PANELS_KEY, open.filter(Boolean).join(' '));
  });
