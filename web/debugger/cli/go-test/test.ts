import { dirname } from 'node:path';
import { command, type Command } from '../../../cli/command';
import { refuseClass } from '../class-code';
import { loadCore } from '../core';
import { writeTable, writeText } from '../../../cli/files';
import { Workspace } from '../go/workspace';
import { print, warn } from '../../../cli/output';
import { pathKey } from '../../../cli/paths';
import { Failure, INTERRUPTED, OK, WRONG } from '../../../cli/status';
import { shardOf } from '../../../cli/teach/submissions';
import type { Explained } from './explain/explain';
import { testFolder, type Call } from './folder';
import { targetsOf, type Target } from './folders';
import { asJunit } from './junit';
import { Live } from './live';
import { inOneFolder } from './one-folder';
import { settingsOf, TEST_OPTIONS, withOurSpellings, type Settings, type TestValues } from './options';
import { groupsOf, isFailure, statusOf, type FolderResult, type Shard } from './results';
import { rememberUnrepeated } from './show/failure';
import { asCsvFile, differentTestsNote, Table, tableSummary } from './table';

const declared = command({
  name: 'test',
  summary: 'Run your own Go tests from seeds, and replay a failure',
  usage: '[FOLDER...] [options]',
  description:
    "Runs your Test functions as go test would, in virtual time and on all cores. A seed decides every random choice, so the same seed fails the same way again. Ctrl+C prints the results so far. Several folders give a table.\n\nIn an MIT lab, start with check. Use test to replay a failure, to measure how often it happens, and in CI.\n\nGo's spellings -run, -count, -race, -tags, -timeout and -v work too. Like go test, this runs the code on your machine without a sandbox, so a class's code needs --unsandboxed.",
  operands: {
    FOLDER:
      "a Go package with tests, a course's repository, or FOLDER/... for all packages below it (default: the current folder)",
  },
  options: TEST_OPTIONS,
  examples: [
    ['Look for a rare failure', 'test src/raft1 --run Figure8Unreliable --count 500'],
    ['Also pause one of your locks or sends', 'test src/raft1 --run Snapshot --count 100 --slow-places'],
    ['Replay it with your debug prints', 'test src/raft1 --run Figure8Unreliable --seed 212 --debug'],
    ['Watch it on the page', 'test src/raft1 --run Figure8Unreliable --seed 212 --open'],
    ['Test a whole class', 'test submissions/* --unsandboxed --run 3A --csv-file class.csv'],
  ],
  exitStatus:
    '0 if all runs passed, 1 if a test failed, 2 if a folder does not compile, was not tried or has no verdict, 130 after Ctrl+C.',
  async run({ values, positionals }) {
    const settings = settingsOf(values);
    const all = await allTargets(positionals, settings);
    checkOptions(values, all.length);

    const packages = all.filter(({ error }) => error === undefined).map(({ folder }) => folder);
    const top = positionals.length === 1 ? dirname(positionals[0]!) : undefined;
    if (!values.unsandboxed) await refuseClass('test', packages, top);

    const { targets, seeds, shard } = shareOf(all, settings, values.shard);
    await loadCore();
    const live = new Live();
    let results: FolderResult[];
    let explained: Explained | undefined;
    try {
      const call: Call = { settings, seeds, shard, live };
      if (all.length > 1) results = await inFolders(targets, call, values);
      else {
        const report = await inOneFolder(all[0]!, call, values, (result) => writeFiles([result], 1, values));
        results = [report.result];
        explained = report.explained;
      }
    } finally {
      live.end();
    }
    if (live.interrupt.aborted) {
      warn('Stopped by Ctrl+C.');
      return INTERRUPTED;
    }
    // By now Ctrl+C ends the process again, which is how the user stops the server.
    await explained?.serve?.();
    const status = statusOf(results);
    // A passing run is only recorded for --open or --out.
    const lacksPlayback = status === OK && explained !== undefined && !explained.hasPlayback;
    return lacksPlayback ? WRONG : status;
  },
});

