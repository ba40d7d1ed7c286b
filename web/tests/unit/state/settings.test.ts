import { expect, test } from 'vitest';
import { realPage } from '../real-page';

test('each setting that the core declares for the panel is in the settings, and can be changed', async () => {
  const { run } = await realPage();
  const { inquire } = await import('../../../src/state/inquiries/inquire');
  const answer = await inquire({ ask: 'settings' });
  const declared = answer?.ask === 'settings' ? answer.settings : [];
  expect(declared.length).toBeGreaterThan(20);
  const value = (section: (typeof declared)[number]['section'], key: string) =>
    (run.settings.value![section] as Record<string, unknown>)[key];
  for (const { section, key, kind, min, max } of declared) {
    const now = value(section, key);
    expect(now, key).toBeDefined();
    const other =
      { flag: !now, range: [max, max], way: 'lease' }[kind as string] ?? (now === max ? min : max);
    expect(await run.act({ do: 'tune', [section]: { [key]: other } }), key).toBeNull();
    expect(value(section, key), key).toEqual(other);
  }
});

test('the core refuses a number beyond the limits that it declares', async () => {
  const { run } = await realPage();
  const { inquire } = await import('../../../src/state/inquiries/inquire');
  const answer = await inquire({ ask: 'settings' });
  const declared = answer?.ask === 'settings' ? answer.settings : [];
  const numbers = declared.filter(({ max }) => max > 0);
  expect(numbers.length).toBeGreaterThan(10);
  for (const { section, key, kind, max } of numbers) {
    const beyond = kind === 'range' ? [max, max + 1] : max + 1;
    expect(await run.act({ do: 'tune', [section]: { [key]: beyond } }), key).not.toBeNull();
  }
});
