/** `search PATH…` in every language: the search on each program, its output, and the exit status. */
import type { NextQuestion, TrialJob } from '../../core/pkg/raft_debugger.js';
import { withCounts, withQuestions } from '../../grading/check/counted-bug';
import { withFailure } from '../../grading/check/saved-failure';
import { replayOf } from '../../grading/found-schedule';
import { headingOf, MAY_BE_HIDDEN, stoppedAfter } from '../../../src/grading/report';
import {
  searchProgram,
  type ProgramBug,
  type ProgramResult,
  type SearchHooks,
} from '../../grading/search-program';
import type { Program } from '../../../src/files/program';
import { programFile } from '../../../src/share/shared-program';
import { whole } from '../../../cli/arguments';
import { refuseClass } from '../class-code';
import { loadCore } from '../core';
import { growingTableWriter, writeText } from '../../../cli/files';
import { plain, print, printColored, warn } from '../../../cli/output';
import { checkIsNoInput } from '../../../cli/overwrite';
import { askedFromHere } from '../show/last-failure';
import { CompileError, Failure, INTERRUPTED, NoCompiler, OK } from '../../../cli/status';
import { shardOf } from '../../../cli/teach/submissions';
import { Terminal, type Colour } from '../../../cli/terminal';
import { asFailure, MAX_THREADS, startThreads, type Thread } from '../../../cli/threads';
import { warnOfUnfinished } from './unfinished';
import { goesFurther, storeSearch, lastSearch, searchKey } from './last-search';
import type { SearchValues } from './options';
import { foldersAround, pathKey, pathOf, placesOf, shortPath } from '../../../cli/paths';
import { plansFor, type Planned } from './plans';
import type { Stage } from './stage';
import { commandForBug, summaryText } from './summary';
import { STATUS, Table } from './table';
import { asJson, bugsText, notesOf, obstacleText, type Unsearched } from './text';

/** Whose code ran. */
interface Code {
  path: string;
  protocol: string;
}

interface Searched extends ProgramResult {
  program: Program;
  code: Code;
  search: Search;
  /** Whether `--bug` and `--all` can print this result without a new search. */
  isCached: boolean;
  /** What `show` can be asked about the bug with the number `bugToSave`. */
  next: NextQuestion[];
}

type Outcome = Searched | Unsearched;

/** What holds for all programs of a call. */
interface Settings {
  values: SearchValues;
  out: string | undefined;
  csvFile: string | undefined;
  /** The number of the bug that `out` gets, from 1. */
  bugToSave: number;
  hasRows: boolean;
  isVerbose: boolean;
  /** Without the compiler every row would say the same, so the search ends at the first. */
  isAllGo: boolean;
  stage: Stage;
  /** Aborted by Ctrl+C. */
  interrupt: AbortSignal;
}

type Search = Settings & Planned;

function checkOptions(values: SearchValues, paths: readonly string[]): void {
  const { out, bug, shard, json, csv } = values;
  if (paths.length === 0) throw new Failure('search needs a file or a folder after --');
  if (json && csv) throw new Failure('search takes --json or --csv, not both');
  if (out !== undefined && paths.length > 1) throw new Failure('--out takes only one folder or program');
  if (out !== undefined && shard !== undefined) throw new Failure('search takes --out or --shard, not both');
  if (values['csv-file'] === '-') throw new Failure('--csv-file takes a file name. --csv prints the table');
  const printsReports = paths.length === 1 && !json && !csv && shard === undefined;
  if (bug !== undefined && out === undefined && !printsReports)
    throw new Failure(
      '--bug chooses the report to print or the bug that --out writes, so with a table or --json it needs --out',
    );
}

