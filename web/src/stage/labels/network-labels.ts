/** The labels of regions, of links with a time or a loss, and of cut links. */

import { laneBetween, linkCurve, type Box, type Lane, type Layout } from '../layout/geometry';
import { centerOf, touches } from '../layout/label-layout';
import { distanceToLane } from '../layout/lane-position';
import {
  linkSentence,
  regionSentence,
  singleCuts,
  type Cut,
  type Network,
  type ShownLink,
} from '../network/network';
import { isBlocked, sidesOf } from '../layout/partition';
import { HEADING, pathBetween, regionNamed } from '../layout/region-geometry';
import { drawNote } from './cards';
import { IMPORTANCE, placedAt, placesOf, type StageLabel } from './label';
import { cheapestFirst, placesAlong, placesAround, placesBeside } from './label-places';
import type { Drawing, Ink, Placed, Type } from '../draw/shapes';
import { fitted, shortened, textWidth } from '../draw/text';

const NAME = { size: 12.5, bold: true };
const SMALL = { size: 11 };
const INSET = 9;

/** With more cut directions than this there are no labels: the dashes are enough, and text would cover the stage. */
const MAX_CUT_LABELS = 16;

/** Among more links, a label beside its line would be on another. */
const FEW_LINKS = 10;

/** Among more replicas, every place is on a lane. */
const FEW_REPLICAS = 9;
const REPLY = { width: 28, height: 20 };

/** Where along a link its label may be, best first. Lost messages end in a cross in the middle. */
const CUT_SHARES = [0.3, 0.7, 0.2, 0.8, 0.38, 0.62];
const LINK_SHARES = [0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74, 0.18, 0.82];

function drawText(text: string, type: Type, fill: Ink, background?: Ink): Drawing {
  const size = { width: Math.ceil(textWidth(text, type)) + 4, height: 16 };
  return {
    ...size,
    shapes: [
      { kind: 'rect', x: 0, y: 0, ...size, radius: 4, fill: background },
      { kind: 'text', x: 2, y: 8, text, ...type, fill },
    ],
  };
}

export function regionLabels({ regions }: Network, layout: Layout): StageLabel[] {
  return regions.map((region, nth) => {
    const box = layout.regions[nth]!;
    const room = box.width - INSET - 6;
    const withState = `${region.name}, cut off`;
    const text = region.isolated && textWidth(withState, NAME) <= room ? withState : region.name;
    const drawing = drawText(fitted(text, NAME, room), NAME, region.isolated ? 'bad' : 'ink-2');

    return {
      id: `region-${nth}`,
      importance: IMPORTANCE.region,
      button: { name: regionSentence(region), edits: { region: region.name } },
      places: () => [placedAt({ x: box.x + INSET, y: box.y + HEADING - 19 }, drawing)],
    };
  });
}

export function linkLabels({ links }: Network, layout: Layout): StageLabel[] {
  const paths = links.map(({ ends }) => pathBetween(layout, ends));

  const lanePoints = links.length > 0 && links.length <= FEW_LINKS ? pointsOnLanes(layout) : [];

  return links.map((link, nth): StageLabel => {
    const { ends } = link;
    const path = paths[nth];
    const label = { id: `link-${nth}`, button: { name: linkSentence(link), edits: { link: ends } } };
    if (!path) return { ...label, ...insideLabel(link, layout) };

    const joinsRegions = ends.every((name) => regionNamed(layout, name));
    const others = paths.filter((other): other is Lane => other !== undefined && other !== path);
    // A label names its ends wherever the line alone could be mistaken for another.
    const isPlain = joinsRegions && layout.regions.length <= 4 && !passesRegion(path, layout);
    const drawings = linkDrawings(link, isPlain ? [] : [endsText(link)]);
    const along = placesOf(drawings, (size) => placesAlong(path, LINK_SHARES, size, layout));
    const beside = placesOf(drawings, (size) => placesBeside(path, [0.5, 0.25, 0.75], size, layout));

    // On a small stage, a label may have to lie on the edge of its regions.
    function* places(): Generator<Placed> {
      const onLanes: Placed[] = [];
      const onRegions: Placed[] = [];
      for (const more of links.length <= FEW_LINKS ? [along, beside] : [along]) {
        for (const place of more()) {
          if (joinsRegions && layout.regions.some((region) => touches(place, region))) onRegions.push(place);
          else if (joinsRegions && lanePoints.some((point) => touches(place, point))) onLanes.push(place);
          else yield place;
        }
      }
      yield* onLanes;
      yield* onRegions;
    }

    const accepts = (place: Box): boolean => {
      const own = distanceToLane(path, centerOf(place));
      const isOnThird = layout.regions.some(
        (region) => !ends.includes(region.name) && touches(place, region),
      );
      return (
        !(joinsRegions && isOnThird) &&
        others.every((other) => distanceToLane(other, centerOf(place)) > own + 3)
      );
    };
    return { ...label, importance: IMPORTANCE.link, places, accepts };
  });
}

