/**
 * Draws the stage's canvas. Trays and circles change only with an event, so they are kept as an image. Timers and
 * messages are drawn anew in each frame.
 */

import { paint } from '../draw/canvas';
import { forgetWidths } from '../draw/text';
import { FONT, type Theme } from '../draw/theme';
import type { Context } from './drop-marks';
import { MessageLayer } from './messages';
import { NO_LABELS, type PainterState, type PainterUpdate } from '../messages/picture';
import { restingShapes } from '../scene/resting';
import { timersOf } from './timers';

export class StageCanvas {
  readonly #canvas: HTMLCanvasElement | OffscreenCanvas;
  readonly #context: Context;
  readonly #state: Partial<PainterState> = {};
  #resting: OffscreenCanvas | null = null;
  #isRestingStale = true;
  readonly #messages: MessageLayer;
  #font = FONT;
  #waiting = 0;

  constructor(canvas: HTMLCanvasElement | OffscreenCanvas) {
    this.#canvas = canvas;
    this.#context = canvas.getContext('2d') as Context;
    this.#messages = new MessageLayer(this.#context);
  }

  /** Remembers what to draw, and draws the newest state once per refresh of the screen. */
  take(update: PainterUpdate): void {
    Object.assign(this.#state, update);
    if (update.picture) this.#messages.take(update.picture);
    if (update.scene || !(update.picture || update.labels)) this.#isRestingStale = true;
    if (update.size) this.#resting = null;

    if (update.typeface) {
      // A worker's canvas can keep the fallback for a font that it has used before, so this names another.
      this.#font = `${FONT}, serif`;
      forgetWidths(this.#font);
    }
    this.#ask();
  }

  end(): void {
    cancelAnimationFrame(this.#waiting);
  }

  #ask(): void {
    if (this.#waiting !== 0) return;
    this.#waiting = requestAnimationFrame(() => {
      this.#waiting = 0;
      const { size, layout, palette, scene, picture, labels = NO_LABELS } = this.#state;
      if (!size || !layout || !palette || !picture || scene?.replicas.length !== layout.replicas.length)
        return;

      this.#draw({ size, layout, palette, scene, picture, labels });
    });
  }

  #draw(state: PainterState): void {
    const { size, layout, palette, scene, picture } = state;
    const theme: Theme = { color: (ink) => palette.inks[ink]!, font: this.#font, mono: palette.mono };
    const context = this.#context;
    const resting = this.#restingImage(state, theme);

    context.resetTransform();
    context.clearRect(0, 0, resting.width, resting.height);
    context.scale(size.ratio, size.ratio);

    const isFading = this.#messages.draw(state, theme, () => {
      context.resetTransform();
      context.drawImage(resting, 0, 0);
      context.scale(size.ratio, size.ratio);
      paint(context, timersOf(picture, scene, layout), theme);
    });

    // Virtual time may stand still, but crosses fade in real time.
    if (isFading) this.#ask();
  }

  #restingImage({ size, scene, layout }: PainterState, theme: Theme): OffscreenCanvas {
    // Resizing clears a canvas, so this is done only right before drawing.
    if (!this.#resting) {
      this.#canvas.width = Math.round(size.width * size.ratio);
      this.#canvas.height = Math.round(size.height * size.ratio);
      this.#resting = new OffscreenCanvas(this.#canvas.width, this.#canvas.height);
    }

    if (this.#isRestingStale) {
      const context = this.#resting.getContext('2d')!;
      context.setTransform(size.ratio, 0, 0, size.ratio, 0, 0);
      context.clearRect(0, 0, size.width + 1, size.height + 1);
      paint(context, restingShapes(scene, layout), theme);
      this.#isRestingStale = false;
    }
    return this.#resting;
  }
}
