/** Writes a picture to `docs`. */
import { writeFileSync } from 'node:fs';
import type { Page } from 'playwright-core';

type Clip = Record<'x' | 'y' | 'width' | 'height', number>;

/** Chromium encodes the WebP. At twice the screen's resolution, its loss does not show. */
export async function save(page: Page, name: string, clip: Clip): Promise<void> {
  await page.mouse.move(0, 0);
  const png = await page.screenshot({ clip, animations: 'disabled' });
  const address = await page.evaluate(async (base64) => {
    const picture = new Image();
    picture.src = `data:image/png;base64,${base64}`;
    await picture.decode();
    const canvas = Object.assign(document.createElement('canvas'), {
      width: picture.width,
      height: picture.height,
    });
    canvas.getContext('2d')!.drawImage(picture, 0, 0);
    return canvas.toDataURL('image/webp', 0.75);
  }, png.toString('base64'));
  writeFileSync(
    new URL(`../../docs/${name}.webp`, import.meta.url),
    Buffer.from(address.split(',')[1]!, 'base64'),
  );
}
