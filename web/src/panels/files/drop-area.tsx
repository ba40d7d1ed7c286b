/** Files and texts that are dropped or pasted anywhere on the page. */
import { signal } from '@preact/signals';
import { useEffect, useLayoutEffect } from 'preact/hooks';
import { importOrNotify } from '../../state/browser/parts';
import { addStyles } from '../../add-styles';
import { itemsOf, type DropItem } from './drop-items';
import { takeBufferedDrop } from './early-drop';
import css from './drop-area.css?inline';

addStyles(css);

const dragged = signal(false);

export const openDropped = (transfer: DataTransfer): Promise<void> => openItems(itemsOf(transfer));

async function openItems(items: readonly DropItem[]): Promise<void> {
  await (await importOrNotify(() => import('./open-drop')))?.openDrop(items);
}

function openBufferedDrop(): void {
  const items = takeBufferedDrop();
  if (items.length > 0) void openItems(items);
}

const openPasted = async (text: string) =>
  (await importOrNotify(() => import('./open-files')))?.openPasted(text);

/** Sliders and switches take no text, so a paste while they have the focus still opens as a scenario. */
const TEXT_FIELDS =
  'input:not([type="range"], [type="checkbox"], [type="radio"]), textarea, [contenteditable]';

function takesText(target: EventTarget | null): boolean {
  return target instanceof Element && target.closest(TEXT_FIELDS) !== null;
}

/** Opens anything dropped or pasted on the page, and shows an overlay during a drag. */
export function DropArea() {
  // After a frame, when the introduction has begun to watch for another run.
  useEffect(openBufferedDrop, []);

  // `useEffect` would wait for a frame, and miss a text that is pasted before then.
  useLayoutEffect(() => {
    const off = new AbortController();
    const listen = <K extends keyof WindowEventMap>(type: K, on: (e: WindowEventMap[K]) => void) =>
      addEventListener(type, on, { signal: off.signal });
    // Entering a child fires `dragleave` on its parent, so count both to know if the drag is still here.
    let depth = 0;
    const carries = (e: DragEvent) => e.dataTransfer?.types.some((t) => t === 'Files' || t === 'text/plain');
    listen('dragenter', (e) => {
      if (!carries(e)) return;
      depth++;
      dragged.value = true;
    });
    listen('dragleave', () => {
      depth = Math.max(0, depth - 1);
      if (depth === 0) dragged.value = false;
    });
    listen('dragover', (e) => {
      if (carries(e)) e.preventDefault();
    });
    listen('drop', (e) => {
      depth = 0;
      dragged.value = false;
      if (!e.dataTransfer || e.defaultPrevented) return;

      // A text field takes dropped text, but the browser would open a file itself.
      const hasFiles = e.dataTransfer.files.length > 0;
      if (!hasFiles && takesText(e.target)) return;

      e.preventDefault();
      if (hasFiles) void openDropped(e.dataTransfer);
      else void openPasted(e.dataTransfer.getData('text/plain'));
    });
    listen('paste', (e) => {
      const text = e.clipboardData?.getData('text/plain') ?? '';
      const copied = e.clipboardData?.files;
      const hasFiles = copied !== undefined && copied.length > 0;
      if (e.defaultPrevented || takesText(e.target) || (!hasFiles && !text.trim())) return;
      e.preventDefault();
      if (hasFiles) void openDropped(e.clipboardData!);
      else void openPasted(text);
    });
    return () => off.abort();
  }, []);
  return (
    <div class="drop-over" hidden={!dragged.value} aria-hidden="true">
      <p>
        Drop a scenario, a program, your progress, server logs or a history
        <small>Files are read in this tab. Nothing leaves the page.</small>
      </p>
    </div>
  );
}
