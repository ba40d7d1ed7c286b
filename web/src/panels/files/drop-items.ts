/** Takes the files and folders out of a drop or a paste. */

export interface DropItem {
  entry: FileSystemEntry | null;
  file: File | null;
}

/** The browser empties the list after the event, so call this before any `await`. */
export function itemsOf(transfer: DataTransfer): DropItem[] {
  return [...transfer.items].map((item) => ({ entry: item.webkitGetAsEntry(), file: item.getAsFile() }));
}
