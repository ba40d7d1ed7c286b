/** Says where a learner's progress is kept, or that it is not. */
import { canStore } from '../../state/browser/storage';
import { isStorageRefusing } from '../../state/browser/saved-work';
import { EvictionNote } from '../../ui/eviction-note';

export function StorageNote() {
  const isFailing = isStorageRefusing.value || !canStore();
  if (!isFailing) return <EvictionNote of="progress" otherwise="Your progress stays in this browser." />;

  return (
    <p class="quiet-text">
      This browser’s storage is full or blocked, so new progress lasts only until you close the page.
    </p>
  );
}
