/** What a test's link or playback opens. */
import { expect } from 'vitest';
import { readLink } from '../../src/share/link';
import type { Person } from '../person';
import { storedLink } from '../stored-links';
import { test } from './browser';

const LAPTOP = { viewport: { width: 1366, height: 768 }, panels: '' };
const PHONE = { viewport: { width: 390, height: 844 }, panels: '' };

/** The nine requests of the store's guide. */
const GUIDE =
  '#2.eJzNVtty2jAQ_RWNnpoZT8aSL9i8ZtofyGPIMMLeBBVjubKAUIbv6X_0y7qybAJJcOmQgcID0q519uhI7PGG1hmUQktFhxtq4MXQId2MSkJG1EhTwIgOcfhNA5CqEOsR9VxSTNTCtEm5BKKhKmQmagIFZIYIUoDIQZMvv39Ft_zmlnwV2ZRUC4NP4ghqfGQuvistzZpM4ElpINIQifGyXoGG3C0Nbm53NbsatmzUxrJCQmmaEG9DNUBu56ydl2BWSs9sqNmZjRXCQJmtx_Nm5YMLE8Ichv1w7kaPXrdG6dzysguMXoANbzs1MiNVuY-16XAwadoyse97r-FcOfk0_FhAbdpdupzblcvfsYOUaZc5fQ9SqnKpanGINoO1S7wchJeiWLTniyVcfOsdpz-4Nv31Mfr8FPrJheg_w3H1_86SsWur_POYysFJ_MNr8z96ycOT-F_qlp93Tbh_bZmP_hmjk_hf6poclXm9o2l_HncWs5Q1tvJ9ixH1TJbPB_ahwejOPILdTqz11HVnBG89ojZCm_FKmun4_WNb6tFSzAHdd-e1dOs1XkaHzOschg4fNqgiHXLOfZ52cWveOVp4JyCiOdkwdMdwZmzSyYQzVeEMTxaHqAeOM1Uom2iOsYHJbXUo8_o-07JCHMtz67niAWc89s8pjsfypnhPuZBFaRidUy7HtxID_1AxjfFzsQ1GgxS_55TL1LwSGsaizPF2vZYuVDbDCbxU-FaG870zFmXZxylOkwHnJ3Hin8ZpoiZ9nBI_Zf5FdLLivNLq45T6jCXJ_6UTSwboY-_vb6ZFPUWY9kUaI_esFycNBjwNTsHh_TgDHrP3In2AE_ThcNQ6DcPP6nrNC_2eqpWQvW2Pp6kfDz5qC01vP0XYR4_O1byhuKGlWtlemgSJBa20ytAXbL8PQ-zsU6vNkLI8jGIQCe47FLGILOxSwsoCPCll9zqVtVEa_WL7ByzWB4I';

const watchButton = (she: Person) => she.stage.getByRole('button', { name: 'Watch from the start' });

test('a short history shows every outcome, and the stage keeps its size while the link plays', async ({
  visit,
}) => {
  const she = await visit({ ...LAPTOP, at: GUIDE });
  const labels = she.history.locator('.h-text', { hasText: '→' });
  await she.history.getByText('put order=paid → ok').waitFor();
  await expect.poll(() => labels.count()).toBe(9);

  const rows = she.history.locator('.history-rows');
  await expect.poll(() => rows.evaluate((list) => list.scrollHeight - list.clientHeight)).toBe(0);
  const [box, end] = [await she.stage.boundingBox(), await she.clock()];

  // After this reload, the page has run only the link's beginning.
  await watchButton(she).click();
  await expect.poll(() => she.clock()).toBeLessThan(end);
  await she.pause();
  await she.loadsAgain();
  await she.history.waitFor();
  await expect.poll(() => she.stage.boundingBox()).toEqual(box);

  await she.setSpeed('1');
  await watchButton(she).click();
  await expect.poll(() => she.clock()).toBe(end);
  await watchButton(she).waitFor();
  await expect.poll(() => she.stage.boundingBox()).toEqual(box);
});

