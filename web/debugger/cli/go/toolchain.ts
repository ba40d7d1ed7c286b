/** The Go that builds a Raft: the user's own, or a supported one that it switches to. */
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, realpathSync, symlinkSync } from 'node:fs';
import { delimiter, dirname, join, sep } from 'node:path';
import { overlayOfGo, type Overlay } from '../../runtimes/go/library-patches';
import { why } from '../../../cli/files';
import { notePath, readNote, writeNote } from './notes';
import { chooseGo, downloadAdvice, GET_GO, isSupported, isTooOld, NEWEST, OLDEST } from './versions';
import type { Ended, RunOptions, Workspace } from './workspace';
import { plain, warn } from '../../../cli/output';
import { Failure, NoCompiler } from '../../../cli/status';
import { inCache } from '../user-cache';

const NEEDS_GO = `a Go Raft needs Go 1.${OLDEST} or later`;

export const misfit = (version: string, advice = GET_GO): Failure =>
  new NoCompiler(`the search cannot patch the runtime of ${plain(version)}. ${printable(advice)}`);

/** Go's output without control characters, but with its lines and tabs. */
export const printable = (output: string): string =>
  output
    .trimEnd()
    .split(/\r?\n/)
    .map((line) => line.split('\t').map(plain).join('\t'))
    .join('\n');

export interface Toolchain {
  root: string;
  version: string;
  /** GOOS and GOARCH of this machine. */
  host: { GOOS: string; GOARCH: string };
  /** Our patches of Go's library, by their paths in its `src`. */
  overlay: Overlay;
  /** Runs `go`, without the user's flags. */
  run(args: string[], options: RunOptions): Promise<Ended>;
}

/** An empty GOFLAGS would let `go env -w GOFLAGS=-race` through, so it has a flag that we need anyway. */
const OUR_FLAGS = { GOFLAGS: '-buildvcs=false', GOWORK: 'off', CGO_ENABLED: '0' };

/** A small program that shows whether our patches work with a Go that is newer than any we have tested. */
export interface SelfCheck {
  /** The program and the patches. A pass is remembered until they change. */
  subject(go: Toolchain): unknown;
  passes(go: Toolchain, workspace: Workspace): Promise<boolean>;
}

interface Installation {
  /** Its name on the PATH. */
  command: string;
  root: string;
  version: string;
  moduleCache: string;
  goMod: string;
  host: Toolchain['host'];
}

const ASK_INSTALLATION = ['env', 'GOROOT', 'GOVERSION', 'GOMODCACHE', 'GOMOD', 'GOHOSTOS', 'GOHOSTARCH'];

function installationIn(output: string, command = 'go'): Installation {
  const [root = '', version = '', moduleCache = '', goMod = '', GOOS = '', GOARCH = ''] =
    output.split(/\r?\n/);
  return { command, root, version, moduleCache, goMod, host: { GOOS, GOARCH } };
}

const textOf = (path: string): string => (existsSync(path) ? readFileSync(path, 'utf8') : '');

/** The Go that `go` runs in a folder, which its go.mod may choose. */
async function ownGo(folder: string, workspace: Workspace): Promise<Installation> {
  const { isOk, output } = await workspace
    .run('go', ASK_INSTALLATION, { cwd: folder })
    .catch((failure: unknown) => {
      if ((failure as NodeJS.ErrnoException).code !== 'ENOENT')
        throw new Failure(`cannot start go in ${folder}: ${why(failure)}`);
      throw new NoCompiler(`${NEEDS_GO}, and there is no go on the PATH. ${GET_GO}`);
    });
  if (!isOk) throw new Failure(printable(output));
  return installationIn(output);
}

/** Go looks for a toolchain on the PATH before it downloads one. */
function toolchainsOnPath(): string[] {
  return (process.env['PATH'] ?? '').split(delimiter).flatMap((folder) => {
    try {
      return readdirSync(folder).flatMap((name) => /^(go1\.\d+\.\d+)(\.exe)?$/.exec(name)?.[1] ?? []);
    } catch {
      return [];
    }
  });
}

/** A class has many folders, and `open` builds after each save. Each notice, switch and self-check happens once. */
const notices = new Set<string>();
const switches = new Map<string, Ended>();
const selfChecks = new Map<string, boolean>();

const HOUR_MS = 3_600_000;

function warnOnce(notice: string): void {
  if (!notices.has(notice)) warn(printable(notice));
  notices.add(notice);
}

function isDownloaded(name: string, { moduleCache, host }: Installation): boolean {
  return existsSync(join(moduleCache, 'golang.org', `toolchain@v0.0.1-${name}.${host.GOOS}-${host.GOARCH}`));
}

