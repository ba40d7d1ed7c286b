/** Guided pace and its sentences, in virtual real time. */
import { describe, expect, test, vi } from 'vitest';
import { leaderRow } from '../../../src/engine/protocol/packed';
import replacingAReplica from '../../../../crate/scenarios/replacing-a-replica.json';
import type { Action } from '../../../src/engine/protocol/protocol';
import { Simulator } from '../../../src/engine/simulator';
import { newRun } from '../../../src/state/run/scenarios';
import { ORDERLY } from '../../clusters';
import { guidedPage, sentencesOf, TICK, type GuidedPage, type Picture } from '../guided-page';
import { randomBelow, sampleSize, seeds } from '../random';
import { randomAction } from '../random-action';
import { realCore } from '../real-core';
import { frameOf } from '../replies';
import { isTrueOfFrame } from '../sentence-claims';

// There is no document to style here.
vi.mock('../../../src/add-styles', () => ({ addStyles: vi.fn() }));

const PLAY = newRun('Play', [12, 22]);

/** In ms of real time: longer than any story. */
const LONG = 40_000;

const put = (value: number, to = 'leader'): Action => ({
  do: 'request',
  client: 'C1',
  to,
  op: 'put',
  key: 'x',
  value: `${value}`,
});

const LONG_PUT = {
  op: 'put',
  key: 'a_rather_long_greeting',
  value: 'hello to everybody in the room',
} as const;

const says = (words: RegExp) => (picture: Picture) => words.test(picture.text);
const textsOf = (pictures: Picture[]): string[] => sentencesOf(pictures).map(({ text }) => text);
const isAnswered = ({ frame }: Picture): boolean => frame.answers.at(-1)?.outcome === 'ok';

/** A page whose first leader, S3, has nothing more to do. */
async function settled(scenario: object = PLAY, prefersStill = false): Promise<GuidedPage> {
  const page = await guidedPage(scenario, prefersStill);
  await page.watch(LONG, says(/^S\d leads term 1/));
  // Its no-op is committed in silence.
  await page.watch(1000);
  return page;
}

async function watchPut(page: GuidedPage, value: number): Promise<Picture[]> {
  await page.run.act(put(value));
  return page.watch(LONG, isAnswered);
}

describe.each(seeds(sampleSize(4, 1)))('a random visit with seed %i', (seed) => {
  test('has the trace of an unguided run, and only true sentences that stay to be read', async () => {
    const below = randomBelow(seed);
    const scenario = { ...PLAY, seed, raft: { pre_vote: below(3) === 0 } };
    const page = await guidedPage(scenario);
    const actedAt = new Set<number>();

    for (let left = 14; left > 0 && page.run.playing.value; left--) {
      await page.watch(below(9000));
      const action = randomAction(page.look().frame, below);
      await page.run.act(action.do === 'request' && left % 2 === 0 ? { ...action, ...LONG_PUT } : action);
      actedAt.add(page.look().time);
    }

    const untrue = page.pictures.filter((picture) => !isTrueOfFrame(picture));
    expect(textsOf(untrue), 'sentences that are not true of their frame').toEqual([]);

    const sentences = sentencesOf(page.pictures);
    expect(page.pictures.filter(({ text }) => text === '').length, 'blank lines').toBe(0);

    const short = sentences.slice(0, -1).filter(({ pictures }) => {
      return pictures.length * TICK < 1500 - TICK && !pictures.some(({ time }) => actedAt.has(time));
    });
    expect(
      short.map(({ text }) => text),
      'sentences that were cut short',
    ).toEqual([]);

    const steps = sentences.map(({ pictures }) => pictures[0]!.step!.id).filter((id) => id !== 'summary');
    expect(steps, 'steps that returned').toEqual([...new Set(steps)]);
    expect(steps.length).toBeGreaterThan(5);

    page.run.pause();
    const { now, hash } = page.look().frame;
    const unguided = new Simulator(await realCore(), () => 0);
    const opening = { text: JSON.stringify(scenario), actions: [...page.run.actions.value], to: now };
    expect(frameOf(unguided.answer({ type: 'open', ...opening })).hash).toBe(hash);
  });

  test('shows the full seats of the first win and the first commit for a second', async () => {
    const page = await guidedPage({ ...PLAY, seed });
    await page.watch(LONG, says(/^S\d leads term/));
    await watchPut(page, 1);

    for (const words of [/voted for/, /confirmed x=1/]) {
      const shown = page.pictures.filter((picture) => says(words)(picture) && picture.seats?.length === 3);
      expect(shown.length * TICK).toBeGreaterThanOrEqual(1000);
    }
  });
});

