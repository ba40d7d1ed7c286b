/** Chooses the one run of a folder that is explained, shown or saved. */
import type { Workspace } from '../go/workspace';
import { warn } from '../../../cli/output';
import { Failure } from '../../../cli/status';
import type { Terminal } from '../../../cli/terminal';
import { explainFailure, type Explained } from './explain/explain';
import type { Live } from './live';
import type { TestValues } from './options';
import { errorText, firstSeed, groupsOf, isFailure, type FolderResult } from './results';
import { requestOf, runOnce, type Work } from './runs';
import { goFailureOf, rememberGoFailure, rememberUnrepeated } from './show/failure';

interface Context {
  result: FolderResult;
  work: Work;
  workspace: Workspace;
  values: TestValues;
  terminal: Terminal;
  live: Live;
}

/** Takes the most frequent failure that replays. If none failed, `--open` and `--out` take a call's only run. */
export async function explainTopRun(context: Context): Promise<Explained | undefined> {
  const { result, work, workspace, values, terminal, live } = context;
  const { open = false, out } = values;
  const wantsPlayback = open || out !== undefined;
  if (work.interrupt.aborted) return undefined;

  const groups = groupsOf(result.tests);
  const top = groups.find(({ group }) => group.isReplayable);
  const failed = groups.find(({ group }) => isFailure(group));
  if (failed && !top) rememberUnrepeated(work.folder, failed.group);

  const hasOnePassingRun = result.result === 'passed' && work.tests.length === 1 && work.seeds.length === 1;
  if (top === undefined && !(wantsPlayback && hasOnePassingRun)) {
    if (wantsPlayback)
      warn(
        'There is no replayable failure to show. To show a passing run, choose one with --run and --seed.',
      );
    return undefined;
  }
  const test = work.tests[top ? result.tests.indexOf(top.test) : 0]!;
  const seed = top ? firstSeed(top.group) : work.seeds[0]!;
  live.set(`Recording ${test.name} with seed ${seed}`);
  try {
    const stored = work.longRuns.get(test);
    const run = stored?.seed === seed ? stored.run : await runOnce(work, test, seed);
    if (run === undefined) return undefined;

    const replayed = goFailureOf(work, test, seed, run);
    if (!wantsPlayback && (values['no-explain'] || result.shard)) {
      rememberGoFailure(replayed);
      return undefined;
    }

    return await explainFailure({
      folder: result.folder,
      workspace,
      build: { debug: work.settings.debug, race: work.settings.plan.race, tags: work.settings.tags },
      variables: work.settings.variables,
      request: requestOf(work, test, seed),
      run,
      replayed,
      kind: top?.group.kind ?? 'failure',
      message: top?.group.message ?? '',
      error: top ? errorText(test.name, seed, top.group) : '',
      details: top?.group.details ?? [],
      terminal,
      out,
      open,
      site: values,
    });
  } catch (failure) {
    if (live.interrupt.aborted) return undefined;
    if (wantsPlayback) throw failure;
    // The results stand without an explanation.
    warn(`cannot explain seed ${seed}: ${failure instanceof Failure ? failure.message : String(failure)}`);
    return undefined;
  } finally {
    live.set('');
  }
}
