/** The worker that draws the stage's canvas. It first receives the canvas, then updates. */

import { addTypeface } from './add-typeface';
import { StageCanvas } from './stage-canvas';
import type { PainterUpdate, Picture, PostedUpdate } from '../messages/picture';

declare const fonts: FontFaceSet;

let layer: StageCanvas | null = null;
let last: Picture | undefined;

function withWholePicture({ picture, ...others }: PostedUpdate): PainterUpdate {
  if (!picture) return others;

  last = { ...last, ...picture } as Picture;
  return { ...others, picture: last };
}

onmessage = ({ data }: MessageEvent<OffscreenCanvas | PostedUpdate>) => {
  if (data instanceof OffscreenCanvas) layer = new StageCanvas(data);
  else if (data.typeface)
    void addTypeface(fonts, data.typeface).then(() => layer?.take(withWholePicture(data)));
  else layer?.take(withWholePicture(data));
};
