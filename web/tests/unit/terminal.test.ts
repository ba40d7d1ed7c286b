import { expect, test } from 'vitest';
import { Table } from '../../debugger/cli/search/table';
import { padded, Terminal, widthOf, withoutTabs } from '../../cli/terminal';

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

test('the columns of a table line up after Chinese folder names', () => {
  const folders = ['第三次实验', 'lab-three'];
  const table = new Table(folders, 'text');
  const rows = folders.map((folder) => table.add({ folder, result: 'broken' }));
  expect(rows.map((row) => widthOf(row.split('broken')[0]!))).toEqual([12, 12]);
});
