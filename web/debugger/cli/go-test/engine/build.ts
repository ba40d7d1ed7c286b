/** Builds the tests of one Go package so that they run from a seed, in virtual time. */
import { execFile } from 'node:child_process';
import { mkdtemp, realpath } from 'node:fs/promises';
import { basename, join } from 'node:path';
import type { PlacedName } from '../../../runtimes/go/instrument';
import { reading } from '../../../../cli/files';
import { FOR_WASM } from '../../go/build';
import { instrumenterOf } from '../../go/instrumenter';
import { findGo, printable, type Toolchain } from '../../go/toolchain';
import { GET_GO } from '../../go/versions';
import type { Workspace } from '../../go/workspace';
import { NoCompiler } from '../../../../cli/status';
import { compile, writeOverlay, type Compilation, type Compiled } from './compile';
import { buildArguments, readGoFlags } from './go-flags';
import { goSettingsIn, listPackages, type Listing } from './packages';
import { runTest } from './run';
import { TEST_CHECK } from './self-check';
import { daemonTesterOf, earlierFiles, inlineDaemons, instrument, OverlaidSources } from './sources';
import type { BuildOptions, Built, Executable } from './types';

const NOT_DOWNLOADED = /: (Get "|reading https?:)|disabled by GOPROXY/;
const NO_C_COMPILER = /C compiler .* not found|-race requires cgo|^# runtime\/cgo/m;
const NO_RACE_DETECTOR = /-race is not supported on \S+/;

const GET_C_COMPILER =
  'the race detector needs a C compiler, as go test -race does. Go looks for the one that its setting CC names. If you have another, set the environment variable CC to its name. Otherwise, install gcc or clang.';

const notTried = (reason: string): Built => ({ kind: 'not tried', reason: printable(reason) });
const compileError = (output: string): Built => ({ kind: 'compile error', output: printable(output) });
const placeOf = ({ file, line }: PlacedName): string => `${file}:${line}`;

/** The binary lives in the workspace. */
export async function buildTests(
  path: string,
  workspace: Workspace,
  options: BuildOptions = {},
): Promise<Built> {
  const { debug = false, race = false, wasm = false, extend } = options;
  const folder = await reading(path, () => realpath(path));
  const go = await findGo(folder, workspace, TEST_CHECK);
  const instrumenter = await instrumenterOf(go, workspace);

  const settings = await goSettingsIn(go, folder);
  const goFlags = readGoFlags(settings.goFlags, options);
  if ('refusal' in goFlags) return notTried(goFlags.refusal);
  if (race && (await lacksCCompiler(go, folder))) throw new NoCompiler(GET_C_COMPILER);

  const flags = buildArguments(goFlags, race);
  const earlier = earlierFiles(options.texts ?? {});
  const listing = await listPackages(go, folder, settings, [
    ...flags,
    ...(await overlayFlags(earlier, workspace)),
  ]);
  await options.onListed?.(listing.packages.map((listed) => listed.folder));
  if (NOT_DOWNLOADED.test(listing.errors))
    return notTried(`Go cannot download a module that the tests need:\n${listing.errors}`);
  if (listing.errors !== '') return compileError(listing.errors);
  const ownCgo = listing.withCgo.find(({ isOwn }) => isOwn);
  if (ownCgo) return usesCgo(ownCgo.importPath);

  const sources = new OverlaidSources(folder, listing.packages, go, instrumenter);
  for (const [file, text] of Object.entries(earlier)) sources.write(file, text);
  const findings = await instrument(sources, debug);
  if (findings.tests.length === 0) return notTried('the package has no tests');
  const tester = daemonTesterOf(sources);
  const obstacle = tester ? inlineDaemons(sources, tester) : null;
  if (obstacle !== null) return notTried(obstacle);
  await extend?.(sources);

  // Go 1.22 changed what a loop variable means, so this must not go any higher.
  if (options.needsGenerics)
    flags.push(...listing.beforeGo121.map((name) => `-gcflags=${name}=-lang=go1.21`));

  const target = wasm ? FOR_WASM : go.host;
  let compilation: Compilation = {
    go,
    folder,
    work: workspace.folder,
    target,
    race,
    env: listing.env,
    flags,
  };
  let compiled = await compile(compilation, sources.edited);
  if (compiled.kind === 'misfit' && !wasm && !race) {
    compilation = { ...compilation, target: FOR_WASM };
    compiled = await compile(compilation, sources.edited);
  }
  if (compiled.kind !== 'compiled') return whyNotBuilt(compiled, compilation, listing, earlier);

  const shared = tester ? findings.writtenGlobals[0] : undefined;
  const executable: Executable = {
    path: compiled.path,
    isWasm: compilation.target === FOR_WASM,
    folder,
    work: workspace.folder,
    doubt: shared ? sharesVariable(shared) : null,
    sharedCalls: tester ? findings.calledGlobals : [],
  };
  return {
    kind: 'built',
    binary: {
      folder,
      importPath: listing.packages.find((one) => one.folder === folder)?.importPath ?? basename(folder),
      tests: findings.tests,
      notRun: findings.notRun,
      goVersion: go.version,
      platform: `${compilation.target.GOOS}/${compilation.target.GOARCH}`,
      debugSwitches: findings.debugSwitches.map((one) => `${placeOf(one)} ${one.name}`),
      isLab: listing.packages.some(({ name }) => name === 'labrpc'),
      executable,
      run: (request) => runTest(executable, request),
    },
  };
}

async function overlayFlags(files: Record<string, string>, workspace: Workspace): Promise<string[]> {
  if (Object.keys(files).length === 0) return [];

  const folder = await mkdtemp(join(workspace.folder, 'earlier-'));
  return ['-overlay', writeOverlay(folder, files).overlay];
}

/** Go would first spend a minute on compiling its library. A compiler with a path or arguments is left to Go. */
async function lacksCCompiler(go: Toolchain, folder: string): Promise<boolean> {
  const name = (await go.run(['env', 'CC'], { cwd: folder })).output.trim();
  if (!/^[\w.+-]+$/.test(name)) return false;

  return new Promise((resolve) =>
    execFile(name, ['--version'], (error) => resolve(error?.code === 'ENOENT')),
  );
}

function usesCgo(importPath: string): Built {
  return notTried(`${importPath} uses cgo, and C code cannot run in virtual time`);
}

function sharesVariable(variable: PlacedName): string {
  return (
    `the test did not pass, but the simulation may be the cause: ${placeOf(variable)} assigns to the ` +
    `package-level variable ${variable.name}. Each real server process has its own copy, and here all servers ` +
    'share one. Move the variable into a struct, or set it in init()'
  );
}

async function whyNotBuilt(
  { kind, output }: Exclude<Compiled, { kind: 'compiled' }>,
  compilation: Compilation,
  listing: Listing,
  earlier: Record<string, string>,
): Promise<Built> {
  const { go, race } = compilation;
  if (race && NO_C_COMPILER.test(output)) throw new NoCompiler(GET_C_COMPILER);
  if (race && NO_RACE_DETECTOR.test(output))
    throw new NoCompiler(
      `Go has no race detector for ${compilation.target.GOOS}/${compilation.target.GOARCH}`,
    );
  if (kind === 'misfit')
    throw new NoCompiler(printable(`cannot patch the runtime of ${go.version}. ${GET_GO}\n${output}`));

  // Without our edits the errors have the right columns, and are certainly not ours.
  const unedited = await compile(compilation, earlier);
  if (unedited.kind === 'compiled')
    return notTried(`the package compiles, but not with our edits:\n${output}`);
  const cgo = listing.withCgo[0];
  if (cgo && unedited.output.includes(cgo.importPath)) return usesCgo(cgo.importPath);
  return compileError(unedited.output);
}
