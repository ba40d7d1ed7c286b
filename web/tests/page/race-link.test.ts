/** What the history shows when a Rust test's own program has failed. */
import { expect } from 'vitest';
import { chart, verdict } from '../parts/history';
import type { Person } from '../person';
import { changedLink, storedLink } from '../stored-links';
import { test } from './page';

const SENTENCE = 'so the order of the program’s requests may be the cause';

const verdictText = (she: Person) => expect.poll(() => verdict(she).innerText());

test('a linearizable history does not suggest that the program is right, until the reader changes the run', async ({
  visit,
}) => {
  const she = await visit({ at: storedLink('plain-race'), panels: '' });
  await verdictText(she).toContain(SENTENCE);

  await she.page.getByRole('button', { name: 'Get count' }).click();
  await verdictText(she).toContain('6 operations');
});

test('that sentence is left out if the panic is not the program’s own, if the run has a fault, or without a second client', async ({
  visit,
}) => {
  const withPanic = (name: string, panic: object) =>
    changedLink(name, (run) => ({ ...run, failure: { ...(run.failure as object), panic } }));

  const links = [
    storedLink('lost-update'),
    storedLink('lost-job'),
    await withPanic('plain-race', { message: 'there is no replica "S9"', isOfCall: false }),
    await withPanic('panic-after-timeout', { message: 'wrong', isOfCall: false, isOfProgram: true }),
  ];
  for (const at of links) {
    const she = await visit({ at, panels: '' });
    await she.page.getByText('The test panicked').first().waitFor();
    await verdictText(she).toMatch(/operations? on/);
    await chart(she).waitFor();
  }
});
