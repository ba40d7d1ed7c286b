/** `check` in one of MIT's labs. It joins `test` and `search`, and has no diagnosis of its own. */
import { stat } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import type { CheckState, CheckPart } from '../../../grading/check/check';
import { foundIn } from '../../../grading/found-schedule';
import { Budget } from '../../go/budget';
import {
  cannotRun,
  doesNotCompile,
  goOnText,
  goSearchPart,
  needingOneVerdict,
  noRetry,
  SEARCH_STAGE,
  type GoSearch,
} from '../../go/check';
import { readFolder } from '../../go/sources';
import { Workspace } from '../../go/workspace';
import { codeIn, holdsService, serviceBeside } from '../../kv/folder';
import { KV_SEARCH } from '../../kv/search';
import type { CheckCall, Checker, PreparedCheck } from '../../protocol';
import { TestRecord } from '../../record/go-tests';
import { ProgramRecord } from '../../record/programs';
import { pathOf, shortPath } from '../../../../cli/paths';
import { callOn } from '../../../../cli/shell';
import { Failure } from '../../../../cli/status';
import type { Terminal } from '../../../../cli/terminal';
import { prepareWork, type Untested } from '../../go-test/folder';
import { foldersAt, severalPackages, type Target } from '../../go-test/folders';
import { settingsOf } from '../../go-test/options';
import type { SelectedTest, Selector } from '../../go-test/pattern';
import { counted } from '../../go-test/text';
import { raftNear, readLab } from '../folder';
import { LAB_SEARCH } from '../search';
import { rememberLabFailure } from '../show/failure';
import { labBugFacts } from '../show/report';
import { earlierFailureParts, earlierFailures, leastRun, withEarlierFailures } from './earlier-failures';
import { firstPartNotBegun, isRaft, lastPartInReach, whyServiceIsOutOfReach } from './lab-parts';
import { ownCodeIn } from './outline';
import { passingRunsPart } from './passing-runs';
import { racesPart } from './races';
import { moreSeedsPart, slowPlacesPart } from './rare-failures';
import { hasNothingFinished, type Findings, type Session } from './session';
import { failedChallengePart, overLimitPart, testParts } from './tests';
import { labOutcomeText } from './text';

export const LAB_CHECK: Checker = {
  options: ['run', 'minutes', 'variables'],
  stateOf: (path) => stateOf(path).catch(String),

  prepare: (path, call, use) =>
    Workspace.with(async (workspace) => {
      const { session, ...prepared } = await prepare(path, call, workspace);

      // The runs so far also count after Ctrl+C, and after a save during --watch.
      const save = (): void => session?.record.save();
      process.once('exit', save);
      try {
        return await use(prepared);
      } finally {
        process.off('exit', save);
        save();
      }
    }),
};

/** The lab that a student is working in, such as the sharded one. Only the Raft and kvraft are known to `search`. */
export async function labTestsHere(): Promise<string | undefined> {
  for (const folder of ['.', '..']) {
    const { sources, otherFiles } = await readFolder(folder);
    const hasTests = otherFiles.some((file) => file.endsWith('_test.go'));
    const usesNetwork = /"([^"\n]*\/)?(labrpc|tester1)"/.test(codeIn(sources));
    if (hasTests && usesNetwork) return folder;
  }
  return undefined;
}

