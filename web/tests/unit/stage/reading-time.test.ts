/** How many words guided pace asks the reader to read, and how fast. `STORIES=100` runs a larger sample. */
import { expect, test, vi } from 'vitest';
import { leaderRow } from '../../../src/engine/protocol/packed';
import { REPLICA, type Action } from '../../../src/engine/protocol/protocol';
import { newRun } from '../../../src/state/run/scenarios';
import { eventText, withFreezes } from '../../../src/ui/format';
import { guidedPage, sentencesOf, TICK, type GuidedPage, type Picture } from '../guided-page';
import { randomBelow, sampleSize, seeds } from '../random';
import { randomAction } from '../random-action';

// There is no document to style here, and no screen reader.
vi.mock('../../../src/add-styles', () => ({ addStyles: vi.fn() }));
vi.mock('../../../src/panels/page/announcer', () => ({
  announce: vi.fn(),
  muteEvents: vi.fn(),
}));

const STORIES = Number(process.env['STORIES'] ?? sampleSize(3, 1));

const PLAY = newRun('Play', [12, 22]);

/** In ms of real time: longer than any story. */
const LONG = 60_000;

const PUT = { do: 'request', client: 'C1', to: 'leader', op: 'put', key: 'x' } as const;
const put = (value: string): Action => ({ ...PUT, value });

const says = (words: RegExp) => (picture: Picture) => words.test(picture.text);
const textsOf = (pictures: Picture[]): string[] => sentencesOf(pictures).map(({ text }) => text);
const isAnswered = ({ frame }: Picture): boolean => frame.answers.every(({ outcome }) => outcome === 'ok');
const wordsIn = (text: string): number => text.split(/\s+/).length;

/** A run that has had an election and a commit. With seed 1, S3 leads. */
async function afterFirstPut(scenario: object = PLAY): Promise<GuidedPage> {
  const page = await guidedPage(scenario);
  await page.watch(LONG, says(/^S\d leads term/));
  await page.run.act(put('1'));
  await page.watch(LONG, isAnswered);
  await page.watch(3000);
  return page;
}

/** The pictures from the put to its answer. */
async function putAfterCrash(page: GuidedPage): Promise<Picture[]> {
  await page.run.act({ do: 'crash', replica: `S${leaderRow(page.look().frame) + 1}` });
  await page.run.act(put('2'));
  return page.watch(LONG, isAnswered);
}

test.for(seeds(STORIES))('the story with seed %i is short, and each sentence can be read', async (seed) => {
  const page = await afterFirstPut({ ...PLAY, seed });
  const actedAt = new Set([page.look().time]);
  const term = page.look().frame.replicas[REPLICA.TERM]!;

  const story = await putAfterCrash(page);
  const texts = textsOf(story);
  const isSplit = page
    .look()
    .frame.replicas.some((value, at) => at % REPLICA.STRIDE === REPLICA.TERM && value > term + 1);
  expect(isAnswered(page.look())).toBe(true);
  if (!isSplit) {
    expect(story.length * TICK, texts.join('\n')).toBeLessThanOrEqual(20_000);
    expect(wordsIn(texts.join(' ')), texts.join('\n')).toBeLessThanOrEqual(80);
  }

  const below = randomBelow(seed);
  for (let left = 4; left > 0 && page.run.playing.value; left--) {
    await page.watch(below(12_000));
    await page.run.act(randomAction(page.look().frame, below));
    actedAt.add(page.look().time);
  }

  // The first put cuts a summary short, as each of the other actions may.
  actedAt.add(page.pictures.findLast(({ frame }) => frame.answers.length === 0)!.time);
  const sentences = sentencesOf(page.pictures).slice(0, -1);
  const hurried = sentences.filter(({ text, pictures }) => {
    const wordsPerMinute = (60_000 * wordsIn(text)) / (pictures.length * TICK);
    return wordsPerMinute > 240 && !pictures.some(({ time }) => actedAt.has(time));
  });
  expect(hurried.map(({ text }) => text)).toEqual([]);
});

test('a general reason is given once in a run', async () => {
  const page = await afterFirstPut();
  await page.run.act(put('2'));
  await page.watch(LONG, says(/confirmed x=2/));
  await page.watch(LONG, says(/^S3 leads term/));
  expect(page.look().text).toBe('S3 leads term 1.');

  const reasons = () =>
    sentencesOf(page.pictures).flatMap(({ pictures }) => pictures[0]!.step!.generalReason ?? []);

  expect(reasons()).toEqual([
    'A majority elects the leader.',
    'Its heartbeats tell the others that it is alive.',
    'Clients talk to the leader.',
    'It commits once 3 of 5 have confirmed.',
    'A majority is enough.',
  ]);

  await page.run.restart();
  await page.watch(LONG, says(/voted for/));
  expect(page.look().text).toContain('A majority elects the leader.');
});

