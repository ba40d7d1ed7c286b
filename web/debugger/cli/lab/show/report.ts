/** A replay's counts and blocking conditions, for the report of a bug that a search has found in one of MIT's labs. */
import { bugFacts } from '../../../runtimes/asked-run';
import type { RecordedRun } from '../../../runtimes/replay/replay';
import type { ReportFacts, UncountedBug } from '../../../core/pkg/raft_debugger.js';
import { Failure } from '../../../../cli/status';
import { cachedLabBuild } from './build';
import { searchedLab } from './failure';
import { askedLabRun } from './replay';

/** Empty if the run cannot be replayed. The bug is still worth its report, and `show` gives the reason. */
export async function labBugFacts(
  path: string,
  variables: Record<string, string>,
  run: RecordedRun,
  bug: UncountedBug,
): Promise<ReportFacts[]> {
  const { program } = run.setup;
  try {
    const build = await cachedLabBuild(await searchedLab(path, program), program, variables);
    return await bugFacts(await askedLabRun(run, build, bug), bug);
  } catch (thrown) {
    if (thrown instanceof Failure) return [];
    throw thrown;
  }
}
