import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { chromium } from 'playwright-core';
import type { measure, Sample, Work } from './measure';

/** The benchmark module, which both hosts load from this folder. */
type Bench = { measure: typeof measure };

// Benchmarks in Node or Chromium and prints one line per run, for `cargo xtask bench work`.

const [host, folder = '', rounds = '5', puts = '100000'] = process.argv.slice(2);

const samples = host === 'chromium' ? await inChromium() : await inNode();
for (const { inFlight, contestant, seconds, messages } of samples) {
  console.log(`${String(inFlight)} ${contestant} ${String(seconds)} ${String(messages)}`);
}

async function inNode(): Promise<Sample[]> {
  const load = (url: string) => import(url) as Promise<unknown>;
  const work = (await load(pathToFileURL(join(folder, 'work.js')).href)) as Work;
  const bench = (await load(new URL('measure.js', import.meta.url).href)) as Bench;
  return bench.measure(work, await file('work_bg.wasm'), Number(rounds), Number(puts));
}

function file(name: string): Promise<Buffer<ArrayBuffer>> {
  return readFile(join(folder, name));
}

/** Loads everything from this folder, without a server or network. */
async function inChromium(): Promise<Sample[]> {
  const executablePath = process.env['CHROMIUM'];
  if (executablePath === undefined) throw new Error('CHROMIUM names no browser');
  const browser = await chromium.launch({ executablePath, args: ['--no-sandbox', '--disable-gpu'] });
  try {
    const page = await browser.newPage();
    await page.route('http://bench/**', async (route) => {
      const name = new URL(route.request().url()).pathname.slice(1);
      if (name === '') return route.fulfill({ contentType: 'text/html', body: '<!doctype html>' });
      const contentType = name.endsWith('.js') ? 'text/javascript' : 'application/wasm';

      // What several benches import is bundled into `assets`.
      const isBundled = name === 'measure.js' || name.startsWith('assets/');
      const body = isBundled ? await readFile(new URL(name, import.meta.url)) : await file(name);
      return route.fulfill({ contentType, body });
    });
    await page.goto('http://bench/');
    return await page.evaluate(
      async ([rounds, puts]) => {
        const load = (name: string) => import(/* @vite-ignore */ `http://bench/${name}`) as Promise<unknown>;
        const bytes = async (name: string) => (await fetch(`http://bench/${name}`)).arrayBuffer();
        const [work, bench] = (await Promise.all([load('work.js'), load('measure.js')])) as [Work, Bench];
        return bench.measure(work, await bytes('work_bg.wasm'), rounds, puts);
      },
      [Number(rounds), Number(puts)] as const,
    );
  } finally {
    await browser.close();
  }
}
