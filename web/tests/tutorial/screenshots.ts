/** Does what the tutorials in `docs` tell their readers to do, and takes their pictures. */
import { test } from '../e2e/browser';
import { writesTheStraggler } from '../parts/ask';
import { findsCase, replicaCard } from '../parts/replica';
import { storedLink } from '../stored-links';
import { planCluster } from './plan';
import { save } from './save';

test('a cluster in three regions is compared', async ({ visit }) => {
  const viewport = { width: 1366, height: 800 };
  const screen = { viewport, deviceScaleFactor: 1.5 };
  const she = await visit({ ...screen, at: '#play', panels: '', colorScheme: 'light', painted: true });
  she.page.setDefaultTimeout(300_000);
  // The run then stays paused.
  await she.page.emulateMedia({ reducedMotion: 'reduce' });

  await planCluster(she);
  await she.page.getByRole('button', { name: /outage · Why\?/ }).waitFor();
  await she.standsStill();
  await save(she.page, 'compare', { x: 0, y: 0, ...viewport });
});

test('a teacher asks about a paused run', async ({ visit }) => {
  const viewport = { width: 1366, height: 900 };
  const screen = { viewport, deviceScaleFactor: 1.5 };
  const she = await visit({ ...screen, at: '#play', panels: '', colorScheme: 'light', painted: true });

  const editor = await writesTheStraggler(she);
  await editor.getByLabel('Title').scrollIntoViewIfNeeded();
  await editor.getByRole('heading', { name: 'Write questions' }).focus();
  await save(she.page, 'ask', { x: 0, y: 0, ...viewport });
});

test('a learner is a follower whose log conflicts with an AppendEntries', async ({ visit }) => {
  const viewport = { width: 1366, height: 768 };
  const screen = { viewport, deviceScaleFactor: 1.5 };
  const she = await visit({ ...screen, at: '#replica.log', panels: '', colorScheme: 'light', painted: true });

  const card = replicaCard(she.page);
  await findsCase(card, (_, steps) => steps.some((step) => 'press' in step && step.press.includes('-log')));
  await save(she.page, 'replica', (await card.boundingBox())!);
});

test('the link of the worker that loses a job', async ({ visit }) => {
  const screen = { viewport: { width: 1366, height: 768 }, deviceScaleFactor: 1.5 };
  const she = await visit({
    ...screen,
    at: storedLink('lost-job'),
    panels: '',
    colorScheme: 'light',
    painted: true,
  });

  await she.history.getByText('→ lost').waitFor();
  await she.standsStill();
  await save(she.page, 'race', (await she.history.boundingBox())!);
});