/** A program that cannot be tried does not stop the others. */
export async function inPrograms(values: SearchValues, paths: string[], stage: Stage): Promise<number> {
  checkOptions(values, paths);
  if (!values.unsandboxed) await refuseClass('search', paths);

  const { out, shard, json = false, csv = false, 'csv-file': csvFile } = values;
  // Shells sort the names of a pattern by the locale, which may differ between the machines of a job array.
  const keys = [...new Set(paths.map(pathKey))].sort();
  const ofShard = new Set(shardOf(keys, shard));
  const folders = paths.filter((path) => ofShard.has(pathKey(path)));
  const bugToSave = whole('bug', values.bug ?? '1', 1, 100);
  await loadCore();
  const plans = await plansFor(paths, values);
  const hasRows = paths.length > 1 || csv || shard !== undefined;
  const isAllGo = [...plans.values()].every((one) => one instanceof Failure || one.kind.needsGo);
  const isVerbose = values.verbose === true;
  const interrupt = stage.catchInterrupt();
  const settings: Settings = {
    values,
    out,
    csvFile,
    bugToSave,
    hasRows,
    isVerbose,
    isAllGo,
    stage,
    interrupt,
  };

  const table = new Table(paths, csv ? 'csv' : 'text');
  if (hasRows && !json) await print(table.head);
  let status = OK;
  const inAllShards = shard !== undefined && { inAllShards: keys.length };
  const writeRows = csvFile === undefined ? undefined : growingTableWriter(csvFile);
  // An empty shard has a table too.
  if (folders.length === 0) await writeRows?.(table.file, true);
  for (const [nth, folder] of folders.entries()) {
    stage.prefix = folders.length > 1 ? `[${nth + 1}/${folders.length}] ` : '';
    const planned = plans.get(folder)!;
    // Ctrl+C during a Go build ends the process at once.
    const sayHowFar = (): void => {
      if (interrupt.aborted)
        warn(hasRows ? stoppedAmong(nth, folders) : 'Stopped before the first schedule.');
    };
    process.once('exit', sayHowFar);
    const outcome = await outcomeOf(folder, settings, planned).finally(() => process.off('exit', sayHowFar));
    stage.set('');
    const result = { ...asJson(outcome), ...('code' in outcome && { code: outcome.code }) };
    const row = table.add({ folder, ...result });
    if (json) await print(`${JSON.stringify({ ...(hasRows && { folder }), ...inAllShards, ...result })}\n`);
    else if (hasRows) await print(row);
    else if (!('error' in outcome)) await printText(folder, outcome);
    else await print(interrupt.aborted ? `${outcome.error}\n` : `${headingOf(outcome.result)}.\n`);
    if ('error' in outcome && !hasRows && (json || !interrupt.aborted)) warn(outcome.error);
    // After each row, so that a search that is stopped keeps its rows.
    await writeRows?.(table.file, interrupt.aborted || nth === folders.length - 1);
    if (interrupt.aborted) {
      if (folders.length > 1) warn(stoppedAmong(nth, folders));
      return INTERRUPTED;
    }
    status = Math.max(status, STATUS[outcome.result]);
  }

  return status;
}

const stoppedAmong = (done: number, { length }: readonly string[]): string =>
  `Stopped after ${done} of ${length} programs.`;

