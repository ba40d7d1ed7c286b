import { readFile } from 'node:fs/promises';
import { printCounters } from '../../build/first-use/counters';

// For `cargo xtask bench speed`. `node FILE LOAD` and `chromium FILE LOAD` run one side's WebAssembly, and print what its
// native program prints. `profile FILE` prints the counters of an instrumented build, from which it gets branch hints.

/** The exports of `crate/benches/load`. */
interface Side {
  main(argumentCount: number, argumentAddress: number): number;
  prepare(...load: number[]): void;
  apply_all(): void;
  hash_of_pairs(): number;
}

/** Short loads that reach all of the code, so that the engine has optimized it before the clock starts. */
const WARM_UPS = [
  [0, 2000, 64, 16, 12_000],
  [0, 100, 64, 1024, 4000],
  [0, 2000, 1, 128, 12_000],
];

/** Runs all loads but the last, and prepares that one. Chromium gets this function as text, so it must stand alone. */
async function prepare({ bytes, loads }: { bytes: ArrayLike<number>; loads: number[][] }): Promise<Side> {
  const { instance } = await WebAssembly.instantiate(new Uint8Array(bytes));
  const side = instance.exports as unknown as Side;
  side.main(0, 0);

  for (const load of loads.slice(0, -1)) {
    side.prepare(...load);
    side.apply_all();
  }
  side.prepare(...loads.at(-1)!);
  return side;
}

async function inNode(bytes: Uint8Array, load: number[]): Promise<void> {
  const side = await prepare({ bytes, loads: [...WARM_UPS, load] });

  const before = process.cpuUsage();
  side.apply_all();
  const { user, system } = process.cpuUsage(before);

  console.log(`${(user + system) / 1e6} ${side.hash_of_pairs()}`);
}

async function inChromium(bytes: Uint8Array, load: number[]): Promise<void> {
  const executablePath = process.env['CHROMIUM'];
  if (executablePath === undefined) throw new Error('CHROMIUM names no browser');

  // Its large heap would keep the garbage collector busy during a run in Node.
  const { chromium } = await import('playwright-core');
  const browser = await chromium.launch({ executablePath, args: ['--disable-gpu', '--disable-quic'] });
  try {
    const page = await browser.newPage();
    const session = await page.context().newCDPSession(page);
    await session.send('Performance.enable');
    const processorTime = async () => {
      const { metrics } = await session.send('Performance.getMetrics');

      // The metric for the whole process advances only every 10 ms.
      return metrics.find(({ name }) => name === 'ThreadTime')!.value;
    };

    const side = await page.evaluateHandle(prepare, { bytes, loads: [...WARM_UPS, load] });
    const before = await processorTime();
    await side.evaluate((side) => side.apply_all());
    const seconds = (await processorTime()) - before;

    console.log(`${seconds} ${await side.evaluate((side) => side.hash_of_pairs())}`);
  } finally {
    await browser.close();
  }
}

const [job, file = '', ...numbers] = process.argv.slice(2);
const bytes = new Uint8Array(await readFile(file));

if (job === 'profile') {
  const side = await prepare({ bytes, loads: WARM_UPS });
  side.apply_all();
  printCounters(side);
} else if (job === 'chromium') {
  await inChromium(bytes, numbers.map(Number));
} else {
  await inNode(bytes, numbers.map(Number));
}
