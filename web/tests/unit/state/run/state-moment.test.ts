import { beforeEach, describe, expect, test, vi } from 'vitest';
import type { Request } from '../../../../src/engine/protocol/requests';
import { Simulator } from '../../../../src/engine/simulator';
import type * as moment from '../../../../src/state/run/moment';
import type * as pasts from '../../../../src/state/inquiries/recording';
import type * as run from '../../../../src/state/run/run';
import { watchedCore } from '../../real-core';
import { busy } from '../../small-scenarios';

const newInstance = await watchedCore();

interface Page {
  run: typeof run;
  moment: typeof moment;
  past: typeof pasts;
  requests: Request['type'][];
}

/** A page that does not play by itself. With `slow`, each clock check sees a long delay. */
async function startPage(slow = false): Promise<Page> {
  vi.resetModules();
  vi.stubGlobal('requestAnimationFrame', () => 0);
  const page: Page = {
    run: await import('../../../../src/state/run/run'),
    moment: await import('../../../../src/state/run/moment'),
    past: await import('../../../../src/state/inquiries/recording'),
    requests: [],
  };
  let looks = 0;
  const simulator = new Simulator(newInstance, () => (slow ? (looks += 20) : 0));
  await page.run.start(busy(21), {
    request(body) {
      page.requests.push(body.type);
      return Promise.resolve(simulator.answer(body));
    },
  });
  page.run.pause();
  page.requests.length = 0;
  return page;
}

let page: Page;
const now = (): number | undefined => page.run.frame.value?.now;

beforeEach(async () => {
  page = await startPage();
});

describe('going to a moment', () => {
  test('stepping back goes to just before the event', async () => {
    await page.moment.goTo(500);
    await page.run.step();
    const { now: happened, counters } = page.run.frame.value!;
    expect(happened).toBeGreaterThan(501);
    await page.moment.stepBack();
    expect(page.run.frame.value).toMatchObject({
      now: happened - 1,
      counters: { processed: counters.processed - 1 },
    });
  });

  test('pauses there, forwards or back', async () => {
    page.run.play();
    await page.moment.goTo(900);
    expect([now(), page.run.playing.value]).toEqual([900, false]);
    await page.moment.goTo(400);
    expect(now()).toBe(400);
    expect(page.moment.goingTo.value).toBeNull();
  });

  test('leaves the recording unchanged, unlike an action', async () => {
    await page.moment.goTo(900);
    const before = page.run.changes.value;
    await page.moment.goTo(400);
    expect(page.run.changes.value).toBe(before);
    await page.run.act({ do: 'crash', replica: 'S2' });
    expect(page.run.changes.value).toBe(before + 1);
  });

  test('a long seek reports its progress, and draws no frame on the way', async () => {
    page = await startPage(true);
    const drawn: number[] = [];
    const progress: number[] = [];
    page.run.frame.subscribe((frame) => void drawn.push(frame!.now));
    page.run.undrawnFrame.subscribe((frame) => {
      if (frame) progress.push(frame.now);
    });

    await page.moment.goTo(90_000);

    expect(progress.length).toBeGreaterThan(2);
    expect(drawn.filter((time) => time >= progress[0]!)).toEqual([90_000]);
    expect(page.run.undrawnFrame.value).toBeNull();
  });

  test('a jump that finds nothing reports its progress, and draws no other moment', async () => {
    page = await startPage(true);
    await page.run.open(JSON.stringify({ end_ms: 20_000 }), { to: 0 });
    const drawn = new Set<number>();
    const progress: number[] = [];
    page.run.frame.subscribe((frame) => void drawn.add(frame!.now));
    page.run.undrawnFrame.subscribe((frame) => {
      if (frame) progress.push(frame.now);
    });

    expect(await page.moment.jump('violation')).toBe(false);

    expect(progress.length).toBeGreaterThan(2);
    expect([...drawn]).toEqual([0]);
    expect(page.moment.goingTo.value).toBeNull();
  });

  test('a seek that is stopped draws the moment that it has reached', async () => {
    page = await startPage(true);
    let reached = 0;
    page.run.undrawnFrame.subscribe((frame) => {
      if (frame === null) return;
      reached = frame.now;
      page.moment.stopSeeking();
    });

    await page.moment.goTo(90_000);

    expect(reached).toBeGreaterThan(0);
    expect(now()).toBe(reached);
  });

  test('a new seek replaces one in progress', async () => {
    page = await startPage(true);
    const far = page.moment.goTo(90_000);
    const near = page.moment.goTo(300);
    await Promise.all([far, near]);
    expect(now()).toBe(300);
  });

  test('opening another run cancels the seek', async () => {
    page = await startPage(true);
    const way = page.moment.goTo(90_000);
    await page.run.open(busy(5));
    await way;
    expect(now()).toBeLessThan(90_000);
    expect(page.moment.goingTo.value).toBeNull();
  });

  test('a run opened at a time pauses there', async () => {
    await page.run.open(busy(5), { to: 700 });
    expect([now(), page.run.playing.value]).toEqual([700, false]);
  });
});

describe('the past', () => {
  /** Waits for pending requests. */
  const settled = () => new Promise((resolve) => setTimeout(resolve));
  const fetches = () => page.requests.filter((type) => type === 'past').length;

  test('is fetched when the run has come beyond it, and kept when it goes back', async () => {
    const end = page.past.syncPast();
    await page.moment.goTo(500);
    await settled();
    expect(page.past.past.value?.at).toBe(500);
    const before = fetches();
    await page.moment.goTo(200);
    await settled();
    expect(page.past.past.value?.at).toBe(500);
    expect(fetches()).toBe(before);
    end();
  });

  test('is refetched after an action, and for another run', async () => {
    const end = page.past.syncPast();
    await page.moment.goTo(500);
    await page.moment.goTo(200);
    await page.run.act({ do: 'crash', replica: 'S2' });
    await settled();
    expect(page.past.past.value).toMatchObject({ at: 200, faults: [{ replica: 'S2' }] });
    await page.run.open(busy(5));
    await settled();
    expect(page.past.past.value).toMatchObject({ at: 0, faults: [] });
    end();
  });

  test('is not fetched while it is not on screen', async () => {
    page.past.syncPast()();
    await settled();
    const before = fetches();
    await page.moment.goTo(500);
    await settled();
    expect(fetches()).toBe(before);
  });
});
