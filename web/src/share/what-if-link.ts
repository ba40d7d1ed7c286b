/**
 * The links of "What if?". Links must open forever: see `format.ts`.
 *
 * `#what-if.ID` is a question or a level, and `#what-if.rules` the unchanged rules. A change
 * is `#what-if.1.` plus compressed JSON. It is stored as text, which the core checks like any other.
 */
import type { BadInput } from '../engine/protocol/protocol';
import { jsonIn } from './fragment';
import { packed } from './packing';
import { objectAt, readJson, textAt } from './untrusted';

/** The version of the rules' names and expressions, as the core's card states it. */
export const WHAT_IF_VERSION = 1;

const FORMAT = {
  link: /^#what-if\.(\d{1,4})\.(.*)$/s,
  version: WHAT_IF_VERSION,
  holds: 'change of Raft, which begins with "#what-if."',
  maxBytes: 64_000,
};

export type WhatIfPlace = { view: 'entry'; id: string } | { view: 'rules' | 'answer'; change: string };

export async function whatIfFragment(place: WhatIfPlace): Promise<string> {
  if (place.view === 'entry') return `#what-if.${place.id}`;
  if (place.view === 'rules' && place.change === '') return '#what-if.rules';
  return `#what-if.${FORMAT.version}.${await packed(JSON.stringify(place))}`;
}

export async function readWhatIfLink(fragment: string): Promise<WhatIfPlace | BadInput> {
  if (fragment === '#what-if.rules') return { view: 'rules', change: '' };
  const id = /^#what-if\.([a-z][\w-]{0,80})$/.exec(fragment)?.[1];
  if (id !== undefined) return { view: 'entry', id };
  const json = await jsonIn(fragment, FORMAT);
  return typeof json === 'string' ? readJson(json, 'link', FORMAT.maxBytes, placeAt) : json;
}

function placeAt(value: unknown, place: string): WhatIfPlace {
  const { view, change } = objectAt(value, place);
  return {
    // A later version may have more views. The change still opens.
    view: view === 'rules' ? 'rules' : 'answer',
    change: textAt(change, `${place}.change`, FORMAT.maxBytes),
  };
}
