/** The layout that the page gives a stage of this size. */
import type { Layout } from '../../src/stage/layout/geometry';
import { layOutStage } from '../../src/stage/layout/stage-layout';

export function stageOf(
  width: number,
  height: number,
  replicas: number,
  clients: number,
  order?: number[],
): Layout {
  return layOutStage({ width, height }, { replicas, clients, order }, {});
}
