/** The cluster uses its stage, in every layout that the page offers. */
import { expect, test } from 'vitest';
import { presetsFor } from '../../../src/panels/regions/presets';
import { layOutFrame } from '../../../src/stage/layout/frame-layout';
import { laneBetween, type Layout, type StageSize } from '../../../src/stage/layout/geometry';
import { pointBox } from '../../../src/stage/layout/label-layout';
import { alongLane } from '../../../src/stage/layout/lane-position';
import { trayBox } from '../../../src/stage/layout/trays';
import { clientBoxes } from '../../../src/stage/scene/free-places';
import { distance } from '../labeled-stage';

const LOWEST = { width: 1350, height: 210 };

/** A laptop with each of its panels, beside a card, beside Compare, a larger screen, and a phone. */
const STAGES: StageSize[] = [
  { width: 1350, height: 540 },
  { width: 1350, height: 416 },
  { width: 1350, height: 335 },
  LOWEST,
  { width: 1006, height: 508 },
  { width: 714, height: 384 },
  { width: 1465, height: 638 },
  { width: 390, height: 495 },
].map((stage) => Object.assign(stage, { hasToolbar: false }));

/** The page gives regions at least this height. */
const LOWEST_WITH_REGIONS = 250;

/** The share of the stage's width from the leftmost circle or log to the rightmost. */
function spanOf({ replicas, timerRadius, trays, width }: Layout): number {
  const edges = replicas.flatMap((spot) => {
    const tray = trays && trayBox(spot, trays);
    return [spot.x - timerRadius, spot.x + timerRadius, ...(tray ? [tray.x, tray.x + tray.width] : [])];
  });
  return (Math.max(...edges) - Math.min(...edges)) / width;
}

test.each([false, true])(
  'the circles and logs of three or more replicas span at least half of the stage (below a toolbar: %s)',
  (hasToolbar) => {
    const spans = new Map<string, number>();

    for (const replicas of [3, 4, 5, 6, 7, 8, 9]) {
      // Three zones are placed like three regions.
      const presets = presetsFor(replicas, 1).filter(({ title }) => title !== 'Three zones');

      for (const { title, layout } of presets) {
        for (const stage of STAGES) {
          const height =
            layout.regions.length > 1 ? Math.max(stage.height, LOWEST_WITH_REGIONS) : stage.height;
          const size = { ...stage, height, hasToolbar: hasToolbar && stage.width > 560 };
          const placed = layOutFrame(size, { cuts: new Uint32Array(replicas), clients: 1, layout });
          spans.set(`${replicas} replicas, ${title}, ${stage.width}×${height}`, spanOf(placed));
        }
      }
    }

    expect(spans.size).toBe(224);
    expect([...spans].filter(([, span]) => span < 0.5)).toEqual([]);
  },
);

test.each(STAGES)(
  'replicas in one region form the usual ring at $width×$height, wherever their client is',
  (stage) => {
    const input = { cuts: new Uint32Array(5), clients: 1 };
    const regions = [
      { name: 'Cloud', members: ['S1', 'S2', 'S3', 'S4', 'S5'], isolated: false },
      { name: 'Office', members: ['C1'], isolated: false },
    ];
    expect(layOutFrame(stage, { ...input, layout: { regions, links: [], timeouts: [] } })).toEqual(
      layOutFrame(stage, input),
    );
  },
);

test.each([6, 7, 8, 9])('above a tall panel, a message fits between any two of %i replicas', (count) => {
  const { replicas, timerRadius } = layOutFrame(LOWEST, { cuts: new Uint32Array(count), clients: 1 });

  const gaps = replicas.flatMap((one, nth) =>
    replicas.slice(0, nth).map((other) => distance(pointBox(one), pointBox(other)) - 2 * timerRadius),
  );
  expect(Math.min(...gaps)).toBeGreaterThan(30);
});

test.each(STAGES)('with one replica, no client stands in the way of another at $width×$height', (stage) => {
  for (const clients of [2, 3, 4]) {
    const layout = layOutFrame(stage, { cuts: new Uint32Array(1), clients });
    const boxes = clientBoxes(layout);

    for (const own of boxes.keys()) {
      const lane = laneBetween(layout, 0, 1 + own);
      const points = Array.from({ length: 51 }, (_, step) => pointBox(alongLane(lane, step / 50)));
      const crossed = boxes.filter(
        (box, nth) => nth !== own && points.some((point) => distance(point, box) === 0),
      );
      expect(crossed, `C${own + 1} of ${clients}`).toEqual([]);
    }
  }
});
