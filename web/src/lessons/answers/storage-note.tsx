/** Says where a learner's progress is kept, or that it is not. */
import { canStore } from '../../state/storage';
import { isStorageRefusing } from '../../state/saved-work';

export function StorageNote() {
  const isFailing = isStorageRefusing.value || !canStore();
  return (
    <p class="quiet-text">
      {isFailing
        ? 'This browser’s storage is full or blocked, so new progress lasts only until you close the page.'
        : 'Your progress stays in this browser.'}
    </p>
  );
}
