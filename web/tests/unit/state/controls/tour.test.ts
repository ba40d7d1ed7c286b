import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import type * as Captions from '../../../../src/state/controls/captions';
import type * as Tour from '../../../../src/state/controls/tour';
import { scenarios } from '../../../../src/state/run/scenario-list';
import { realPage, type RealPage } from '../../real-page';

let page: RealPage;
let tour: typeof Tour;
let shown: typeof Captions;
let stop: () => void;

const TALE = {
  title: 'Told',
  replicas: 3,
  network: { latency_ms: [10, 10] },
  end_ms: 1000,
  captions: [
    { at_ms: 0, text: 'Nobody leads.' },
    { when: 'S1.role = leader', text: 'S1 leads.' },
    { at_ms: 60, text: 'It did already at its time.' },
    { when: 'some S: S.up = false', text: 'One is down.' },
    { at_ms: 1000, text: 'The end.' },
  ],
  actions: [
    { at_ms: 50, do: 'time_out', replica: 'S1' },
    { at_ms: 400, do: 'crash', replica: 'S3' },
  ],
};

/** Vitest's own limit of a second would fail on a busy machine. */
const until = (holds: () => void) => vi.waitFor(holds, { timeout: 60_000 });

const texts = (): string[] => shown.captions.value.map(({ text }) => text);
const said = (): string | undefined => texts()[shown.latest.value - 1];
const moments = (): (number | null)[] => shown.captions.value.map(({ at }) => at);
const found = (many = TALE.captions.length) =>
  until(() => expect(moments().filter((at) => at !== null)).toHaveLength(many));

/** Plays the run frame by frame, as the page does, until it pauses. */
async function plays(): Promise<void> {
  for (let frames = 0; page.run.playing.value && frames < 2000; frames++) {
    await page.run.ask({ type: 'advance', to: (page.run.frame.value?.now ?? 0) + 7_000 });
  }
  await until(() => expect(page.run.still.value).toBe(true));
}

beforeEach(async () => {
  page = await realPage();
  tour = await import('../../../../src/state/controls/tour');
  shown = await import('../../../../src/state/controls/captions');
  stop = tour.syncTour();
});

// There is one core instance at a time, so no request may be pending when the next page replaces it.
afterEach(async () => {
  stop();
  page.run.pause();
  await until(() => expect(page.run.still.value).toBe(true));
});

describe('the captions of a scenario', () => {
  test('are known with their times as soon as it opens', async () => {
    await page.run.open(JSON.stringify(TALE), { to: 0 });
    await found();
    expect(moments()).toEqual([0, 70_000, 70_000, 400_000, 1_000_000]);
    expect(said()).toBe('Nobody leads.');
  });

  test('appear when the run plays or seeks to their times', async () => {
    await page.run.open(JSON.stringify(TALE), { to: 0 });
    await found();
    await page.moment.goTo(69_999);
    expect(said()).toBe('Nobody leads.');
    await page.moment.goTo(70_000);
    expect(said()).toBe('It did already at its time.');
    await page.moment.goTo(399_999);
    expect(said()).toBe('It did already at its time.');
    await page.moment.goTo(1_000_000);
    expect(said()).toBe('The end.');
    await page.moment.goTo(0);
    expect(said()).toBe('Nobody leads.');
  });

  test('stop after a user action, and return with Undo', async () => {
    await page.run.open(JSON.stringify(TALE), { to: 0 });
    await found();
    await page.run.act({ do: 'crash', replica: 'S1' });
    await until(() => expect(moments()).toEqual([]));
    expect(tour.goesOn.value).toBe(false);
    await page.moment.undo();
    await until(() => expect(moments()).toEqual([0, 70_000, 70_000, 400_000, 1_000_000]));
  });

  test('are played to only in their own run', async () => {
    await page.run.open(JSON.stringify(TALE), { to: 0 });
    await found();
    tour.toNextCaption();
    await page.run.open(JSON.stringify({ ...TALE, title: 'Another', captions: [] }));
    for (let to = 7_000; to < 100_000; to += 7_000) await page.run.ask({ type: 'advance', to });
    expect(page.run.playing.value).toBe(true);
  });

  test('are gone with the next scenario', async () => {
    await page.run.open(JSON.stringify(TALE), { to: 0 });
    await found();
    await page.run.open(JSON.stringify({ replicas: 3 }));
    expect(shown.captions.value).toEqual([]);
  });
});

