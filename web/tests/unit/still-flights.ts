/** The messages that a still picture with this layout draws whole. */
import { wholeIn } from '../../src/stage/messages/arrangement';
import { flightsOf, isCrowded, type FrameFlight } from '../../src/stage/messages/frame-flights';
import type { Layout } from '../../src/stage/layout/geometry';
import type { Traffic } from '../../src/stage/messages/picture';

export function flightsOn(layout: Layout, traffic: Traffic): FrameFlight[] {
  const still = { ...traffic, focus: undefined, told: undefined, pose: 'resting' } as const;
  return flightsOf(traffic, [], wholeIn(still, isCrowded(traffic, layout)));
}