async function outcomeOf(path: string, settings: Settings, planned: Planned | Failure): Promise<Outcome> {
  if (planned instanceof Failure) return { result: 'not tried', error: planned.message };
  const search = { ...settings, ...planned };
  const { kind, plan, variables, out, bugToSave, hasRows, isAllGo, stage, interrupt } = search;
  const unsearched = (thrown: unknown): Unsearched => {
    // Ctrl+C also ends the compiler, which then looks like an error in the code.
    if (interrupt.aborted)
      return {
        result: 'not tried',
        error: `${stoppedAfter(stage.tried, plan.seeds)} No bug was found so far.`,
      };
    if (!(thrown instanceof Failure) || (hasRows && isAllGo && thrown instanceof NoCompiler)) throw thrown;
    return {
      result: thrown instanceof CompileError ? 'does not compile' : 'not tried',
      error: thrown.message,
    };
  };
  stage.begin(path === '.' ? 'preparing' : `preparing ${path}`, plan.seeds);
  const program = await kind.read(path, variables).catch(unsearched);
  if ('error' in program) return program;
  for (const [name, file] of [
    ['--out', out],
    ['--csv-file', search.csvFile],
  ] as const)
    if (file !== undefined) await checkIsNoInput({ name, path: file }, placesOf(path, program));
  const code = { path: shortPath(await kind.codeAt(path, program)), protocol: kind.protocol.name };
  const { bug, all, json } = search.values;
  const cached = bug !== undefined || all ? lastSearch(searchKey(program, search)) : undefined;
  const last = cached && goesFurther(plan, cached) ? undefined : cached;
  if (last)
    warn('The code and options have not changed since the last search, so this is the cached result.');
  const result = last ?? (await searched(path, program, search).catch(unsearched));
  if ('error' in result) return result;
  // A search that was stopped cannot be repeated, and neither can one of standard input.
  const isRepeatable = !result.wasStopped && path !== '-';
  const leavesBugsOut = process.stdout.isTTY && !hasRows && !json && result.bugs.length > 1;
  const isCached =
    last !== undefined || (leavesBugsOut && isRepeatable && storeSearch(searchKey(program, search), result));

  if (!result.obstacle) result.notes.push(...((await kind.notes?.(result, plan, path)) ?? []));
  const saved = result.bugs[bugToSave - 1];
  if (saved && out !== undefined) {
    await writeText(
      out,
      programFile({ ...program, ...replayOf(saved.found, program.files), meanings: variables }),
    );
    if (result.bugs.length > 1)
      result.notes.push(`${out} contains bug ${bugToSave}. --bug N chooses another.`);
  } else if (result.found && out !== undefined)
    result.notes.push(`There is no bug ${bugToSave}, so ${out} was not written.`);
  else if (result.found && !saved) result.notes.push(`There is no bug ${bugToSave}.`);

  const next = saved && !hasRows && path !== '-' ? await rememberBug(path, saved, program, search) : [];
  return { ...result, program, code, search, isCached, next };
}

/** Makes this the failure that `show` asks about, and returns the first questions. */
async function rememberBug(
  path: string,
  { found }: ProgramBug,
  program: Program,
  { kind, variables }: Search,
): Promise<NextQuestion[]> {
  const { trace, next = [] } = withQuestions(found, program);
  if (!trace) return [];

  const replay = { ...program, ...replayOf(found, program.files), meanings: variables };
  const folder = await kind.remember?.(path, withFailure(replay, trace));
  return folder === undefined ? [] : askedFromHere(next, folder);
}

/** Each program gets threads of its own, so that its memory is freed. Reading Python also sets a flag that they need. */
async function searched(path: string, program: Program, search: Search): Promise<ProgramResult> {
  const { kind, plan, savedSchedule, stage, interrupt } = search;
  const why = `the search was stopped: one run took more than ${kind.secondsPerRun} seconds. Look for an infinite loop`;
  const limit = { ms: kind.secondsPerRun * 1000, why };
  const trial = (thread: Thread, job: TrialJob) => thread.call('trial', [program, job], { limit });
  const pool = startThreads(MAX_THREADS);

  const { basics } = kind;
  const hooks: SearchHooks = {
    onProgress: stage.onProgress,
    onBugs: announcer(path, search),
    signal: interrupt,
  };
  // Among our replicas, the program's own milestones explain nothing.
  if (basics && !search.values['among-ours'] && savedSchedule?.found.amongOurs !== true)
    hooks.basics = () => pool.run((thread) => basics(program, thread));
  if (!search.hasRows && !search.values.json)
    hooks.onUnfinished = (unfinished) => warnOfUnfinished(path, unfinished);

  // A table and --json have no excerpts.
  const hasReports = search.out !== undefined || (!search.hasRows && !search.values.json);
  if (hasReports && !program.go)
    hooks.count = (found) =>
      withCounts(found, program, (...args) => pool.run((thread) => thread.call('annotate', args, { limit })));

  try {
    return await searchProgram(pool, trial, plan, {
      ...hooks,
      ...(savedSchedule && { again: savedSchedule.found }),
    });
  } catch (failure) {
    return asFailure(failure);
  } finally {
    pool.close();
  }
}

