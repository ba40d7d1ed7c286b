/**
 * Buffers dropped files until the drop area loads, which is after the cluster starts. Without a handler, the browser
 * would open the file itself.
 */
import { notify } from '../../state/browser/notices';
import { isPlaceLoading } from '../../state/run/loading';
import { itemsOf, type DropItem } from './drop-items';

/** Only the last drop: a user who repeats it because nothing happened means it once. */
let buffered: DropItem[] = [];

function allowFiles(event: DragEvent): void {
  if (event.dataTransfer?.types.includes('Files')) event.preventDefault();
}

function buffer(event: DragEvent): void {
  const transfer = event.dataTransfer;
  if (event.defaultPrevented || !transfer || transfer.files.length === 0) return;

  event.preventDefault();

  // A place may take files in its own way, and a lesson would replace the file's run.
  if (isPlaceLoading.peek()) notify('The page was still loading. Please drop your files again.');
  else buffered = itemsOf(transfer);
}

export function bufferDrops(): void {
  addEventListener('dragover', allowFiles);
  addEventListener('drop', buffer);
}

/** Stops buffering, and returns what was dropped. */
export function takeBufferedDrop(): DropItem[] {
  removeEventListener('dragover', allowFiles);
  removeEventListener('drop', buffer);

  const items = buffered;
  buffered = [];
  return items;
}