test('the first put takes at most 12 s, the second 8 s, and the third 3 s', async () => {
  const page = await settled();
  const puts: Picture[][] = [];
  for (const value of [1, 2, 3]) {
    puts.push(await watchPut(page, value));
    await page.watch(3000);
  }

  expect(textsOf(puts[0]!)).toEqual([
    'C1 sends put x=1 to S3. Clients talk to the leader.',
    'S3 copies x=1 to its followers. It commits once 3 of 5 have confirmed.',
    'Three of five confirmed x=1, so S3 commits it and answers. A majority is enough.',
  ]);
  expect(puts[0]!.length * TICK).toBeLessThanOrEqual(12_000);

  expect(textsOf(puts[1]!)).toEqual([
    'C1 sends put x=2 to S3.',
    'S3 copies x=2 to its followers.',
    'Three of five confirmed x=2, so S3 commits it and answers.',
  ]);
  expect(puts[1]!.length * TICK).toBeLessThanOrEqual(8000);

  expect(textsOf(puts[2]!.slice(0, -1))).toEqual(['S3 handles C1’s put x=3.']);
  expect(puts[2]!.length * TICK).toBeLessThanOrEqual(3000);
  expect(puts[2]!.at(-1)!.seats, 'the seats linger').toHaveLength(3);
});

test('the brief sentence is not told of a put that is answered, or that the leader never gets', async () => {
  const page = await settled();
  for (const value of [1, 2, 3]) {
    await watchPut(page, value);
    expect(textsOf(await page.watch(3000)).join()).not.toMatch(/handles|sends/);
  }

  await page.run.act(put(4, 'S1'));
  expect(textsOf(await page.watch(3000 - TICK))).toEqual([
    'C1 sends put x=4 to S1.',
    'S1 is not the leader, and tells C1 to ask S3.',
  ]);
});

test('the opening election runs as fast as without a guide, and only its win is held', async () => {
  const page = await guidedPage(PLAY);
  const opening = await page.watch(LONG, ({ frame }) => leaderRow(frame) >= 0);
  expect(opening.length * TICK).toBeLessThan((4 * page.look().frame.now) / 1000 + 500);

  await page.watch(LONG, says(/voted for/));
  expect(page.look().frame.now).toBe(opening.at(-1)!.frame.now);
  expect(textsOf(page.pictures)).toEqual([
    'The run begins with an election.',
    'Three of five voted for S3, so it leads term 1. A majority elects the leader.',
  ]);
});

test('a held frame is the same frame, and an action ends the hold at once', async () => {
  const page = await settled();
  await page.run.act(put(1));
  await page.watch(LONG, says(/confirmed x=1/));
  const held = await page.watch(1000);
  expect(new Set(held.map(({ frame }) => frame)).size).toBe(1);

  await page.run.act({ do: 'crash', replica: 'S1' });
  expect(page.look().text).toMatch(/^S1 crashes/);
  const [, second] = await page.watch(2 * TICK);
  expect(second!.frame.now).toBeGreaterThan(held[0]!.frame.now + 1);
});

test('several puts in a row are told together', async () => {
  const page = await settled();
  for (const value of [1, 2, 3]) {
    await page.run.act(put(value));
    await page.watch(200);
  }

  const texts = textsOf(await page.watch(LONG, isAnswered));
  expect(texts[0]).toMatch(/^Several requests/);
  expect(texts.filter((text) => text.includes('so S3 commits'))).toEqual([expect.stringContaining('x=3')]);
});

