/** An entry's contents: in a tooltip beside its cell, and in a live region for screen readers. */

import { signal, useSignalEffect } from '@preact/signals';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { adopt } from '../adopt';
import { REPLICA, type EntryView, type Frame } from '../engine/protocol';
import { frame } from '../state/run';
import { clamp, replicaName, zoomOf } from './geometry';
import { pointed, type Pointed } from './logs-view';
import { entry } from '../state/moment';
import css from './log-tip.css?inline';
import { isCommitted } from './entries';

adopt(css);

/** How long a pointer must rest on a cell before its entry is fetched, in ms. */
const DWELL = 70;

interface Tip extends Pointed {
  entry: EntryView | null;
}

const tip = signal<Tip | null>(null);

/** The state of an entry in the log of one replica. */
export function standing(now: Frame, row: number, index: number): string {
  const at = row * REPLICA.STRIDE;
  const is = (of: number) => index <= now.replicas[at + of]!;
  if (is(REPLICA.APPLIED)) return 'applied';
  if (isCommitted(now, row, index)) return 'committed';
  if (!now.replicas[at + REPLICA.UP]) return 'on disk';
  return is(REPLICA.DURABLE) ? 'not committed here' : 'not committed here, not on disk yet';
}

export function LogTip() {
  const root = useRef<HTMLDivElement>(null);
  useSignalEffect(() => {
    const cell = pointed.value;
    tip.value = null;
    if (!cell) return;
    const timer = setTimeout(() => {
      void entry(replicaName(cell.row), cell.index).then((found) => {
        if (pointed.peek() === cell) tip.value = { ...cell, entry: found };
      });
    }, DWELL);
    return () => clearTimeout(timer);
  });
  const shown = tip.value;
  useLayoutEffect(() => {
    const box = root.current;
    if (!box || !shown) return;
    const { offsetWidth: width, offsetHeight: height } = box;
    box.style.left = `${clamp(shown.x - width / 2, 8, innerWidth / zoomOf(box) - width - 8)}px`;
    box.style.top = `${Math.max(8, shown.y - height - 4)}px`;
  }, [shown]);
  const now = frame.peek();
  const state = shown && now ? standing(now, shown.row, shown.index) : '';
  const details = shown?.entry;
  return (
    <>
      <div class="log-tip" ref={root} hidden={!shown} aria-hidden="true">
        {shown ? (
          <>
            <b>{details ? details.text : 'no entry'}</b>
            {details ? (
              <span>
                index {details.index}, term {details.term}, {state}
              </span>
            ) : null}
            {details ? <span>on {details.on.join(', ')}</span> : null}
          </>
        ) : null}
      </div>
      <p class="log-told" role="status">
        {shown?.by === 'keyboard' ? spoken(shown, state) : ''}
      </p>
    </>
  );
}

function spoken({ row, index, entry: details }: Tip, state: string): string {
  const place = `${replicaName(row)}, index ${index}`;
  return details
    ? `${place}: ${details.text}, term ${details.term}, ${state}, on ${details.on.join(', ')}`
    : `${place}: no entry`;
}
