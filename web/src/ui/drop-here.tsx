/** Takes files dropped anywhere on the place, so that they do not open on the stage behind it. */
import { useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { isProgressFile } from '../files/progress-file';
import { openProgress } from '../state/learner/progress-file';

interface DropHereProps {
  take(transfer: DataTransfer): void;
  /** A grader gets a learner's progress file too, and says that it is no submission. */
  isGrader?: boolean;
  children: ComponentChildren;
}

async function takeUnlessProgress(transfer: DataTransfer, take: DropHereProps['take']): Promise<void> {
  const [file, ...others] = transfer.files;
  if (!file?.name.endsWith('.json') || others.length > 0) {
    take(transfer);
    return;
  }

  // The browser empties the event's own transfer while the file is read.
  const copy = new DataTransfer();
  copy.items.add(file);
  if (await isProgressFile(file)) await openProgress(file);
  else take(copy);
}

export function DropHere({ take, isGrader = false, children }: DropHereProps) {
  const box = useRef<HTMLDivElement>(null);
  const over = useSignal(false);
  useEffect(() => {
    const place = box.current?.closest<HTMLElement>('.site-place');
    const off = new AbortController();
    const listen = (type: 'dragover' | 'dragleave' | 'drop', on: (e: DragEvent) => void) =>
      place?.addEventListener(type, on, { signal: off.signal });
    listen('dragover', (e) => {
      e.preventDefault();
      over.value = true;
    });
    listen('dragleave', (e) => {
      if (e.target === place || !place?.contains(e.relatedTarget as Node | null)) over.value = false;
    });
    listen('drop', (e) => {
      e.preventDefault();
      over.value = false;
      if (!e.dataTransfer) return;

      if (isGrader) take(e.dataTransfer);
      else void takeUnlessProgress(e.dataTransfer, take);
    });
    return () => off.abort();
  }, [take]);
  return (
    <div class={over.value ? 'drop-here' : ''} ref={box}>
      {children}
    </div>
  );
}
