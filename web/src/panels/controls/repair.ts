/** Ends every fault that the Faults menu and the editor of regions can cause. */
import { cutCount, isDown, isFrozen, replicaCount, replicaName } from '../../engine/packed';
import { tune } from '../../state/offers';
import { act, frame, settings } from '../../state/run';

export async function repairEverything(): Promise<void> {
  if (settings.peek()?.faults?.length) await act({ do: 'stop_faults' });

  const now = frame.peek()!;
  const { layout, own_disks } = settings.peek()!;
  if (cutCount(now) > 0 || layout?.regions.some(({ isolated }) => isolated)) await act({ do: 'heal' });

  if (own_disks.length > 0) {
    await tune({ disk: { sync_ms_of: Object.fromEntries(own_disks.map(([name]) => [name, null])) } });
  }

  for (let row = 0; row < replicaCount(now); row++) {
    const replica = replicaName(row);
    if (isDown(now, row)) await act({ do: 'restart', replica });
    else if (isFrozen(now, row)) await act({ do: 'resume', replica });
  }
}
