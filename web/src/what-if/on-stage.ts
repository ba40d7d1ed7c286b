/** Opens a run as a playback on the playground's stage, which has the timeline, the diagram and exports. */
import type { WhatIfGame } from '../engine/pkg/raft_playground';
import { readPlayback } from '../engine/playback/format';
import { closeAllPanels } from '../panels/layout/open-panels';
import { notifyError } from '../state/browser/notices';
import { setSpeedOfRun, showPlayback } from '../state/run/playback';
import { closeDialog } from '../ui/dialogs';
import { writePlayback } from './model';

/** A step lasts 200 ms in the playback, so its caption stays for four seconds. */
const READING_SPEED = 1 / 20;

export async function showOnStage(game: WhatIfGame): Promise<void> {
  const written = await writePlayback(game);
  const playback = 'answer' in written ? readPlayback(written.answer) : written.refused;
  if ('message' in playback) {
    notifyError(playback);
    return;
  }
  closeDialog();
  closeAllPanels();
  await showPlayback(playback);
  setSpeedOfRun(READING_SPEED);
}