/** Where messages pass between the replicas, with room for half of a reply. */
function pointsOnLanes(layout: Layout): Box[] {
  if (layout.replicas.length > FEW_REPLICAS) return [];

  const { order } = layout;
  const lanes = order.flatMap((a) => order.slice(0, a).map((b) => linkCurve(layout, a, b)));
  return lanes.flatMap((lane) => placesAlong(lane, LINK_SHARES, REPLY, layout));
}

const passesRegion = (path: Lane, layout: Layout): boolean =>
  placesAlong(path, LINK_SHARES, { width: 0, height: 0 }, layout).some((point) =>
    layout.regions.some((region) => touches(point, region)),
  );

export const endsText = ({ ends }: ShownLink): string => ends.map((name) => shortened(name, 10)).join(' – ');

/** From wide to narrow. */
export function linkDrawings({ roundTrip, loss, isCut }: ShownLink, heading: string[]): Drawing[] {
  if (isCut) return [drawNote({ lines: [...heading, 'cut'], tone: 'bad' })];

  const times = roundTrip ? [[`${roundTrip} round trip`], [roundTrip, 'round trip']] : [[]];
  if (heading.length === 0) times.reverse();
  return times.map((time) =>
    drawNote({ lines: [...heading, ...time, ...(loss ? [loss] : [])], tone: loss ? 'warn' : 'plain' }),
  );
}

/** The time inside a region is in its heading. A link between a region and one of its members is at its edge. */
function insideLabel(link: ShownLink, layout: Layout): Pick<StageLabel, 'importance' | 'places'> {
  const { ends, roundTrip, loss } = link;
  const box = regionNamed(layout, ends[0]) ?? regionNamed(layout, ends[1])!;

  if (ends[0] !== ends[1]) {
    const around = (size: Drawing) => placesAround({ ...box, radius: 0 }, size, [3], layout);
    return { importance: IMPORTANCE.link, places: placesOf(linkDrawings(link, [endsText(link)]), around) };
  }

  const text = [roundTrip && `${roundTrip} round trip`, loss].filter(Boolean).join(', ');
  const drawing = drawText(text, SMALL, loss ? 'warn' : 'ink-2');
  const x = box.x + box.width - INSET - drawing.width;
  return {
    importance: IMPORTANCE.detail,
    places: () => (x > box.x ? [placedAt({ x, y: box.y + HEADING - 19 }, drawing)] : []),
  };
}

const isOnAny = (place: Box, lanes: Lane[]): boolean =>
  lanes.some((lane) => distanceToLane(lane, centerOf(place)) < place.height / 2);

export function cutLabels(
  network: Network,
  layout: Layout,
  names: string[],
  isCramped: boolean,
): StageLabel[] {
  // On a cramped stage, a word on each link between two sides would make a tangle. Each side has its own label.
  const sides = sidesOf(network.cuts);
  const isWithinSide = ({ from, to }: Cut) => sides.some((side) => side.includes(from) && side.includes(to));
  const cuts = singleCuts(network).filter((cut) => !isCramped || isWithinSide(cut));

  const directions = cuts.length + cuts.filter(({ isBothWays }) => isBothWays).length;
  if (directions === 0 || directions > MAX_CUT_LABELS) return [];

  // A label on a link that works would seem to refer to it.
  const working: Lane[] = [];
  for (const a of network.cuts.keys()) {
    for (let b = 0; b < a; b++) {
      if (!isBlocked(network.cuts, a, b) && !isBlocked(network.cuts, b, a))
        working.push(linkCurve(layout, a, b));
    }
  }

  return cuts.map(({ from, to, isBothWays }) => {
    const lane = isBothWays ? linkCurve(layout, from, to) : laneBetween(layout, from, to);
    const text = isBothWays ? 'cut' : `cut ${names[from]}→${names[to]}`;
    const along = (size: Drawing) =>
      cheapestFirst(placesAlong(lane, CUT_SHARES, size, layout), (place) => Number(isOnAny(place, working)));

    return {
      id: `cut-${from}-${to}`,
      importance: isBothWays ? IMPORTANCE.detail : IMPORTANCE.link,
      places: placesOf([drawText(text, { ...SMALL, bold: true }, 'bad', 'bg')], along),
    };
  });
}
