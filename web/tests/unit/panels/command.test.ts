/** Lines of the request field, from their text to the run's actions. */
import { describe, expect, test } from 'vitest';
import { parseRequest, typed } from '../../../src/engine/words/parse-request';
import { FREE_PLAY, newRun } from '../../../src/state/run/scenarios';
import { randomBelow, seeds } from '../random';
import { realPage } from '../real-page';

const page = await realPage();
const { run, moment } = page;
const { sendLine } = await import('../../../src/panels/client/send-line');
const { examples } = await import('../../../src/panels/client/examples');
const { noteTaskCard } = await import('../../../src/state/places/activity-card');

const LETTERS = Array.from('ab1 =:"“”„\'‘\\\t　：→色😀');
const PIECES = [
  ...LETTERS,
  '""',
  '<b>',
  '$&',
  'by lease',
  'C2:',
  'to S1',
  'not set',
  ' --all',
  ' NX',
  '; get ',
];
const WORDS = ['put ', 'get ', 'delete ', 'cas ', 'C1: ', 'C7: ', 'to S9: ', '\ud83d', ...PIECES];

function randomText(pieces: string[], below: (limit: number) => number): string {
  return Array.from({ length: 1 + below(6) }, () => pieces[below(pieces.length)]!).join('');
}

async function opens(scenario: object | string, ms = 600): Promise<void> {
  const text =
    typeof scenario === 'string' ? scenario : JSON.stringify({ ...newRun('A run', [12, 22]), ...scenario });
  await run.open(text, { to: ms * 1000 });
}

const waits = (ms: number) => moment.goTo(run.frame.value!.now + ms * 1000);
const lastAnswer = () => run.frame.value!.answers.at(-1);

test.each([
  ['put color dark red', { client: 'C1', to: 'leader', op: 'put', key: 'color', value: 'dark red' }],
  ['  PUT  color   red ', { op: 'put', key: 'color', value: 'red' }],
  ['put x=1', { key: 'x', value: '1' }],
  ['put "my key" = a=b', { key: 'my key', value: 'a=b' }],
  ['put “color ” “dark red”', { key: 'color ', value: 'dark red' }],
  ['put x it\'s 5" long', { value: 'it\'s 5" long' }],
  ['get color by lease', { op: 'get', key: 'color', read: 'lease' }],
  ['SET name ada\n', { op: 'put', key: 'name', value: 'ada' }],
  ['Del name', { op: 'delete', key: 'name' }],
  ['put t -5', { value: '-5' }],
  ['put t -inf', { value: '-inf' }],
  ['put quote hi —Ada', { value: 'hi —Ada' }],
  ['put message hello from S1', { value: 'hello from S1' }],
  ['put mode = NX', { value: 'NX' }],
  ['put note well-known - really; yes', { value: 'well-known - really; yes' }],
  ['cas lock me ""', { expect: 'me', value: '' }],
  ['delete color', { op: 'delete', key: 'color' }],
  ['cas lock "" me', { op: 'compare_and_set', key: 'lock', expect: '', value: 'me' }],
  ['cas lock ”” me', { expect: '', value: 'me' }],
  ['cas lock ‘’ me', { expect: '', value: 'me' }],
  ['cas lock „“ ‚me too‘', { expect: '', value: 'me too' }],
  ['c2 to s1: get color', { client: 'C2', to: 'S1', op: 'get' }],
  ['C2：put　颜色＝红', { client: 'C2', to: 'leader', key: '颜色', value: '红' }],
  ['S3: get color', { client: 'C1', to: 'S3' }],
])('%s', (line, request) => {
  expect(parseRequest(line)).toMatchObject(request);
});

test.each([
  ['incr x', /^Start with put, get/],
  ['put --prev-kv foo bar', /no flags/],
  ['put foo "bar" --lease=1234abcd', /no flags/],
  ['get -recurse', /no flags/],
  ['put foo bar —lease=1', /no flags/],
  ['put size large xx', /in quotes/],
  ['get color from S1', /replica first/],
  ['put token abc EX 60', /no flags/],
  ['SET lock me NX PX 30000', /use cas/],
  ['put a 1; get a', /one line at a time/],
  ['put a 1 && get a', /one line at a time/],
  ['put color blue to S1', /to S1: /],
  ['cas lock not set→me', /"" if not set/],
  ['cas lock=me if not set', /"" if not set/],
  ['delete lock if it is me', /cas lock me ""/],
  ['C2:', /^Start with put, get/],
  ['put "" 1', /^Name a key/],
  ['put x ""', /^Add a value/],
  ['put x "dark red', /closing quote/],
  ['get my key', /in quotes/],
  ['get x by magic', /by log, by read_index or by lease/],
  ['cas lock me', /old value/],
  [`put x ${'色'.repeat(3334)}`, /10,000 bytes/],
])('mistake %#', (line, sentence) => {
  expect(parseRequest(line)).toMatch(sentence);
});

