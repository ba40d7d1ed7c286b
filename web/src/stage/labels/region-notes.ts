/** If all replicas share a region, no region has a box. These notes then say what the boxes and their links would. */

import { rowOf } from '../../engine/protocol/packed';
import type { Drawing } from '../draw/shapes';
import { shortened } from '../draw/text';
import { boxedRegions, hasReplicas } from '../layout/boxed-regions';
import type { Box, Layout, Point } from '../layout/geometry';
import { centerOf, touches } from '../layout/label-layout';
import { clientBoxes } from '../scene/free-places';
import { linkSentence, regionSentence, type Network, type Region, type ShownLink } from '../network/network';
import { drawNote, type Tone } from './cards';
import { IMPORTANCE, placesOf, type StageLabel } from './label';
import { cachedPlaces, centeredAt, isInsideRing, nearestFirst } from './label-places';
import { endsText, linkDrawings } from './network-labels';

const NAME_LETTERS = 16;

/** Places are tried on a grid with this step. */
const GRID = 12;

/** From a client's middle to that of the note below it. */
const BELOW_CLIENT = 56;

/** The room that a bubble takes at the right of its client. */
const BUBBLE_WIDTH = 150;

export function regionNotes(network: Network, layout: Layout): StageLabel[] {
  const { regions, links } = network;
  const home = regions.find(hasReplicas);
  if (!home || layout.regions.length > 0 || boxedRegions(network).length > 0) return [];

  const isRegion = (end: string) => regions.some(({ name }) => name === end);
  const corner = { x: layout.width, y: 0 };

  const ofRegions = regions.flatMap((region, nth): StageLabel[] => {
    if (region.members.length === 0) return [];

    // Clients talk only to replicas, so each region has one link that matters.
    const link = links.find(({ ends }) => ends.toSorted().join() === [home.name, region.name].sort().join());
    const client = region === home ? undefined : clientCenter(region, layout);
    const wanted = client ? { x: client.x, y: client.y + BELOW_CLIENT } : corner;

    const isCutOff = region.isolated || link?.isCut === true;
    const hasFault = isCutOff || link?.loss !== undefined;
    const isNotable = region !== home || hasFault;
    const usualImportance = isNotable ? IMPORTANCE.side : IMPORTANCE.detail;
    const drawings = regionDrawings(titleOf(region, regions.length), link, isCutOff);
    return [
      {
        id: `place-${nth}`,
        importance: hasFault ? IMPORTANCE.link : usualImportance,
        button: { name: regionSentence(region), edits: { region: region.name } },
        places: notePlaces(drawings, wanted, layout, isNotable),
      },
    ];
  });

  // A link between a region and a single replica or client has no line to lie on.
  const ofLinks = links
    .filter(({ ends }) => ends.filter(isRegion).length === 1)
    .map((link, nth): StageLabel => ({
      id: `place-link-${nth}`,
      importance: IMPORTANCE.side,
      button: { name: linkSentence(link), edits: { link: link.ends } },
      places: notePlaces(linkDrawings(link, [endsText(link)]), corner, layout, true),
    }));

  // Earlier labels choose first, and a client's note belongs beside that client.
  const isOfHome = ({ id }: StageLabel) => id === `place-${regions.indexOf(home)}`;
  return [...ofRegions.filter((note) => !isOfHome(note)), ...ofRegions.filter(isOfHome), ...ofLinks];
}

/** "Data center" if it is the only region. Otherwise "Replicas in Cloud", or "C1, C2 in Office". */
function titleOf(region: Region, regionCount: number): string {
  const name = shortened(region.name, NAME_LETTERS);
  if (regionCount === 1) return name;

  return `${hasReplicas(region) ? 'Replicas' : region.members.join(', ')} in ${name}`;
}

function clientCenter({ members }: Region, layout: Layout): Point | undefined {
  const outline = clientBoxes(layout)[rowOf(members.at(-1)!)];
  return outline && centerOf(outline);
}

/** From the largest to the smallest. */
function regionDrawings(title: string, link: ShownLink | undefined, isCutOff: boolean): Drawing[] {
  const lines = [title];
  let tone: Tone = 'plain';

  if (isCutOff) {
    lines.push('cut off');
    tone = 'bad';
  } else if (link?.roundTrip) {
    lines.push(`${link.roundTrip} round trip`);
  }

  if (link?.loss && !link.isCut) {
    lines.push(link.loss);
    if (!isCutOff) tone = 'warn';
  }
  const drawings = [170, 80].map((widest) => drawNote({ lines, tone, widest }));

  // A loss matters more than a time.
  if (tone === 'warn' && lines.length > 2)
    drawings.push(drawNote({ lines: [title, lines.at(-1)!], tone, widest: 80 }));
  return drawings;
}

/** A smaller note is better than one on the ring's links or in a bubble's room. Only a notable note may lie there. */
function notePlaces(
  drawings: Drawing[],
  wanted: Point,
  layout: Layout,
  isNotable: boolean,
): StageLabel['places'] {
  const aside = placesOf(drawings, (size) => placesNear(wanted, size, layout, false));
  const inTheWay = placesOf(drawings.toReversed(), (size) => placesNear(wanted, size, layout, true));

  return function* () {
    yield* aside();
    if (isNotable) yield* inTheWay();
  };
}

/** The places that are in the way, or else the others. The nearest first. */
function placesNear(wanted: Point, size: Drawing, layout: Layout, areInTheWay: boolean): Box[] {
  const { width, height } = size;

  return cachedPlaces(layout, ['region', wanted.x, wanted.y, width, height, areInTheWay].join(), () => {
    const grid: Box[] = [];
    for (let x = layout.width - width - 8; x >= 0; x -= GRID) {
      for (let y = 4; y + height <= layout.height; y += GRID) grid.push({ x, y, width, height });
    }

    const places = nearestFirst(grid, centeredAt(wanted, size, layout));
    const bubbles = clientBoxes(layout).map((box) => ({ ...box, width: box.width + BUBBLE_WIDTH }));
    const isInTheWay = (place: Box) =>
      isInsideRing(place, layout) || bubbles.some((box) => touches(place, box));
    return places.filter((place) => isInTheWay(place) === areInTheWay);
  });
}
