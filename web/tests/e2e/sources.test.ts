import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { gunzipSync } from 'node:zlib';
import { expect } from 'vitest';
import { ORDERLY } from '../clusters';
import { test } from './browser';
import { picksZip } from '../parts/sources';

const pathOf = (name: string) => fileURLToPath(new URL(name, import.meta.url));
const FOLDER = pathOf('../logs/zap-slow-disk');
const log = (member: string) => gunzipSync(readFileSync(`${FOLDER}/${member}.log.gz`)).toString();
const WHY = 'The leader m1’s disk took 3.0 s for one write';

test('an engineer learns which log is missing, adds it, and rebuilds what happened', async ({ visit }) => {
  const she = await visit();
  const answer = she.page.getByRole('complementary', { name: 'Your logs' });
  await she.dropsAll([
    ['b.log', log('m2').replaceAll('m2', '<i>m2')],
    ['c.log', log('m3')],
  ]);
  await expect
    .poll(() => answer.innerText())
    .toMatch(/<i>m2[^]*did not find out why[^]*Missing: the log of m1/);
  await answer.locator('input').setInputFiles(`${FOLDER}/m1.log.gz`);
  await expect.poll(() => answer.innerText()).toContain(WHY);
  await she.stage.getByRole('button', { name: 'm1, leader, term 2, up' }).waitFor();
  await answer.getByRole('button', { name: /slow fdatasync/ }).click();
  await expect.poll(() => she.playControls.innerText()).toContain('08:47:47.027');
  await answer.getByRole('button', { name: 'Rebuild as a scenario' }).click();
  await expect.poll(() => answer.innerText()).toContain('m3 is elected');
  await expect.poll(async () => (await she.replicas())[0]).toMatch(/^S1,/);
});

test('a history is checked, then checked again with its initial value', async ({ visit }) => {
  const she = await visit();
  const history = she.page.getByRole('region', { name: 'Request history' });
  await she.drops('history.txt', ':nemesis :info :kill n1\n7 :invoke :read nil\n7 :ok :read 0\n');
  await expect.poll(() => history.textContent()).toMatch(/Not linearizable.*client 7.*kill n1/);
  await history.getByRole('button', { name: /^Assume/ }).click();
  await expect.poll(() => history.innerText()).toContain('Linearizable');
});

test('the file picker opens a file', async ({ visit }) => {
  const she = await visit();
  await she.page.getByRole('button', { name: /^Scenario: / }).click();
  const [chooser] = await Promise.all([
    she.page.waitForEvent('filechooser'),
    she.page.getByRole('button', { name: 'Open file…' }).click(),
  ]);
  await chooser.setFiles({
    name: 'picked.json',
    mimeType: 'application/json',
    buffer: Buffer.from(JSON.stringify({ ...ORDERLY, title: 'Picked' })),
  });
  await she.seesRun('Picked');
});

test('a file opens that is dropped as soon as the page has its drop area', async ({ visit }) => {
  const dropEarly = (text: string): void => {
    new MutationObserver((_, observer) => {
      if (!document.querySelector('.drop-over')) return;
      observer.disconnect();
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([text], 'early.json'));
      dispatchEvent(new DragEvent('drop', { dataTransfer }));
    }).observe(document, { childList: true, subtree: true });
  };
  const text = JSON.stringify({ ...ORDERLY, title: 'Early' });
  const she = await visit({ before: (tab) => tab.addInitScript(dropEarly, text) });
  await she.seesRun('Early');
});

test('a zip of logs opens like a folder', async ({ visit }) => {
  const she = await visit();
  await picksZip(
    she.page,
    Object.fromEntries(['m1', 'm2', 'm3'].map((member) => [`${member}.log`, log(member)])),
  );
  await expect
    .poll(() => she.page.getByRole('complementary', { name: 'Your logs' }).innerText())
    .toContain(WHY);
});

test('a paste that no rule knows is quoted, and its markup stays text', async ({ visit }) => {
  const she = await visit();
  await she.drops(
    'n1.log',
    '2025-02-03T10:00:00.000Z [ERROR] nomad.raft: odd <b>thing</b>: error="no luck"\n',
  );
  await expect
    .poll(() => she.page.getByRole('complementary', { name: 'Your logs' }).innerText())
    .toMatch(/does not explain\s+n1\.log:1\s+nomad\.raft: odd <b>thing<\/b>: error="no luck"/);
});

test('an excerpt gets annotated lines and commands that only read', async ({ visit }) => {
  const she = await visit();
  const answer = she.page.getByRole('complementary', { name: 'Your logs' });
  await she.drops('n1.log', log('m1').replace(/^.*"level":"info".*\n/gm, ''));
  await expect
    .poll(() => answer.innerText())
    .toMatch(
      /no verdict on the cluster[^]*What the lines show[^]*slow fdatasync[^]*Next steps[^]*endpoint status/,
    );
  await expect.poll(() => answer.innerText()).not.toMatch(/Rebuild|There is no leader/);
});

test('the answer begins with the missing leader, and has advice that can lose data last', async ({
  visit,
}) => {
  const she = await visit();
  const answer = she.page.getByRole('complementary', { name: 'Your logs' });
  await she.dropsAll(
    ['m1', 'm2', 'm3'].map((member) => [
      `${member}.log`,
      gunzipSync(readFileSync(pathOf(`../logs/etcd-second-failure/${member}.log.gz`))).toString(),
    ]),
  );
  await expect
    .poll(() => answer.innerText())
    .toMatch(
      /^Why is there no leader\?\s+There is no leader[^]*m2 was already down[^]*What to do[^]*Last resort/,
    );
  await expect
    .poll(() => answer.getByRole('link', { name: 'etcd: Disaster recovery' }).getAttribute('href'))
    .toMatch(/^https:\/\/etcd\.io\/.*\/recovery\/$/);
  await she.stage.getByRole('button', { name: /^m2, .*crashed/ }).waitFor();
});
