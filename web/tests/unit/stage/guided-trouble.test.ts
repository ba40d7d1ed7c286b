/** What guided pace says when things go wrong, in virtual real time. */
import { expect, test, vi } from 'vitest';
import { beatOf } from '../../../src/app/story/beats';
import { leaderRow } from '../../../src/engine/protocol/packed';
import type { Action } from '../../../src/engine/protocol/protocol';
import { cardContents } from '../../../src/stage/labels/card-contents';
import { sideLabels } from '../../../src/stage/labels/side-labels';
import { reasonOf } from '../../../src/stage/steps/sentence';
import { isSummary } from '../../../src/stage/steps/step';
import { stepsAt } from '../../../src/stage/steps/steps';
import { FREE_PLAY, newRun } from '../../../src/state/run/scenarios';
import { guidedPage, sentencesOf, TICK, type GuidedPage, type Picture } from '../guided-page';
import { randomBelow, sampleSize, seeds } from '../random';
import { isTrueOfFrame } from '../sentence-claims';

// There is no document to style here.
vi.mock('../../../src/add-styles', () => ({ addStyles: vi.fn() }));

const PLAY = newRun('Play', [12, 22]);

/** In ms of real time: longer than any story. */
const LONG = 40_000;

const PUT = { do: 'request', client: 'C1', to: 'leader', op: 'put', key: 'x', value: '1' } as const;

const each = (fault: 'crash' | 'restart' | 'time_out', ...replicas: string[]): Action[] =>
  replicas.map((replica) => ({ do: fault, replica }));

const says = (words: RegExp) => (picture: Picture) => words.test(picture.text);
const textsOf = (pictures: Picture[]): string[] => sentencesOf(pictures).map(({ text }) => text);
const isAnswered = ({ frame }: Picture): boolean => frame.answers.at(-1)?.outcome === 'ok';

/** A page on which the reader has waited for the first leader, and has then done this. With `PLAY`, S3 leads. */
async function after(actions: Action[], scenario: object = PLAY): Promise<GuidedPage> {
  const page = await guidedPage(scenario);
  await page.watch(LONG, says(/^S\d leads term/));
  await page.watch(1000);
  for (const action of actions) await page.run.act(action);
  return page;
}

test.for(seeds(sampleSize(6, 2)))(
  'after one retry, a stuck put changes the line no more (seed %i)',
  async (seed) => {
    const below = randomBelow(seed);
    const replicas = [3, 5, 9][below(3)]!;
    const page = await after([], { ...PLAY, seed, replicas, raft: { pre_vote: below(2) === 0 } });

    // A majority fails, with or without the leader. Six seeds in a row cover every combination.
    const fault = (['crash', 'isolate', 'pause'] as const)[seed % 3]!;
    const first = leaderRow(page.look().frame) + (seed % 2);
    for (let nth = 0; nth <= replicas / 2; nth++) {
      await page.run.act({ do: fault, replica: `S${((first + nth) % replicas) + 1}` });
    }
    await page.run.act(PUT);

    const texts = textsOf(await page.watch(LONG));
    const stuck = texts.at(-1)!;
    expect(stuck).toMatch(/C1’s put x=1 waits, because/);

    const interruptions = texts.slice(texts.indexOf(stuck)).filter((text) => text !== stuck);
    expect(interruptions.filter((text) => !text.includes('again'))).toEqual([]);
    expect(interruptions.length).toBeLessThanOrEqual(1);
    expect(page.pictures.filter(({ text }) => text === '').length, 'blank lines').toBe(0);
  },
);

test('a put without a majority is explained, and a pause keeps the explanation', async () => {
  const page = await after([...each('crash', 'S1', 'S2', 'S4'), PUT]);
  const stuck = 'S3 leads, but has no majority. C1’s put x=1 waits, because S1, S2 and S4 are down.';

  expect(textsOf(await page.watch(LONG))).toEqual([
    'C1 sends put x=1 to S3. But S3 reaches only two of five.',
    'S3 copies x=1 to its followers. But too few of them can answer.',
    stuck,
    'C1 sends put x=1 again, to S3. It takes effect only once, even if a log holds it twice.',
    stuck,
  ]);

  page.run.pause();
  expect(page.look().text).toBe(stuck);
});

