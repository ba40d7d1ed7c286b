import { expect } from 'vitest';
import { compareFragment } from '../../src/share/compare-link';
import type { Person } from '../person';
import { test } from './page';

/** A leader crash with 3 and 5 replicas, over 5 seeds. Links of this version must open forever. */
const LINK =
  '#compare.1.eJwtjssKwjAQRf_lrrMoSkECbv0JR2RIphpMk5KkhRLy79Lo9hzuoyIbCZxchEYlFFe8EDThxs7HTRJBESTY55wJ-jQMgyKwKS6GA9wrgctPXrqzsecnXn3p4Y8LtiOTOL87KpxeUjr0wvZYaY8Ghbj0YuiKLGIz9KiwcdqhkWTxznC-ntWIpjAL5zUJNKb_V7QvxM1ERw';

const panelOf = (she: Person) => she.page.getByRole('complementary', { name: 'Compare' });

/** Opens the worst run with 3 replicas in place of her own with 5. Returns the figure on its button. */
async function watchesWorstRun(she: Person): Promise<string> {
  await expect.poll(() => panelOf(she).innerText()).toContain('Finished 10 runs');

  const worst = panelOf(she)
    .getByRole('button', { name: /Watch the worst run/ })
    .first();
  const [figure] = /[\d,.]+ ms/.exec(await worst.innerText())!;
  await worst.click();
  await expect.poll(() => she.replicas()).toHaveLength(3);
  return figure;
}

test('a link opens its comparison, and the worst run opens on the stage', async ({ visit }) => {
  const she = await visit({ at: LINK });
  const panel = she.page.getByRole('complementary', { name: 'Compare' });
  await watchesWorstRun(she);
  await expect.poll(() => panel.innerText()).toContain('The stage shows a repeated run');

  await panel.getByRole('button', { name: 'Back to the original' }).click();
  await expect.poll(() => she.replicas()).toHaveLength(5);
});

test('closing Compare gives her own run back', async ({ visit }) => {
  const she = await visit({ at: LINK });
  await watchesWorstRun(she);

  await panelOf(she).getByRole('button', { name: 'Close Compare' }).click();
  await expect.poll(() => she.replicas()).toHaveLength(5);
});

test('a tool that replaces Compare leaves her a way back to her own run', async ({ visit }) => {
  const she = await visit({ at: LINK });
  await watchesWorstRun(she);

  await she.picks('Tools', 'Search for a failure');
  await she.seesNotice(/still shows a run from Compare/);
  await expect.poll(() => she.replicas()).toHaveLength(3);

  await she.notices.getByRole('button', { name: 'Back to the original' }).click();
  await expect.poll(() => she.replicas()).toHaveLength(5);
});

test('while she watches a repeated run, only the comparison gets the crash', async ({ visit }) => {
  const scenario = JSON.stringify({ title: 'Calm', end_ms: 1000, clients: 1, workload: { rate: 20 } });
  const she = await visit({
    at: await compareFragment({ scenario, options: { seeds: 5, vary: 'replicas=3,5' } }),
  });
  const panel = panelOf(she);
  const repeated = () => panel.locator('.compare-repeated').innerText();
  await watchesWorstRun(she);

  await panel.getByRole('button', { name: 'Add a leader crash' }).click();
  await expect.poll(repeated).toMatch(/crash/i);
  await expect.poll(() => she.replicas()).toHaveLength(3);

  await panel.getByRole('button', { name: 'Back to the original' }).click();
  await expect.poll(() => she.replicas()).toHaveLength(5);
  await expect.poll(repeated).not.toMatch(/crash/i);
});

test('while she watches a repeated run, only the comparison gets the load', async ({ visit }) => {
  const she = await visit({ at: LINK });
  const panel = panelOf(she);
  await watchesWorstRun(she);

  await panel.getByRole('button', { name: 'Add load' }).click();
  await expect.poll(() => panel.innerText()).toContain('Get latency');
  await expect.poll(() => she.replicas()).toHaveLength(3);

  await panel.getByRole('button', { name: 'Back to the original' }).click();
  await expect.poll(() => she.replicas()).toHaveLength(5);
  await expect.poll(() => panel.innerText()).toContain('no load.');
});

test.for([
  ['no requests', []],
  [
    'a single put',
    [{ at_ms: 600, do: 'request', client: 'C1', to: 'leader', op: 'put', key: 'x', value: '1' }],
  ],
] as const)('with %s, the worst run shows its failover', async ([, requests], { visit }) => {
  const crash = { at_ms: 1000, do: 'fault', kind: 'crash', target: 'leader' };
  const scenario = JSON.stringify({ title: 'No load', end_ms: 2500, actions: [...requests, crash] });
  const options = { seeds: 5, vary: 'replicas=3,5' };
  const she = await visit({ at: await compareFragment({ scenario, options, measure: 'failover' }) });
  const figure = await watchesWorstRun(she);

  const chart = she.page.getByRole('region', { name: 'What clients see' });
  await expect.poll(() => chart.innerText()).toMatch(new RegExp(`Longest failover\\s*${figure}`));
});

