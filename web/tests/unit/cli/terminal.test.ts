import { expect, test } from 'vitest';
import { padded, Terminal, widthOf, withoutTabs } from '../../../cli/terminal';

test.each([
  ['raft.go', 7],
  ['实验三', 6],
  ['e\u0301', 1],
  ['a\u200bb', 2],
  ['👩‍💻', 2],
  ['§5.2 … ’', 8],
])('%s takes %i columns', (text, width) => {
  expect(widthOf(text)).toBe(width);
  expect(widthOf(padded(text, 10))).toBe(10);
});

test('a tab reaches the next stop, also after wide characters', () => {
  expect(withoutTabs('\tx\t任期\ty')).toBe('    x   任期    y');
});

test('a paragraph wraps by columns', () => {
  const word = '日志'.repeat(5);
  const terminal = new Terminal({ isTTY: true, columns: 40 }, { NO_COLOR: '1' });
  expect(terminal.paragraph(`${word} ${word}`, { lead: '一 ' })).toBe(`一 ${word}\n   ${word}\n`);
});
