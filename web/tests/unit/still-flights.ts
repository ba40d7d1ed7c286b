/** The messages that a still picture with this layout draws whole. */
import { wholeIn } from '../../src/stage/arrangement';
import { flightsOf, isCrowded, type FrameFlight } from '../../src/stage/frame-flights';
import type { Layout } from '../../src/stage/geometry';
import type { Traffic } from '../../src/stage/picture';

export function flightsOn(layout: Layout, traffic: Traffic): FrameFlight[] {
  const still = { ...traffic, focus: undefined, told: undefined, pose: 'resting' } as const;
  return flightsOf(traffic, [], wholeIn(still, isCrowded(traffic, layout)));
}