/** Switches through GOTOOLCHAIN, which leaves the user's Go and its settings as they are. */
async function switchGo(
  own: Installation,
  workspace: Workspace,
): Promise<Installation | { obstacle: string }> {
  // In the student's folder, a go.mod could choose another Go again.
  const cwd = workspace.folder;
  const asked = await workspace.run('go', ['env', 'GOTOOLCHAIN', 'GOPROXY', 'GOSUMDB'], { cwd });
  const [setting = '', GOPROXY = '', GOSUMDB = ''] = asked.isOk ? asked.output.split(/\r?\n/) : [];
  const goMod = own.goMod.endsWith('go.mod') ? textOf(own.goMod) : '';
  const choice = chooseGo({
    version: own.version,
    setting,
    isSetInEnvironment: Boolean(process.env['GOTOOLCHAIN']),
    onPath: toolchainsOnPath(),
    required: /^go\s+(\S+)/m.exec(goMod)?.[1] ?? '',
  });
  if ('obstacle' in choice) return choice;

  // A blocked download takes long to fail, so it is not repeated with the same settings.
  const webProxy = process.env['HTTPS_PROXY'] ?? process.env['https_proxy'];
  const note = notePath('failed-download', [choice.setting, GOPROXY, GOSUMDB, webProxy]);
  const downloadFailed = (error: string) => ({
    obstacle: [
      `Go could not download ${choice.name}:`,
      error,
      downloadAdvice(GOSUMDB, error, process.env),
      `To try again within an hour with the same settings, delete ${note}`,
    ].join('\n'),
  });
  const earlierError = readNote(note, HOUR_MS);
  if (earlierError !== null && !isDownloaded(choice.name, own)) return downloadFailed(earlierError);

  const source = choice.mayDownload
    ? ', which Go downloads into its module cache the first time. GOTOOLCHAIN=local turns this off.'
    : ' from your PATH.';
  warnOnce(
    `Your Go is ${own.version}, and the search supports 1.${OLDEST} to 1.${NEWEST}. Using ${choice.name}${source}`,
  );
  // Without modules Go never switches. A GOROOT in the environment belongs to the user's own Go.
  const env = { ...OUR_FLAGS, GO111MODULE: 'on', GOTOOLCHAIN: choice.setting, GOROOT: undefined };
  const ended = switches.get(choice.setting) ?? (await workspace.run('go', ASK_INSTALLATION, { cwd, env }));
  switches.set(choice.setting, ended);
  if (ended.isOk) return installationIn(ended.output, choice.name);
  const error = ended.output.trim();
  // A download that Ctrl+C has ended prints no such line.
  if (!/^go: download /m.test(error))
    return { obstacle: `Go could not switch to ${choice.name}:\n${error}\n${GET_GO}` };
  writeNote(note, error);
  return downloadFailed(error);
}

/** The link is kept, because `test` compiles Go's library again for each new GOROOT. */
function linkTo(installed: string, workspace: Workspace): string {
  const name = `goroot-${createHash('sha256').update(installed).digest('hex').slice(0, 16)}`;
  const link = inCache(name);
  try {
    mkdirSync(dirname(link), { recursive: true, mode: 0o700 });
    symlinkSync(installed, link, 'junction');
  } catch {
    // The link is there already, or the cache cannot be written.
  }
  if (existsSync(link) && realpathSync(link) === realpathSync(installed)) return link;
  const temporary = join(workspace.folder, name);
  // Several builds may share the workspace.
  if (!existsSync(temporary)) symlinkSync(installed, temporary, 'junction');
  return temporary;
}

/** Null if our patches do not fit. */
function toolchainOf(installation: Installation, workspace: Workspace): Toolchain | null {
  const { command, root: installed, version, moduleCache: cache, host } = installation;
  const overlay = overlayOfGo((path) => textOf(join(installed, 'src', path)));
  if (overlay === null) return null;
  // Go refuses overlays beneath its module cache, where downloaded toolchains live. It judges by the path alone.
  const isInModuleCache = cache !== '' && installed.startsWith(cache + sep);
  const root = isInModuleCache ? linkTo(installed, workspace) : installed;
  // conda's Go for Windows keeps its programs outside GOROOT.
  const inRoot = join(root, 'bin', process.platform === 'win32' ? 'go.exe' : 'go');
  const program = existsSync(inRoot) ? inRoot : command;
  const run: Toolchain['run'] = (args, options) =>
    workspace.run(program, args, {
      ...options,
      env: { ...OUR_FLAGS, GOROOT: root, GOTOOLCHAIN: 'local', ...options.env },
    });
  return { root, version, host, overlay, run };
}

async function passesOnce(check: SelfCheck, go: Toolchain, workspace: Workspace): Promise<boolean> {
  const note = notePath('self-check', [go.version, go.host, check.subject(go)]);
  if (readNote(note) !== null) return true;
  warnOnce(`Checking that ${go.version} works with the simulation, which is tested up to Go 1.${NEWEST}.`);
  // A failure may be the machine's fault, such as a full disk, so the next command checks again.
  const passes = selfChecks.get(note) ?? (await check.passes(go, workspace).catch(() => false));
  selfChecks.set(note, passes);
  if (passes) writeNote(note, `${go.version} passed\n`);
  return passes;
}

/** The user's own Go if it is supported, or is newer and passes `check`. Otherwise a supported one. */
export async function findGo(folder: string, workspace: Workspace, check?: SelfCheck): Promise<Toolchain> {
  const own = await ownGo(folder, workspace);
  const go = isTooOld(own.version) ? null : toolchainOf(own, workspace);
  if (isSupported(own.version)) {
    if (go === null) throw misfit(own.version);
    return go;
  }
  if (go && check && (await passesOnce(check, go, workspace))) return go;

  const other = await switchGo(own, workspace);
  if (!('obstacle' in other)) {
    const switched = toolchainOf(other, workspace);
    if (switched === null) throw misfit(other.version);
    return switched;
  }
  if (isTooOld(own.version))
    throw new NoCompiler(printable(`${NEEDS_GO}, and yours is ${own.version || 'older'}. ${other.obstacle}`));
  if (go === null) throw misfit(own.version, other.obstacle);
  warnOnce(
    `Building with ${own.version}, although it did not pass our self-check, so results may be wrong. ${other.obstacle}`,
  );
  return go;
}
