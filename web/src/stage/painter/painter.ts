/**
 * Draws the canvas of the stage in a worker, if the browser can. Then drawing costs the page nothing, however many
 * messages are in flight. In other browsers the same code draws in the page.
 */

import type { StageCanvas } from './stage-canvas';
import type { PainterUpdate } from './picture';

export interface Painter {
  send(update: PainterUpdate): void;
  end(): void;
}

export function painterFor(canvas: HTMLCanvasElement): Painter {
  if (typeof Worker === 'undefined' || !('transferControlToOffscreen' in canvas)) return paintHere(canvas);
  const worker = new Worker(new URL('./painter-worker.ts', import.meta.url), { type: 'module' });
  const offscreen = canvas.transferControlToOffscreen();
  worker.postMessage(offscreen, [offscreen]);
  return { send: (update) => worker.postMessage(update), end: () => worker.terminate() };
}

/** Few browsers need this, so the code is loaded only for them. Updates queue until it has loaded. */
function paintHere(canvas: HTMLCanvasElement): Painter {
  const layer = import('./stage-canvas').then(({ StageCanvas: Layer }) => new Layer(canvas));
  const then = (use: (layer: StageCanvas) => void) => void layer.then(use);
  return {
    send: (update) => then((ready) => ready.take(update)),
    end: () => then((ready) => ready.end()),
  };
}