test('after a panic, a long history opens at its end with large labels, and Fit shows all of it', async ({
  visit,
}) => {
  const she = await visit({ ...LAPTOP, at: storedLink('slow-holder') });
  const guilty = she.history.locator('.h-text', { hasText: 'delete lock' });
  const start = she.history.locator('.h-time', { hasText: /^0 ms$/ });

  await expect.poll(() => guilty.count()).toBe(1);
  await expect.poll(async () => Number(await guilty.getAttribute('font-size'))).toBeGreaterThan(12);
  await expect.poll(() => start.count()).toBe(0);

  await she.history.getByRole('button', { name: 'Fit' }).click();
  await start.waitFor();
});

test('a reader who watches a panic’s run from the start sees the history from its start', async ({
  visit,
}) => {
  const she = await visit({ ...LAPTOP, at: storedLink('slow-holder') });
  const start = she.history.locator('.h-time', { hasText: /^0 ms$/ });

  await she.history.locator('.h-text', { hasText: 'delete lock' }).waitFor();
  await expect.poll(() => start.count()).toBe(0);

  await she.page.getByRole('button', { name: 'Watch from the start' }).click();
  await start.waitFor();
});

test('a playback opens at its failure, names the reader’s replicas, and plays from the start', async ({
  visit,
}) => {
  const she = await visit(LAPTOP);
  const events = [
    { at: 1000, type: 'state', member: 'a', role: 'leader', term: 1 },
    { at: 200_000, type: 'violation', name: 'Two votes', text: 'b votes twice', members: ['b'] },
    { at: 300_000, type: 'crash', member: 'c' },
  ];

  for (const yours of [['b'], ['a', 'b', 'c']]) {
    const header = { raft_playground_playback: 1, members: ['a', 'b', 'c'], opensAt: 200_000, yours };
    await she.drops('failed.jsonl', [header, ...events].map((line) => JSON.stringify(line)).join('\n'));
    await expect.poll(() => she.stage.locator('.yours').count()).toBe(yours.length);
    await watchButton(she).waitFor();
    await expect.poll(() => she.clock()).toBe(200);
    await expect.poll(() => she.stage.locator('.say').getByText('b votes twice').count()).toBe(1);
  }

  await watchButton(she).click();
  await expect.poll(() => she.clock()).toBeLessThan(200);
  await expect.poll(() => she.clock()).toBe(200);
  await watchButton(she).waitFor();
});

/** A client without a session retries a cas, which fails although it took effect. No invariant breaks. */
const NOT_LINEARIZABLE =
  '#1.eJylUc1OwzAMfhX0nX1otoWyXHkDOC6oCqnHwtqkJNnGVPXdUbohEDtytP392R6RLHsTXYAakfkzQ2HUyC53rKE0ng7-bqVBGpGHzlmTNJQkDds59rlUgjQSc6uh6hl3dMkFf8V5zqcQ9xpq1OhMZm_PTV94G7GgxeKFNEJsOc4COR54Ig2T9s6_XUiRc7xSllU1m6ViUBpb06WZkLKJuTm5vGtuxiB40zPUZRtMNOctcWFsLliozQiToarvVjlIG6AQ-ePAKYOuK0PhUYCQy7Bj03IEIQxQeOMC2_MZCu_hFdNEF1Up62Ut_iNtQz-YyI3xbZP-2BD4c2Bb6CAcTXcou_bO868E62q1XN0ksNGkHej7uVB4lj8kUT0sVv_LfXuSF0If-pk1wocTlBBS3suKMMRgOaXyGnG_JuxKOIVWGtvKrREPa1HLqi4PPDo-FYFtCMV-51IO8Yxp-gKWeuQR';

test('a phone says that a history is not linearizable, and opens it only on request', async ({ visit }) => {
  const she = await visit({ ...PHONE, at: NOT_LINEARIZABLE });
  await she.stage.getByText('The history is not linearizable.').waitFor();
  await expect.poll(() => she.history.count()).toBe(0);

  await she.stage.getByRole('button', { name: 'Show it' }).click();
  await she.history.getByText('Not linearizable').waitFor();
});

