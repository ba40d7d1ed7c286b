/** Says that the browser may delete someone's work, unless it has promised to keep it. */
import { useEffect } from 'preact/hooks';
import { checkPersistence, isPersistent } from '../state/browser/persistence';

const SENTENCES = {
  progress:
    'This browser may delete your progress if space runs low or you stay away for a week, so save it as a file.',
  answers:
    'This browser may delete your answers if space runs low or you stay away for a week, so save a submission.',
  salt: 'This browser may delete your salt if space runs low or you stay away for a week, so save it as a file.',
  marks:
    'This browser may delete your marks if space runs low or you stay away for a week, so press “Save marks”.',
};

/** `otherwise` shows if the storage is persistent. */
export function EvictionNote({ of, otherwise }: { of: keyof typeof SENTENCES; otherwise?: string }) {
  useEffect(checkPersistence, []);
  if (isPersistent.value === undefined) return null;

  const text = isPersistent.value ? otherwise : SENTENCES[of];
  return text ? <p class="quiet-text eviction-note">{text}</p> : null;
}
