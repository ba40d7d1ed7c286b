/** Opens `#scenario.ID`, with which the catalog and the manual link to a bundled scenario. */
import { leaveActivity } from '../../state/learner/learning';
import { notify } from '../../state/browser/notices';
import { importOrNotify } from '../../state/browser/parts';
import { scenario } from '../../state/run/scenario-list';
import { openAtStart } from '../../panels/gallery/open-at-start';

export async function openBundled(id: string, cancel: AbortSignal): Promise<void> {
  const found = scenario(id);
  if (found === undefined) return void notify('This link points to a scenario that this page does not have.');

  if ((await importOrNotify(found.load)) === null || cancel.aborted) return;

  await leaveActivity();
  await openAtStart(found);
}
