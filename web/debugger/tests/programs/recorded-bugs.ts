/** What `test` reports for planted bugs. One recorded build holds them all. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Workspace } from '../../cli/go/workspace';
import type { TestBinary } from '../../cli/go-test/engine/types';
import { analyze } from '../../cli/go-test/explain/analyze';
import { failureOf } from '../../cli/go-test/explain/failure';
import { problemWith } from './test-problem';
import { buildRecorded } from '../../cli/go-test/record';
import type { FullReport } from '../../core/pkg/raft_debugger.js';
import { expectConsistentExplanation } from './contradictions';
import type { Bug } from './lab-folders';
import { asVariants } from './lab-variants';
import { writeTestedLab } from './tested-lab';

const RAFT = 'raft/raft.go';
const MAX_SEEDS = 150;

export const CORRECT = 'correct';
const SEEDS_OF_CORRECT = Number(process.env['SEEDS_OF_CORRECT'] ?? 10);

/** Only saves time: the seeds before these do not reach the bug. */
const FIRST_SEEDS: Record<string, number> = {
  clearedVote: 34,
  lateVotes: 25,
  longerLogWins: 14,
  snapshotDropsTail: 17,
  noCheckOfPrevLogTerm: 6,
  oldReplies: 5,
};

/** The two commands build different files, so a line goes by its text. */
export interface Reported {
  title: string;
  inFunction: string | undefined;
  line: string | undefined;
}

/** The line at which the rule broke. Its callers, which differ from run to run, come first, except in a deadlock. */
export function reported({ title, excerpts }: FullReport, source: string): Reported {
  const { place } = excerpts.at(title === 'Deadlock' ? 0 : -1)!;
  return { title, inFunction: place.function, line: source.split('\n')[place.line - 1]?.trim() };
}

/**
 * Has the first report of each bug that one of the seeds reaches, and the first lead of each departure. The correct Raft
 * must get neither.
 */
export function reportsOfTest(
  planted: Record<string, Bug>,
  departures: Record<string, Bug>,
): Promise<Map<string, Reported>> {
  const bugs = { ...planted, ...departures };
  return Workspace.with(async (workspace) => {
    const folder = writeTestedLab(join(workspace.folder, 'lab'), ...asVariants(bugs), [
      'type Entry struct',
      'var chosenBug string\n\nfunc variant() string { return chosenBug }\n\n$&',
    ]);
    const names = [...Object.keys(bugs), CORRECT];
    const tests = names.map((name) => `func Test_${name}(t *testing.T) { withFaults(t, "${name}") }\n`);
    const withFaults = readFileSync(new URL('rafts/faults_test.go', import.meta.url), 'utf8');
    writeFileSync(join(folder, 'faults_test.go'), withFaults + tests.join(''));
    const built = await buildRecorded(folder, workspace);
    if (built.kind !== 'built') throw new Error(built.reason);

    const source = readFileSync(join(folder, 'raft.go'), 'utf8');
    const reports = new Map<string, Reported>();
    for (const name of names) {
      const recording = join(workspace.folder, 'recording.jsonl');
      const first = await firstReport(built.binary, name, recording, source, !(name in planted));
      if (first) reports.set(name, first);
    }
    return reports;
  });
}

async function firstReport(
  binary: TestBinary,
  name: string,
  recording: string,
  source: string,
  takesLeads: boolean,
): Promise<Reported | undefined> {
  const lastSeed = name === CORRECT ? SEEDS_OF_CORRECT : MAX_SEEDS;
  for (let seed = FIRST_SEEDS[name] ?? 1; seed <= lastSeed; seed++) {
    const run = await binary.run({ test: `Test_${name}`, seed, recording });
    const message = /(panic: |apply error|one\(\d+\) failed).*/.exec(run.output)?.[0];
    const failure = failureOf(run, problemWith(message, 'the test hangs'), (path) =>
      path.endsWith('raft.go') ? RAFT : undefined,
    );
    const { explanation } = await analyze({
      recording,
      failure,
      files: { [RAFT]: source },
      wantsPlayback: false,
    });
    const { reports, leads = [] } = expectConsistentExplanation(explanation);
    const first = reports[0] ?? (takesLeads ? leads[0] : undefined);
    if (first) return reported(first.report, source);
  }
  return undefined;
}
