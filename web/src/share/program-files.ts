/** Makes a program of the files that a student has: in a folder, beside tests, a README and the grader. */
import type { BadInput } from '../engine/protocol/protocol';
import type { Program } from '../files/program';

export const MAX_FILES = 200;
/** Of all files together. */
export const MAX_CHARACTERS = 1_000_000;

/** Folders of tools, which can hold thousands of files. */
export const isOfTool = (path: string): boolean =>
  /(^|\/)(\.[^/]*|__pycache__|__MACOSX|node_modules|site-packages)(\/|$)/.test(path);

/** Whether a folder with these entries is a virtual environment. Its name does not tell: a package may be called `env`. */
export const isEnvironment = (names: readonly string[]): boolean =>
  names.includes('pyvenv.cfg') || names.includes('conda-meta');

/** Leaves out the files of tools and of virtual environments, and names the latter. */
export function withoutTools<T>(
  files: readonly T[],
  pathOf: (file: T) => string,
): { included: T[]; environments: string[] } {
  const own = files.filter((file) => !isOfTool(pathOf(file)));
  const shared = sharedFolder(own.map(pathOf));
  const marked = own.flatMap((file) => /^(.*\/)(?:pyvenv\.cfg$|conda-meta\/)/.exec(pathOf(file))?.[1] ?? []);
  // `python -m venv .` makes one of the program's own folder.
  const folders = [...new Set(marked)].filter((folder) => folder !== shared);
  return {
    included: own.filter((file) => !folders.some((folder) => pathOf(file).startsWith(folder))),
    environments: folders.map((folder) => folder.slice(0, -1)),
  };
}

/** CS 3700 has students name their program `3700kvstore`, so a file without an extension counts by its content. */
export function isSource(path: string, start: string): boolean {
  if (/\.(py|[cm]?js)(\.txt)?$/i.test(path)) return true;
  return !/\.[^/]*$/.test(path) && /^#!.*python|^(import \w|from [\w.]+ import )/m.test(start);
}

export const LARGEST_DATA = 100_000;

/** Whether the code names this settings file. */
export const isDataOf = (code: string, path: string): boolean =>
  /\.(json|txt|ini|cfg|conf|toml)$/.test(path) && code.includes(path.replace(/.*\//, ''));

/** Every word in the program's imports. */
export const importedNames = (texts: Iterable<string>): Set<string> =>
  new Set(
    [...texts]
      .join('\n')
      .match(/^.*(import|sys\.path).*$/gm)
      ?.join()
      .split(/\W+/),
  );

/** The folder in which all files lie, or "". A zip often holds just one more. */
export function sharedFolder(paths: readonly string[]): string {
  const folders = [/^.*\.zip\/[^/]*\//i, /^.*\.zip\//i, /^[^/]*\//].map(
    (form) => form.exec(paths[0] ?? '')?.[0],
  );
  return folders.find((folder) => folder && paths.every((path) => path.startsWith(folder))) ?? '';
}

/** The program of these files, without the folder in which all of them lie. */
export function programIn(texts: ReadonlyMap<string, string>, main: string): Program | BadInput {
  const { length } = sharedFolder([...texts.keys()]);
  const files = Object.fromEntries([...texts].map(([path, text]) => [path.slice(length), text]));
  return programOf(files, main.slice(length));
}

/** The program with new versions of its files, or with modules that it imports; null if these are another program. */
export function withFiles(
  { main, files }: Program,
  texts: ReadonlyMap<string, string>,
): Program | BadInput | null {
  const imported = importedNames([...Object.values(files), ...texts.values()]);
  const updated = { ...files };
  for (const [path, text] of texts) {
    const known = path in files ? [path] : Object.keys(files).filter((own) => own.endsWith(`/${path}`));
    if (path.endsWith(`/${main}`) || (known.length !== 1 && !imported.has(path.replace(/\/.*|\.py$/, ''))))
      return null;
    updated[known[0] ?? path] = text;
  }
  return programOf(updated, main);
}

export function programOf(all: Record<string, string>, main?: string): Program | BadInput {
  const paths = Object.keys(all).sort();
  const wrong = (message: string): BadInput => ({ place: 'program', message });
  if (paths.length > MAX_FILES) return wrong(`exceeds the limit of ${MAX_FILES} files`);
  if (Object.values(all).join('').length > MAX_CHARACTERS) return wrong('is larger than the 1 MB limit');
  if (paths.some((path) => /(^|\/)\.{0,2}(\/|$)|\0/.test(path)))
    return wrong('has a file with an invalid path');
  const first = main ?? mainOf(new Map(Object.entries(all)));
  if (first === undefined || !paths.includes(first))
    return wrong('has no Python or JavaScript file to start');
  return {
    main: first,
    files: Object.fromEntries(paths.map((path) => [path, all[path]!.replace(/\r\n?/g, '\n')])),
  };
}

/** The file that CS 3700 would most likely start. */
export function mainOf(texts: ReadonlyMap<string, string>): string | undefined {
  const paths = [...texts.keys()].sort();
  const { length } = sharedFolder(paths);
  const ranks = new Map(paths.map((path) => [path, rank(path.slice(length), texts.get(path)!)]));
  const [best] = paths.toSorted((one, other) => ranks.get(other)! - ranks.get(one)!);
  if (best === undefined) return undefined;
  // A link arrives as a copy of its target, and Python imports from beside the target.
  const depth = (path: string): number => path.split('/').length;
  const isTarget = (path: string): boolean =>
    depth(path) > depth(best) && texts.get(path) === texts.get(best);
  const target = paths.find(isTarget);
  if (target === undefined) return best;
  const folder = target.replace(/[^/]*$/, '');
  const missing = importedNames([texts.get(best)!]);
  for (const path of paths) if (depth(path) === depth(best)) missing.delete(moduleOf(path));
  return paths.some((path) => path !== target && path.startsWith(folder) && missing.has(moduleOf(path)))
    ? target
    : best;
}

/** The name by which a file is imported. */
export const moduleOf = (path: string): string => path.replace(/(\/__init__)?\.py$/, '').replace(/.*\//, '');

/** How much a file looks like the one that CS 3700 starts. Its grader is called `run`. */
function rank(path: string, text: string): number {
  const signs: [number, boolean][] = [
    [8, /kvstore$/i.test(path)],
    [4, /__main__|sys\.argv|parse_args|extends Server/.test(text)],
    [2, /kvstore|replica|main/i.test(path)],
    [-32, !isSource(path, text)],
    [1, !path.includes('/')],
    [-16, /(^|\/)test|\bsubprocess\b/.test(path) || /subprocess\.(Popen|check_output|run)/.test(text)],
  ];
  return signs.reduce((sum, [weight, holds]) => sum + (holds ? weight : 0), 0);
}
