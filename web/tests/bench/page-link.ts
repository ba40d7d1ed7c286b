/** The processor time that a link to a far moment costs the browser, beside `run` on the same scenario. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { deflateSync } from 'node:zlib';
import type { Browser } from 'playwright-core';
import type { SharedMoment } from '../../src/share/shared-run';
import { median, type Bench } from './page-bench';

const SCENARIO = { replicas: 5, clients: 4, workload: { rate: 100 } };

const FAR_MS = 120_000;

/** A link to this moment costs what an ordinary page load costs. */
const NEAR_MS = 500;

/** Makes Node print its own processor time, in µs, when it exits. */
const PRINT_USAGE =
  'data:text/javascript,process.on("exit", () => console.error(process.cpuUsage().user + process.cpuUsage().system))';

export async function longLink(bench: Bench): Promise<Record<string, number>> {
  const near = runCommand(NEAR_MS);
  const command: number[] = [];
  const ordinaryLoad: number[] = [];
  const farLoad: number[] = [];

  for (let round = 0; round < bench.rounds; round++) {
    const far = runCommand(FAR_MS);
    command.push(far.seconds);
    ordinaryLoad.push(await openLink(bench, near.moment));
    farLoad.push(await openLink(bench, far.moment));
  }

  return { 'link-run': median(command), 'link-near': median(ordinaryLoad), 'link-far': median(farLoad) };
}

function runCommand(end_ms: number): { seconds: number; moment: SharedMoment } {
  const folder = mkdtempSync(join(tmpdir(), 'raft-bench-'));
  const file = join(folder, 'scenario.json');
  writeFileSync(file, JSON.stringify({ ...SCENARIO, end_ms }));

  const args = ['--import', PRINT_USAGE, 'dist/cli.mjs', 'run', file, '--json'];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, {
    encoding: 'utf8',
    maxBuffer: Infinity,
  });
  rmSync(folder, { recursive: true });
  if (status !== 0) throw new Error(`run failed: ${stderr}`);

  const { hash, processed } = JSON.parse(stdout) as { hash: string; processed: number };
  return { seconds: Number(stderr) / 1e6, moment: { now: end_ms * 1000, processed, hash } };
}

/** Returns the processor seconds until the page shows the moment. */
async function openLink({ browser, address }: Bench, moment: SharedMoment): Promise<number> {
  const scenario = { text: JSON.stringify(SCENARIO), name: '' };
  const run = { scenario, seed: 1, actions: [], moment, view: {} };
  const fragment = `#1.${deflateSync(JSON.stringify(run)).toString('base64url')}`;

  // Caching the site for offline use starts after a delay, so it would count only in the slower load.
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 }, serviceWorkers: 'block' });
  const before = await processorTimes(browser);
  await page.goto(address + fragment);
  const arrived = `.play-controls[data-still="true"] .digits[data-us="${moment.now}"]`;
  await page.waitForFunction((selector) => document.querySelector(selector), arrived, {
    polling: 100,
    timeout: 300_000,
  });
  const after = await processorTimes(browser);
  await page.close();

  let seconds = 0;
  for (const [id, time] of after) seconds += time - (before.get(id) ?? 0);
  return seconds;
}

/** The seconds that each of the browser's processes has used, by its ID. */
async function processorTimes(browser: Browser): Promise<Map<number, number>> {
  const session = await browser.newBrowserCDPSession();
  const { processInfo } = await session.send('SystemInfo.getProcessInfo');
  await session.detach();
  return new Map(processInfo.map(({ id, cpuTime }) => [id, cpuTime]));
}
