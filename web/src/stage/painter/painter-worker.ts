/** The worker that draws the stage's canvas. It first receives the canvas, then updates. */

import { addTypeface } from './add-typeface';
import { StageCanvas } from './stage-canvas';
import type { PainterUpdate } from './picture';

declare const fonts: FontFaceSet;

let layer: StageCanvas | null = null;

onmessage = ({ data }: MessageEvent<OffscreenCanvas | PainterUpdate>) => {
  if (data instanceof OffscreenCanvas) layer = new StageCanvas(data);
  else if (data.typeface) void addTypeface(fonts, data.typeface).then(() => layer?.take(data));
  else layer?.take(data);
};
