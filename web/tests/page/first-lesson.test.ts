/** The quick tier's test of a lesson. `lessons.test.ts` has the others. */
import { expect } from 'vitest';
import { chooses, lesson, listed } from '../learner';
import { test } from './page';

test('a lesson explains a step once it is done, and progress survives a reload', async ({ visit }) => {
  const she = await visit();
  await chooses(she, 'The first election');
  await lesson(she).getByRole('button', { name: 'S3', exact: true }).click();
  await lesson(she).getByText('S3 picked the shortest').waitFor();
  await lesson(she).getByRole('button', { name: 'Next' }).click();
  await lesson(she).getByRole('heading', { name: 'Watch it win' }).waitFor();
  // The run has waited for the prediction.
  await expect.poll(() => she.clock()).toBe(450);
  await she.play();
  await she.seesLeader();
  await lesson(she).getByText('now wears the crown').waitFor();
  await lesson(she).getByRole('button', { name: 'Close the lesson' }).click();
  await she.loadsAgain();
  await she.page.keyboard.press('j');
  // The lesson that was begun continues with its earlier tasks done.
  await (await listed(she, 'The first election')).getByText('2 of 6').waitFor();
  await (await listed(she, 'The first election')).click();
  await lesson(she).getByRole('heading', { name: 'How many votes?' }).waitFor();
  await expect.poll(() => she.leaders()).toEqual([{ name: 'S3', term: 1 }]);
});
