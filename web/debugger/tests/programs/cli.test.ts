import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { readPlayback } from '../../../src/engine/playback/format';
import { starter } from '../../runtimes/starters';
import { goTo, service, staged, testFile } from './run';

function grade(files: Record<string, string>, ...args: string[]) {
  const cwd = mkdtempSync(join(tmpdir(), 'raft-virtual-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
  const cli = fileURLToPath(new URL('../../../dist/cli.mjs', import.meta.url));
  const call = [cli, 'grade', 'test.json', '--json', '--record', 'run.jsonl', ...args];
  const { stdout } = spawnSync(process.execPath, call, { cwd, encoding: 'utf8' });
  const playback = readPlayback(readFileSync(join(cwd, 'run.jsonl'), 'utf8'));
  if (!('events' in playback)) throw new Error(playback.message);
  return { report: JSON.parse(stdout) as unknown, events: playback.events };
}

test('grade --virtual finds imported files, and gives the run and the verdict of the page', async () => {
  const kvstore = 'import sys\nfrom replica import Replica\nReplica(1, sys.argv[2], sys.argv[3:]).run()';
  const files = { ...starter('python', 'complete').files, kvstore };
  const test = testFile({ requests: 20, drops: 0.1 });
  const { report, events } = grade({ ...files, 'test.json': test }, '--virtual', '--', 'python3', 'kvstore');
  expect(events).toEqual(
    (await goTo(await staged({ main: 'kvstore', files }, { test }), 9)).playbackIndex.events,
  );
  expect(report).toMatchObject((await service.verdict()).report);
});

test('grade --record labels the output of a real-time run', () => {
  const program = "console.log('I am', process.argv[3]);";
  // It ends as soon as all have exited.
  const test = testFile({ lifetime: 100 });
  const { events } = grade({ 'a.js': program, 'test.json': test }, '--', process.execPath, 'a.js');
  expect(events).toContainEqual(expect.objectContaining({ type: 'note', member: '0001', text: 'I am 0001' }));
  expect(events).toContainEqual(expect.objectContaining({ type: 'crash', member: '0001' }));
});
