/** How the packages of a lab import each other: in modules, in GOPATH, or by relative paths. */
import { existsSync, mkdirSync, symlinkSync } from 'node:fs';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import type { Overlay } from '../../runtimes/go/library-patches';
import { readSource } from '../go/read-source';
import type { LabOnDisk } from './folder';

/** The Raft is built in a folder of this name if Go cannot import its own, such as `raft1 - copy`. */
const STAND_IN = 'playground_raft';
const IMPORTABLE = /^\w([\w.-]*\w)?$/;

export interface Layout {
  /** The folder that holds `labrpc`, and in which Go runs. */
  root: string;
  /** The Raft's folder. */
  raft: string;
  /** Where the Raft's package is built: in its own folder, or in one that only the overlay has. */
  builtIn: string;
  /** Null outside of modules. */
  module: Module | null;
  env: NodeJS.ProcessEnv;
  /** How the package in the folder `from` imports the one in `folder`. */
  importOf(folder: string, from: string): string;
  /** The folder of the package that `from` imports as `path`, if that can be part of the lab. */
  folderOf(path: string, from: string): string | null;
}

/** The one module that we build, whether the lab has no go.mod, one, or one in each folder. */
export interface Module {
  folder: string;
  path: string;
  /** The go.mod that is nearest to the Raft. */
  own: string | null;
}

const ancestorsOf = (folder: string): string[] =>
  dirname(folder) === folder ? [folder] : [folder, ...ancestorsOf(dirname(folder))];

const slashed = (from: string, to: string): string => relative(from, to).split(sep).join('/');

const textOf = (file: string): string => readSource(file).replace(/^\uFEFF/, '');

/** `labrpc` is the import path of that package in the Raft. `work` is a temporary folder. */
export function layoutOf(lab: LabOnDisk, labrpc: string, work: string): Layout {
  const raft = join(lab.root, lab.folder);
  const prefix = labrpc.slice(0, -'labrpc'.length);
  const nearest = (name: string) => ancestorsOf(raft).find((folder) => existsSync(join(folder, name)));
  if (prefix.startsWith('.')) return withRelativeImports(raft, resolve(raft, prefix), work);
  const root = nearest('labrpc') ?? lab.root;
  if (prefix === '') {
    // Go only finds "labrpc" in a folder called src.
    const src = basename(root) === 'src' ? root : join(work, 'gopath', 'src');
    if (src !== root) {
      mkdirSync(dirname(src));
      symlinkSync(root, src, 'junction');
    }
    const env = { GO111MODULE: 'off', GOPATH: dirname(src) };
    return { ...below(src, '', src, join(src, relative(root, raft))), module: null, env };
  }
  const folder = nearest('go.mod');
  const own = folder === undefined ? null : join(folder, 'go.mod');
  const path = own === null ? undefined : /^\s*module\s+"?([^\s"]+)/m.exec(textOf(own))?.[1];
  const module =
    folder !== undefined && path !== undefined && prefix.startsWith(`${path}/`)
      ? { folder, path, own }
      : { folder: root, path: prefix.slice(0, -1), own };
  const ofLabrpc = resolve(module.folder, prefix.slice(module.path.length + 1));
  return { ...below(module.folder, `${module.path}/`, ofLabrpc, raft), module, env: { GO111MODULE: 'on' } };
}

const isImportable = (top: string, raft: string): boolean =>
  relative(top, raft)
    .split(sep)
    .every((name) => IMPORTABLE.test(name) && name !== 'playground' && name !== 'internal');

/** A layout in which an import is `prefix` and the path below `top`. */
function below(top: string, prefix: string, root: string, raft: string): Omit<Layout, 'module' | 'env'> {
  return {
    root,
    raft,
    builtIn: isImportable(top, raft) ? raft : join(root, STAND_IN),
    importOf: (folder) => prefix + slashed(top, folder),
    folderOf: (path) => (path.startsWith(prefix) ? join(top, path.slice(prefix.length)) : null),
  };
}

function withRelativeImports(raft: string, root: string, work: string): Layout {
  return {
    root,
    raft,
    builtIn: isImportable(root, raft) ? raft : join(dirname(raft), STAND_IN),
    module: null,
    // Go refuses relative imports inside GOPATH.
    env: { GO111MODULE: 'off', GOPATH: join(work, 'empty') },
    importOf: (folder, from) => slashed(from, folder).replace(/^(?!\.\.\/)/, './'),
    folderOf: (path, from) => (path.startsWith('.') ? resolve(from, path) : null),
  };
}

/**
 * Joins the `packages` (folders) into one module. Only the lab's tester needs other modules, so without
 * `hasRequirements` nothing has to be downloaded.
 */
export function overlayOfModule(
  { module, raft }: Layout,
  packages: string[],
  hasRequirements: boolean,
): Overlay {
  if (module === null) return {};
  const overlay: Overlay = {};
  for (const folder of packages.flatMap(ancestorsOf))
    if (folder.startsWith(module.folder + sep) && existsSync(join(folder, 'go.mod')))
      overlay[join(folder, 'go.mod')] = null;
  const { own } = module;
  // The lab of 2025 asks for Go 1.22, which gave each round of a loop its own variables.
  const text = own === null ? `go ${basename(raft).startsWith('raft1') ? '1.22' : '1.21'}` : textOf(own);
  const lines = text
    .split(/\r?\n/)
    .filter((line) =>
      hasRequirements ? !/^\s*module\s/.test(line) && !line.includes(`${module.path}/`) : /^go\s/.test(line),
    );
  const home = dirname(own ?? raft);
  const rest = lines.join('\n').replace(/(?<==>\s)\.\S*/g, (folder) => JSON.stringify(resolve(home, folder)));
  overlay[join(module.folder, 'go.mod')] = `module ${module.path}\n${rest}\n`;
  if (hasRequirements && home !== module.folder && existsSync(join(home, 'go.sum')))
    overlay[join(module.folder, 'go.sum')] = textOf(join(home, 'go.sum'));
  return overlay;
}