test.for<[string, object, RegExp]>([
  ['with sessions', PLAY, /again, to S\d\. It takes effect only once/],
  [
    'without',
    { ...PLAY, asking: { retry_ms: 300 }, start_with_sessions: undefined },
    /again, to S\d\. A client retries when no answer comes\.$/,
  ],
])('a put whose leader crashes while its copies travel is retried, %s', async ([, scenario, words]) => {
  const page = await after([PUT], scenario);
  await page.watch(LONG, says(/copies x=1/));
  await page.run.act({ do: 'crash', replica: 'S3' });

  expect(textsOf(await page.watch(LONG, isAnswered))).toContainEqual(expect.stringMatching(words));
});

const WITHOUT_SESSIONS = { ...PLAY, asking: { retry_ms: 300 }, start_with_sessions: undefined };

test.for<[string, object, string]>([
  ['with sessions', PLAY, 'It takes effect only once.'],
  ['without sessions', WITHOUT_SESSIONS, 'It may take effect twice.'],
  ['without their rule', { ...PLAY, rules_off: ['ApplyOnce'] }, ''],
])(
  'the second copy of a put is told as a retry, and an equal put is not, %s',
  async ([, scenario, reason]) => {
    const page = await after([PUT], scenario);
    await page.watch(LONG, says(/copies x=1/));
    await page.run.act({ do: 'crash', replica: 'S3' });
    await page.watch(LONG, isAnswered);

    const retries = page.pictures.filter(says(/the retried x=1/));
    expect(textsOf(retries).join()).toMatch(/copies the retried.*commits the retried/);
    expect(reasonOf(retries.at(-1)!.step!)).toBe(reason);
    expect(page.pictures.some(says(/only once/))).toBe(scenario === PLAY);

    page.run.play();
    await page.watch(LONG, isAnswered);
    await page.run.act(PUT);
    expect(textsOf(await page.watch(LONG, isAnswered)).join()).not.toContain('retried');
  },
);

test('a request that reached no log is retried, and not told as new', async () => {
  const page = await after([PUT, ...each('crash', 'S3')]);
  const texts = textsOf(await page.watch(LONG, isAnswered));

  expect(texts).toContainEqual(expect.stringMatching(/^C1 sends put x=1 again.* A client retries/));
  expect(texts.join()).not.toMatch(/talk to the leader/);
});

test('even with all its general reasons, a put after its leader has crashed takes at most 25 s', async () => {
  const page = await after([...each('crash', 'S3'), PUT]);
  expect((await page.watch(LONG, isAnswered)).length * TICK).toBeLessThanOrEqual(25_000);
});

test('a put whose leader crashes while its copies travel takes at most 20 s', async () => {
  const page = await after([{ ...PUT, key: 'y' }]);
  await page.watch(LONG, isAnswered);
  await page.run.act(PUT);
  await page.watch(LONG, says(/copies x=1/));
  await page.run.act({ do: 'crash', replica: 'S3' });
  expect((await page.watch(LONG, isAnswered)).length * TICK).toBeLessThanOrEqual(20_000);
});

test('the introduction’s put takes at most 12 s, and no other entry’s seats interrupt it', async () => {
  const page = await guidedPage(newRun('Your first cluster', [22, 26]));
  page.narration.replaceSummary((frame) => ({ what: beatOf(frame).rest }));
  page.run.frame.subscribe((frame) => page.run.playControls.overrideSpeed(beatOf(frame!).speed));
  await page.watch(LONG, says(/something to store/));

  await page.run.act({ ...PUT, key: 'color', value: 'red' });
  const pictures = await page.watch(LONG, isAnswered);
  expect(pictures.length * TICK).toBeLessThanOrEqual(12_000);
  expect(pictures.find(({ seats }) => seats)?.text).toMatch(/confirmed color=red/);
});

