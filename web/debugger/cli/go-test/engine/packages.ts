/** Asks Go which packages a folder's tests are built from, and whether that needs modules or a GOPATH. */
import { basename, dirname, join, sep } from 'node:path';
import { printable, type Toolchain } from '../../go/toolchain';
import { Failure } from '../../../../cli/status';
import type { SourcePackage } from './types';

/** The part of `go list -json` that we use. */
interface Listed {
  ImportPath: string;
  Name?: string;
  Dir?: string;
  Standard?: boolean;
  GoFiles?: string[];
  CgoFiles?: string[];
  Module?: { GoVersion?: string };
  Error?: { Pos?: string; Err: string };
}

export interface Listing {
  /** The settings with which Go finds the packages. */
  env: NodeJS.ProcessEnv;
  /** The user's own packages, without Go's library, the module cache and `vendor`. */
  packages: SourcePackage[];
  /** The packages outside Go's library that use cgo. */
  withCgo: { importPath: string; isOwn: boolean }[];
  /** The import paths of the user's packages whose go.mod names an older language than Go 1.21. */
  beforeGo121: string[];
  /** What Go has to say if it cannot load a package, or "". */
  errors: string;
}

const FIELDS = 'ImportPath,Name,Dir,Standard,GoFiles,CgoFiles,Module,Error';

/** The user's own settings, from the environment or from `go env -w`. */
export interface GoSettings {
  hasModule: boolean;
  moduleCache: string;
  /** The path of go.work, "off" or "". */
  goWork: string;
  goFlags: string;
}

export async function goSettingsIn(go: Toolchain, folder: string): Promise<GoSettings> {
  const { GOFLAGS, GOWORK } = process.env;
  const { isOk, output } = await go.run(['env', 'GOMOD', 'GOMODCACHE', 'GOWORK', 'GOFLAGS'], {
    cwd: folder,
    env: { GO111MODULE: 'on', GOFLAGS, GOWORK },
  });
  if (!isOk) throw new Failure(printable(output));
  const [goMod = '', moduleCache = '', goWork = '', goFlags = ''] = output.split(/\r?\n/);
  return { hasModule: goMod.endsWith('go.mod'), moduleCache, goWork, goFlags };
}

/** The settings to try, best first. The labs up to 2020 have no go.mod, and use relative imports or a GOPATH. */
function layoutsOf(folder: string, { hasModule, goWork }: GoSettings): NodeJS.ProcessEnv[] {
  const layouts: NodeJS.ProcessEnv[] = [];
  if (goWork.endsWith('.work')) layouts.push({ GO111MODULE: 'on', GOWORK: goWork });
  if (hasModule) layouts.push({ GO111MODULE: 'on' });
  layouts.push({ GO111MODULE: 'off' });
  for (let above = folder; above !== dirname(above); above = dirname(above))
    if (basename(above) === 'src') layouts.push({ GO111MODULE: 'off', GOPATH: dirname(above) });
  return layouts;
}

/** If no layout works, the errors are those of the likeliest one. */
export async function listPackages(
  go: Toolchain,
  folder: string,
  settings: GoSettings,
  flags: string[],
): Promise<Listing> {
  const { hasModule, moduleCache } = settings;
  const failed: Listing[] = [];
  for (const env of layoutsOf(folder, settings)) {
    const listing = await listWith(go, folder, env, flags, moduleCache);
    if (listing.errors === '') return listing;
    failed.push(listing);
  }
  // Without a module, the layout that finds the most packages has the errors that are really the user's.
  if (!hasModule) failed.sort((one, other) => other.packages.length - one.packages.length);
  return failed[0]!;
}

async function listWith(
  go: Toolchain,
  folder: string,
  env: NodeJS.ProcessEnv,
  flags: string[],
  moduleCache: string,
): Promise<Listing> {
  // With cgo turned off, Go would leave out the files that need it instead of naming them.
  const { isOk, output } = await go.run(['list', '-e', '-deps', '-test', ...flags, `-json=${FIELDS}`, '.'], {
    cwd: folder,
    env: { ...env, CGO_ENABLED: '1' },
  });
  if (!isOk) return { env, packages: [], withCgo: [], beforeGo121: [], errors: output || 'go list failed' };
  // Go prints one object after another, and indents everything inside them.
  const listed = JSON.parse(`[${output.replace(/^\}\r?\n\{/gm, '},{')}]`) as Listed[];
  const isOwn = ({ Dir }: Listed): boolean =>
    Dir === folder ||
    (Dir !== undefined && !Dir.startsWith(moduleCache + sep) && !Dir.split(sep).includes('vendor'));
  const outside = listed.filter((one) => one.Standard !== true && !one.ImportPath.endsWith('.test'));
  const errors = listed.flatMap(({ Error }) =>
    Error ? [Error.Pos ? `${Error.Pos}: ${Error.Err}` : Error.Err] : [],
  );
  return {
    env,
    packages: mergeVariants(outside.filter(isOwn)),
    withCgo: outside
      .filter((one) => one.CgoFiles !== undefined)
      .map((one) => ({ importPath: importPathOf(one), isOwn: isOwn(one) })),
    beforeGo121: outside.filter((one) => isOwn(one) && isBeforeGo121(one)).map(importPathOf),
    errors: [...new Set(errors)].join('\n'),
  };
}

/** Go takes 1.16 for a module without a version, and 1.21 for a package without a module. */
function isBeforeGo121({ Module }: Listed): boolean {
  if (Module === undefined) return false;

  const [, minor = ''] = (Module.GoVersion ?? '1.16').split('.');
  return Number.parseInt(minor) < 21;
}

/** A package that is compiled again for the test is listed as "raft [raft.test]". */
const importPathOf = ({ ImportPath }: Listed): string => ImportPath.replace(/ \[.*\]$/, '');

/** Joins a package, its variant with the internal tests, and its external tests. Go lists them in that order. */
function mergeVariants(listed: Listed[]): SourcePackage[] {
  const byFolder = new Map<string, SourcePackage>();
  for (const one of listed) {
    const folder = one.Dir!;
    const merged = byFolder.get(folder) ?? {
      importPath: importPathOf(one),
      name: one.Name ?? '',
      folder,
      files: [],
    };
    const files = (one.GoFiles ?? []).map((name) => join(folder, name));
    merged.files = [...new Set([...merged.files, ...files])];
    byFolder.set(folder, merged);
  }
  return [...byFolder.values()];
}
