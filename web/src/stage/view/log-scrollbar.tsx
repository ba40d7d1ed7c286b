/** The scrollbar below a table whose logs are longer than its rows. */

import { changedFrame } from '../../state/run/paced-frame';
import { scrolledTo, scrollLogsTo } from '../../state/controls/view-choice';
import { scrollbarBox, scrolledStart, lastStart } from '../layout/log-window';
import { stageLayout } from './stage-view';

const MIN_THUMB = 44;

export function LogScrollbar() {
  const layout = stageLayout.value;
  const trays = layout?.trays;
  if (!layout || trays?.view !== 'table') return null;

  const shown = changedFrame.value?.trays;
  const box = shown && scrollbarBox({ trays: shown }, layout);
  if (!box) return null;

  const { columns } = trays;
  const last = lastStart(shown, columns);
  const first = scrolledTo.value ?? shown.first;
  const { x, y, width, height } = box;
  const thumb = Math.max(MIN_THUMB, Math.round((width * columns) / (last + columns - 1)));

  return (
    <input
      class="log-scrollbar"
      type="range"
      aria-label="Scroll the logs"
      aria-valuetext={`Indexes ${first} to ${first + columns - 1}`}
      min={1}
      max={last}
      value={first}
      style={{ left: `${x}px`, top: `${y + height / 2}px`, width: `${width}px`, '--thumb': `${thumb}px` }}
      onInput={({ currentTarget }) => {
        scrollLogsTo(scrolledStart(changedFrame.peek()!, columns, Number(currentTarget.value)));
      }}
    />
  );
}