test.for<[RegExp, Action[]]>([
  [
    /^S\d leads term 2, but S3 thinks it still leads\. C1’s put x=1 waits at S3, which has no majority/,
    [
      { do: 'isolate', replica: 'S3' },
      { ...PUT, to: 'S3' },
    ],
  ],
  [
    /^The votes are split, so nobody wins term 2\. Random timers/,
    [...each('crash', 'S3'), ...each('time_out', 'S1', 'S2', 'S4', 'S5')],
  ],
  [/^S3 leads, but is frozen\. The others can elect/, [{ do: 'pause', replica: 'S3' }]],
  [
    /^The network loses 80%/,
    [
      { do: 'tune', network: { loss: 0.8 } },
      { do: 'pause', replica: 'S3' },
    ],
  ],
  [/S1 cannot hear S3, so it will force/, [{ do: 'cut', links: [['S3', 'S1']] }]],
  [/The network loses 30% of the messages/, [{ do: 'tune', network: { loss: 0.3 } }]],
  [/The link from S3 to S1 is cut, but .* enough to elect one/, [{ do: 'cut', links: [['S3', 'S1']] }, PUT]],
  [/The link from S1 to S3 is cut, but four of five/, [{ do: 'cut', links: [['S1', 'S3']] }]],
  [
    /are cut\. S3 leads, but has no majority/,
    [{ do: 'cut', links: ['S1', 'S2', 'S4'].map((from) => [from, 'S3']) }],
  ],
  [/Heartbeats are so rare/, [{ do: 'tune', raft: { heartbeat_ms: 200 } }]],
  [/put x=1 waits, because S1 is down/, [...each('crash', 'S1'), { ...PUT, to: 'S1' }]],
  [
    /^The network loses 60%.* has no answer yet/,
    [{ do: 'tune', network: { loss: 0.6 } }, ...each('crash', 'S3'), PUT],
  ],
])('the line says %s', async ([words, actions]) => {
  const page = await after(actions);
  expect(textsOf(await page.watch(LONG, says(words)))).toContainEqual(expect.stringMatching(words));
});

test.for<[string, Action[]]>([
  ['Every replica is down.', each('crash', 'S1', 'S2', 'S3', 'S4', 'S5')],
  ['The network loses every message.', [{ do: 'tune', network: { loss: 1 } }]],
  ['The network loses 80%', [{ do: 'tune', network: { loss: 0.8 } }]],
  ['Every candidate gives up', [{ do: 'tune', network: { latency_ms: [200, 210] } }, ...each('crash', 'S3')]],
  ['S5 keeps forcing new elections. It was removed', [{ do: 'remove', replica: 'S5' }]],
  [
    'S5 keeps forcing new elections. It can send',
    [{ do: 'cut', links: ['S1', 'S2', 'S3', 'S4'].map((from) => [from, 'S5']) }],
  ],
])('no election interrupts "%s"', async ([words, actions]) => {
  const page = await after(actions);
  await page.watch(LONG, ({ text }) => text.includes(words));

  expect(textsOf(await page.watch(LONG / 2))).toEqual([expect.stringContaining(words)]);
});

test('a lasting cause keeps the line while a put seeks the leader', async () => {
  const slowDisks: Action = { do: 'tune', disk: { sync_ms_of: { S1: 100, S2: 100, S4: 100 } } };
  const page = await after([slowDisks, ...each('crash', 'S3'), PUT]);
  const summaries = (await page.watch(10_000)).filter(({ step }) => isSummary(step));

  expect(textsOf(summaries)).not.toEqual([]);
  expect(textsOf(summaries).filter((text) => !text.includes('slow disks'))).toEqual([]);
});

test('a put that waits for slow disks is explained', async () => {
  const page = await after([{ do: 'tune', disk: { sync_ms_of: { S1: 2000, S2: 2000, S4: 2000 } } }, PUT]);
  const words = /put x=1 waits, because S1, S2 and S4 have slow disks/;
  expect(textsOf(await page.watch(LONG, says(words))).at(-1)).toMatch(words);

  page.run.pause();
  expect(page.look().text).toMatch(words);
});

test('a removed replica does not hide that the majority is gone', async () => {
  const page = await after([{ do: 'remove', replica: 'S5' }]);
  await page.watch(LONG, says(/keeps forcing/));
  for (const action of [...each('crash', 'S1', 'S3'), PUT]) await page.run.act(action);
  await page.watch(10_000);

  expect(textsOf(await page.watch(LONG / 2))).toEqual([expect.stringMatching(/put x=1 waits, because/)]);
});

test('the votes of a win that is not told do not stand beside the leader’s entries', async () => {
  const page = await after([{ do: 'remove', replica: 'S5' }]);
  await page.watch(LONG, says(/keeps forcing/));
  await page.watch(LONG, ({ frame }) => leaderRow(frame) < 0);
  await page.watch(LONG, ({ frame }) => leaderRow(frame) >= 0);

  expect(leaderRow(page.look().frame)).not.toBe(-1);
  expect(page.look().seats).toBeUndefined();
});

