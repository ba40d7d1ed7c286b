/** The space–time diagram. For tests in both `page` and `e2e`. */
import { EVENTFUL } from '../clusters';
import type { Person } from '../person';

export const chart = (she: Person) => she.diagram.getByRole('application');

export const statusLine = (she: Person) => she.diagram.getByRole('status');

export async function standsOnDiagram(she: Person, ms: number): Promise<void> {
  await she.standsAt(ms, EVENTFUL);
  await she.page.keyboard.press('0');
  await statusLine(she).getByText('Click an arrow').waitFor();
}

/** The times in a text, in ms. */
export const times = (text: string): number[] =>
  [...text.matchAll(/at ([\d,.]+) ms/g)].map(([, time]) => Number(time!.replaceAll(',', '')));
