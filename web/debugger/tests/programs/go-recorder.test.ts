/** The recorder, with the real engine and our own lab. Its details have tests in Go. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Workspace } from '../../cli/go/workspace';
import { buildTests } from '../../cli/go-test/engine/build';
import { analyze } from '../../cli/go-test/explain/analyze';
import { buildRecorded } from '../../cli/go-test/record';
import { realCore } from '../real-core';
import { writeTestedLab } from './tested-lab';

const top = mkdtempSync(join(tmpdir(), 'raft-recorder-'));
beforeAll(async () => (await realCore())());
afterAll(() => rmSync(top, { recursive: true }));

/** The text of each line that a reply is attributed to. */
function linesOfReplies(recording: string, folder: string): string[] {
  const text = readFileSync(recording, 'utf8');
  const source = readFileSync(join(folder, 'raft.go'), 'utf8').split('\n');
  const ids = new Set([...text.matchAll(/"place":(\d+),"handled"/g)].map(([, id]) => id));
  const places = [...text.matchAll(/"place":{"id":(\d+),.*?"line":(\d+)/g)];
  return places.filter(([, id]) => ids.has(id)).map(([, , line]) => source[Number(line) - 1]!.trim());
}

test('a recorded run is the same run, and a correct Raft breaks no rule in it', async () => {
  // Nobody could guess this name, so the commit rules are only checked if the recorder obeys `variables`.
  const folder = writeTestedLab(join(top, '实验 3'), ['commitIndex', 'mark']);
  const recording = join(top, 'recording.jsonl');
  await Workspace.with(async (workspace) => {
    const plain = await buildTests(folder, workspace);
    const recorded = await buildRecorded(folder, workspace, { variables: { commitIndex: 'mark' } });
    if (plain.kind !== 'built' || recorded.kind !== 'built')
      throw new Error(JSON.stringify([plain, recorded]));
    expect(Object.keys(recorded.files)).toEqual(['raft/raft.go', 'raft/util.go']);

    for (const name of ['TestPersist3C', 'TestFigure8Unreliable3C', 'TestSnapshot3D']) {
      // Seed 4 also preempts goroutines.
      const request = { test: name, seed: name === 'TestSnapshot3D' ? 4 : 1 };
      const { traceHash, output } = await plain.binary.run(request);
      expect(traceHash).not.toBe('');
      const run = await recorded.binary.run({ ...request, recording });
      expect(run).toMatchObject({ outcome: { kind: 'passed' }, traceHash, output });
      expect(readFileSync(recording, 'utf8')).toContain('{"applied":{"index":1,"command":"v');
      if (name === 'TestFigure8Unreliable3C') expect(linesOfReplies(recording, folder)).toContain('return');

      const { explanation } = await analyze({
        recording,
        failure: undefined,
        files: {},
        wantsPlayback: false,
      });
      expect(explanation.groups).toMatchObject([{ findings: [] }]);
      expect(explanation.notChecked).toEqual([expect.stringContaining('after the test had killed it')]);
    }
  });
});

test('a lock that a polling loop never releases is still traced to its line', async () => {
  const returns = '\t\tif rf.role == leader {\n\t\t\treturn\n\t\t}\n';
  const poll = `\tgo func() {\n\tfor {\n\t\trf.mu.Lock() // polls\n${returns}\t\trf.mu.Unlock()\n\t}\n\t}()\n`;
  const folder = writeTestedLab(join(top, 'polling'), ['\tgo rf.tick()', `${poll}$&`]);
  const recording = join(top, 'polling.jsonl');

  await Workspace.with(async (workspace) => {
    const recorded = await buildRecorded(folder, workspace);
    if (recorded.kind !== 'built') throw new Error(recorded.reason);

    const request = { test: 'TestElection3A', seed: 1, limits: { virtualSeconds: 10 } };
    const { traceHash } = await recorded.binary.run(request);
    expect(await recorded.binary.run({ ...request, recording })).toMatchObject({ traceHash });

    const { explanation } = await analyze({
      recording,
      failure: { kind: 'hang', message: 'the test did not finish' },
      files: { 'raft/raft.go': readFileSync(join(folder, 'raft.go'), 'utf8') },
      wantsPlayback: false,
    });
    const { place, lines } = explanation.reports[0]!.report.excerpts[0]!;
    expect(lines.find(({ number }) => number === place.line)?.text).toContain('// polls');
  });
});

test('a package without labrpc is not recorded, and is told why', async () => {
  const folder = join(top, 'plain');
  mkdirSync(folder);
  writeFileSync(join(folder, 'go.mod'), 'module plain\n\ngo 1.24\n');
  writeFileSync(
    join(folder, 'a_test.go'),
    'package plain\n\nimport "testing"\n\nfunc TestA(t *testing.T) {}\n',
  );
  expect(await Workspace.with((workspace) => buildRecorded(folder, workspace))).toEqual({
    kind: 'not recorded',
    reason: "the tests do not use labrpc, the network of MIT's labs",
    isNoLab: true,
  });
});
