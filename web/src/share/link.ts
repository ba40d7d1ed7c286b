/**
 * A run in the fragment of an address, which no browser sends to a server: `#1.`, the version of what follows, and the
 * run as JSON, compressed.
 *
 * A link that was made once opens for good. Another form of `SharedRun` is another version, beside which the reading of
 * those before stays; `tests/unit/links.txt` has links of every version, with the hashes to which they lead.
 */
import type { BadInput } from '../engine/protocol';
import { jsonIn } from './fragment';
import { packed } from './packing';
import { MOST, readSharedRun, type SharedRun } from './shared-run';

/**
 * The most characters of a link. Browsers take more, but what a link is sent through does not: behind a log-in or in a
 * learning platform it becomes part of a request, whose first line many servers hold to 8 kB.
 */
export const LONGEST_LINK = 8000;

const VERSION = 1;
const LINK = /^#(\d{1,4})\.(.*)$/s;

export async function fragmentOf(run: SharedRun): Promise<string> {
  return `#${VERSION}.${await packed(JSON.stringify(run))}`;
}

/** Whether a fragment means a run, and not a part of the page. */
export const isLink = (fragment: string): boolean => LINK.test(fragment);

export async function readLink(fragment: string): Promise<SharedRun | BadInput> {
  const holds = 'run: it begins with "#"';
  const json = await jsonIn(fragment, { link: LINK, version: VERSION, holds, most: MOST.bytes });
  return typeof json === 'string' ? readSharedRun(json, 'link') : json;
}

// What a person puts into a page of her own to have the run there.

/** Lower, and the logs would leave no room for the stage. */
const HEIGHT = 440;

/** `page` is the address of this page, without search and fragment. */
export function snippetOf(page: string, fragment: string, title: string): string {
  return `<iframe src="${attribute(`${page}?embed${fragment}`)}" title="${attribute(`Raft Playground: ${title}`)}" width="100%" height="${HEIGHT}" style="border: 1px solid #ccd" loading="lazy"></iframe>`;
}

const attribute = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('"', '&quot;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
