import type { LayoutKeys, LayoutView, SettingsView } from '../pkg/raft_playground';

/** The highest one-way latency of any link, in ms. */
export function highestLatency({ network, layout }: SettingsView): number {
  const ofLinks = layout?.links.map(({ latency_ms }) => latency_ms?.[1] ?? 0) ?? [];
  return Math.max(network.latency_ms[1], ...ofLinks);
}

/** A layout as the keys of a scenario file, or of the action `layout`. No region is isolated in either. */
export function layoutKeys({ regions, links, timeouts }: LayoutView): Required<LayoutKeys> {
  return {
    regions: Object.fromEntries(regions.map(({ name, members }) => [name, members])),
    links,
    election_timeout_ms_of: Object.fromEntries(timeouts.map(({ of, range_ms }) => [of, range_ms])),
  };
}
