import { mkdtempSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { sourcesOf } from '../../cli/go/sources';
import { Code } from '../../cli/go-test/code';

test('an oversized Go file is refused by name', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'go-sources-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'raft.go');
  writeFileSync(file, 'package raft\n');
  expect(await sourcesOf(folder)).toEqual({ 'raft.go': 'package raft\n' });

  truncateSync(file, 50_000_001);
  const message = `cannot read ${file}: it is larger than the 50 MB limit`;
  await expect(sourcesOf(folder)).rejects.toThrow(message);
  expect(() => Code.read(folder, [file])).toThrow(message);
});
