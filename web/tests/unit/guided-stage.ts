/** What the painter is given during a random visit at guided pace. */
import { replicaName } from '../../src/engine/protocol/packed';
import type { Frame } from '../../src/engine/protocol/protocol';
import { layOutFrame, layoutKey } from '../../src/stage/layout/frame-layout';
import { sceneOf } from '../../src/stage/replicas/frame-scene';
import type { Layout } from '../../src/stage/layout/geometry';
import { exportedMoment } from '../../src/stage/export/moving-shapes';
import { lastCutOf, type StageMoment } from '../../src/stage/messages/picture';
import { markScene } from '../../src/stage/labels/scene-marks';
import { guidedPage } from './guided-page';
import { labelsOf } from './labeled-stage';
import { randomBelow } from './random';
import { randomAction } from './random-action';

export const SCREENS = {
  ring: { width: 1350, height: 540, view: 'ring' },
  table: { width: 1350, height: 540, view: 'table' },
  phone: { width: 390, height: 480, view: 'ring' },
} as const;

export type Screen = keyof typeof SCREENS;
export type SeenMoment = StageMoment & { labels: ReturnType<typeof labelsOf> };

/** In ms of real time. */
const LONGEST_PAUSE = 6000;

export async function randomVisit(screen: Screen, seed: number, replicas: number): Promise<SeenMoment[]> {
  const { view, ...size } = SCREENS[screen];
  const page = await guidedPage({ seed, replicas, clients: 1, network: { latency_ms: [12, 22] } });
  const { told } = await import('../../src/stage/view/shown-facts');
  const { watchEntries } = await import('../../src/state/run/selection');
  const count = layOutFrame(size, page.look().frame, { view }).trays?.columns ?? 1;
  watchEntries(undefined, count);

  const moments: SeenMoment[] = [];
  const layouts = new Map<string, Layout>();
  function note({ frame }: { frame: Frame }): void {
    const last = moments.at(-1);
    const isQuiet = last?.picture.replicas === frame.replicas;
    if (isQuiet && last.picture.now === frame.now && last.picture.told === told.value) return;

    const key = layoutKey(frame);
    const layout = layouts.get(key) ?? layOutFrame(size, frame, { view });
    layouts.set(key, layout);

    const labels = isQuiet ? last.labels : labelsOf(frame, size, { view }, undefined, {}, layout);
    const scene = sceneOf(frame, replicaName);
    markScene(scene, frame, {}, null, null, told.value);

    const { picture } = exportedMoment(frame, scene, layout);
    picture.told = told.value;
    picture.lastCut = lastCutOf(frame, last?.picture);
    moments.push({ picture, layout, scene, labels });
  }

  const below = randomBelow(seed);
  await page.watch(LONGEST_PAUSE, note);
  for (let left = 10; left > 0; left--) {
    await page.run.act(randomAction(page.look().frame, below));
    note(page.look());
    await page.watch(below(LONGEST_PAUSE), note);
  }
  return moments;
}
