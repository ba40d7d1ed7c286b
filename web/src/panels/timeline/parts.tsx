/** Components shared by the time line, its legend and the branches panel. */
import { useSignal, type ReadonlySignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import type { CaptionMoment } from '../../engine/protocol/find-protocol';
import type { BranchView } from '../../engine/protocol/protocol';
import { drawActions, drawCaptions, drawMarks, marksWithLaterActions } from './scale';

const PATHS = {
  undo: 'M5.5 3 2.5 6l3 3M2.5 6H10a3.5 3.5 0 0 1 0 7H6',
  redo: 'M10.5 3l3 3-3 3M13.5 6H6a3.5 3.5 0 0 0 0 7h4',
  key: 'M3 4h.01M6.5 4H13M3 8h.01M6.5 8H13M3 12h.01M6.5 12H13',
  back: 'M10 3.5 5.5 8l4.5 4.5',
  ahead: 'M6 3.5 10.5 8 6 12.5',
  diagram: 'M1.5 3h13M1.5 13h13M4 3l3.5 10M8.5 13 12 3',
  chart: 'M2 2v12h12M5 10.5l2.5-5 2.5 4 3.5-2',
  split: 'M2 3h12v10H2zM8 3v10',
  branches: 'M4 2.5v11M4 11c0-4 8-2 8-7M9.8 5.8 12 3.6l2.2 2.2',
};

/** Icons that load with the time line. */
export function Glyph({ name }: { name: keyof typeof PATHS }) {
  return (
    <svg class="icon" width="16" height="16" viewBox="0 0 16 16" aria-hidden="true">
      <path
        d={PATHS[name]}
        fill="none"
        stroke="currentColor"
        stroke-width="1.6"
        stroke-linecap="round"
        stroke-linejoin="round"
      />
    </svg>
  );
}

interface Props {
  branch: BranchView;
  captions?: readonly CaptionMoment[];
  /** The line's duration, in µs. */
  all: number;
  width: number;
  height: number;
}

/** A branch's notable events, drawn along a line. */
export function Marks({ branch, captions = [], all, width, height }: Props) {
  return (
    <svg class="marks" width={width} height={height} aria-hidden="true">
      {drawMarks(marksWithLaterActions(branch), all, width, height).map(({ look, path }) => (
        <path key={look} class={look} d={path} />
      ))}
      <path class="says" d={drawCaptions(captions, all, width, height)} />
      <path class="action" d={drawActions(branch.actions, all, width, height)} />
    </svg>
  );
}

/** The width of an element on screen, in px; 0 until it is known. */
export function useWidth(box: { current: HTMLElement | null }): ReadonlySignal<number> {
  const width = useSignal(0);
  useEffect(() => {
    const sizes = new ResizeObserver(() => (width.value = box.current?.clientWidth ?? 0));
    sizes.observe(box.current!);
    return () => sizes.disconnect();
  }, []);
  return width;
}

/** A branch's name, or its number if it has none. */
export const nameOf = ({ number, name }: BranchView): string =>
  name || (number === 0 ? 'First run' : `Branch ${number}`);
