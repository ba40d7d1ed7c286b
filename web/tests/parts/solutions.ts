/** Solves exercises with the keyboard and the page's forms. Time advances event by event. */
import { exercise } from '../learner';
import type { Person } from '../person';

/** The parts of the goal that are met. */
export const met = (she: Person) => exercise(she).locator('.goal .done');

/** Presses a replica's number, then an action key. */
export async function does(she: Person, name: string, key: string): Promise<void> {
  await she.page.keyboard.press(name.slice(1));
  await she.page.keyboard.press(key);
  await she.standsStill();
}

export async function stepsUntil(she: Person, seen: () => Promise<boolean>): Promise<void> {
  for (let steps = 0; steps < 200; steps++) {
    if (await seen()) return;
    await she.page.keyboard.press('.');
    await she.standsStill();
  }
  throw new Error('it does not come about within 200 events');
}

export const leads = (she: Person, name: string) => async (): Promise<boolean> =>
  (await she.leaders()).some((leader) => leader.name === name);

const meets = (she: Person, parts: number) => async (): Promise<boolean> =>
  (await met(she).count()) === parts;

export async function puts(she: Person, to: string, value: string): Promise<void> {
  await she.asks(`to ${to}: put x ${value}`);
  await she.standsStill();
  // The field keeps the focus after Send, so a shortcut would be typed into it.
  await she.stage.focus();
}

export async function stopsTheCluster(she: Person): Promise<void> {
  await stepsUntil(she, leads(she, 'S1'));
  for (const name of ['S3', 'S4', 'S5']) await does(she, name, 'c');

  await she.toolbar.getByRole('button', { name: /^Put x/ }).click();
  await stepsUntil(she, meets(she, 1));

  await does(she, 'S4', 'c');
  await stepsUntil(she, meets(she, 2));
}

export async function splitsTheVote(she: Person): Promise<void> {
  await she.page.keyboard.press('g');
  const groups = she.page.getByRole('dialog', { name: 'Partition the network' });
  for (const [name, group] of Object.entries({ S2: 'B', S3: 'A', S4: 'B' })) {
    await groups
      .getByRole('group', { name: `Group of ${name}` })
      .getByRole('radio', { name: group, exact: true })
      .check();
  }
  await groups.getByRole('button', { name: /^Cut/ }).click();
  await groups.waitFor({ state: 'detached' });

  for (const name of ['S1', 'S2']) await does(she, name, 't');
  await stepsUntil(she, meets(she, 1));

  await she.page.keyboard.press('h');
  await does(she, 'S1', 't');
  await stepsUntil(she, meets(she, 2));
}

export async function readsStaleValue(she: Person): Promise<void> {
  const hasAnswer = (like: RegExp) => async () => (await she.answers()).some((answer) => like.test(answer));

  await stepsUntil(she, leads(she, 'S1'));
  await puts(she, 'S1', 'old');
  await stepsUntil(she, hasAnswer(/x=old.*ok/));

  await does(she, 'S1', 'i');
  await does(she, 'S3', 't');
  await stepsUntil(she, leads(she, 'S3'));
  await puts(she, 'S3', 'new');
  await stepsUntil(she, hasAnswer(/x=new.*ok/));

  await she.asks('to S1: get x');
  await she.setSpeed('1');
  await she.play();
}