describe('a tour', () => {
  test('plays from caption to caption, and pauses at each', async () => {
    await page.run.open(JSON.stringify(TALE), { to: 0 });
    await found();
    const seen: [number, string | undefined][] = [];
    while (tour.goesOn.value) {
      tour.toNextCaption();
      expect(page.run.playing.value).toBe(true);
      await plays();
      seen.push([page.run.frame.value!.now, said()]);
    }
    expect(seen).toEqual([
      [70_000, 'It did already at its time.'],
      [400_000, 'One is down.'],
      [1_000_000, 'The end.'],
    ]);
    await tour.toPreviousCaption();
    expect([page.run.frame.value!.now, said()]).toEqual([400_000, 'One is down.']);
  });

  test('speeds up on the way to a distant caption', async () => {
    const { speed, speedOverride } = page.run.playControls;
    await page.run.open(
      JSON.stringify({ ...TALE, end_ms: 4000, captions: [{ at_ms: 4000, text: 'Late.' }] }),
      {
        to: 0,
      },
    );
    await found(1);
    const before = speed.value;
    tour.toNextCaption();
    expect(speedOverride.value).toBe(0.5);
    page.run.pause();
    await until(() => expect(speedOverride.value).toBeNull());
    tour.toNextCaption();
    page.run.playControls.choose(0.001);
    expect(speedOverride.value, 'whoever chooses a speed has it').toBeNull();
    await plays();
    expect([speed.value, before]).toEqual([0.001, before]);
  });

  test('jumps to the next caption on a second request', async () => {
    await page.run.open(JSON.stringify(TALE), { to: 70_000 });
    await found();
    tour.toNextCaption();
    tour.toNextCaption();
    await until(() => expect(page.run.frame.value!.now).toBe(400_000));
    expect(page.run.playing.value).toBe(false);
  });

  test('ends when the user pauses, and can start again', async () => {
    await page.run.open(JSON.stringify(TALE), { to: 70_000 });
    await found();
    tour.toNextCaption();
    page.run.pause();
    await page.run.ask({ type: 'advance', to: 500_000 });
    expect(page.run.frame.value!.now).toBe(500_000);
  });
});

describe('the presenter’s next step goes', () => {
  test('to the next caption or action, whichever comes first', async () => {
    await page.run.open(JSON.stringify(TALE), { to: 0 });
    await found();
    const seen: number[] = [];
    while (await tour.toNextStep()) {
      await plays();
      seen.push(page.run.frame.value!.now);
    }
    expect(seen).toEqual([50_000, 70_000, 400_000, 1_000_000]);
  });

  test('to the next action if the scenario has no captions', async () => {
    await page.run.open(JSON.stringify({ ...TALE, captions: undefined }), { to: 0 });
    expect(await tour.toNextStep()).toBe(true);
    await plays();
    expect(page.run.frame.value!.now).toBe(50_000);
  });
});

test('every bundled scenario opens, and all its captions are found', async () => {
  for (const { id, load } of scenarios) {
    const text = await load();
    expect(await page.run.open(text, { to: 0 }), id).toBeNull();
    const { captions = [] } = JSON.parse(text) as { captions?: unknown[] };
    await found(captions.length);
  }
});

test('a clicker goes one caption a press, also while the run plays, and back past captions of one moment', async () => {
  const captions = [100, 200, 200, 300, 400].map((at_ms, nth) => ({ at_ms, text: `Caption ${nth + 1}` }));
  await page.run.open(JSON.stringify({ ...TALE, captions }), { to: 0 });
  await found();
  await Promise.all([tour.turnCaption(1), tour.turnCaption(1), tour.turnCaption(1)]);
  await plays();
  expect(said()).toBe('Caption 4');
  await tour.turnCaption(-1);
  expect(said()).toBe('Caption 3');
  await tour.turnCaption(-1);
  expect(said()).toBe('Caption 1');
});
