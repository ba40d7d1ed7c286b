/** How `open` notices saves. */
import { mkdirSync, mkdtempSync, renameSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { nextSave, stateOf } from '../../cli/go/saves';

const folder = mkdtempSync(join(tmpdir(), 'raft-saves-'));
afterAll(() => rmSync(folder, { recursive: true }));

function raftIn(name: string, text: string): string {
  const raft = join(folder, name);
  mkdirSync(raft, { recursive: true });
  writeFileSync(join(raft, 'raft.go'), text);
  utimesSync(join(raft, 'raft.go'), 1000, 1000);
  return raft;
}

test('saves are seen after the folder was replaced, also with the same time and size', async () => {
  const raft = raftIn('raft', 'one');
  const replaced = nextSave(raft, await stateOf(raft));
  renameSync(raft, join(folder, 'old'));
  raftIn('raft', 'two');
  expect(await replaced).toContain('two');
  const saved = nextSave(raft, await replaced);
  raftIn('raft', 'six');
  expect(await saved).toContain('six');
});

test('a save without an edit counts, and so does a folder that has gone, but a log does not', async () => {
  const raft = raftIn('quiet', 'one');
  const first = await stateOf(raft);
  writeFileSync(join(raft, 'test.log'), 'PASS');
  expect(await stateOf(raft)).toBe(first);
  utimesSync(join(raft, 'raft.go'), 2000, 2000);
  expect(await stateOf(raft)).not.toBe(first);
  rmSync(raft, { recursive: true });
  expect(await stateOf(raft)).not.toContain('one');
});
