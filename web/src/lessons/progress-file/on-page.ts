/** "Save my progress" in the playground, where the editor may have code that the browser has refused to store. */
import { programs } from '../../panels/programs';
import { notify } from '../../state/browser/notices';
import { importOrNotify } from '../../state/browser/parts';
import { attemptsJudged } from '../answers/unchecked';
import { pendingResponses } from '../answers/what-if';
import { bundledExercises } from '../exercise/bundled-exercises';
import { completeRecords } from './complete';
import { currentProgress, downloadProgress } from './save';

export { combineStudents } from './combine';
export { openProgress } from './open';

export async function saveProgress(): Promise<void> {
  const [editor, bundled] = await Promise.all([programs(), importOrNotify(bundledExercises)]);
  if (!editor || !bundled) return;

  await Promise.all(pendingResponses.peek());
  await attemptsJudged();
  await completeRecords(bundled);

  try {
    const name = downloadProgress(currentProgress(await editor.allRecords()));
    notify(`Saved as ${name}. To continue in another browser, drop this file on the page there.`, 'good');
  } catch (failure) {
    notify((failure as Error).message, 'bad');
  }
}