export const test: Command = { about: declared.about, run: (args) => declared.run(withOurSpellings(args)) };

/** Each package once, in the order of the operands. */
async function allTargets(paths: readonly string[], { select }: Settings): Promise<Target[]> {
  const targets = new Map<string, Target>();
  for (const path of paths.length > 0 ? paths : ['.'])
    for (const target of await targetsOf(path, select)) targets.set(pathKey(target.folder), target);
  return [...targets.values()];
}

function checkOptions(values: TestValues, folders: number): void {
  for (const name of ['junit', 'csv-file', 'out'] as const)
    if (values[name] === '-') throw new Failure(`--${name} takes the name of a file`);
  if (values.open && values.json) throw new Failure('test takes --open or --json, not both');
  for (const name of ['against', 'open', 'out'] as const) {
    if (values[name] === undefined) continue;
    if (folders > 1) throw new Failure(`--${name} takes only one folder`);
    if (values.shard !== undefined) throw new Failure(`test takes --${name} or --shard, not both`);
  }
}

/** Several folders are split by folder, so that each is built only once. A single one is split by seed. */
function shareOf(
  all: Target[],
  { plan }: Settings,
  option: string | undefined,
): { targets: Target[]; seeds: number[]; shard: Shard | undefined } {
  const seeds = Array.from({ length: plan.count }, (_, nth) => plan.seed + nth);
  if (option === undefined) return { targets: all, seeds, shard: undefined };
  // Shells sort the names of a pattern by the locale, which may differ between machines.
  const ours = new Set(shardOf(all.map(({ folder }) => pathKey(folder)).sort(), option));
  const [index, of] = option.split('/').map(Number) as [number, number];
  const shard = { index, of, folders: all.length };
  if (all.length > 1) return { targets: all.filter(({ folder }) => ours.has(pathKey(folder))), seeds, shard };
  if (of > plan.count) throw new Failure(`${of} shards cannot share ${plan.count} seeds. Raise --count`);
  return { targets: all, seeds: seeds.filter((_, nth) => nth % of === index - 1), shard };
}

/** A folder that cannot be tested does not stop the others. */
async function inFolders(
  targets: readonly Target[],
  call: Call,
  values: TestValues,
): Promise<FolderResult[]> {
  const { live } = call;
  const table = new Table(targets.map(({ folder }) => folder));
  const results: FolderResult[] = [];
  await writeFiles(results, targets.length, values);
  if (!values.json) await print(table.head);
  for (const [nth, target] of targets.entries()) {
    if (live.interrupt.aborted) break;
    live.prefix = `[${nth + 1}/${targets.length}] `;
    const { result } = await Workspace.with(
      (workspace) => testFolder(target, workspace, call),
      live.interrupt,
    );
    live.set('');
    results.push(result);

    const failed = groupsOf(result.tests).find(({ group }) => isFailure(group));
    if (failed) rememberUnrepeated(target.folder, failed.group);

    // After each folder, so that a call that is killed keeps its rows.
    await writeFiles(results, targets.length, values);
    await print(values.json ? `${JSON.stringify(result)}\n` : table.row(result));
  }

  if (values.json) {
    const note = differentTestsNote(results);
    if (note !== '') warn(note.trimEnd());
    return results;
  }

  await print(tableSummary(results));
  if (results.some(({ result }) => result !== 'passed'))
    await print("For a folder's full report, logs and replay commands, run test on that folder alone.\n");
  return results;
}

async function writeFiles(
  results: readonly FolderResult[],
  planned: number,
  values: TestValues,
): Promise<void> {
  const untested = planned - results.length;
  const missing = untested > 0 ? `${untested} of ${planned} folders were not tested.` : undefined;
  if (values.junit !== undefined) await writeText(values.junit, asJunit(results, missing));
  if (values['csv-file'] !== undefined) await writeTable(values['csv-file'], asCsvFile(results));
}
