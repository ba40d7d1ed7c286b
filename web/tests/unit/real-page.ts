/** The page's state over the real core, without a browser or a worker. */
import { vi } from 'vitest';
import { Simulator } from '../../src/engine/simulator';
import type * as onScreen from '../../src/panels/share/on-screen';
import type * as opening from '../../src/panels/share/opening';
import type * as moment from '../../src/state/run/moment';
import type * as notices from '../../src/state/browser/notices';
import type * as run from '../../src/state/run/run';
import { loadInquiries } from './load-inquiries';
import { realCore } from './real-core';

const load = await realCore();

export interface RealPage {
  run: typeof run;
  moment: typeof moment;
  notices: typeof notices;
  opening: typeof opening;
  onScreen: typeof onScreen;
  hash(): string | undefined;
  noticeText(): string;
}

/** A fresh page with the first scenario at its start. By default its clock stands still, so no time slice ends. */
export async function realPage(clock: () => number = () => 0, instance = load): Promise<RealPage> {
  vi.resetModules();
  vi.stubGlobal('requestAnimationFrame', () => 0);
  vi.stubGlobal('matchMedia', () => ({ matches: false, addEventListener: () => undefined }));
  const page = {
    run: await import('../../src/state/run/run'),
    moment: await import('../../src/state/run/moment'),
    notices: await import('../../src/state/browser/notices'),
    opening: await import('../../src/panels/share/opening'),
    onScreen: await import('../../src/panels/share/on-screen'),
    hash: () => page.run.frame.value?.hash,
    noticeText: () => page.notices.notices.value.map(({ text }) => text).join('\n'),
  };
  const simulator = new Simulator(instance, clock);
  await page.run.start(undefined, {
    async request(body) {
      // Answer asynchronously, like a worker, so that other tasks can run in between.
      await new Promise((resolve) => setImmediate(resolve));
      return simulator.answer(body);
    },
  });
  page.run.pause();
  await loadInquiries(simulator);
  return page;
}
