import { importOrNotify } from '../../state/browser/parts';
import type { Bundled } from '../../state/run/scenario-list';
import { embedded } from '../../state/browser/storage';
import { closeCompare, comparePanel } from '../compare/load';
import { openText } from '../../state/run/open-text';
import { closeAllPanels } from '../layout/open-panels';

/** Opens a scenario paused at its start, with only the logs or its comparison beside it. `onLoaded` runs first, unless the file cannot be fetched. */
export async function openAtStart({ load, title, compare }: Bundled, onLoaded?: () => void): Promise<void> {
  const text = await importOrNotify(load);
  if (text === null) return;
  onLoaded?.();
  closeAllPanels();
  closeCompare();
  await openText(text, title, { to: 0 });
  if (compare && !embedded) await (await comparePanel())?.openExperiment(compare);
}
