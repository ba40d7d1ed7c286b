import { expect } from 'vitest';
import { test } from './page';
import type { Person } from '../person';

const story = (she: Person) => she.page.getByRole('region', { name: 'Introduction' });

test('Esc and a second visit skip the story, and More plays it again', async ({ visit }) => {
  const she = await visit({ panels: null });
  await story(she).waitFor();
  await she.page.keyboard.press('Escape');
  await story(she).waitFor({ state: 'detached' });
  await she.page.goto(she.page.url().split('#')[0]!);
  await she.seesRun('First election');
  await expect.poll(() => story(she).count()).toBe(0);
  await she.picks('More', 'Play the introduction');
  await story(she).waitFor();
});