test.for<[string, Action[]]>([
  ['S1 leads term 3. S3 is down, but four of five are enough.', [{ do: 'crash', replica: 'S3' }]],
  [
    'No leader can be elected. S1, S2 and S3 are down, so no majority is left.',
    ['S1', 'S2', 'S3'].map((replica) => ({ do: 'crash', replica })),
  ],
  ['S3 leads term 1. S1 is cut off, but four of five are enough.', [{ do: 'isolate', replica: 'S1' }]],
])('once its fault has settled, "%s" does not change', async ([sentence, faults]) => {
  const page = await settled();
  for (const fault of faults) await page.run.act(fault);
  await page.watch(LONG);

  expect(new Set((await page.watch(20_000)).map(({ text }) => text))).toEqual(new Set([sentence]));
});

test.for(['isolate', 'crash'] as const)('an old entry is not told as appended (%s)', async (fault) => {
  const page = await settled({ ...ORDERLY, raft: { election_timeout_ms: [5000, 6000], heartbeat_ms: 50 } });
  const followers = ['S2', 'S3', 'S4', 'S5'];
  for (const replica of followers) await page.run.act({ do: fault, replica });
  await page.run.act(put(1, 'S1'));
  await page.watch(4000);

  // One is watched while it plays, and the other event by event.
  const isCommitted = says(/confirmed x=1/);
  const pictures: Picture[] = [];
  if (fault === 'crash') {
    for (const replica of followers) await page.run.act({ do: 'restart', replica });
    pictures.push(...(await page.watch(LONG, isCommitted)));
  } else {
    page.run.pause();
    await page.run.act({ do: 'heal' });
    for (let left = 100; left > 0 && !isCommitted(page.look()); left--) {
      await page.run.step();
      pictures.push(page.look());
    }
  }

  expect(textsOf(pictures).join()).toMatch(/S1 copies x=1 to its followers.*confirmed x=1/);
  expect(textsOf(pictures).join()).not.toMatch(/appends x=1/);
  expect(textsOf(pictures.filter((picture) => !isTrueOfFrame(picture)))).toEqual([]);
});

test('a request for votes is not told after its refusal', async () => {
  const page = await guidedPage(EVENTFUL);
  await page.watch(2 * LONG, says(/rejects the vote request from S5/));
  expect(page.look().text).toMatch(/rejects the vote request from S5/);

  expect(textsOf(await page.watch(5000)).join()).not.toMatch(/S5.* asks for votes/);
});

test('each stage of a membership change is told at its moment', async () => {
  const page = await settled({ ...PLAY, voters: ['S1', 'S2', 'S3'] });
  await page.run.act({ do: 'configure', voters: ['S3', 'S4', 'S5'], learners: ['S2'] });
  const pictures = await page.watch(2 * LONG, says(/^S3 leads term 1/));

  expect(textsOf(pictures).join()).toMatch(
    /begins to change.*change learner S4,S5, so.*joint config, so.*copies the membership change voters.*confirmed the membership change voters/,
  );
  const starts = sentencesOf(pictures).map((sentence) => sentence.pictures[0]!);
  expect(textsOf(starts.filter(({ step, frame }) => step!.event && step!.event.at < frame.now))).toEqual([]);
});

/** S1 keeps an entry that nobody else gets. S5 misses what follows, and then tries to lead. */
const EVENTFUL = {
  ...ORDERLY,
  raft: { election_timeout_ms: [5000, 6000], heartbeat_ms: 50 },
  actions: [
    ...ORDERLY.actions,
    { at_ms: 199, do: 'isolate', replica: 'S5' },
    { at_ms: 200, ...put(1, 'S1') },
    { at_ms: 300, ...put(2, 'S1') },
    { at_ms: 321, do: 'isolate', replica: 'S1' },
    { at_ms: 345, do: 'crash', replica: 'S1' },
    { at_ms: 350, do: 'heal' },
    { at_ms: 400, do: 'time_out', replica: 'S5' },
    { at_ms: 500, do: 'time_out', replica: 'S2' },
    { at_ms: 900, do: 'restart', replica: 'S1' },
  ],
};