test('a screen reader hears each sentence of a story once, even after a pause', async () => {
  const page = await afterFirstPut();
  const { announce } = await import('../../../src/panels/page/announcer');
  const stop = (await import('../../../src/app/screen-reader/spoken-steps')).speakSteps();
  vi.mocked(announce).mockClear();

  await page.run.act(put('2'));
  const pictures = await page.watch(500);
  page.run.pause();
  page.run.play();
  pictures.push(...(await page.watch(LONG, says(/commits it/))));
  stop();

  expect(textsOf(pictures)).toHaveLength(3);
  expect(vi.mocked(announce).mock.calls.flat()).toEqual(textsOf(pictures));
});

test.for([
  ['x', ['This request overlapped with put x=3, so either order is allowed.']],
  ['y', []],
] as const)('a put of x that takes effect after a later put of %s', async ([key, said]) => {
  const page = await afterFirstPut();
  await page.run.act({ do: 'isolate', replica: 'S3' });
  await page.run.act(put('2'));
  await page.watch(LONG, says(/voted for/));
  await page.run.act({ ...PUT, to: `S${leaderRow(page.look().frame) + 1}`, key, value: '3' });

  const texts = textsOf(await page.watch(LONG, isAnswered));
  const [, earlier, later] = page.look().frame.answers;
  expect(earlier!.answered).toBeGreaterThan(later!.answered!);
  expect(texts.flatMap((text) => /This request overlapped.*/.exec(text) ?? [])).toEqual(said);
});

test('a value that is cut short ends its sentence with one ellipsis', async () => {
  const page = await afterFirstPut();
  await page.run.act(put('a value that is far too long for the sentence'));
  await page.watch(LONG, isAnswered);
  await page.run.act({ do: 'request', client: 'C1', to: 'leader', op: 'get', key: 'x' });
  await page.watch(LONG, says(/has its answer/));

  expect(page.look().text).toMatch(/x is a value.*\w…$/);
  expect(textsOf(page.pictures).join()).not.toContain('….');
});

test('a failed cas is told, even after writes have become routine', async () => {
  const page = await afterFirstPut();
  await page.run.act(put('2'));
  await page.watch(LONG, isAnswered);
  await page.watch(3000);

  await page.run.act({ ...PUT, op: 'compare_and_set', expect: '7', value: '8' });
  await page.watch(LONG, says(/failed/));
  expect(page.look().text).toBe('C1’s cas x=8 if it is 7 has failed: x was not "7".');
});

test('the loser of a race for a lock is told', async () => {
  const page = await afterFirstPut({ ...PLAY, clients: 2, network: { latency_ms: [15, 15] } });
  for (const client of ['C1', 'C2'])
    await page.run.act({ ...PUT, client, op: 'compare_and_set', expect: '1', value: client });

  await page.watch(LONG, says(/failed/));
  expect(page.look().text).toBe('C2’s cas x=C2 if it is 1 has failed: x was not "1".');
});

test('a client that joins does not bring the general reasons back', async () => {
  const page = await afterFirstPut();
  const { addClient } = await import('../../../src/panels/members/add-member');
  const joining = addClient();
  await page.watch(2000);
  expect(await joining).toBe('joined');

  await page.run.act(put('2'));
  await page.watch(LONG, says(/sends put x=2/));
  expect(page.look().text).toBe('C1 sends put x=2 to S3.');
});

test('a request for a session is worded as a noun', async () => {
  const page = await guidedPage({ ...PLAY, start_with_sessions: undefined });
  await page.watch(LONG, says(/^S3 leads term/));
  for (const replica of ['S1', 'S2', 'S4']) await page.run.act({ do: 'crash', replica });
  await page.run.act(put('1'));

  await page.watch(LONG, says(/again/));
  expect(page.look().text).toMatch(/^C1 sends a session request again/);

  await page.watch(LONG, says(/its session/));
  expect(page.look().text).toContain('C1 waits for its session, because S1, S2 and S4 are down.');
});

test('a frozen replica is never called paused', async () => {
  const page = await afterFirstPut();
  await page.run.act({ do: 'fault', kind: 'pause', target: 'leader' });

  const texts = textsOf(await page.watch(8000));
  expect(texts[0]).toMatch(/^S3 is frozen/);
  expect(texts.join()).not.toMatch(/pause/i);

  const why = await page.run.ask({ type: 'explain', question: { about: 'replica', replica: 'S3' } });
  expect(withFreezes(JSON.stringify(why))).toContain('S3 has been frozen since');
  expect(withFreezes(JSON.stringify(why))).not.toMatch(/pause/i);
  expect(eventText({ kind: 'client', text: 'C1 asks S1: put job=is paused' })).toContain('is paused');
});
