/** Classes that teachers have graded, with each version of the marks. `grades.test.ts` has a match of version 3. */
import { cpSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import Papa from 'papaparse';
import { globSync } from 'tinyglobby';
import { describe, expect, test } from 'vitest';
import { call } from '../command-line';
import { inEmptyFolders, write } from './scratch';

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

/**
 * Dana Fox solved her puzzles as "Dana Fxo", and answered two questions that the teacher then replaced. Two students
 * are called Wei Zhang. Both got credit for an answer that the key rejected, before the teacher corrected that key.
 */
describe('a class with corrections', () => {
  inEmptyFolders();

  const at = (name: string): string => stored(`corrections/${name}`);
  const assignment = ['--exercise', at('assignment.json')];
  const marks = ['--marks', at('marks.json')];

  test('counts the puzzles of a corrected name, and the answers in files for earlier versions', async () => {
    expect(await totalsOf(['verify', at('class/dana.zip'), ...assignment])).toEqual({ 'Dana Fox': '13' });
  });

  test('drops the credit for a question and for a task, because the key now accepts the answer', async () => {
    expect(await totalsOf(['verify', at('class'), ...assignment, ...marks])).toMatchObject({
      'Wei Zhang (wei-1.zip)': '5',
      'Wei Zhang (wei-2.zip)': '7',
    });
  });

  test.for([
    // Only the tutorial tells the namesakes apart.
    {
      change: 'is sorted anew',
      list: 'Name,Tutorial\nWei Zhang,Friday\nWei Zhang,Monday\nDana Fox,Monday',
      grades: ['7', '5', '13'],
    },
    // Only their places do.
    { change: 'loses a column', list: 'Name\nDana Fox\nWei Zhang\nWei Zhang', grades: ['13', '5', '7'] },
  ])('finds the rows of matched namesakes in a list that $change', async ({ list, grades }) => {
    write({ 'list.csv': list });
    expect(await gradesInList(['verify', at('class'), ...assignment, ...marks])).toEqual(grades);
  });

  test('has a shard that holds back a total, if the name before the correction is a classmate’s', async () => {
    write({ 'list.csv': 'Name\nDana Fox\nWei Zhang' });
    expect(await gradesInList(['merge', at('shard.jsonl')])).toEqual(['13', '']);

    write({ 'list.csv': 'Name\nDana Fox\nDana Fxo' });
    expect(await gradesInList(['merge', at('shard.jsonl')])).toEqual(['', '']);
  });

  test('says that the classmate’s name is the one before the correction', async () => {
    write({ 'list.csv': 'Name\nDana Fox\nDana Fxo' });
    const { stderr } = await call(['merge', at('shard.jsonl'), '--roster', 'list.csv', '--grades', '-']);

    expect(stderr).toContain('typed “Dana Fox” after “Dana Fxo”, which is another student’s name');
  });

  test('does not tell a student who saved once that the worse of several files counts', async () => {
    await totalsOf(['verify', at('class/dana.zip'), ...assignment, '--feedback', 'feedback']);

    const feedback = readFileSync('feedback/dana-fox.feedback.txt', 'utf8');
    expect(feedback).toContain('You were graded on the version that you answered');
    expect(feedback).not.toContain('files for this task');
  });

  // The files are from before the key's correction, so only their last line shows whose upload they are for.
  test('moves only the feedback for an upload that is graded again under another name', async () => {
    cpSync(at('feedback'), 'feedback', { recursive: true });
    await totalsOf(['verify', at('class/wei-1.zip'), ...assignment, '--feedback', 'feedback']);

    expect(globSync('**/*.txt', { cwd: 'feedback' }).sort()).toEqual([
      'dana-fox.feedback.txt',
      'earlier/wei-zhang-row-3.feedback.1.txt',
      'wei-zhang-row-4.feedback.txt',
      'wei-zhang.feedback.txt',
    ]);
  });

  /** The grades that the command enters into `list.csv`, from top to bottom. */
  async function gradesInList(words: string[]): Promise<string[]> {
    const { stdout, stderr } = await call([...words, '--roster', 'list.csv', '--grades', '-']);
    expect(stdout, stderr).not.toBe('');

    const { data } = Papa.parse<{ 'Week 8': string }>(stdout.trim(), { header: true });
    return data.map((row) => row['Week 8']);
  }
});