const DECISIVE = [
  /^Three of five confirmed x=1/,
  /rejects the vote request from S5/,
  /voted for S2/,
  /^S1 replaces its entry 3/,
];

test.for([false, true])('time holds on each decisive step (reduced motion: %s)', async (prefersStill) => {
  const page = await guidedPage(EVENTFUL, prefersStill);
  await page.watch(3 * LONG, ({ frame }) => frame.now > 1_200_000);

  for (const words of DECISIVE) {
    const shown = page.pictures.filter(says(words));
    const held = shown.filter(({ frame }) => frame.now === shown[0]?.frame.now);
    expect(held.length * TICK, String(words)).toBeGreaterThanOrEqual(1900);
  }
  expect(textsOf(page.pictures.filter((picture) => !isTrueOfFrame(picture)))).toEqual([]);

  const frames = new Set(page.pictures.filter(says(/^S1 copies x=1/)).map(({ frame }) => frame.now));
  expect(frames.size <= 2, 'copies travel as still frames').toBe(prefersStill);
});

test.for(['at a fixed speed', 'under load', 'while the sentence is hidden'])(
  'nothing is held %s',
  async (when) => {
    const page = await settled();
    if (when === 'at a fixed speed') page.run.playControls.choose(0.05);
    else if (when === 'under load') await page.run.act({ do: 'tune', workload: { rate: 20 } });
    else page.hideSentence();

    await page.run.act(put(1));
    const start = page.look().frame.now;
    await page.watch(4000);
    expect(page.look().frame.now - start).toBeGreaterThan(195_000);
  },
);

test('each paused frame of a put has the sentence of its step, and the full seats stay', async () => {
  const page = await settled(ORDERLY);
  page.run.pause();
  await page.run.act(put(1, 'S1'));

  const stepped = [page.look()];
  while (!isAnswered(page.look())) {
    await page.run.step();
    stepped.push(page.look());
  }

  expect(textsOf(stepped).map((text) => text.slice(0, 13))).toEqual([
    'C1 sends put ',
    'S1 copies x=1',
    'Three of five',
    'C1 has its an',
  ]);
  const committed = stepped.filter(says(/confirmed x=1/));
  expect(committed.length).toBeGreaterThan(1);
  expect(new Set(committed.map(({ seats }) => seats?.join()))).toEqual(new Set(['S1,S2,S3']));
});

test('"Watch again" tells the last story in full, and leaves the run as it is', async () => {
  const page = await settled();
  for (const value of [1, 2, 3]) {
    await watchPut(page, value);
    await page.watch(3000);
  }
  const before = page.look().frame;
  expect(page.narration.canWatchAgain.value).toBe(true);

  await page.narration.watchAgain();
  const replayed = await page.watch(LONG, () => !page.narration.isReplaying.value);
  expect(textsOf(replayed)).toContainEqual(expect.stringContaining('confirmed x=3'));

  const { now, hash, branch } = before;
  expect(page.look().frame).toMatchObject({ now, hash, branch });
  expect(page.run.playing.value).toBe(true);
});

test.for(['a rule is off', 'the rules are hidden'])('no sentence states a rule while %s', async (when) => {
  const isOff = when === 'a rule is off';
  const scenario = { ...EVENTFUL, ...(isOff && { rules_off: ['ApplyOnce'] }) };
  const page = await guidedPage(scenario);
  if (!isOff) (await import('../../../src/state/run/limits')).keepSecret(JSON.stringify(scenario));
  await page.watch(LONG);

  expect(textsOf(page.pictures).length).toBeGreaterThan(8);
  expect(textsOf(page.pictures).join(' ')).not.toMatch(/majority|enough|needs|once \d|wins\b|talk to/);
  expect(page.narration.hidesAnswers.value).toBe(!isOff);
});

