/** Common ways to place a cluster, for any number of replicas. All times are one way, in ms. */
import { clientNames, replicaNames } from '../../engine/protocol/packed';
import type { Layout } from '../../engine/protocol/protocol';
import { linkBetween, NO_LAYOUT, regionOf, type Link } from '../settings/layout-edits';

type Latency = [number, number];

const INSIDE_REGION: Latency = [0.2, 0.8];
const BETWEEN_ZONES: Latency = [0.5, 1.5];
const COAST_TO_COAST: Latency = [40, 41];

export interface Preset {
  title: string;
  layout: Layout;
}

const link = (one: string, other: string, latency_ms: Latency): Link => ({
  between: [one, other],
  latency_ms,
});

export function presetsFor(replicas: number, clients: number): Preset[] {
  /** The clients are in the first region. */
  const place = (names: string[], sizes: number[], links: Link[]): Layout => {
    const unplaced = replicaNames(replicas);
    const regions = names.map((name, nth) => ({
      name,
      members: unplaced.splice(0, sizes[nth]),
      isolated: false,
    }));
    regions[0]!.members.push(...clientNames(clients));

    const inside = names.map((name) => link(name, name, INSIDE_REGION));
    return { regions, links: [...links, ...inside], timeouts: [] };
  };

  const halves = [Math.ceil(replicas / 2), Math.floor(replicas / 2)];
  const thirds = [0, 1, 2].map((nth) => Math.floor((replicas + 2 - nth) / 3));

  return [
    { title: 'No regions', layout: NO_LAYOUT },
    { title: 'One data center', layout: place(['Data center'], [replicas], []) },
    {
      title: 'Three zones',
      layout: place(['Zone A', 'Zone B', 'Zone C'], thirds, [
        link('Zone A', 'Zone B', BETWEEN_ZONES),
        link('Zone A', 'Zone C', BETWEEN_ZONES),
        link('Zone B', 'Zone C', BETWEEN_ZONES),
      ]),
    },
    {
      title: `Two regions, ${halves.join('+')}`,
      layout: place(['West', 'East'], halves, [link('West', 'East', COAST_TO_COAST)]),
    },
    {
      title: `Three regions, ${thirds.join('+')}`,
      layout: place(['West', 'Central', 'East'], thirds, [
        link('West', 'Central', [15, 16]),
        link('Central', 'East', [30, 31]),
        link('West', 'East', COAST_TO_COAST),
      ]),
    },
  ];
}

/** Whether the layout is the preset, in whichever order it lists members and links. */
export function matches(layout: Layout, { layout: preset }: Preset): boolean {
  const parts = ['regions', 'links', 'timeouts'] as const;
  if (parts.some((part) => layout[part].length !== preset[part].length)) return false;

  const hasSameMembers = preset.regions.every(({ name, members }) =>
    members.every((member) => regionOf(layout, member)?.name === name),
  );
  const hasSameLinks = preset.links.every(({ between, latency_ms }) => {
    const own = linkBetween(layout, between);
    return own?.loss === undefined && own?.latency_ms?.join() === latency_ms?.join();
  });
  return hasSameMembers && hasSameLinks;
}

/** Adds an empty region, far from all others. */
export function withRegion(layout: Layout, name: string): Layout {
  const links = layout.regions.map((other) => link(other.name, name, COAST_TO_COAST));
  return {
    ...layout,
    regions: [...layout.regions, { name, members: [], isolated: false }],
    links: [...layout.links, ...links, link(name, name, INSIDE_REGION)],
  };
}
