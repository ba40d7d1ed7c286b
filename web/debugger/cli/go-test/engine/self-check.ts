/** Whether a new Go runs a test in virtual time, and the same way for the same seed. */
import { realpathSync } from 'node:fs';
import program from '../../../runtimes/go/selfcheck/simulation/check_test.go?raw';
import { writeModule } from '../../go/self-check';
import type { SelfCheck } from '../../go/toolchain';
import { compile, libraryFor } from './compile';
import { runTest } from './run';

/** How long the program waits. */
const MINUTE_MS = 60_000;

export const TEST_CHECK: SelfCheck = {
  subject: (go) => [program, libraryFor(go, go.host.GOOS)],
  async passes(go, workspace) {
    const folder = realpathSync(writeModule(workspace, 'check_test.go', program));
    const work = workspace.folder;
    const env = { GO111MODULE: 'on' };
    const compiled = await compile({ go, folder, work, target: go.host, race: false, env, flags: [] }, {});
    if (compiled.kind !== 'compiled') return false;

    const executable = { path: compiled.path, isWasm: false, folder, work, doubt: null, sharedCalls: [] };
    const run = (seed: number) => runTest(executable, { test: 'TestSelfCheck', seed });
    const runs = await Promise.all([run(1), run(1), run(2)]);
    const [first, again, other] = runs;
    return (
      runs.every(({ outcome, virtualMs }) => outcome.kind === 'passed' && virtualMs >= MINUTE_MS) &&
      again.output === first.output &&
      again.traceHash === first.traceHash &&
      other.output !== first.output
    );
  },
};
