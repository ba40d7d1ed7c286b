import { execSync } from 'node:child_process';
import { expect, onTestFinished, test, vi } from 'vitest';
import { changeTo, echo, quoted } from '../../../cli/shell';

test.each(['@453', '0 of group 1', '^TestAgree$', '3A|3B', 'a,b', '-a.b', "Ada's"])(
  '%s gets the quotes that all shells know',
  (word) => expect(quoted(word)).toBe(`"${word}"`),
);

test.each(['raft.go:277', '--replica', '23s', '实验'])('%s needs no quotes', (word) =>
  expect(quoted(word)).toBe(word),
);

test.each([
  ['linux', 'log=entries -- 23s', 'cd "My Raft"', 'My Raft'],
  ['win32', '"log=entries" "--" 23s', 'pushd "D:\\raft"', 'D:\\raft'],
] as const)('commands suit the shells of %s', (platform, words, change, folder) => {
  const spy = vi.spyOn(process, 'platform', 'get').mockReturnValue(platform);
  onTestFinished(() => spy.mockRestore());

  expect(['log=entries', '--', '23s'].map(quoted).join(' ')).toBe(words);
  expect(changeTo(folder)).toBe(change);
});

test("this system's shell echoes a line without its quotes", () => {
  const line = 'leader.commits = 2 * copies > n';
  expect(execSync(echo(line), { encoding: 'utf8' }).trim()).toBe(line);
});
