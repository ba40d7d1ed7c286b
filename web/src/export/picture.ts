/** Saves the stage as SVG, or as a PNG that the browser renders from it. */
import { base64Of } from '../files/base64';
import { palette, type Palette } from '../stage/draw/palette';
import { TYPEFACE } from '../stage/painter/add-typeface';
import { StageDrawing, type StageFile } from '../stage/export/stage-file';
import { typefaceFile } from '../stage/view/late-parts';
import type { Frame } from '../engine/protocol/protocol';
import { frame, settings } from '../state/run/run';
import { download, renderPng, fileName } from '../ui/download';
import { ms } from '../ui/format';
import { title } from '../state/run/open-text';

/** The size and colours of the stage on the page, which exports copy. */
export function stageOnPage(): { size: { width: number; height: number }; palette: Palette } | null {
  const field = document.querySelector('.scene-field');
  if (!field || !palette.peek()) return null;
  const { clientWidth: width, clientHeight: height } = field;
  return { size: { width, height }, palette: palette.peek()! };
}

/** The caption of an exported picture. */
export function nameOf({ now, hash }: Frame): string {
  return `${title.peek()}, seed ${settings.peek()?.seed ?? 0} · ${ms(now)} ms · run ${hash}`;
}

/** The sentence on the page, or else a tour's caption. So a picture reveals no more than the page. */
function sentenceOnPage(): string {
  const words = document.querySelector('.scene-words') ?? document.querySelector('.tour-text');
  return words?.textContent.replace(/\s+/g, ' ').trim() ?? '';
}

let fontFace: string | undefined;

/** An SVG image cannot use the page's fonts. A saved SVG file goes without, since many programs read no CSS. */
export function withTypeface(picture: StageFile): StageFile {
  const file = typefaceFile.peek();
  if (!file) return picture;

  if (fontFace === undefined) {
    const data = base64Of(new Uint8Array(file));
    const { family, weight, sizeAdjust } = TYPEFACE;
    const source = `url(data:font/woff2;base64,${data})`;
    fontFace = `@font-face{font-family:'${family}';font-weight:${weight};size-adjust:${sizeAdjust};src:${source}}`;
  }
  return { ...picture, text: picture.text.replace(/<\/svg>$/, `<style>${fontFace}</style></svg>`) };
}

/** A file name for the current run. */
export const fileOf = (what: string): string => `${fileName(title.peek(), 'run')}-${what}`;

/** Saves the current stage, and returns the file name. */
export async function saveStage(form: 'svg' | 'png'): Promise<string | null> {
  const [now, stage] = [frame.peek(), stageOnPage()];
  if (!now || !stage) return null;
  const scene = new StageDrawing(stage.size, stage.palette);
  const picture = scene.draw(now, nameOf(now), { sentence: sentenceOnPage() });
  scene.end();
  const name = fileOf(`stage.${form}`);
  if (form === 'svg') download(name, 'image/svg+xml', picture.text);
  else download(name, 'image/png', await renderPng(withTypeface(picture)));
  return name;
}
