/** Ends every fault that the Faults menu and the editor of regions can cause. */
import { isDown, isFrozen, replicaCount, replicaName } from '../../engine/protocol/packed';
import { hasCutLinks } from '../../state/controls/broken';
import { tune } from '../../state/controls/offers';
import { act, frame, notifyAboutRun, play, settings, playControls } from '../../state/run/run';

export const FULL_SPEED = {
  text: 'Play at 1× speed',
  press(): void {
    playControls.choose(1);
    play();
  },
};

export async function repairEverything(): Promise<void> {
  if (settings.peek()?.faults?.length) await act({ do: 'stop_faults' });

  const now = frame.peek()!;
  const { disk, own_disks, raft } = settings.peek()!;
  if (hasCutLinks(now)) await act({ do: 'heal' });

  // A write that is shorter than a heartbeat interval is a setting, and no fault. The common time resets every disk.
  if (disk.sync_ms >= raft.heartbeat_ms) {
    await tune({ disk: { sync_ms: 0 } });
    notifyAboutRun('A write that has already begun stays slow.', FULL_SPEED);
  } else if (own_disks.length > 0) {
    await tune({ disk: { sync_ms_of: Object.fromEntries(own_disks.map(([name]) => [name, null])) } });
  }

  for (let row = 0; row < replicaCount(now); row++) {
    const replica = replicaName(row);
    if (isDown(now, row)) await act({ do: 'restart', replica });
    else if (isFrozen(now, row)) await act({ do: 'resume', replica });
  }
}
