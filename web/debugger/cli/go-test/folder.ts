/** Builds and runs the tests of one folder. Whatever is wrong with the folder becomes its result. */
import type { Workspace } from '../go/workspace';
import { CompileError, Failure, NoCompiler } from '../../../cli/status';
import { Code } from './code';
import { buildTests } from './engine/build';
import type { BuildOptions, Built } from './engine/types';
import type { Target } from './folders';
import type { Live } from './live';
import type { Settings } from './options';
import { verdictOfTests, type FolderResult, type Shard, type Verdict } from './results';
import { runTests, type Work } from './runs';
import { Logs } from './store';

export interface Call {
  settings: Settings;
  seeds: number[];
  shard: Shard | undefined;
  live: Live;
}

export interface Hooks {
  onBuilt?: (work: Work) => Promise<void>;
  onRun?: Work['onRun'];
}

export interface Tested {
  result: FolderResult;
  /** Absent if no test ran. Its binary lasts as long as the workspace. */
  work?: Work;
}

export async function testFolder(
  target: Target,
  workspace: Workspace,
  call: Call,
  hooks: Hooks = {},
): Promise<Tested> {
  const { settings, seeds, shard, live } = call;
  const { folder } = target;
  const resultOf = (result: Verdict, rest: Partial<FolderResult>): FolderResult => ({
    folder,
    command: 'test',
    result,
    plan: settings.plan,
    ...(shard && { shard }),
    tests: [],
    ...rest,
  });
  if (target.error !== undefined) return { result: resultOf('not tried', { error: target.error }) };

  live.set(`Building ${folder} (the first build can take a minute)`);
  const prepared = await prepareWork(folder, workspace, settings, live.interrupt);
  if ('error' in prepared) return { result: resultOf(prepared.result, { error: prepared.error }) };

  const { binary, code, tests } = prepared;
  const work: Work = {
    ...prepared,
    seeds,
    onRun(test, seed, run, problem) {
      live.ran(problem);
      hooks.onRun?.(test, seed, run, problem);
    },
  };
  await hooks.onBuilt?.(work);
  live.beginRuns(tests.length * seeds.length);
  const results = await runTests(work);
  const notRun = settings.select(binary.notRun ?? []).map(({ name }) => name);
  const about = {
    package: binary.importPath,
    code: code.hash,
    testCode: code.testsHash,
    go: `${binary.goVersion} ${binary.platform}`,
    tests: results,
    ...(notRun.length > 0 && { notRun }),
  };
  return { result: resultOf(verdictOfTests(results), about), work };
}

export interface Untested {
  result: 'not tried' | 'does not compile';
  error: string;
}

/** Builds the tests that the settings select. The work has no seeds yet. */
export async function prepareWork(
  folder: string,
  workspace: Workspace,
  settings: Settings,
  interrupt: AbortSignal,
  onListed?: BuildOptions['onListed'],
): Promise<Work | Untested> {
  const notTried = (error: string): Untested => ({ result: 'not tried', error });

  const { built, code } = await build(folder, workspace, settings, interrupt, onListed);
  if (built.kind === 'compile error') return { result: 'does not compile', error: built.output.trimEnd() };
  if (built.kind === 'not tried') return notTried(built.reason);

  const { binary } = built;
  const tests = settings.select(binary.tests);
  if (binary.tests.length === 0) return notTried(`${folder} has no tests`);
  if (tests.length === 0)
    return notTried(`no test matches --run. ${folder} has these tests:\n  ${binary.tests.join('\n  ')}`);

  return {
    binary,
    code,
    tests,
    seeds: [],
    settings,
    folder,
    logs: new Logs(folder, settings.logs),
    longRuns: new Map(),
    surveys: new Map(),
    interrupt,
    onRun: () => undefined,
  };
}

async function build(
  folder: string,
  workspace: Workspace,
  settings: Settings,
  interrupt: AbortSignal,
  onListed: BuildOptions['onListed'],
): Promise<{ built: Built; code: Code }> {
  let code = new Code(folder, {});
  let built: Built;
  try {
    built = await buildTests(folder, workspace, {
      debug: settings.debug,
      tags: settings.tags,
      race: settings.plan.race,
      onListed,
      // This edits nothing. It reads the files now, since the user may go on editing while the tests run.
      extend(sources) {
        code = Code.read(
          sources.folder,
          sources.packages.flatMap(({ files }) => files),
        );
      },
    });
  } catch (failure) {
    // Without Go, every folder would say the same.
    if (failure instanceof NoCompiler && !interrupt.aborted) throw failure;
    const message = failure instanceof Failure ? failure.message : `the build failed: ${String(failure)}`;
    built =
      failure instanceof CompileError
        ? { kind: 'compile error', output: message }
        : { kind: 'not tried', reason: message };
  }
  // Ctrl+C also ends the compiler, which then looks like an error in the code.
  if (interrupt.aborted) built = { kind: 'not tried', reason: 'Ctrl+C stopped the build' };
  return { built, code };
}
