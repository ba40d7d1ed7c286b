/** Shows shapes on a canvas, which is faster than SVG for drawings that change often. */

import { BASELINE, type Shape } from './shapes';
import type { Theme } from './theme';

/** A group's texts are painted last, font by font: cells have two fonts each, and changing the font is slow. */
const turnOf = (shape: Shape): number => (shape.kind === 'text' ? shape.size + (shape.bold ? 100 : 0) : 0);

/** A fainter shape changes no pixel. */
const MIN_VISIBLE = 1 / 512;

export function paint(
  context: CanvasRenderingContext2D | OffscreenCanvasRenderingContext2D,
  shapes: readonly Shape[],
  theme: Theme,
  opacity = 1,
): void {
  let font = '';
  context.textRendering = 'geometricPrecision';
  context.lineJoin = 'round';
  for (const shape of shapes.toSorted((a, b) => turnOf(a) - turnOf(b))) {
    const alpha = opacity * (shape.opacity ?? 1);
    if (alpha < MIN_VISIBLE) continue;

    if (shape.kind === 'group') {
      context.save();
      context.translate(shape.x, shape.y);
      if (shape.turn) context.rotate((shape.turn * Math.PI) / 180);
      if (shape.scale) context.scale(shape.scale, shape.scale);
      paint(context, shape.shapes, theme, alpha);
      context.restore();
      continue;
    }

    context.globalAlpha = alpha;
    if (shape.fill) context.fillStyle = theme.color(shape.fill);
    if (shape.kind === 'text') {
      // Setting a font is slow, even if it stays the same.
      const wanted = `${shape.bold ? 600 : 400} ${shape.size}px ${shape.mono ? theme.mono : theme.font}`;
      if (wanted !== font) context.font = font = wanted;
      context.textAlign = shape.anchor === 'middle' ? 'center' : (shape.anchor ?? 'start');
      context.fillText(shape.text, shape.x, shape.y + BASELINE * shape.size);
      continue;
    }
    if (shape.stroke) {
      context.strokeStyle = theme.color(shape.stroke);
      context.lineWidth = shape.line ?? 1;
      context.lineCap = shape.kind === 'path' ? 'round' : 'butt';
      context.setLineDash(shape.dash ?? []);
    }
    if (shape.kind === 'path') {
      const path = new Path2D(shape.d);
      if (shape.fill) context.fill(path);
      if (shape.stroke) context.stroke(path);
      continue;
    }
    context.beginPath();
    if (shape.kind === 'rect') context.roundRect(shape.x, shape.y, shape.width, shape.height, shape.radius);
    else context.arc(shape.x, shape.y, shape.radius, 0, 2 * Math.PI);
    if (shape.fill) context.fill();
    if (shape.stroke) context.stroke();
  }
  context.globalAlpha = 1;
}
