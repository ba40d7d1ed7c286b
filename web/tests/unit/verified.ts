/** Grades the files of a `StudentBrowser` with the built command line. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished } from 'vitest';
import type { Judgement } from '../../src/engine/protocol/exercise-protocol';
import { assignmentFileOf } from '../../src/share/assignment-link';
import { BUILT } from '../built-files';
import { ASSIGNMENT, SALT } from './student-browser';
import { resultInJson } from '../../cli/teach/result-json';

const CLI = fileURLToPath(new URL('cli.mjs', BUILT));

/** The verdict for each text. Most steps leave most files the same, so each is graded once. */
export function verify(texts: readonly string[]): Map<string, Judgement> {
  const folder = mkdtempSync(join(tmpdir(), 'answers-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const files = new Map([...new Set(texts)].map((text, nth) => [`${nth}.json`, text]));
  // Without the assignment's name, `verify` sets no file aside.
  for (const [name, text] of files)
    writeFileSync(
      join(folder, name),
      JSON.stringify({ ...(JSON.parse(text) as object), made_for: undefined }),
    );
  writeFileSync(join(folder, 'week.course.json'), assignmentFileOf({ ...ASSIGNMENT, steps: [] }));

  const args = [CLI, 'verify', ...files.keys(), '--exercise', 'week.course.json', '--salt', SALT, '--json'];
  const { stdout, stderr } = spawnSync(process.execPath, args, { cwd: folder, encoding: 'utf8' });
  const lines = stdout.trim().split('\n');
  expect(lines, stderr).toHaveLength(files.size);

  const results = lines.map((line) => resultInJson(JSON.parse(line)) as Judgement & { file: string });
  return new Map(results.map((result) => [files.get(result.file)!, result]));
}
