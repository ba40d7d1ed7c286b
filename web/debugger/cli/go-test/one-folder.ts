/** `test` on a single folder, which gets the full report. */
import { briefText, problemOfTest, type BriefedProblem } from '../check/brief';
import { Workspace } from '../go/workspace';
import { print, printColored, warn } from '../../../cli/output';
import { Terminal } from '../../../cli/terminal';
import { earlierResult } from './compare';
import type { Explained } from './explain/explain';
import { testFolder, type Call, type Hooks } from './folder';
import type { Target } from './folders';
import { caveatsOf, checkHint, compareAgainst, compareWithHistory } from './notes';
import type { TestValues } from './options';
import { recordResults } from './recorded-failures';
import { errorText, firstSeed, groupsOf, isFailure, type FolderResult } from './results';
import type { Work } from './runs';
import { counted, groupsText, labeled, rowsText, summaryText } from './text';
import { explainTopRun } from './top-run';

/** `save` writes the files of results. It comes before the report, because a closed pipe ends the program. */
export async function inOneFolder(
  target: Target,
  call: Call,
  values: TestValues,
  save: (result: FolderResult) => Promise<void>,
): Promise<{ result: FolderResult; explained: Explained | undefined }> {
  const { settings, live, shard } = call;
  const { json = false, verbose = false, against } = values;
  const terminal = new Terminal();
  const wantsEarlier = against !== undefined && target.error === undefined;
  const earlier = wantsEarlier ? await earlierResult(against, target.folder, settings.plan) : undefined;
  let began = 0;
  const outputs = new Map<string, string>();
  const hooks: Hooks = {
    async onBuilt(work) {
      if (settings.debug) warn(debugText(work.binary.debugSwitches));
      if (!json)
        await printColored(labeled(terminal, 'Starting', 'green', startingText(target.folder, work)));
      began = performance.now();
    },
    onRun({ name }, seed, { output }, problem) {
      if (settings.plan.count === 1 && (settings.debug || verbose)) outputs.set(name, output);
      if (settings.plan.count > 1 && problem && isFailure(problem)) live.announce(name, seed, problem);
    },
  };

  return Workspace.with(async (workspace) => {
    const { result, work } = await testFolder(target, workspace, call, hooks);
    const seconds = (performance.now() - began) / 1000;
    live.set('');
    // A shard has only some of the seeds, and several shards may share the cache.
    let notes = work && !shard ? compareWithHistory(result, work) : [];
    if (work && !shard) await recordResults(result, work);
    if (work && earlier) notes = compareAgainst(earlier, result, work);
    await save(result);

    let explained: Explained | undefined;
    const explain = () => work && explainTopRun({ result, work, workspace, values, terminal, live });
    if (json) {
      explained = await explain();
      const problem = explained?.problem ?? unexplainedProblem(result);
      await print(`${JSON.stringify({ ...result, problem, explanation: explained?.json })}\n`);
    } else if (work === undefined)
      await print(result.result === 'not tried' ? 'Not tried.\n' : 'Does not compile.\n');
    else {
      for (const { name } of result.tests) await print(outputs.get(name) ?? '');
      await printColored(rowsText(result.tests, terminal));
      try {
        explained = await explain();
        if (explained?.problem) await printColored(`\n${briefText(explained.problem, terminal)}`);
      } finally {
        await printColored(groupsText(result.tests, terminal, verbose));
      }
      if (explained?.text) await printColored(`\n${explained.text}`);
      await printColored(summaryText(result, seconds, terminal));
      await printColored(terminal.paragraphs([...notes, ...caveatsOf(result, work, notes.length > 0)]));
      await printColored(checkHint(result, work, terminal));
    }
    if (result.error !== undefined) warn(result.error);
    return { result, explained };
  }, live.interrupt);
}

function unexplainedProblem({ tests }: FolderResult): BriefedProblem | undefined {
  const failed = groupsOf(tests).find(({ group }) => isFailure(group));
  return failed && problemOfTest(errorText(failed.test.name, firstSeed(failed.group), failed.group));
}

const debugText = (switches: readonly string[]): string =>
  switches.length > 0
    ? `--debug turned on ${switches.join(', ')}.`
    : '--debug found no constant such as Debug = false to turn on.';

function startingText(folder: string, { tests, seeds, binary }: Work): string {
  const which = seeds.length === 1 ? `seed ${seeds[0]!}` : `${seeds.length} seeds each`;
  const where = folder === '.' ? 'the current folder' : folder;
  return `${counted(tests.length, 'test')} in ${where}, ${which} (${binary.goVersion} ${binary.platform})`;
}
