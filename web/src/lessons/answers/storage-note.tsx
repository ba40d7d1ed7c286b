/** Says if the browser may delete a learner's progress, or cannot store it. */
import { canStore } from '../../state/browser/storage';
import { isStorageRefusing } from '../../state/browser/saved-work';
import { EvictionNote } from '../../ui/eviction-note';

export function StorageNote() {
  const isFailing = isStorageRefusing.value || !canStore();
  if (!isFailing) return <EvictionNote of="progress" />;

  return (
    <p class="quiet-text">
      This browser’s storage is full or blocked, so save your progress before you close the page.
    </p>
  );
}
