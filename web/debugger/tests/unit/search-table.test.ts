/** The table of a search through several folders. */
import { expect, test } from 'vitest';
import { Table } from '../../cli/search/table';
import { widthOf } from '../../../cli/terminal';

test('the columns of a table line up after Chinese folder names', () => {
  const folders = ['第三次实验', 'lab-three'];
  const table = new Table(folders, 'text');
  const rows = folders.map((folder) => table.add({ folder, result: 'broken' }));
  expect(rows.map((row) => widthOf(row.split('broken')[0]!))).toEqual([12, 12]);
});
