import fs from 'node:fs';
import { expect, test, vi } from 'vitest';
import { writeText } from '../../cli/files';
import { inEmptyFolders, write } from './scratch';
import { skipWithout } from '../system';

inEmptyFolders();

function failOnce(call: 'fsyncSync' | 'renameSync', code: string): void {
  vi.spyOn(fs, call).mockImplementationOnce(() => {
    throw Object.assign(new Error(code), { code });
  });
}

test('a full disk leaves the earlier file, and nothing else', async () => {
  await writeText('grades.csv', 'earlier');
  failOnce('fsyncSync', 'ENOSPC');

  await expect(writeText('grades.csv', 'later')).rejects.toThrow('cannot write grades.csv: ENOSPC');
  expect(fs.readFileSync('grades.csv', 'utf8')).toBe('earlier');
  expect(fs.readdirSync('.')).toEqual(['grades.csv']);
});

test('the folder is synced once the file has its new name', async ({ skip }) => {
  skipWithout('way to sync a folder', skip);
  const synced: string[] = [];
  const spy = vi.spyOn(fs, 'fsyncSync').mockImplementation((descriptor) => {
    if (fs.fstatSync(descriptor).isDirectory()) synced.push(...fs.readdirSync('.'));
  });

  await writeText('grades.csv', 'later');
  spy.mockRestore();
  expect(synced).toEqual(['grades.csv']);
});

// `write-file-atomic` fails this test, because it replaces the link.
test('links and permissions stay, even if the link leads to no file yet', async ({ skip }) => {
  skipWithout('symbolic links', skip);
  fs.mkdirSync('links');
  fs.symlinkSync('../grades.csv', 'links/out.csv');
  await writeText('links/out.csv', 'earlier');
  fs.chmodSync('grades.csv', 0o660);
  const { mode } = fs.statSync('grades.csv');

  await writeText('links/out.csv', 'later');
  expect(fs.readFileSync('grades.csv', 'utf8')).toBe('later');
  expect(fs.statSync('grades.csv').mode).toBe(mode);
  expect(fs.lstatSync('links/out.csv').isSymbolicLink()).toBe(true);
});

test.each(['short', 'longer than before'])('a mounted file is written in place: %s', async (text) => {
  write({ 'grades.csv': 'earlier' });
  failOnce('renameSync', 'EBUSY');

  await writeText('grades.csv', text);
  expect(fs.readFileSync('grades.csv', 'utf8')).toBe(text);
});
