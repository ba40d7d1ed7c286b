import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { launch, type ElementHandle, type KeyInput } from 'puppeteer-core';
import { WINDOW, type Driver } from './driver';

export interface Firefox extends Driver {
  /** The download folder. */
  downloads: string;
}

/** Headless Firefox. */
export async function firefox(): Promise<Firefox> {
  const downloads = await mkdtemp(join(tmpdir(), 'firefox-'));
  const browser = await launch({
    browser: 'firefox',
    executablePath: process.env['FIREFOX'] ?? '/usr/bin/firefox',
    defaultViewport: null,
    // No limit beside the test's own, here and for the page below.
    timeout: 0,
    env: {
      ...process.env,
      MOZ_HEADLESS_WIDTH: String(WINDOW.width),
      MOZ_HEADLESS_HEIGHT: String(WINDOW.height),
    },
    extraPrefsFirefox: {
      // Frames are painted on the CPU, so paint fewer.
      'layout.frame_rate': 15,
      'browser.download.folderList': 2,
      'browser.download.dir': downloads,
      // After a download, this panel would take the focus, and Enter would no longer press the page's buttons.
      'browser.download.alwaysOpenPanel': false,
    },
  });
  // The initial tab cannot take the focus.
  const page = await browser.newPage();
  page.setDefaultTimeout(0);
  return {
    downloads,
    async goes(url) {
      await page.goto(url);
    },
    runs: (script) => page.evaluate(script),
    async clicks(script) {
      const found = (await page.evaluateHandle(script)).asElement() as ElementHandle | null;
      await found?.click();
      return found !== null;
    },
    async presses(keys) {
      for (const key of keys) await page.keyboard.press(key as KeyInput);
    },
    async ends() {
      await browser.close();
      await rm(downloads, { recursive: true, force: true, maxRetries: 10 });
    },
  };
}