async function prepare(
  path: string,
  call: CheckCall,
  workspace: Workspace,
): Promise<PreparedCheck & { session: Session | undefined }> {
  const { run, variables } = call;
  const settings = settingsOf({
    ...(run !== undefined && { run }),
    ...(variables !== undefined && { variables }),
  });
  const { folder, error } = await targetOf(path, settings.select);

  call.reportActivity('building the tests (the first build can take a minute)');
  const work =
    error === undefined
      ? await prepareWork(folder, workspace, settings, call.signal, call.watchAlso)
      : ({ result: 'not tried', error } satisfies Untested);
  // A pattern asks for tests, and is probably mistyped.
  if ('error' in work && work.result === 'not tried' && run !== undefined) throw new Failure(work.error);

  const budget = new Budget(call.minutes);
  const findings: Findings = { passed: [], overLimit: [], leads: [] };

  // The options change what the search tries and sees.
  const code = 'error' in work ? await LAB_CHECK.stateOf(path) : work.code.hash;
  const stored = new ProgramRecord(folder, folder, JSON.stringify([code, run, variables]));

  const search = await labSearchPart(
    {
      path: folder,
      call,
      budget,
      record: stored.record,
      hasCompiled: !('error' in work),
      variables: settings.variables,
      annotate(failingRun, bug) {
        call.reportActivity('replaying the bug to count its lines');
        return labBugFacts(folder, settings.variables, failingRun, bug);
      },
    },
    findings,
    { selected: 'error' in work ? [] : work.tests, all: 'error' in work ? [] : work.binary.tests },
  );

  const parts: CheckPart[] = [];
  let session: Session | undefined;
  let conclude = (state: CheckState): CheckState => state;

  if ('error' in work) parts.push(untestedPart(work, folder, findings), search);
  else {
    const record = new TestRecord(folder, code);
    session = { work, workspace, budget, findings, record, failedNow: new Set(), reported: new Set() };

    const earlier = earlierFailures(session);
    conclude = withEarlierFailures.bind(null, session, earlier);

    parts.push(...testParts(session), ...earlierFailureParts(session, earlier));
    parts.push(moreSeedsPart(session), racesPart(session), slowPlacesPart(session), passingRunsPart(session));
    parts.push(search, overLimitPart(session), failedChallengePart(session));
  }

  const lab = await readLab(folder).catch(() => undefined);
  const mistyped = await mistypedVariables(folder, settings.variables);
  const service = lab && (await serviceBeside(folder));
  const folders = lab
    ? [join(lab.root, lab.folder), lab.root]
    : [folder, join(folder, '..'), join(folder, '../..')];
  return {
    main: shortPath(resolve(folder)),
    pathOf: (file) => pathOf(file, folders),
    parts: needingOneVerdict(parts),
    session,
    stored,
    conclude,
    remember: (replay) => rememberLabFailure(folder, replay),

    outcomeText(state, printing) {
      const { terminal } = printing;
      const closing =
        mistypedText(mistyped, terminal) +
        leastRunText(session, terminal) +
        goOnText(state, path, call, terminal);
      const outcome = labOutcomeText(state, findings, closing, printing);
      const hasWorkLeft = state.problem !== undefined || findings.nextStep !== undefined;
      return hasWorkLeft ? outcome : outcome + serviceText(service, terminal);
    },
    json: () => ({
      run: findings.badRun ?? null,
      leads: findings.leads,
      next: findings.nextStep ?? null,
      alsoFailed: findings.overLimit.map((failure) => failure.run),
      leastRun: (session && leastRun(session)) ?? null,
    }),
  };
}

/** A folder without tests can still be searched. */
async function targetOf(path: string, select: Selector): Promise<Target> {
  let folders: string[];
  try {
    folders = await foldersAt(path, select);
  } catch (failure) {
    return { folder: path, error: (failure as Failure).message };
  }

  if (folders.length > 1) throw severalPackages(path, folders, ':');
  return { folder: folders[0]! };
}

function untestedPart({ result, error }: Untested, folder: string, findings: Findings): CheckPart {
  const stage = { id: 'tests', title: 'passes its tests' };
  return {
    stages: [{ ...stage, status: 'not-checked' }],
    isSlow: false,
    retry: noRetry,

    async run() {
      if (result === 'does not compile') return doesNotCompile(error);

      // The search would report a missing part as a bug.
      const missing = await firstPartNotBegun(folder).catch(() => undefined);
      const { stages } = cannotRun(stage, error);
      if (!missing) return { stages };

      const { part, reason, partBefore } = missing;
      findings.nextStep = { part: part ?? null, reason };
      if (partBefore !== undefined) findings.lastPart = partBefore;
      else stages.push({ ...SEARCH_STAGE, status: 'not-checked', note: 'not begun' });
      return { stages };
    },
  };
}

