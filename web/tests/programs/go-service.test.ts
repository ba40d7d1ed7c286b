/** How `test` explains a service, on our small sharded lab. */
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Workspace } from '../../src/cli/go/workspace';
import { buildTests } from '../../src/cli/test/engine/build';
import { hasSameTrace, repeatOf } from '../../src/cli/test/engine/stuck';
import type { TestRun } from '../../src/cli/test/engine/types';
import { analyze } from '../../src/cli/test/explain/analyze';
import { buildRecorded } from '../../src/cli/test/record';
import { realCore } from '../unit/real-core';
import { writeTestedLab } from './tested-lab';

/** Each bug with the start of its report, and a line that the report must mark. */
const BUGS = [
  ['DataNotMoved', /^Data lost in a move: In the service: Group 2 receives/, 'maps.Copy(kv.seen'],
  ['TableNotMoved', /^Write applied twice: .*"\[2\]"\) is applied by group 1, .* group 2/, '+= op.Value'],
  ['NewSerial', /In the clerk: Clerk 1 retries Append\("a", "\[2\]"\) as a new request/, '.Call('],
  ['SkipsWrite', /"\[2\]"\) as successful, but no server ever stores it/, '+= op.Value'],
  ['ReadsAfterFreeze', /^Answer from the old group: In the service: Group 1/, ') Do('],
  ['WritesAfterFreeze', /^Write after the shard left: In the service: Group 1/, '+= op.Value'],
  ['InstallsAgain', /^Shard overwritten: .* of group 2/, 'maps.Copy(kv.data'],
  ['NoErrMaybe', /In the clerk: Clerk 1 returns ErrVersion/, 'return ck.ask("Create"'],
  ['StaleRead', /answers Get\("a"\) by Clerk 1 without Append/, ') Do('],
  ['NeverServes', /^Stuck call: Append.* keeps getting ErrWrongGroup from group 2/, '"ErrWrongGroup"'],
  ['KeepsLock', /^Stuck call: Append.* handler of Peer \d of group 1 has not replied/, '// to apply'],
] as const;

const top = mkdtempSync(join(tmpdir(), 'raft-service-'));
const runs = new Map<string, TestRun>();
const files: Record<string, string> = {};
afterAll(() => rmSync(top, { recursive: true }));

beforeAll(async () => {
  (await realCore())();
  const folder = join(writeTestedLab(top), '..', 'shardkv');
  cpSync(new URL('services/sharded', import.meta.url), folder, { recursive: true });
  await Workspace.with(async (workspace) => {
    const plain = await buildTests(folder, workspace);
    const recorded = await buildRecorded(folder, workspace);
    if (plain.kind !== 'built' || recorded.kind !== 'built')
      throw new Error(JSON.stringify([plain, recorded]));
    for (const [name, path] of Object.entries(recorded.files)) files[name] = readFileSync(path, 'utf8');
    for (const name of plain.binary.tests) {
      const request = { test: name, seed: 1, limits: { stuckSeconds: 25 } };
      const [bug, run] = [name.replace('Test', ''), await plain.binary.run(request)];
      runs.set(bug, run);
      if (run.outcome.kind === 'passed') continue;
      const again = await recorded.binary.run({ ...repeatOf(request, run), recording: join(top, bug) });
      if (!hasSameTrace(run, again)) throw new Error(`recording has changed ${name}`);
    }
  });
}, 600_000);

async function explain(bug: string, edit = (lines: string[]) => lines) {
  const recording = join(top, 'edited');
  writeFileSync(recording, edit(readFileSync(join(top, bug), 'utf8').split('\n')).join('\n'));
  const kind = runs.get(bug)!.outcome.kind === 'hang' ? 'hang' : 'message';
  const failure = { kind, message: 'history is not linearizable' } as const;
  return (await analyze({ recording, failure, files, wantsPlayback: false })).explanation;
}

test.each(BUGS)('%s gets its kind, its line and a short story', async (bug, start, line) => {
  const { report, story, isLinked } = (await explain(bug)).reports[0]!;
  expect(`${report.title}: ${report.headline}`).toMatch(start);
  const marked = report.excerpts.map(
    ({ place, lines }) => lines.find((one) => one.number === place.line)?.text,
  );
  expect(marked).toContainEqual(expect.stringContaining(line));
  expect(isLinked).toBe(true);
  expect(story!.lines.length).toBeLessThanOrEqual(15);
});

test('the story has both attempts with the move between them, and ends where the page opens', async () => {
  const { reports, groups } = await explain('TableNotMoved');
  const { story, at, group } = reports[0]!;
  expect(story!.lines.map(({ text }) => text).join('\n')).toMatch(
    /attempt 1, .* group 1.*Group 1 sends.*Group 2 receives.*attempt.* group 2.*applies the write again/s,
  );
  expect(story!.lines.at(-1)).toMatchObject({ at, group, kind: 'bug' });
  expect(groups[group!]!.name).toBe('group 2');
});

test('a stuck run and a failed one end early, and a slow one passes', () => {
  expect(runs.get('NeverServes')!.outcome).toMatchObject({ kind: 'hang', cause: 'stuck call' });
  expect(runs.get('ServesLate')).toMatchObject({ outcome: { kind: 'passed' }, wasRepeating: true });
  expect(runs.get('None')!.outcome.kind).toBe('passed');
  expect(runs.get('GoesOnAfterFailure')!.outcome.kind).toBe('failed');
  expect(runs.get('GoesOnAfterFailure')!.virtualMs).toBeLessThan(12_000);
});

test('correct answers get no report', async () => {
  const { reports, summary } = await explain('WrongExpectation');
  expect(reports).toEqual([]);
  expect(summary).toContain('None of the checks explains this failure.');
});

test("the service is not blamed while Raft's rules are off", async () => {
  const { reports, summary } = await explain('DataNotMoved', (lines) =>
    lines.map((line) => line.replace('"boots":{"snapshot":0', '"boots":{"snapshot":-1')),
  );
  expect(reports[0]!.report.headline).toMatch(/^Group 2/);
  expect(reports[0]!.report.excerpts).toEqual([]);
  expect(reports[0]!.report.rule).toBeUndefined();
  expect(summary.join(' ')).toMatch(/Raft may still be the cause.*raft-playground search/);
});

test('a recording that lacks some of its lines still gives an explanation', async () => {
  for (const [nth, [bug]] of BUGS.slice(0, 9).entries()) {
    const isKept = (line: string, at: number): boolean =>
      !/"(service|request|response)"/.test(line) || at % 5 !== nth % 5;
    expect((await explain(bug, (lines) => lines.filter(isKept))).groups, bug).toHaveLength(3);
  }
});
