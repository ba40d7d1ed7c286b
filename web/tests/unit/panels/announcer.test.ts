/** What a screen reader hears. The test decides when the page renders, and no real time passes. */
import { Window } from 'happy-dom';
import { createElement, render } from 'preact';
import { act as inOneRender } from 'preact/test-utils';
import { afterEach, expect, test, vi } from 'vitest';
import { ORDERLY } from '../../clusters';
import { realPage } from '../real-page';

afterEach(() => void vi.useRealTimers());

async function listener(settings: object = {}) {
  const { run, moment } = await realPage();
  const { announce, Announcer } = await import('../../../src/panels/page/announcer');
  const { sendRequest } = await import('../../../src/panels/client/quick-request');
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  await run.open(JSON.stringify({ ...ORDERLY, ...settings }), { to: 400_000 });

  const root = new Window().document.body as unknown as HTMLElement;
  render(createElement(Announcer, null), root);

  async function pass(ms: number): Promise<void> {
    await moment.goTo(run.frame.value!.now + ms * 1000);
    while (!run.still.value) await new Promise(setImmediate);
  }

  /** The lines that this adds to the live region. */
  async function hears(happen: () => Promise<void> | void): Promise<string[]> {
    const before = new Set(root.querySelectorAll('p'));
    await inOneRender(happen);
    return [...root.querySelectorAll('p')]
      .filter((line) => !before.has(line))
      .map((line) => line.textContent);
  }

  const put = (value: string, to = 'S1') =>
    sendRequest({ do: 'request', client: 'C1', to, op: 'put', key: 'x', value });
  return { run, announce, pass, hears, put };
}

test.for(['before', 'after'])('an answer is heard once, although a step comes just %s it', async (order) => {
  const { announce, pass, hears, put } = await listener();
  await put('blue');

  const heard = await hears(async () => {
    if (order === 'before') announce('A step.');
    await pass(100);
    if (order === 'after') announce('A step.');
  });
  expect(heard).toEqual([expect.stringMatching(/^put.*blue.*: ok/), 'A step.']);
  expect(await hears(() => announce('A step.'))).toEqual(['A step.']);
});

test('two answers in one frame are both heard, and a lost request has none', async () => {
  const { run, pass, hears, put } = await listener();
  await run.act({ do: 'crash', replica: 'S5' });
  await put('lost', 'S5');
  await put('blue');
  await put('green');

  const heard = await hears(() => pass(100));
  expect(heard.join().match(/lost|blue|green/g)).toEqual(['blue', 'green']);
});

test('the opening of a session is not taken for the answer', async () => {
  const { pass, hears, put } = await listener({ asking: { sessions: true } });
  await put('blue');

  const heard: string[] = [];
  for (let steps = 0; steps < 30; steps++) heard.push(...(await hears(() => pass(10))));
  expect(heard).toEqual([expect.stringMatching(/^put.*blue.*: ok/)]);
});

test('an answer is heard although a hundred other requests pass between two frames', async () => {
  const { pass, hears, put } = await listener({ workload: { rate: 100 } });
  await put('blue');

  expect(await hears(() => pass(1000))).toEqual([expect.stringMatching(/^put.*blue.*: ok/)]);
});
