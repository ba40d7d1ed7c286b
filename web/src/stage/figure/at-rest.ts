/**
 * A figure that stands still hides no entry and no name. Its slider reaches every moment, so a message does not slide
 * along its link as on the stage. It only steps aside, and only if it covers something.
 */
import { grown, type Box, type Shape } from '../draw/shapes';
import type { Point } from '../layout/geometry';
import { pointBox, touches } from '../layout/label-layout';
import { formsOf, restingPose, roomOf, shifted, trailObstacles } from '../scene/at-rest';
import { placeFlight, shownShapes, type ShownFlight } from '../scene/flights';
import { fixedBoxes, stepToFree } from '../scene/free-places';
import type { Words } from '../scene/scene';
import { trayBox } from '../layout/trays';
import type { FigureLayout } from './layout';
import type { FigureScene } from './waiting';

/** How far a message usually steps aside at most, in px. */
const REACH = { x: 128, y: 64 };

/** A replica's name and term lie within this share of its radius. */
const NAME_SHARE = 0.75;

/** The messages, and the rejected or deleted entries beside their logs. `usual` are the messages as in motion. */
export function shapesAtRest(
  usual: ShownFlight[],
  scene: FigureScene,
  layout: FigureLayout,
  words: Words,
  notes: Box[],
): [Shape[], Shape[]] {
  const fixed = fixedBoxes(scene, layout);
  const bouncing = scene.flights.filter(({ bounce }) => bounce !== undefined);
  const travelling = usual.filter(({ flight }) => flight.bounce === undefined);

  const flights = travelling.map((shown) => {
    const room = roomOf(shown);
    if (!fixed.some((box) => touches(room, box))) return shown;

    const aside = (taken: Box[], reach: Point) => steppedAside(shown, taken, reach, scene, layout, words);
    const near =
      aside([...fixed, ...notes], REACH) ?? aside(fixed, REACH) ?? aside(namesAndLogs(layout), REACH);

    // Beside the rows of a narrow table, there is no room for a wide message.
    const anywhere = { x: layout.width, y: layout.height };
    return (
      near ?? aside([...fixed, ...notes], anywhere) ?? aside(fixed, anywhere) ?? { ...shown, opacity: 0 }
    );
  });

  const taken = [...notes, ...flights.map(roomOf)];
  const { discarded } = restingPose({ ...scene, flights: bouncing }, layout, taken, scene.removed, words);
  const obstacles = trailObstacles(layout, notes);
  return [
    shownShapes(
      flights.map((shown) => ({ ...shown, obstacles })),
      scene,
      layout,
    ),
    discarded,
  ];
}

/** Rather than leave its link, a message covers a crown, or the rim of a circle. */
function namesAndLogs({ replicas, radius, trays }: FigureLayout): Box[] {
  return replicas.flatMap((spot) => {
    const name = grown(pointBox(spot), NAME_SHARE * radius);
    return trays ? [name, trayBox(spot, trays)] : [name];
  });
}

function steppedAside(
  original: ShownFlight,
  taken: Box[],
  reach: Point,
  scene: FigureScene,
  layout: FigureLayout,
  words: Words,
): ShownFlight | undefined {
  for (const flight of formsOf({ ...original.flight, staysOnLink: true })) {
    const shown = { flight, placed: placeFlight(flight, scene, layout, words), opacity: 1 };
    const step = stepToFree(roomOf(shown), taken, layout, reach);
    if (step) return { ...shown, placed: shifted(shown.placed, step) };
  }
  return undefined;
}
