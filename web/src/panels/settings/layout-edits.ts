/** Derives one layout of regions and links from another. */
import type { Layout } from '../../engine/protocol/protocol';

export type Region = Layout['regions'][number];
export type Link = Layout['links'][number];
export type Ends = readonly [string, string];

export const NO_LAYOUT: Layout = { regions: [], links: [], timeouts: [] };

/** A link holds in both directions. */
export const isSameLink = ([a, b]: Ends, [c, d]: Ends): boolean =>
  (a === c && b === d) || (a === d && b === c);

export const linkBetween = (layout: Layout, ends: Ends): Link | undefined =>
  layout.links.find(({ between }) => isSameLink(between, ends));

export const regionOf = (layout: Layout, member: string): Region | undefined =>
  layout.regions.find(({ members }) => members.includes(member));

const isReplica = (member: string): boolean => member.startsWith('S');

export const replicasOf = ({ members }: Region): string[] => members.filter(isReplica);

/**
 * The layout for exactly these replicas and clients. As in a scenario file, a new replica joins the region with the
 * fewest replicas, and a new client the first region.
 */
export function withMembers(layout: Layout, members: string[]): Layout {
  const regions = layout.regions.map((region) => ({
    ...region,
    members: region.members.filter((member) => members.includes(member)),
  }));

  for (const member of members) {
    if (regionOf(layout, member)) continue;

    const [smallest] = regions.toSorted((one, other) => replicasOf(one).length - replicasOf(other).length);
    const home = isReplica(member) ? smallest : regions[0];
    home?.members.push(member);
  }

  const exists = (end: string) => members.includes(end) || regions.some(({ name }) => name === end);
  return {
    regions,
    links: layout.links.filter(({ between }) => between.every(exists)),
    timeouts: layout.timeouts.filter(({ of }) => exists(of)),
  };
}

/** The region's members move to the other regions. */
export function withoutRegion(layout: Layout, removed: string): Layout {
  const everyone = layout.regions.flatMap(({ members }) => members);
  const regions = layout.regions.filter(({ name }) => name !== removed);
  return withMembers({ ...layout, regions }, everyone);
}