test('a held win counts votes, and leaves out that its voters denied the loser', async () => {
  const page = await after(each('crash', 'S3'), { ...PLAY, replicas: 9 });
  await page.run.act({ do: 'time_out', replica: 'S1' });
  await page.run.ask({ type: 'advance', to: page.look().frame.now + 10_000 });
  await page.run.act({ do: 'time_out', replica: 'S5' });
  await page.watch(LONG, says(/voted for S1/));

  const { frame, step } = page.look();
  expect(step?.seats?.text).toBe('5 of 9 votes');
  expect(JSON.stringify(cardContents(frame, 'roomy', {}, true))).toContain('already voted');
  expect(JSON.stringify(cardContents(frame, 'roomy', { fullSeats: step?.seats }, true))).not.toContain(
    'already voted',
  );
});

test('a frozen replica does not count toward its side’s majority', async () => {
  const page = await after([
    { do: 'isolate', replica: 'S1' },
    ...each('crash', 'S2'),
    { do: 'pause', replica: 'S4' },
  ]);
  const verdicts = sideLabels(page.look().frame, {}).map(({ verdict }) => verdict);
  expect(verdicts).toEqual(['No majority', 'No majority']);
});

test('a scenario’s crash is told, even between an answer and the next request', async () => {
  const actions = [
    { at_ms: 1, do: 'time_out', replica: 'S3' },
    { at_ms: 200, ...PUT, to: 'S3' },
    { at_ms: 270, do: 'crash', replica: 'S3' },
    { at_ms: 275, ...PUT },
  ];
  const page = await guidedPage({ ...newRun('Script', [20, 20]), actions });
  const texts = textsOf(await page.watch(LONG, ({ frame }) => frame.now > 400_000));
  expect(texts).toContain('S3 crashes.');
});

test('a restart and catching up each get a step', async () => {
  const page = await after([...each('crash', 'S1'), PUT]);
  await page.watch(15_000);
  await page.run.act({ do: 'restart', replica: 'S1' });

  const texts = textsOf(await page.watch(15_000));
  expect(texts[0]).toBe(
    'S1 restarts as a follower. It has kept its log, but must learn again what is committed.',
  );
  expect(texts).toContain('S1 catches up. S3 sends it the entries that it missed.');
});

test.for<[string, Action[], string[]]>([
  ['with nothing after it', [], ['S1 has installed the snapshot, and has caught up.']],
  [
    'and a later entry',
    [{ ...PUT, value: '2' }],
    [
      'S1 has installed the snapshot.',
      'S1 catches up. S3 sends it the entries that it missed.',
      'S1 has caught up.',
    ],
  ],
])('catching up through a snapshot %s is told to its end', async ([, later, ending]) => {
  const page = await after([...each('crash', 'S1'), PUT]);
  await page.watch(25_000);
  await page.run.act({ do: 'compact', replica: 'S3' });
  for (const action of later) await page.run.act(action);
  await page.watch(15_000);
  await page.run.act({ do: 'restart', replica: 'S1' });

  await page.watch(LONG, says(/sends it a snapshot/));
  const pictures = await page.watch(LONG, says(/leads term/));
  expect(textsOf(pictures).slice(1, -1)).toEqual(ending);
  expect(pictures.filter((picture) => !isTrueOfFrame(picture))).toEqual([]);
});

test('Get reads the key that was written last, and the sentence gives the value', async () => {
  const page = await after([{ ...PUT, key: 'color', value: 'red' }]);
  const { nextGet } = await import('../../../src/panels/client/quick-request');
  await page.watch(LONG, isAnswered);

  await page.run.act(nextGet.value);
  expect(textsOf(await page.watch(15_000))).toContain('C1 has its answer: color is red.');
});

test('"Watch again" does not appear in the middle of a story', async () => {
  const page = await after([...each('crash', 'S3'), PUT]);
  await page.watch(LONG, (picture) => isAnswered(picture) || page.narration.canWatchAgain.value);
  expect(isAnswered(page.look())).toBe(true);
});

/** A page on which S3 has an entry that the new leader lacks, and whose links have just been healed. */
async function healed(): Promise<GuidedPage> {
  const page = await after([{ do: 'isolate', replica: 'S3' }, PUT]);
  await page.watch(31_700);
  await page.run.act({ do: 'heal' });
  return page;
}

