/** Loads on demand, because it needs the catalog. */
import { runHistory } from '../../panels/share/address';
import { nextAfter } from '../../site/next-target';

/** Does what a click on the tour's Next link does. */
export async function openActivityAfter(tourId: string): Promise<void> {
  await runHistory.visit(nextAfter(`scenario ${tourId}`).address, 'push');
}
