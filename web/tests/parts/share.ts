/** The link in the address bar. For tests in both `page` and `e2e`. */
import { expect } from 'vitest';
import { readLink } from '../../src/share/link';
import type { Person } from '../person';

/** The address, once it holds what is on screen: what the page says of it in the link is what it says of itself. */
export async function address(she: Person, view = {}): Promise<string> {
  await she.standsStill();
  const held = async () => {
    const read = await readLink((await she.address()).hash);
    return 'place' in read ? read : { hash: read.moment.hash.slice(0, 8), view: read.view };
  };
  await expect.poll(held).toEqual({ hash: await she.hash(), view });
  return she.page.url();
}
