/** Stays in view while the browser refuses to store the reader's progress, and offers it as a file. */
import { useSignal } from '@preact/signals';
import { render } from 'preact';
import { isProgressUnsaved } from '../state/learner/progress';
import { WORDS } from './words';

async function saveProgress(): Promise<void> {
  const [{ currentProgress, downloadProgress }, { readAll }] = await Promise.all([
    import('../lessons/progress-file/save'),
    import('../state/learner/program-records'),
  ]);

  // A browser that blocks its storage has no programs.
  downloadProgress(currentProgress(await readAll().catch(() => [])));
}

function UnsavedWarning() {
  const hasFailed = useSignal(false);
  if (!isProgressUnsaved.value) return null;

  return (
    <div class="unsaved-warning" role="alert">
      <p>{hasFailed.value ? WORDS.course.notSaved : WORDS.course.cannotStore}</p>
      <button onClick={() => void saveProgress().catch(() => (hasFailed.value = true))}>
        {WORDS.course.saveProgress}
      </button>
    </div>
  );
}

export function mountUnsavedWarning(): void {
  render(<UnsavedWarning />, document.body.appendChild(document.createElement('div')));
}