test('after a heal, "Watch again" waits for the repair', async () => {
  const page = await healed();
  const pictures = await page.watch(LONG, () => page.narration.canWatchAgain.value);

  expect(textsOf(pictures)).toContainEqual(expect.stringMatching(/S3 replaces/));
  expect(page.narration.canWatchAgain.value).toBe(true);
});

test('"Why?" beside a replacement is about the logs, and its pause keeps the sentence', async () => {
  const page = await healed();
  await page.watch(LONG, says(/S3 replaces/));
  page.run.pause();
  expect(page.look().text).toMatch(/S3 replaces/);

  const reply = await page.run.ask({ type: 'explain', question: page.look().step!.question! });
  expect(JSON.stringify(reply)).toContain("The leader's log wins");
});

test('a get at a replaced leader is not told as the new leader’s', async () => {
  const get = { do: 'request', client: 'C1', to: 'S3', op: 'get', key: 'x' } as const;
  const page = await after([get]);
  await page.watch(LONG, isAnswered);
  await page.run.act(get);
  await page.watch(LONG, isAnswered);
  await page.run.act({ do: 'isolate', replica: 'S3' });
  await page.watch(LONG, says(/leads term 2, but/));
  await page.run.act(get);

  const texts = textsOf(await page.watch(LONG / 2));
  expect(texts.join()).not.toContain('handles');
  expect(texts.at(-1)).toContain('C1’s get x waits at S3, which has no majority.');
});

test('a repair says that the leader’s log wins only while that law holds', async () => {
  const page = await healed();
  await page.watch(LONG, says(/S3 replaces/));
  const { frame, text } = page.look();

  const lawless = { ...frame, situation: { ...frame.situation!, leadersLogWins: false } };
  expect(stepsAt(lawless, {}).map(reasonOf)).toContain('The logs disagreed at index 2.');
  expect(text).toContain('The leader’s log wins');
});

test('an older put’s retry is not told as new', async () => {
  const page = await after([PUT, ...each('crash', 'S3')]);
  await page.watch(LONG, says(/voted for/));
  await page.run.act({ ...PUT, key: 'y' });

  await page.watch(LONG, says(/copies x=1/));
  expect(page.look().text).toMatch(/copies x=1.* C1 asked for this earlier/);
});

test('without a majority, an older put’s retry does not interrupt the summary', async () => {
  const page = await after([...each('crash', 'S1', 'S2', 'S4'), PUT]);
  await page.watch(6000);
  await page.run.act({ ...PUT, key: 'y' });

  expect(textsOf(await page.watch(LONG / 2)).join()).not.toContain('copies x=1');
});

test('the summary does not reassure while a put is lost for good', async () => {
  const page = await after(each('crash', 'S1'), { ...PLAY, clients: 2 });
  await page.run.act({ ...PUT, to: 'S1' });
  await page.run.act({ ...PUT, client: 'C2', key: 'y' });

  await page.watch(LONG);
  expect(page.look().text).toBe('S3 leads term 1. C1’s put x=1 waits, because S1 is down.');
});

test('adding a replica ends the demonstration’s script', async () => {
  const page = await guidedPage(JSON.parse(FREE_PLAY) as object);
  const { addSpare } = await import('../../../src/panels/members/add-member');
  await page.watch(LONG, says(/voted for/));

  expect(await addSpare()).toBe(true);
  await page.run.act({ do: 'add', replica: 'S6' });
  await page.run.ask({ type: 'advance', to: 3_000_000 });
  expect(page.look().frame.now).toBe(3_000_000);
  expect(page.look().frame.answers).toEqual([]);
});

test('a link to the commit of a long put shows the commit', async () => {
  const page = await after([{ ...PUT, key: 'greeting', value: 'hello to everybody in the room' }]);
  await page.watch(LONG, says(/commits it/));
  const { text, frame, seats } = page.look();

  page.run.pause();
  await page.run.open(JSON.stringify(PLAY), { actions: [...page.run.actions.value], to: frame.now });
  expect(page.look()).toMatchObject({ text, seats });
});

test('while a prediction is open, the status does not tell who has a majority', async () => {
  const page = await after([{ do: 'isolate', replica: 'S3' }]);
  expect(page.narration.clusterStatus(page.look().frame)).toBe('S3 leads, but has no majority.');

  (await import('../../../src/state/run/limits')).noteHold({ seed: 1, last: Infinity });
  expect(page.narration.clusterStatus(page.look().frame)).toBe('S3 leads term 1.');
  expect(page.narration.standIn.value).toBe('S3 leads term 1.');
});
