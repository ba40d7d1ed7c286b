/**
 * A run in a URL fragment, which browsers never send to a server: `#3.` (the version) plus compressed JSON.
 *
 * Links must open forever. An incompatible change to `SharedRun` needs a new version, and the readers of
 * older versions stay. `tests/unit/links.txt` has links of every version, with their expected hashes.
 */
import { escaped } from '../files/xml';
import type { BadInput } from '../engine/protocol/protocol';
import { jsonIn } from './fragment';
import { packed } from './packing';
import { RUN_LIMITS, RUN_VERSION, readSharedRun, type SharedRun } from './shared-run';

/**
 * Browsers accept longer links, but a login page or learning platform turns the link into part of a request,
 * and many servers limit the request line to 8 kB.
 */
export const MAX_LINK_LENGTH = 8000;

const LINK = /^#(\d{1,4})\.(.*)$/s;

export async function fragmentOf(run: SharedRun): Promise<string> {
  return `#${RUN_VERSION}.${await packed(JSON.stringify(run))}`;
}

/** Whether a fragment holds a run rather than an anchor. */
export const isLink = (fragment: string): boolean => LINK.test(fragment);

export async function readLink(fragment: string): Promise<SharedRun | BadInput> {
  const holds = 'run, which begins with "#"';
  const json = await jsonIn(fragment, {
    link: LINK,
    version: RUN_VERSION,
    holds,
    maxBytes: RUN_LIMITS.bytes,
  });
  return typeof json === 'string' ? readSharedRun(json, 'link') : json;
}

// The HTML snippet that embeds a run in another page.

/** A small playground. A bare `?embed` has fewer panels, and must keep them for the pages that use it. */
const PANELS = 'stage,toolbar,sentence,transport';

/** Enough for five replicas with their logs, also on a phone. */
const HEIGHT = 620;

/** `page` is this page's URL, without query and fragment. */
export function snippetOf(page: string, fragment: string, title: string): string {
  return `<iframe src="${escaped(`${page}?embed=${PANELS}${fragment}`)}" title="${escaped(`Raft Playground: ${title}`)}" width="100%" height="${HEIGHT}" style="border: 1px solid #ccd" loading="lazy"></iframe>`;
}
