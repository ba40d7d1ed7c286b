/** Moves through the entries on the stage with the keyboard, and says each one to screen readers. */

import { signal } from '@preact/signals';
import { firstIndexOf, lastIndexOf, replicaName } from '../../engine/protocol/packed';
import { entry } from '../../state/run/moment';
import { frame, shownName } from '../../state/run/run';
import { endHover, hover, hovered, inspect } from '../../state/run/selection';
import { holdersOf, entryStatus } from './entry-tip';
import { clamp } from '../layout/geometry';
import { stageLayout } from './stage-view';
import { scrollLogsTo } from '../../state/controls/view-choice';

const LABEL =
  'Log entries. Left and right move along a log, up and down to another replica, and Enter selects.';

/** By key: how many replicas and entries to move. */
const MOVES: Record<string, [number, number]> = {
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  PageUp: [0, -10],
  PageDown: [0, 10],
  Home: [0, -Infinity],
  End: [0, Infinity],
};

let cursor = { row: 0, index: Number.MAX_SAFE_INTEGER };
const spoken = signal('');

async function move([rows, entries]: [number, number]): Promise<void> {
  const now = frame.peek();
  if (!now?.trays) return;

  const row = clamp(cursor.row + rows, 0, now.cuts.length - 1);
  const index = clamp(cursor.index + entries, 1, lastIndexOf(now, row));
  const replica = replicaName(row);
  cursor = { row, index };
  hover({ kind: 'entry', replica, index });

  const columns = stageLayout.peek()?.trays?.columns ?? 1;
  const first = clamp(now.trays.first, index - columns + 1, index);
  if (first !== now.trays.first) scrollLogsTo(first);

  const found = await entry(replica, index);
  const state = entryStatus(now, row, index);
  const missing = index < firstIndexOf(now, row) ? 'in the snapshot' : 'no entry';
  spoken.value = `${shownName(replica)}, index ${index}: ${found ? `${found.text}, term ${found.term}, ${state}, ${holdersOf(found)}` : missing}`;
}

function onKeyDown(event: KeyboardEvent): void {
  if (event.key === 'Escape' && hovered.peek()) {
    endHover();
    event.stopPropagation();
  }

  const step = MOVES[event.key];
  if (!step && event.key !== 'Enter') return;

  event.preventDefault();
  event.stopPropagation();
  void move(step ?? [0, 0]);
  if (!step) inspect({ kind: 'entry', replica: replicaName(cursor.row), index: cursor.index });
}

export function EntryCursor() {
  if (!stageLayout.value?.trays) return null;

  return (
    <div
      class="scene-entries"
      role="application"
      tabIndex={0}
      aria-label={LABEL}
      onKeyDown={onKeyDown}
      onBlur={endHover}
    >
      <p class="unseen" aria-live="polite">
        {spoken}
      </p>
    </div>
  );
}
