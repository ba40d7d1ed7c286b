import { signal } from '@preact/signals';
import { readOnly } from '../state/read-only';

const state = {
  /** An embed offers it in another way too, because its frame may block downloads without telling us. */
  lastDownload: signal<{ name: string; file: Blob } | null>(null),
};

export const { lastDownload } = readOnly(state);

export function download(name: string, type: string, content: string | Blob): void {
  const file = new Blob([content], { type });
  state.lastDownload.value = { name, file };

  const url = URL.createObjectURL(file);
  const link = document.createElement('a');
  link.href = url;
  link.download = name;
  link.click();
  // Some browsers fail the download if the URL is revoked at once.
  setTimeout(() => URL.revokeObjectURL(url), 10_000);
}

/** Turns a title in any script into a file name. */
export function fileName(title: string, otherwise: string): string {
  const words = title
    .normalize('NFC')
    .toLowerCase()
    .match(/[\p{L}\p{M}\p{N}]+/gu);
  return words?.join('-') ?? otherwise;
}

// An SVG document and its size.

export interface Document {
  width: number;
  height: number;
  text: string;
}

/** Image pixels per CSS pixel. */
const SCALE = 2;

/** Renders a PNG, by default at twice the size so that it is sharp in print and on dense screens. */
export async function renderPng(document: Document, scale = SCALE): Promise<Blob> {
  const canvas = new OffscreenCanvas(document.width * scale, document.height * scale);
  const image = await imageOf(document);
  canvas.getContext('2d')!.drawImage(image, 0, 0, canvas.width, canvas.height);
  return canvas.convertToBlob({ type: 'image/png' });
}

/** Uses a data URL, so that drawing the image does not taint the canvas. */
export async function imageOf({ text }: Document): Promise<HTMLImageElement> {
  const image = new Image();
  image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(text)}`;
  await image.decode();
  return image;
}
