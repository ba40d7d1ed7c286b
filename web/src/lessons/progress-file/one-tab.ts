/** Two tabs that add to one text at the same moment would each overwrite what the other has added. So they take turns. */

const LOCK = 'raft-playground.opening-progress';

/** Another tab's writes reach this one later than its lock does. In real ms. */
const STORAGE_DELAY = 250;

export async function inOneTabAtATime(work: () => Promise<void>): Promise<void> {
  // A page that is not served securely has no locks.
  const locks = (globalThis as { navigator?: Partial<Navigator> }).navigator?.locks;
  if (!locks) return work();

  const wasFree = await locks.request(LOCK, { ifAvailable: true }, async (lock) => {
    if (lock) await work();
    return lock !== null;
  });
  if (wasFree) return;

  await locks.request(LOCK, async () => {
    await new Promise((resolve) => setTimeout(resolve, STORAGE_DELAY));
    await work();
  });
}
