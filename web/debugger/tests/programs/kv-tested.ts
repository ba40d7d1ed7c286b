/** Runs the services and bugs of kv-folders.ts under `test`, which has to explain each bug as `search` does. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Workspace } from '../../cli/go/workspace';
import { buildTests } from '../../cli/go-test/engine/build';
import { repeatOf } from '../../cli/go-test/engine/stuck';
import { analyze } from '../../cli/go-test/explain/analyze';
import { failureOf } from '../../cli/go-test/explain/failure';
import { problemWith } from './test-problem';
import { buildRecorded } from '../../cli/go-test/record';
import type { TestExplanation } from '../../core/pkg/raft_debugger.js';
import { SERVICE_BUGS, serviceFiles, type Design } from './kv-folders';
import { asVariants } from './lab-variants';
import { writeTestedLab } from './tested-lab';

const MAX_SEEDS = 30;
const MAX_RAFT_STATE = 250;

const read = (name: string) => readFileSync(new URL(`services/tester/${name}`, import.meta.url), 'utf8');

/** Each test turns on the bug that it is named after, so one build serves all. */
function testsOf(bugs: string[]): string {
  const tests = bugs.map(
    (bug) => `func Test_${bug}(t *testing.T) { raft.Variant = "${bug}"; runFaults(t, ${MAX_RAFT_STATE}) }\n`,
  );
  return `package kvraft\n\nimport "testing"\nimport "6.5840/raft"\n\n${tests.join('')}`;
}

/** Returns the folder of the tests. */
export function writeTestedService(top: string, design: Design, isDisguised: boolean): string {
  writeTestedLab(top);
  const folder = design === 'appends' ? 'kvraft' : 'kvraft1';
  const variantIn = (name: string) =>
    `package ${name}\n\nimport "6.5840/raft"\n\nfunc variant() string { return raft.Variant }\n`;

  const files: Record<string, string> = {
    ...serviceFiles(design, asVariants(SERVICE_BUGS[design]), isDisguised),
    'raft/variant.go': 'package raft\n\nvar Variant string\n',
    [`${folder}/variant.go`]: variantIn('kvraft'),
    [`${folder}/config.go`]: read('config.go'),
    [`${folder}/test_test.go`]: read('test_test.go'),
    [`${folder}/service_test.go`]: read(`${design}_test.go`),
    [`${folder}/bugs_test.go`]: testsOf(['correct', ...Object.keys(SERVICE_BUGS[design])]),
    ...(design === 'versions' && {
      'small/tester1/clnt.go': read('clnt.go'),
      'kvraft1/rsm/variant.go': variantIn('rsm'),
    }),
  };
  // These stand in for MIT's tester, and do not compile.
  delete files['kvraft1/test.go'];
  delete files['kvtest1/kvtest.go'];

  for (const [path, text] of Object.entries(files)) {
    const ported = text
      .replaceAll(/"lab\/(tester1|kvtest1)"/g, '"lab/small/tester1"')
      .replace('"lab/raft1"', '"lab/raft"')
      .replaceAll('"lab/', '"6.5840/')
      .replaceAll('rsm.persister.RaftStateSize()', 'len(rsm.persister.ReadRaftState())');
    mkdirSync(dirname(join(top, 'src', path)), { recursive: true });
    writeFileSync(join(top, 'src', path), ported);
  }
  return join(top, 'src', folder);
}

/** Explains the first failing seed of each bug. A bug that no seed shows is left out. */
export async function explainBugs(
  top: string,
  design: Design,
  isDisguised: boolean,
  bugs: string[],
): Promise<Map<string, TestExplanation>> {
  const folder = writeTestedService(top, design, isDisguised);
  const explanations = new Map<string, TestExplanation>();

  await Workspace.with(async (workspace) => {
    const plain = await buildTests(folder, workspace);
    const recorded = await buildRecorded(folder, workspace);
    if (plain.kind !== 'built' || recorded.kind !== 'built')
      throw new Error(JSON.stringify([plain, recorded]));
    const sources = Object.entries(recorded.files);
    const files = Object.fromEntries(sources.map(([name, path]) => [name, readFileSync(path, 'utf8')]));

    for (const bug of bugs) {
      for (let seed = 1; seed <= MAX_SEEDS && !explanations.has(bug); seed++) {
        const request = { test: `Test_${bug}`, seed, limits: { stuckSeconds: 25 } };
        const run = await plain.binary.run(request);
        if (run.outcome.kind === 'passed') continue;

        const recording = join(top, `${bug}.jsonl`);
        await recorded.binary.run({ ...repeatOf(request, run), recording });
        const message = /(?<=_test.go:\d+: ).*|^panic: .*/m.exec(run.output)?.[0];
        const failure = failureOf(
          run,
          problemWith(message, 'a call is stuck'),
          (path) => sources.find(([, own]) => own === path)?.[0],
        );
        const { explanation } = await analyze({ recording, failure, files, wantsPlayback: false });
        explanations.set(bug, explanation);
      }
    }
  });
  return explanations;
}