test('the comparison follows its form and the run on the stage', async ({ visit }) => {
  const she = await visit({ at: LINK });
  const panel = she.page.getByRole('complementary', { name: 'Compare' });
  await expect.poll(() => panel.innerText()).toContain('Finished 10 runs');

  await she.page.getByLabel('Vary').selectOption('raft.reads');
  await expect.poll(() => panel.innerText()).toContain('There is no difference');

  await panel.getByRole('button', { name: 'Add load' }).click();
  await expect.poll(() => panel.innerText()).toContain('Get latency');

  await she.opens({ title: 'Another', replicas: 3, end_ms: 1000 });
  await expect.poll(() => panel.innerText()).toContain('Each run lasts 1 s, with 3 replicas and no load.');
});

test('an experiment keeps its question when the regions change, and a value can be kept', async ({
  visit,
}) => {
  const she = await visit({ at: '#scenario.lost-region' });
  const panel = she.page.getByRole('complementary', { name: 'Compare' });
  await she.page.getByLabel('Seeds').selectOption('20');

  await she.page.getByRole('button', { name: 'Network' }).click();
  await she.page.getByLabel('Layout').selectOption('Two regions, 3+2');
  await she.page.keyboard.press('Escape');
  await expect.poll(() => panel.innerText()).toContain('20 of 20 runs (West) had not recovered');

  // The next change comes before the kept run has opened.
  const keep = panel.getByRole('group', { name: 'Keep a value' }).getByRole('button', { name: 'East' });
  await expect.poll(() => keep.isEnabled()).toBe(true);
  await keep.evaluate((button: HTMLElement) => {
    button.click();
    const vary = document.querySelector<HTMLSelectElement>('.compare-vary select')!;
    vary.selectedIndex = [...vary.options].findIndex(({ text }) => text === 'Election timeout');
    vary.dispatchEvent(new Event('change'));
  });
  await expect.poll(() => panel.innerText()).toMatch(/Crash every replica in East\..*keep:.*\d+–\d+/s);
});

test('a slow disk that the paper’s Raft hides offers etcd’s, and keeps the question', async ({ visit }) => {
  const she = await visit({ at: LINK });
  const panel = she.page.getByRole('complementary', { name: 'Compare' });
  await expect.poll(() => panel.innerText()).toContain('Finished 10 runs');

  await she.opens({
    title: 'Slow disk',
    revision: 2,
    actions: [
      { at_ms: 400, do: 'tune', workload: { rate: 20 } },
      { at_ms: 1000, do: 'fault', kind: 'slow_disk', target: 'leader', sync_ms: 100 },
    ],
  });
  await expect.poll(() => panel.innerText()).toContain('does not wait for its own disk');

  await panel.getByRole('button', { name: 'More choices' }).click();
  await panel.getByLabel('Vary').selectOption('actions.1.sync_ms');
  await panel.getByRole('button', { name: 'Use etcd’s Raft' }).click();

  await expect.poll(() => panel.innerText()).toContain("This models etcd's Raft.");
  await expect.poll(() => panel.getByLabel('Vary').inputValue()).toBe('actions.0.sync_ms');
  await expect.poll(() => panel.innerText()).not.toMatch(/does not wait|had no leader/);

  const window = async () => await she.settings.getByLabel('Max in-flight AppendEntries').inputValue();
  await she.shows('settings');
  await expect.poll(window).toBe('512');
  await she.settings.getByLabel('Which Raft').selectOption('paper');
  await expect.poll(window).toBe('4');
});

test('a burst of loss that was taken for setup can be repeated', async ({ visit }) => {
  const she = await visit({ at: LINK });
  const panel = she.page.getByRole('complementary', { name: 'Compare' });
  await expect.poll(() => panel.innerText()).toContain('Finished 10 runs');

  await she.opens({
    title: 'Burst',
    revision: 2,
    actions: [
      { at_ms: 1000, do: 'tune', network: { loss: 0.8 } },
      { at_ms: 2000, do: 'tune', network: { loss: 0 } },
    ],
  });
  await panel.getByRole('button', { name: 'Repeat it too' }).click();

  await expect.poll(() => panel.innerText()).toContain('At 1,000 ms: Set Loss to 80%.');
});