/** Searches only the parts that are finished. */
async function labSearchPart(
  search: Omit<GoSearch, 'kind'>,
  findings: Findings,
  tests: { selected: readonly SelectedTest[]; all: readonly string[] },
): Promise<CheckPart> {
  const isService = await holdsService(search.path);
  const outOfReach = isService && (await whyServiceIsOutOfReach(search.path, tests.selected, tests.all));
  const isRaftItself = await ownCodeIn(search.path).then(isRaft, () => false);
  const lastPart = (): string | undefined => {
    const letter = findings.lastPart?.at(-1);
    // Without a part, the search finds out for itself how far the Raft is.
    return isRaftItself && letter !== 'D' ? letter : undefined;
  };

  const part = goSearchPart({ ...search, kind: isService ? KV_SEARCH : LAB_SEARCH, lastPart });
  let stillFails = false;

  return {
    ...part,

    async run(reportActivity) {
      // Once the check has said that a bug is still there, it must report that bug.
      if (hasNothingFinished(findings) && !stillFails) return { stages: [] };
      return outOfReach ? cannotRun(SEARCH_STAGE, outOfReach) : part.run(reportActivity);
    },

    async retry(earlier) {
      if (outOfReach) return undefined;

      // The earlier search may have covered a part that this check leaves out.
      const earlierPart = (earlier.replay && foundIn(earlier.replay))?.lab?.part ?? 'D';
      if (isRaftItself && earlierPart > (await lastPartInReach(search.path, tests.selected)))
        return undefined;

      const retry = await part.retry(earlier);
      stillFails = retry?.verdict === 'still fails';
      return retry;
    },
  };
}

/** The names in `--variables` that the Raft's code never mentions. */
async function mistypedVariables(folder: string, variables: Record<string, string> = {}): Promise<string[]> {
  const names = Object.values(variables).flatMap((name) => name.match(/[A-Za-z_]\w*/g) ?? []);
  if (names.length === 0) return [];

  const lab = await readLab(folder)
    .catch(async () => readLab((await raftNear(folder)) ?? folder))
    .catch(() => undefined);
  const words = new Set(lab ? codeIn(lab.sources).match(/\w+/g) : names);
  return names.filter((name) => !words.has(name));
}

function mistypedText(names: readonly string[], terminal: Terminal): string {
  if (names.length === 0) return '';

  const text = `Your Raft's code never mentions ${names.join(' or ')}. Check --variables, because a wrong name turns rules off.`;
  return terminal.paragraph(text, { colour: 'yellow' });
}

function leastRunText(session: Session | undefined, terminal: Terminal): string {
  const min = session && leastRun(session);
  if (!min) return '';
  return terminal.paragraph(
    `The test that ran least is ${min.test}: this code has passed it ${counted(min.runs, 'time')}.`,
  );
}

function serviceText(service: string | undefined, terminal: Terminal): string {
  if (service === undefined) return '';
  return (
    '\n' +
    terminal.paragraph('This checked only Raft. To check your key-value service, run:') +
    `  ${terminal.paint('bold', callOn('check', service))}\n`
  );
}

/** How far below the checked path a save is noticed. The Raft of a repository may lie this deep. */
const DEPTH = 4;
const MAX_FOLDERS = 500;

/** The Go files below the path, and those of the Raft that a service uses. */
async function stateOf(path: string): Promise<string> {
  const top = path.endsWith('.go') ? dirname(path) : path;
  const raft = await raftNear(top);
  const state: unknown[] = [];

  let level = raft === undefined ? [top] : [top, raft];
  for (let depth = 0; depth <= DEPTH; depth++) {
    const folders = await Promise.all(level.slice(0, MAX_FOLDERS).map(readFolder));
    for (const { sources, otherFiles } of folders) {
      state.push(sources);
      for (const file of otherFiles)
        if (file.endsWith('_test.go')) state.push(file, (await stat(file)).mtimeMs);
    }
    level = folders.flatMap((one) => one.folders);
  }
  return JSON.stringify(state);
}
