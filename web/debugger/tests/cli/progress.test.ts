import { expect, onTestFinished, test, vi } from 'vitest';
import { Stage } from '../../cli/search/stage';
import { call } from '../../../tests/command-line';

test('progress shows the total, and which program of a class is running', () => {
  let shown = '';
  const terminal = { isTTY: true, columns: 80, write: (text: string) => (shown += text) };
  vi.spyOn(process, 'stderr', 'get').mockReturnValue(terminal as unknown as typeof process.stderr);
  const stage = new Stage();
  stage.prefix = '[2/40] ';
  stage.begin('preparing', 300);
  stage.onProgress({ tried: 12 });
  stage.end();
  expect(shown).toMatch(/\[2\/40\] 12 of 300 schedules, \d+ s/);
});

test('Ctrl+C says how far a search of the built-in Raft got', async () => {
  const others = process.listeners('SIGINT');
  const added = () => process.listeners('SIGINT').filter((one) => !others.includes(one));
  onTestFinished(() => added().forEach((one) => process.off('SIGINT', one)));
  const ended = call(['search', '--built-in', '--seeds', '1000000']);
  await expect.poll(added).toHaveLength(1);
  added()[0]!('SIGINT');
  expect(await ended).toMatchObject({
    status: 130,
    stdout: expect.stringMatching(
      /^Stopped after [\d,]+ of 1,000,000 schedules\.\nSearched the built-in/,
    ) as string,
  });
});