test.each(['-v', '--all', '—x', '-5'])('an example with the key %s can be sent', (key) => {
  expect(parseRequest(`get ${typed(key)}`)).toMatchObject({ key });
});

test.each(seeds(4))('any text in quotes reaches the request unchanged, with seed %i', async (seed) => {
  const below = randomBelow(seed);
  const quoted = (text: string) => `"${text.replaceAll('"', '""')}"`;
  await opens({ seed });

  for (let nth = 0; nth < 40; nth++) {
    const [key, old, value] = [0, 1, 2].map(() => randomText(PIECES, below)) as [string, string, string];
    const lines = [
      [`put ${quoted(key)} ${quoted(value)}`, { op: 'put', key, value }],
      [`get ${quoted(key)}`, { op: 'get', key }],
      [`delete ${quoted(key)}`, { op: 'delete', key }],
      [
        `cas ${quoted(key)} ${quoted(old)} ${quoted(value)}`,
        { op: 'compare_and_set', key, expect: old, value },
      ],
    ] as const;
    const [line, op] = lines[nth % lines.length]!;

    await sendLine(line);
    expect(run.actions.value[nth]?.action, line).toEqual({
      do: 'request',
      client: 'C1',
      to: 'leader',
      ...op,
    });
  }
});

test.each(seeds(4))('a refused line leaves the run unchanged, with seed %i', async (seed) => {
  const below = randomBelow(seed);
  const state = () => [page.hash(), run.actions.value.length, run.settings.value!.clients, page.noticeText()];
  await opens({ seed });
  let refused = 0;

  const mistakesOfNextClient = [
    'C2: put x',
    'C2 to S9: get x',
    `C2: put x ${'v'.repeat(10_001)}`,
    'C2: get \ud83d',
  ];
  const random = Array.from({ length: 150 }, () => WORDS[below(7)]! + randomText(WORDS, below));
  for (const line of [...mistakesOfNextClient, ...random]) {
    const before = state();
    const result = await sendLine(line);
    if ('do' in result) continue;

    refused += 1;
    expect(result.text, line).toMatch(/^[A-Z]/);
    expect(state(), line).toEqual(before);
  }
  expect(refused).toBeGreaterThan(50);
});

test('a request in a paused run says so, until time moves', async () => {
  await opens({});
  await sendLine('put x 1');
  expect(page.noticeText()).toMatch(/^The run is paused/);

  await waits(10);
  expect(page.noticeText()).toBeFalsy();
});

describe('the next client', () => {
  test('joins free play, whose keys stay, and every example works', async () => {
    await opens(FREE_PLAY);
    const answers = [];
    for (const { line } of examples()) {
      await sendLine(line);
      await waits(300);
      answers.push(run.frame.value!.mechanisms!.clients!.map(({ current }) => current.result));
    }

    expect(answers).toEqual([
      ['ok'],
      ['red'],
      ['ok'],
      ['ok'],
      ['ok', 'failed: lock was already set'],
      [expect.stringMatching(/^not the leader, ask S\d|^not set/), 'failed: lock was already set'],
    ]);
  });

  test('joins without showing an earlier moment of the run', async () => {
    await opens({}, 600);
    const shownTimes = new Set<number>();
    const stop = run.frame.subscribe((frame) => void shownTimes.add(frame!.now));
    await sendLine('C2: get x');
    stop();

    expect(run.settings.value!.clients).toBe(2);
    expect([...shownTimes]).toEqual([600_000]);
  });

  test('joins a run with regions', async () => {
    await opens({ regions: { West: ['S1', 'S2', 'C1'], East: ['S3', 'S4', 'S5'] } });
    await sendLine('put x 1');
    await waits(600);
    await sendLine('C2: get x');
    await waits(600);
    expect(lastAnswer()).toMatchObject({ client: 'C2', value: '1' });
  });

  test('does not join if it would have shared the load, but the run can start over with it', async () => {
    await opens({ workload: { rate: 50 } }, 1500);
    const before = page.hash();

    const refusal = await sendLine('C2: get x');
    expect(refusal).toMatchObject({
      text: expect.stringContaining('would change') as string,
      remedy: { text: 'Start over with C2' },
    });
    expect([page.hash(), run.settings.value!.clients]).toEqual([before, 1]);

    if ('remedy' in refusal) refusal.remedy.press();
    await expect.poll(() => run.settings.value!.clients).toBe(2);
  });

  test('does not join a task, which says who exists', async () => {
    await opens({});
    noteTaskCard(true);
    expect(await sendLine('C2: get x')).toEqual({ text: 'There is no C2: this run has only the client C1.' });
    noteTaskCard(false);
  });
});
