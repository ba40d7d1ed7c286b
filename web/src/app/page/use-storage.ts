/** Stores the open panels for the next visit, and says if this version of the page stores nothing. */
import { useEffect } from 'preact/hooks';
import { syncPanelsToStorage } from '../../panels/layout/remember';
import { notify } from '../../state/browser/notices';
import { isStoredByNewerVersion } from '../../state/browser/storage';
import { inStory } from '../../state/places/introduction';

const STORED_BY_NEWER_VERSION =
  'A newer version of this page has saved your progress, assignments and salts in this browser. To keep them intact, this version saves nothing. Reload to update.';

export function useStorage(): void {
  // Stored panels mark a returning visitor, who gets no introduction.
  const isInIntroduction = inStory.value;
  useEffect(() => (isInIntroduction ? undefined : syncPanelsToStorage()), [isInIntroduction]);

  useEffect(() => {
    if (isStoredByNewerVersion()) notify(STORED_BY_NEWER_VERSION);
  }, []);
}