test('a verdict that comes while a link plays does not resize the stage', async ({ visit }) => {
  const she = await visit({ ...LAPTOP, at: NOT_LINEARIZABLE });
  await she.history.getByText('Not linearizable').waitFor();

  // After a reload at the first action with only the link, the page does not know how the run ends.
  await she.stage.getByRole('button', { name: 'List 4 actions' }).click();
  await she.stage.getByRole('menuitem').first().click();
  await expect.poll(() => readLink(new URL(she.page.url()).hash)).toHaveProperty('moment.now', 0);
  await she.page.addInitScript(() => history.replaceState(null, ''));
  await she.loadsAgain();
  await she.history.getByText('Linearizable', { exact: true }).waitFor();
  const { height } = (await she.history.boundingBox())!;

  await she.setSpeed('1');
  await watchButton(she).click();
  await she.history.getByText('Not linearizable').waitFor();
  await watchButton(she).waitFor();
  await expect.poll(() => she.history.boundingBox()).toMatchObject({ height });
});

/** Without the rule that compares logs, S1 wins although it has missed a put. */
const LOST_ENTRY =
  '#1.eJytkc1u2zAQhF-lmDMP-rETa6_psaemPYWGwEjrmLBEKuTKTiDo3QPKCWA4CdBDj-TutzOzOyE27EywHjRB-EVAmDTESscapPF7dD_WGkoj8NDZxkQNKpVG01l2kl650ojMrQatlr6jjdY7DVorDcdy8uGgQZNGZ4Rd81r3iXvIC1UUW6XhQ8thGSBh5FlpmHiw7ukMBZbwjpRZtojFJBAv-qOYIPXJyr6-qiZHY8ex9rtdEtW4M661rRH-5Z_-Dn_8TyOssZ2h4EzPoHNozGqJlVLBNJJmgh4mGAFlH19pb60HIfDzyFGg3jcDwl0OBUnFjk3LAQp-AGEYU9uBX0EwUDiabkyyOeZZneeXxWpTbj6JNMHEPdTHLUC4v4aq_-Xs8cJZcSFSVflm9S_Oyito_YWz5W7fB0rYzSdMbM-1H7_gtgq975eME5w_gVZlVlQ3CkPwDceYzplWtE9uCbe3RZY1xS6vsk1ryuXmR8sn0DTPb4rp-g0';

test('a phone lists a link’s actions beside the violation, and offers no repair of a lost entry', async ({
  visit,
}) => {
  const she = await visit({ ...PHONE, at: LOST_ENTRY });
  await she.stage.getByText('Leader Completeness is violated').waitFor();
  await expect.poll(async () => (await watchButton(she).boundingBox())!.width).toBeGreaterThan(80);

  await she.stage.getByRole('button', { name: 'List 6 actions' }).click();
  const items = await she.stage.getByRole('menuitem').allInnerTexts();
  expect(items.join()).toMatch(
    /put a=1.*crash S1.*put b=2.*crash.*restart S1.*force an election timeout at S1/,
  );
  await expect.poll(() => she.stage.locator('.repair-start').count()).toBe(0);
});

const FAULTS = [
  { link: 'lost-job', part: '.h-text', words: /put result=done → lost/ },
  { link: 'polling-workers', part: '.h-text', words: /took effect, answer lost/ },
  { link: 'late-write', part: '.h-text', words: /put x=1 → ok, late/ },
  { link: 'paused-holder', part: '.h-program', words: /paused/ },
  { link: 'dead-worker', part: '.h-program:has(path)' },
];

test.for(FAULTS)(
  'the first screen of $link shows its fault, also on a phone',
  async ({ link, part, words }, { visit }) => {
    for (const viewport of [
      { width: 1366, height: 768 },
      { width: 390, height: 844 },
    ]) {
      const she = await visit({ viewport, at: storedLink(link) });
      await she.page.getByText('and one fault:').first().waitFor();

      const fault = she.history.locator(part, words ? { hasText: words } : {});
      await fault.waitFor();
      const { x, y, width, height } = (await fault.boundingBox())!;
      expect([x >= 0, x + width <= viewport.width, y + height <= viewport.height]).toEqual([
        true,
        true,
        true,
      ]);
    }
  },
);
