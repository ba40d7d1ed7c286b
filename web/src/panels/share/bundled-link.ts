/** Opens `#scenario.ID`, with which the manual links to a bundled scenario. */
import { tell } from '../../state/notices';
import { fetched } from '../../state/parts';
import { scenario } from '../../state/scenario-list';
import { openText } from '../open-text';

export async function openBundled(id: string): Promise<void> {
  const found = scenario(id);
  if (found === undefined) return void tell('This link points to a scenario that this page does not have.');
  const text = await fetched(found.load);
  if (text !== null) await openText(text, found.title, { to: 0 });
}
