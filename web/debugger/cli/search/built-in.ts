/** `search` on our own replicas. */
import { stoppedAfter } from '../../../src/grading/report';
import {
  HOST_FAULTS,
  linesOfScenario,
  OWN_CLUSTERS,
  rulesOff,
  searchOurs,
} from '../../../src/grading/search-ours';
import { oneFile, whole as wholeNumber } from '../../../cli/arguments';
import { loadCore } from '../../../cli/core';
import { writeText } from '../../../cli/files';
import { print, printColored } from '../../../cli/output';
import { noteRevision, opened, readScenario } from '../../../cli/scenario';
import { Failure, FOUND, INTERRUPTED, OK } from '../../../cli/status';
import { asFailure, MAX_THREADS, startThreads } from '../../../cli/threads';
import { BUILT_IN_SCHEDULES, type SearchValues } from './options';
import type { Stage } from './stage';
import { reportText } from './text';

/** One run that takes this long has an operation that never returns. */
const limit = { ms: 300_000, why: 'the search was stopped: one run took more than 300 seconds' };

const WHOSE = 'Searched the built-in Raft, not your code.';

/** Runs the search and returns the exit status. `stage` is the terminal's progress display, not the page's stage. */
export async function inBuiltIn(values: SearchValues, positionals: string[], stage: Stage): Promise<number> {
  if (values.rule !== undefined && positionals.length > 0)
    throw new Failure('search takes a scenario or --rule, not both');
  if (values.defence !== undefined && positionals.length > 0)
    throw new Failure('search takes a scenario or --defence, not both');
  const faults = (values.faults?.split(',') ?? []).map((word) => {
    const kind = HOST_FAULTS.find((one) => one === word.trim());
    if (kind === undefined)
      throw new Failure(`--faults has "${word.trim()}": choose from ${HOST_FAULTS.join(', ')}`);
    return kind;
  });
  const off = { rules_off: [values.rule ?? []].flat(), defences_off: [values.defence ?? []].flat() };
  const instance = await loadCore();
  // Without a scenario file, make one up. Its `file` names the option to blame in an error.
  const scenarioFile =
    positionals.length > 0
      ? await readScenario(instance, oneFile('search', 'scenario', positionals))
      : {
          file: values.defence === undefined ? '--rule' : '--defence',
          text: JSON.stringify({ replicas: 5, ...off }),
        };
  const core = opened(instance, scenarioFile);
  noteRevision(core);

  const scenario = core.export();
  // Whether the search chooses its own clusters and settings. If so, `OWN_CLUSTERS` warns that it ignores the file's.
  const variesCluster =
    !values['keep-cluster'] && (positionals.length === 0 || rulesOff(scenario).length > 0);
  if (variesCluster && positionals.length > 0)
    await print(`${OWN_CLUSTERS} To keep them, add --keep-cluster.\n`);

  const seeds = wholeNumber('seeds', values.seeds ?? String(BUILT_IN_SCHEDULES), 1, 1e9);
  const pool = startThreads(MAX_THREADS);
  const interrupt = stage.catchInterrupt();
  const stopped = new Promise<'stopped'>((resolve) =>
    interrupt.addEventListener('abort', () => resolve('stopped')),
  );
  stage.begin('starting', seeds);
  const search = searchOurs(pool, { scenario, varies: variesCluster, seeds, faults }, stage.onProgress, {
    limit,
  });
  const found = await Promise.race([search, stopped])
    .catch(asFailure)
    .finally(() => pool.close());
  stage.set('');
  if (found === 'stopped') {
    await print(`${stoppedAfter(stage.tried, seeds)}\n${WHOSE}\n`);
    return INTERRUPTED;
  }
  if (found === null) {
    await print(
      `Nothing broke in ${seeds} schedules.\n${WHOSE} To search yours, add its folder or file to your command.\n`,
    );
    return OK;
  }
  await printColored(
    `${reportText(`${found.replicas} replicas. ${found.setting}`, linesOfScenario(found))}${WHOSE}\n`,
  );
  if (values.out !== undefined) await writeText(values.out, `${found.scenario}\n`);
  return FOUND;
}
