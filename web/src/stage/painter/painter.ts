/**
 * Draws the canvas of the stage in a worker, if the browser can. Then drawing costs the page nothing, however many
 * messages are in flight. In other browsers the same code draws in the page.
 */

import type { StageCanvas } from './stage-canvas';
import type { PainterUpdate, Picture, PostedUpdate } from '../messages/picture';

export interface Painter {
  send(update: PainterUpdate): void;
  end(): void;
}

export function painterFor(canvas: HTMLCanvasElement): Painter {
  if (typeof Worker === 'undefined' || !('transferControlToOffscreen' in canvas)) return paintHere(canvas);
  const worker = new Worker(new URL('./painter-worker.ts', import.meta.url), { type: 'module' });
  const offscreen = canvas.transferControlToOffscreen();
  worker.postMessage(offscreen, [offscreen]);

  let last: Picture | undefined;
  const send = (update: PainterUpdate): void => {
    const { picture } = update;
    const posted: PostedUpdate = picture ? { ...update, picture: changedParts(picture, last) } : update;
    worker.postMessage(posted);
    last = picture ?? last;
  };
  return { send, end: () => worker.terminate() };
}

/** Between two events, pictures share their records. Posting would copy those again and again. */
function changedParts(picture: Picture, last: Picture | undefined): Partial<Picture> {
  const parts = Object.keys({ ...last, ...picture }) as (keyof Picture)[];
  const changed = parts.filter((part) => picture[part] !== last?.[part]);
  return Object.fromEntries(changed.map((part) => [part, picture[part]]));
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
