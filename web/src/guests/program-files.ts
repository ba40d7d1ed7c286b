/** Makes a program of the files that a student has: in a folder, beside her tests, her README and the grader. */
import type { BadInput } from '../engine/protocol';
import type { Program } from './guest';

export const MOST_FILES = 200;
/** Of all files together. */
export const MOST_CHARACTERS = 1_000_000;

/** Folders of tools, which can hold thousands of files. */
export const isSkipped = (path: string): boolean =>
  /(^|\/)(\.[^/]*|__pycache__|__MACOSX|node_modules|v?env|site-packages)(\/|$)/.test(path);

/** The course has students name their program `3700kvstore`, so a file without an extension counts by its content. */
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

/** Removes the folder in which all files lie, if there is one. */
export function withoutFolder(texts: ReadonlyMap<string, string>): Record<string, string> {
  const paths = [...texts.keys()];
  const folder = /^[^/]*\//.exec(paths[0] ?? '')?.[0] ?? '';
  const shared = paths.every((path) => path.startsWith(folder)) ? folder.length : 0;
  return Object.fromEntries([...texts].map(([path, text]) => [path.slice(shared), text]));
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
  if (paths.length > MOST_FILES) return wrong(`has more than ${MOST_FILES} files, the most that are read`);
  if (Object.values(all).join('').length > MOST_CHARACTERS) return wrong('is larger than 1 MB, the limit');
  if (paths.some((path) => /(^|\/)\.{0,2}(\/|$)|\0/.test(path)))
    return wrong('has a file with an invalid path');
  const first = main ?? paths.toSorted((one, other) => rank(other, all[other]!) - rank(one, all[one]!))[0];
  if (first === undefined || !paths.includes(first))
    return wrong('has no Python or JavaScript file to start');
  return {
    main: first,
    files: Object.fromEntries(paths.map((path) => [path, all[path]!.replace(/\r\n?/g, '\n')])),
  };
}

/** How much a file looks like the one that the course starts. Its grader is called `run`. */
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
