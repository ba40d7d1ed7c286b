/** A frame's timers and messages as shapes, for exported pictures. */

import type { Frame } from '../../engine/protocol/protocol';
import { arrange } from '../messages/arrangement';
import { signFor } from '../painter/crowd';
import { grouped, type Box, type Shape } from '../draw/shapes';
import type { Layout } from '../layout/geometry';
import { trafficOf, type Picture, type StageMoment } from '../messages/picture';
import { shownShapes } from '../scene/flights';
import type { Scene } from '../scene/scene';
import { ANGLES, layerShapes, shapeOf, signScale } from '../messages/signs';
import { timersOf } from '../painter/timers';

/** With the boxes of the stage's `labels`, messages are in their resting pose. A film has none. */
export function exportedMoment(frame: Frame, scene: Scene, layout: Layout, labels?: Box[]): StageMoment {
  const picture: Picture = {
    ...trafficOf(frame),
    dropped: frame.dropped,
    marked: [],
    focus: undefined,
    held: null,
    told: undefined,
    lastCut: undefined,
    pose: labels ? 'resting' : 'moving',
    reducedMotion: false,
  };
  return { picture, scene, layout, labels: { taken: labels ?? [], inFront: labels ?? [] } };
}

export function movingShapes(moment: StageMoment): Shape[] {
  const { picture, scene, layout } = moment;
  const { messages, discarded } = arrange(moment);
  const others = messages.filter(({ whole }) => !whole);

  const signs = others.map((message): Shape => {
    const { layers, turn } = shapeOf(signFor(message, picture, layout));
    return {
      ...grouped(layerShapes(layers), message.point),
      turn: (360 * turn) / ANGLES,
      scale: signScale(layout.radius, others.length),
    };
  });

  const wholes = messages.flatMap(({ whole }) => whole ?? []);
  return [...timersOf(picture, scene, layout), ...signs, ...shownShapes(wholes, scene, layout), ...discarded];
}
