/** Draws the network: regions and their links, a partition's walls, and cut or changed links. */

import { laneBetween, linkCurve, type Lane, type Layout } from '../layout/geometry';
import { alongLane } from '../layout/lane-position';
import { line, type NetworkMarks } from '../network/links';
import { networkOn, singleCuts, walledLinks, type Network } from '../network/network';
import { svg } from '../replicas/nodes';
import { sidesOf, sitTogether, visibleWalls } from '../layout/partition';
import { pathBetween, regionNamed } from '../layout/region-geometry';
import { wallShape } from '../scene/walls';

// The stage loads these together with the marks.
export { layOutFrame, layoutKey } from '../layout/frame-layout';
export { networkOf } from '../network/network';
export { markScene } from './scene-marks';

export function networkMarks(layout: Layout, whole: Network): NetworkMarks {
  const network = networkOn(layout, whole);
  const sides = sidesOf(network.cuts);
  const hasWalls = sides.length > 1 && layout.regions.length === 0;
  const marks = hasWalls ? partitionMarks(layout, sides) : [];

  for (const { from, to, isBothWays } of singleCuts(network)) {
    if (!isBothWays) marks.push(...oneWay(laneBetween(layout, from, to)));
  }
  return { background: regionMarks(layout, network), marks, isWalled: walledLinks(network) };
}

function regionMarks(layout: Layout, { regions, links }: Network): Node[] {
  const marks: Node[] = layout.regions.map(({ x, y, width, height }, nth) =>
    svg('rect', { class: regions[nth]!.isolated ? 'region cut' : 'region', x, y, width, height, rx: 14 }),
  );

  for (const { ends, isCut } of links) {
    const path = pathBetween(layout, ends);
    if (!path) continue;

    const joinsRegions = ends.every((name) => regionNamed(layout, name));
    if (joinsRegions) marks.unshift(line(path, { class: isCut ? 'region-link cut' : 'region-link' }));
    else marks.push(line(path, { class: 'changed-link' }));
  }
  return marks;
}

function partitionMarks(layout: Layout, sides: number[][]): Node[] {
  const { d, line: width, dash } = wallShape(visibleWalls(layout, sides), layout);
  const marks = [
    svg('path', { class: 'partition-wall', d, 'stroke-width': width, 'stroke-dasharray': dash.join() }),
  ];
  if (layout.trays?.view !== 'table' || sitTogether(sides)) return marks;

  // No wall can show these sides, so the links within each side do.
  const pairs = sides.flatMap((side) => side.slice(1).map((row, nth) => [side[nth]!, row] as const));
  return [...marks, ...pairs.map((pair) => line(linkCurve(layout, ...pair), { class: 'side-link' }))];
}

/** Marks a link that is cut in one direction: that lane is dashed, with an arrow that stops at a bar. */
function oneWay(lane: Lane): Node[] {
  const at = alongLane(lane, 0.6);
  const turn = (Math.atan2(lane.b.y - lane.a.y, lane.b.x - lane.a.x) * 180) / Math.PI;
  const sign = svg('path', {
    class: 'blocked',
    d: 'M-11 0 H-1 M-5 -4 L-1 0 L-5 4 M3 -6 V6',
    transform: `translate(${at.x} ${at.y}) rotate(${turn})`,
  });
  return [line(lane, { class: 'lane cut' }), sign];
}
