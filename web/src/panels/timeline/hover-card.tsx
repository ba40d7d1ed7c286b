/** The hover card of a time line: the cluster at that time, and any notable event there. */
import type { CaptionMoment } from '../../engine/protocol/find-protocol';
import type { BranchView } from '../../engine/protocol/protocol';
import { ms } from '../../ui/format';
import { frame, wallClock } from '../../state/run/run';
import { Preview } from './preview';
import { nearest } from './words';

/** The max distance from the pointer to a mark, in pixels. */
const NEAR = 5;

/** Half the card's width, to keep the card within the line. */
const HALF = 95;

interface Props {
  /** Announce it to screen readers, when keys move it. */
  spoken?: boolean;
  branch: BranchView;
  captions?: readonly CaptionMoment[];
  at: number;
  /** The line's duration in µs, and its width in pixels. */
  all: number;
  width: number;
  close(): void;
}

/** The card is inside the line, which must not take the pointer on the card for a time. */
const keepFromLine = (event: Event): void => event.stopPropagation();

export function HoverCard({ branch, captions, at, all, width, close, spoken = false }: Props) {
  const heard = spoken ? ({ 'aria-live': 'polite' } as const) : { 'aria-hidden': true };
  const index = Math.min(Math.max((at / all) * width, HALF), width - HALF);
  // The branch's end is updated less often than the frame's.
  const hasRun = at <= Math.max(branch.end, frame.peek()?.end ?? 0);
  return (
    <div
      class="pointed"
      style={{ left: `${index}px` }}
      onPointerMove={keepFromLine}
      onPointerDown={keepFromLine}
      onClick={(event) => {
        keepFromLine(event);
        close();
      }}
      {...heard}
    >
      {hasRun && <Preview at={at} branch={branch.number} />}
      <b>{wallClock(at) ?? `${ms(at)} ms`}</b>
      <span>{nearest(branch, at, (NEAR / Math.max(width, 1)) * all, captions) ?? ''}</span>
    </div>
  );
}
