/** The history of the clients. For tests in both `page` and `e2e`. */
import type { ASKED } from '../clusters';
import type { Person } from '../person';

export const verdict = (she: Person) => she.history.locator('.history-verdict');

export const statusLine = (she: Person) => she.history.locator('.history-told');

export const chart = (she: Person) => she.history.getByRole('application');

export async function standsOnHistory(she: Person, ms: number, scenario: typeof ASKED): Promise<void> {
  await she.standsAt(ms, scenario);
  await she.page.keyboard.press('y');
  await verdict(she).getByText('Linearizable', { exact: true }).waitFor();
}
