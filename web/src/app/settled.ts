/** What the page takes up once the cluster runs. */
import { keepOffline } from '../panels/offline';
import { keepAddress } from '../panels/share/address';
import { keepSpeed } from '../state/preferences';
import { embedded } from '../state/kept';
import { atHandBefore, learning } from '../state/learning';
import { fetched } from '../state/parts';

/** So long after the cluster began to run, in real ms. */
const CALM = 2000;

export async function settled(): Promise<void> {
  await keepAddress();
  if (embedded) return;
  keepSpeed();
  // Fetching the rest of the page's files is to be in nobody's way.
  setTimeout(() => void keepOffline(), CALM);
  const left = atHandBefore();
  if (left === null) return;
  learning.value = true;
  await (await fetched(() => import('../lessons/taking-up')))?.takeUp(left);
}
