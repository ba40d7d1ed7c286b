/** The tooltip of the hovered entry. A tile may have room for only part of its command. */

import { useSignal, useSignalEffect } from '@preact/signals';
import { durableIndexOf, isUp, lastAppliedOf, rowOf } from '../../engine/protocol/packed';
import type { EntryView, Frame } from '../../engine/protocol/protocol';
import { entry } from '../../state/run/moment';
import { changedFrame } from '../../state/run/paced-frame';
import { shownName } from '../../state/run/run';
import { hovered } from '../../state/run/selection';
import { shortened } from '../draw/text';
import { isCommitted } from '../replicas/entries';
import { clamp } from '../layout/geometry';
import { tileBox } from '../layout/trays';
import { stageLayout } from './stage-view';

/** The state of an entry in the log of one replica. */
export function entryStatus(now: Frame, row: number, index: number): string {
  if (index <= lastAppliedOf(now, row)) return 'applied';
  if (isCommitted(now, row, index)) return 'committed';
  if (!isUp(now, row)) return 'on disk';
  return index <= durableIndexOf(now, row)
    ? 'not known here to be committed'
    : 'not known here to be committed, not on disk yet';
}

export const holdersOf = ({ on }: EntryView): string => `on ${on.map((name) => shownName(name)).join(', ')}`;

export function EntryTip() {
  const tip = useSignal<(EntryView & { row: number; now: Frame }) | null>(null);

  useSignalEffect(() => {
    const pick = hovered.value;
    const now = pick?.kind === 'entry' ? changedFrame.value : null;
    if (pick?.kind !== 'entry' || !now) {
      tip.value = null;
      return;
    }

    void entry(pick.replica, pick.index).then((found) => {
      const row = rowOf(pick.replica);
      if (hovered.peek() === pick) tip.value = found && { ...found, row, now };
    });
  });

  const [shown, layout] = [tip.value, stageLayout.value];
  const spot = shown && layout?.replicas[shown.row];
  if (!spot || !layout.trays) return null;

  const { now, row, index, term, text } = shown;
  const tile = tileBox(
    spot,
    layout.trays,
    clamp(index - (now.trays?.first ?? 1), 0, layout.trays.columns - 1),
  );
  const middle = tile.x + tile.width / 2;
  const isAbove = tile.y > layout.height / 2;

  // The nearer the tile is to an edge, the further the tooltip shifts the other way.
  const style = {
    left: `${middle}px`,
    top: `${isAbove ? tile.y - 14 : tile.y + tile.height + 8}px`,
    translate: `${(-100 * middle) / layout.width}% ${isAbove ? -100 : 0}%`,
  };
  return (
    <div class="entry-tip" aria-hidden="true" style={style}>
      <b translate={false}>{shortened(text, 200)}</b>
      <span>{`index ${index}, term ${term}, ${entryStatus(now, row, index)}`}</span>
      <span>{holdersOf(shown)}</span>
    </div>
  );
}
