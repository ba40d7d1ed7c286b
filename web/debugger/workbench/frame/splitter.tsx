/** The border between the editor and the stage. It can be dragged, clicked, or moved with the arrow keys. */
import { effect, signal } from '@preact/signals';
import { useEffect, useRef, useState } from 'preact/hooks';
import { writeStorage, readStorage } from '../../../src/state/browser/storage';

const STORAGE_KEY = 'raft-playground.bench-width';

/** In CSS pixels. The style sheet also keeps room for the stage. */
const NARROWEST = 400;
const STEP = 24;
const CLICK_STEP = 120;
/** A press that moves less than this is a click. */
const SLACK = 4;

/** The editor's width as the user chose it. Zero leaves it to the style sheet. */
const chosen = signal(Math.max(0, Number(readStorage(STORAGE_KEY)) || 0));

effect(() => {
  const { style } = document.documentElement;
  if (chosen.value === 0) style.removeProperty('--chosen-width');
  else style.setProperty('--chosen-width', `${Math.max(NARROWEST, chosen.value)}px`);
  writeStorage(STORAGE_KEY, chosen.value === 0 ? null : String(chosen.value));
});

export function Splitter() {
  const self = useRef<HTMLDivElement>(null);
  const drag = useRef<{ x: number; width: number } | null>(null);
  const [percent, setPercent] = useState(50);
  useEffect(() => {
    const bench = self.current!.parentElement!;
    const sizes = new ResizeObserver(() => setPercent(Math.round((100 * bench.offsetWidth) / innerWidth)));
    sizes.observe(bench);
    return () => sizes.disconnect();
  }, []);
  /** The column's width, less a task that stands beside the editor. */
  const width = (): number => {
    const bench = self.current!.parentElement!;
    const task = parseFloat(getComputedStyle(bench).getPropertyValue('--task-width')) || 0;
    return bench.closest<HTMLElement>('.workbench')!.offsetWidth - task;
  };
  const resize = (to: number): void => void (chosen.value = Math.round(Math.max(NARROWEST, to)));
  /** At the widest, it starts again from the narrowest. */
  const widen = (): void => {
    const before = width();
    resize(before + CLICK_STEP);
    if (width() <= before) resize(NARROWEST);
  };
  const press = (event: KeyboardEvent): void => {
    const by = { ArrowLeft: -STEP, ArrowRight: STEP, Home: -innerWidth, End: innerWidth }[event.key];
    if (by !== undefined) resize(width() + by);
    else if (event.key === 'Enter') chosen.value = 0;
    else return;
    event.preventDefault();
    event.stopPropagation();
  };
  return (
    <div
      ref={self}
      class="splitter"
      role="separator"
      tabIndex={0}
      aria-label="Editor width"
      aria-orientation="vertical"
      aria-valuenow={percent}
      aria-valuetext={`${percent}% of the page`}
      title="Drag to resize, or click to widen. Double-click or press Enter to reset."
      onKeyDown={press}
      onDblClick={() => (chosen.value = 0)}
      onPointerDown={(event) => {
        if (event.button !== 0) return;
        event.preventDefault();
        event.currentTarget.setPointerCapture(event.pointerId);
        drag.current = { x: event.clientX, width: width() };
      }}
      onPointerMove={({ clientX }) => drag.current && resize(drag.current.width + clientX - drag.current.x)}
      onPointerUp={({ clientX }) => {
        if (drag.current && Math.abs(clientX - drag.current.x) < SLACK) widen();
      }}
      onLostPointerCapture={() => (drag.current = null)}
    />
  );
}
