/**
 * A comparison as a link: `#compare.1.` plus compressed JSON. It holds no results. Links must open forever: see
 * `format.ts`.
 */
import type { CompareRequest } from '../engine/jobs/compare-calls';
import type { BadInput } from '../engine/protocol/protocol';
import { withStoredRevision } from '../engine/run/revision';
import { jsonIn } from './fragment';
import { packed } from './packing';
import { integerAt, objectAt, readJson, textAt } from './untrusted';

const FORMAT = {
  link: /^#compare\.(\d{1,4})\.(.*)$/s,
  version: 1,
  holds: 'comparison, which begins with "#compare."',
  maxBytes: 1_000_000,
};

export interface SharedComparison extends CompareRequest {
  /** The metric that the chart shows. */
  measure?: string | undefined;
}

export async function compareFragment(comparison: SharedComparison): Promise<string> {
  return `#compare.${FORMAT.version}.${await packed(JSON.stringify(comparison))}`;
}

export async function readCompareLink(fragment: string): Promise<SharedComparison | BadInput> {
  const json = await jsonIn(fragment, FORMAT);
  return typeof json === 'string' ? readJson(json, 'link', FORMAT.maxBytes, comparisonAt) : json;
}

/** Checks the types. The core checks the values. */
function comparisonAt(value: unknown, place: string): SharedComparison {
  const { scenario, options, measure } = objectAt(value, place);
  const given = objectAt(options, `${place}.options`);

  const option = <T>(key: string, read: (value: unknown, place: string, max: number) => T) =>
    given[key] === undefined ? undefined : read(given[key], `${place}.options.${key}`, 1e9);

  return {
    scenario: withStoredRevision(textAt(scenario, `${place}.scenario`, FORMAT.maxBytes)),
    options: {
      seeds: option('seeds', integerAt),
      vary: option('vary', textAt),
      until_ms: option('until_ms', integerAt),
      delay_ms: option('delay_ms', integerAt),
      setup_first: typeof given['setup_first'] === 'boolean' ? given['setup_first'] : undefined,
    },
    measure: typeof measure === 'string' ? measure : undefined,
  };
}
