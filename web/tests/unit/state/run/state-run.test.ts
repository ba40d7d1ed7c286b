import { beforeEach, describe, expect, test, vi } from 'vitest';
import type { Request } from '../../../../src/engine/protocol/requests';
import { Simulator } from '../../../../src/engine/simulator';
import type * as notices from '../../../../src/state/browser/notices';
import type * as run from '../../../../src/state/run/run';
import type * as selection from '../../../../src/state/run/selection';
import type * as watching from '../../../../src/state/run/selection';
import { failsAtCrashOfS3, watchedCore } from '../../real-core';
import { busy } from '../../small-scenarios';

const newInstance = await watchedCore();

interface Page {
  run: typeof run;
  selection: typeof selection;
  watching: typeof watching;
  notices: typeof notices;
  requests: Request[];
  /** Pending animation frame callbacks. */
  drawn: FrameRequestCallback[];
}

/** A fresh page with an open scenario, and a local session instead of the worker. */
async function startPage(): Promise<Page> {
  vi.resetModules();
  const drawn: FrameRequestCallback[] = [];
  vi.stubGlobal('requestAnimationFrame', (callback: FrameRequestCallback) => drawn.push(callback));
  const page: Page = {
    drawn,
    run: await import('../../../../src/state/run/run'),
    selection: await import('../../../../src/state/run/selection'),
    watching: await import('../../../../src/state/run/selection'),
    notices: await import('../../../../src/state/browser/notices'),
    requests: [],
  };
  const simulator = new Simulator(() => newInstance(failsAtCrashOfS3));
  await page.run.start(busy(21, { title: 'Busy' }), {
    request(body) {
      page.requests.push(body);
      return Promise.resolve(simulator.answer(body));
    },
  });
  return page;
}

let page: Page;

beforeEach(async () => {
  page = await startPage();
});

function texts(): string[] {
  return page.notices.notices.value.map(({ text }) => text);
}

describe('the run on screen', () => {
  test('plays from the start, and shows its settings', () => {
    expect(page.run.playing.value).toBe(true);
    expect(page.run.frame.value?.now).toBe(0);
    expect(page.run.settings.value).toMatchObject({ title: 'Busy', seed: 21 });
  });

  test('a step pauses, and is one event', async () => {
    const before = page.run.frame.value!.counters.processed;
    await page.run.step();
    expect(page.run.playing.value).toBe(false);
    expect(page.run.frame.value?.counters.processed).toBe(before + 1);
  });

  test('an action shows in the next frame', async () => {
    expect(await page.run.act({ do: 'crash', replica: 'S2' })).toBeNull();
    expect(page.run.frame.value?.events).toBeGreaterThan(0);
  });

  test('a refused action is returned and shown', async () => {
    const why = await page.run.act({ do: 'crash', replica: 'nobody' });
    expect(why?.place).toBe('action.replica');
    expect(texts()).toEqual([`action.replica: ${why?.message}`]);
  });

  test('a refused file leaves the run and its text as they are', async () => {
    const before = page.run.frame.value;
    const text = page.run.scenarioText.value;
    expect(await page.run.open('{')).toMatchObject({ place: 'line 1, column 1' });
    expect(page.run.frame.value).toBe(before);
    expect(page.run.scenarioText.value).toBe(text);
  });

  test('a new run forgets what was selected', async () => {
    page.selection.inspect({ kind: 'message', id: 1 });
    await page.run.open(busy(22));
    expect(page.selection.selected.value).toBeNull();
    expect(page.run.settings.value?.seed).toBe(22);
  });

  test('no time passes while another run is opening, so it begins at 0', async () => {
    const opened = page.run.open(busy(22));
    for (const ms of [0, 50]) for (const draw of page.drawn.splice(0)) draw(ms);
    await opened;
    expect(page.requests.map(({ type }) => type)).not.toContain('advance');
    expect(page.run.frame.value?.now).toBe(0);
    for (const ms of [100, 150]) for (const draw of page.drawn.splice(0)) draw(ms);
    await expect.poll(() => page.requests.map(({ type }) => type)).toContain('advance');
  });

  test('a restart takes another seed if it is given one', async () => {
    await page.run.restart(4242);
    expect(page.run.settings.value?.seed).toBe(4242);
    expect(page.run.frame.value?.now).toBe(0);
  });

  test('a core failure pauses, shows a notice, and restores the run', async () => {
    await page.run.step();
    const hash = page.run.frame.value?.hash;
    page.run.play();
    await page.run.act({ do: 'crash', replica: 'S3' });
    expect(page.run.frame.value?.hash).toBe(hash);
    expect(page.run.playing.value).toBe(false);
    expect(texts()[0]).toContain('The simulation failed');
  });

  test('the run can be saved', async () => {
    await page.run.act({ do: 'crash', replica: 'S2' });
    const { exportRun } = await import('../../../../src/state/run/export-run');
    expect(JSON.parse(await exportRun())).toHaveProperty('seed', 21);
  });
});

describe('watches', () => {
  test('the selected replica and message are watched', () => {
    page.selection.inspect({ kind: 'replica', name: 'S2' });
    expect(page.requests.at(-1)).toEqual({ type: 'watch', watch: { replica: 'S2' } });
    page.selection.inspect({ kind: 'message', id: 1 });
    expect(page.requests.at(-1)).toEqual({ type: 'watch', watch: { message: 1 } });
  });

  test('the windows of logs and events are watched, and events only while they are wanted', () => {
    page.watching.watchEntries(4, 20);
    page.watching.watchEvents({ count: 50, replica: 'S1' });
    expect(page.requests.at(-1)).toEqual({
      type: 'watch',
      watch: { trays: { first: 4, count: 20 }, events: { count: 50, replica: 'S1' } },
    });
    page.watching.stopWatchingEvents();
    expect(page.requests.at(-1)).toEqual({ type: 'watch', watch: { trays: { first: 4, count: 20 } } });
  });
});

describe('notices', () => {
  test('are renewed instead of repeated, and the oldest is evicted', () => {
    const first = page.notices.notify('a');
    for (const text of ['b', 'a', 'c']) page.notices.notify(text);
    expect(texts()).toEqual(['b', 'a', 'c']);
    page.notices.notify('d');
    expect(texts()).toEqual(['a', 'c', 'd']);
    page.notices.dismiss(first);
    expect(texts().length).toBe(3);
  });

  test('of errors are dismissed by the next action', () => {
    page.notices.notify('good', 'good');
    page.notices.notify('bad', 'bad');
    page.notices.dismissBad();
    expect(texts()).toContain('good');
    expect(texts()).not.toContain('bad');
  });
});
