/** Classes that teachers have graded, with each version of the marks. `grades.test.ts` has a match of version 3. */
import { fileURLToPath } from 'node:url';
import Papa from 'papaparse';
import { expect, test } from 'vitest';
import { call } from '../command-line';

const stored = (path: string): string => fileURLToPath(new URL(`../stored/classes/${path}`, import.meta.url));

async function totalsOf(words: string[]): Promise<Record<string, string>> {
  const { stdout, stderr } = await call([...words, '--grades', '-']);
  expect(stdout, stderr).not.toBe('');

  const { data } = Papa.parse<{ Student: string; Total: string }>(stdout.trim(), { header: true });
  return Object.fromEntries(data.map(({ Student, Total }) => [Student, Total]));
}

const NAMESAKES = { 'Wei Zhang (wei-1.zip)': '9', 'Wei Zhang (wei-2.zip)': '6' };

test.for([
  { version: 1, totals: { 'Ana Díaz': '9.5', 'Ben Cho': '2' } },
  {
    version: 2,
    totals: { 'Ana Díaz (diazana)': '15', 'Ben Cho (choben)': '6.5', 'Cy Okafor (okaforcy)': '6' },
  },
  { version: 4, totals: { 'Ada Quill': '19.5', Bo: '11' } },
  { version: 5, totals: NAMESAKES },
])('marks of version $version give the same totals as before', async ({ version, totals }) => {
  const at = (name: string): string => stored(`marks-${version}/${name}`);
  const files = ['--exercise', at('assignment.json'), '--marks', at('marks.json')];

  // A private file has its salt.
  if (version < 4) files.push('--salt-file', at('salt.txt'));
  expect(await totalsOf(['verify', at('class'), ...files])).toEqual(totals);
});

test('a private file with a history replaces the one from which it descends', async () => {
  const files = ['assignment.json', 'older.json'].flatMap((name) => [
    '--exercise',
    stored(`marks-5/${name}`),
  ]);
  const marks = ['--marks', stored('marks-5/marks.json')];
  expect(await totalsOf(['verify', stored('marks-5/class'), ...files, ...marks])).toEqual(NAMESAKES);
});

test('shards pass their marks on to merge', async () => {
  const shards = [1, 2].map((part) => stored(`marks-5/shard-${part}.jsonl`));
  expect(await totalsOf(['merge', ...shards, '--same-name', 'several'])).toEqual(NAMESAKES);
});