test('while a prediction is open, neither the summary nor the seats tell what will happen', async () => {
  const page = await settled();
  (await import('../../../src/state/run/limits')).noteHold({ seed: 1, last: Infinity });
  await watchPut(page, 1);
  for (const replica of ['S1', 'S2', 'S4']) await page.run.act({ do: 'crash', replica });

  const pictures = await page.watch(10_000);
  expect(pictures.filter(({ step, seats }) => seats ?? (step && !step.event))).toEqual([]);
  expect(page.narration.hidesAnswers.value).toBe(true);
});

test('an action clears the notices that take room from its sentence, but no error and no offer', async () => {
  const page = await settled();
  const { notices, notify } = await import('../../../src/state/browser/notices');
  notify('Opened a file.', 'good');
  notify('An error.', 'bad');
  notify('An offer.', 'info', { text: 'Undo', press: () => undefined });

  await page.run.act(put(1));
  expect(notices.value.map(({ text }) => text)).toEqual(['An error.', 'An offer.']);
});

test('each stage of a membership change is told, and a joint one needs both majorities', async () => {
  const page = await guidedPage({ ...replacingAReplica, captions: undefined });
  const texts = textsOf(await page.watch(2 * LONG, says(/confirmed .*voters S1,S3,S4/)));

  for (const stage of ['learner S4', 'joint config', 'voters S1,S3,S4']) {
    expect(texts).toContainEqual(expect.stringContaining(`S1 copies the membership change ${stage}`));
  }
  expect(texts).toContainEqual(
    expect.stringMatching(/joint config, so S1 commits it\. It needed both majorities/),
  );
});

test('a pause does not bring back a step that the summary has replaced', async () => {
  const page = await settled();
  await watchPut(page, 1);
  await page.watch(LONG, says(/^S3 leads term 1/));

  page.run.pause();
  expect(page.look().text).toMatch(/^S3 leads term 1/);
});

test('the votes of a win leave with its sentence', async () => {
  const { pictures } = await settled();
  const copying = pictures.filter(
    (picture) => !says(/voted for|an election/)(picture) && picture.frame.mechanisms?.commits?.length,
  );

  expect(copying.length).toBeGreaterThan(0);
  expect(copying.flatMap(({ seats }) => seats ?? [])).toEqual([]);
});

test('a scripted fault appears together with its sentence', async () => {
  const script = [
    { at_ms: 200, ...put(1, 'S1') },
    { at_ms: 300, do: 'isolate', replica: 'S1' },
  ];
  const page = await guidedPage({ ...ORDERLY, actions: [...ORDERLY.actions, ...script] });
  const pictures = await page.watch(LONG, ({ frame }) => frame.cuts[0] !== 0);

  expect(textsOf(pictures).slice(-2)).toEqual([
    'Three of five confirmed x=1, so S1 commits it and answers. A majority is enough.',
    'S1 is cut off from the rest. S1 leads, but has no majority.',
  ]);
});

test('between two captions, "Watch again" repeats that stretch, even after a double click', async () => {
  const captions = [100, 400].map((at_ms) => ({ at_ms, text: `At ${at_ms}.` }));
  const page = await guidedPage({ ...ORDERLY, captions });
  const tour = await import('../../../src/state/controls/tour');
  const shown = await import('../../../src/state/controls/captions');
  const stop = tour.syncTour();
  await page.watch(LONG, () => shown.captions.value.length > 0);
  await page.watch(LONG, ({ frame }) => frame.now > 200_000);
  page.run.pause();

  await Promise.all([tour.watchCaptionAgain(), tour.watchCaptionAgain()]);
  expect(page.look().frame.now).toBe(100_000);
  expect(page.run.playing.value).toBe(true);

  await page.watch(LONG, () => !page.run.playing.value);
  expect(page.look().frame.now).toBe(400_000);
  stop();
});
