/** Saves the run as a file: its scenario, seed and actions. */
import { notify } from '../../state/browser/notices';
import { exportRun, SECRET_RUN_ERROR, isSecret } from '../../state/run/export-run';
import { scenarioView } from '../../state/controls/view-choice';
import { download, fileName } from '../../ui/download';
import { title } from '../../state/run/open-text';

export async function saveRun(): Promise<void> {
  const came = await runSaved();
  if ('why' in came) notify(came.why, 'bad');
}

/** Returns the name of the saved file, or why it was not saved. */
export async function runSaved(): Promise<{ name: string } | { why: string }> {
  if (isSecret.peek()) return { why: SECRET_RUN_ERROR };
  const text = await exportRun();
  if (!text) return { why: 'The run cannot be saved now.' };
  const name = `${fileName(title.peek(), 'run')}.json`;
  download(name, 'application/json', withView(text));
  return { name };
}

/** The view is no part of a run, so the core does not write it. The rest of the text keeps the core's formatting. */
function withView(exported: string): string {
  const view = scenarioView.peek();
  return view ? exported.replace(/\s*}\s*$/, `,\n  "view": "${view}"$&`) : exported;
}