/** Tells of each bug as soon as it is found, since the report only comes at the end. */
function announcer(path: string, { plan, hasRows }: Search): (bugs: ProgramBug[]) => void {
  let before = 0;
  return (bugs) => {
    const newest = bugs.find((bug) => !bug.isShrunk);
    // On a terminal, these lines would stand between the rows of the table.
    if (newest && bugs.length > before && plan.all && !(hasRows && process.stdout.isTTY)) {
      const { name } = newest.found.fault;
      const news =
        before === 0
          ? `Found a bug: ${name}. The search continues; Ctrl+C prints the bugs so far.`
          : `Found another bug: ${name}.`;
      warn(plain(hasRows ? `${path}: ${news}` : news));
    }
    before = bugs.length;
  };
}

/** The number of the one bug to print in full, or undefined for all. */
function onlyBug(
  { search: { values, bugToSave, out }, bugs, isCached }: Searched,
  terminal: Terminal,
): number | undefined {
  if (values.all || bugToSave > bugs.length) return undefined;
  const isAskedFor = values.bug !== undefined && out === undefined;
  return isAskedFor || (terminal.isInteractive && isCached) ? bugToSave : undefined;
}

/** How to read the bugs that were not printed in full. The command is not wrapped, so that it can be copied. */
function hintText(path: string, { search, bugs }: Searched, shown: number, terminal: Terminal): string {
  const next = (shown % bugs.length) + 1;
  return (
    terminal.paragraph(
      `Bug ${shown} is shown above. To read bug ${next}, run this, or add --all for every bug:`,
    ) + `  ${terminal.paint('bold', commandForBug(next, path, search.values))}\n`
  );
}

async function printText(path: string, outcome: Searched): Promise<void> {
  const { kind, savedSchedule, out, bugToSave, isVerbose } = outcome.search;
  const { result, obstacle, bugs, isAnotherBug, tried, part, isComplete, rulesOff, program } = outcome;
  const [terminal, notes] = [new Terminal(), notesOf(outcome, isVerbose)];
  const whose = `Searched ${outcome.code.path === '.' ? 'the current folder' : outcome.code.path} (${kind.title}).`;
  const say = (verdict: string, colour?: Colour): Promise<void> =>
    printColored(terminal.paragraph(verdict, { colour }) + terminal.paragraphs([...notes, whose]));
  if (obstacle) {
    await printColored(terminal.paragraphs([`${headingOf(result)}: ${obstacleText(obstacle)}`, ...notes]));
    warn(plain(`Tried to search ${outcome.code.path} (${kind.title}).`));
    return;
  }
  if (bugs.length > 0) {
    const head = savedSchedule ? [`Still fails${isAnotherBug ? ', with another bug' : ''}.`] : [];
    const last = kind.afterBug ? [kind.afterBug(bugToSave <= bugs.length ? out : undefined)] : [];
    // The report is worth more than its paths, if the folder has changed since.
    const own = (await kind.foldersOf?.(path).catch(() => undefined)) ?? [];
    const folders = [...own, ...foldersAround(path, program.main)];
    const printing = { terminal, isVerbose, pathOf: (file: string) => pathOf(file, folders) };
    const only = onlyBug(outcome, terminal);
    return printColored(
      terminal.paragraphs(head, { colour: 'red' }) +
        bugsText(bugs, program, printing, only, { bug: bugToSave, next: outcome.next }) +
        terminal.paragraphs([...notes, ...last, whose]) +
        `\n${summaryText(bugs, printing)}` +
        (only !== undefined && bugs.length > 1 ? hintText(path, outcome, only, terminal) : ''),
    );
  }
  if (!savedSchedule) {
    const schedules = `${tried} schedule${tried === 1 ? '' : 's'}`;
    return say(`Nothing broke in ${schedules}${part ? `, up to part ${part}` : ''}.`, 'green');
  }
  if (!isComplete) return say('Nothing broke, but it may not be fixed.', 'yellow');
  if (kind.fixedStandsAlone !== true || rulesOff.length > 0 || isVerbose) return say('Fixed.', 'green');
  await printColored(terminal.paragraph('Fixed.', { colour: 'green' }));
  warn(plain(whose));
  if (notes.includes(MAY_BE_HIDDEN)) warn(MAY_BE_HIDDEN);
}
