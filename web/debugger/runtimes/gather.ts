/** Chooses a program's files among those of a folder, for the page and the command line alike. */
import { NoText, tooLarge } from '../../src/files/decoded';
import type { BadInput } from '../../src/engine/protocol/protocol';
import {
  isDataOf,
  isOfTool,
  isSource,
  LARGEST_DATA,
  moduleOf,
  MAX_CHARACTERS,
  MAX_FILES,
  sharedFolder,
  withoutTools,
} from '../../src/share/program-files';
import {
  isLauncher,
  languageOfFile,
  otherLanguageOf,
  startsPrograms,
  type Sample,
} from '../../src/share/other-language';
import { isMakefile } from './project/launcher';
import { likeliestMainOf, type ProjectTexts } from './project/main-file';
import { importsOf } from './python/imports';
import { decodedSource } from './python/source';

/** A file in a folder or a zip, or why it cannot be read. */
export interface Candidate {
  path: string;
  content: Blob | Error;
  /** For a symbolic link that is not followed, the path that it names. */
  linkTarget?: (() => Promise<string>) | undefined;
}

export interface Loaded {
  path: string;
  /** Of a file that is `wrong`, as much as can be made out. */
  text: string;
  /** Why it cannot be part of a program. */
  wrong?: string;
}

export interface Gathered {
  main: string;
  texts: Map<string, string>;
  /** Each with the reason. */
  leftOut: string[];
}

/** A file is recognised by this many bytes. */
const START = 65_536;

const startOf = async (content: Blob | Error): Promise<string> =>
  content instanceof Error
    ? ''
    : (
        await content
          .slice(0, START)
          .text()
          .catch(() => '')
      ).replace(/[\0\ufffd]/g, '');

export async function load({ path, content }: Candidate, max = MAX_CHARACTERS): Promise<Loaded> {
  try {
    if (content instanceof Error) throw content;
    if (content.size > max) throw new NoText(`it ${tooLarge(max)}`);
    const bytes = await content.arrayBuffer().catch(() => {
      throw new NoText('it cannot be read');
    });
    return { path, text: decodedSource(new Uint8Array(bytes)) };
  } catch (failure) {
    return { path, text: await startOf(content), wrong: (failure as Error).message };
  }
}

/** A folder with more source than this is no program's. */
const MAX_LOADED = 50 * MAX_CHARACTERS;

/** Why a folder has no program that we can run. */
export type NoProgram = BadInput & { language?: string };

/** The program in a whole folder: its source files, and the settings files that they name. `skipped` are virtual environments that are not among `all`. */
export async function gatherFolder(
  all: readonly Candidate[],
  skipped: readonly string[] = [],
  knownMain?: string,
): Promise<Gathered | NoProgram> {
  const { included, environments } = withoutTools(all, ({ path }) => path);
  const language = otherLanguageOf(await samplesOf(included));
  if (language !== undefined)
    return {
      place: 'program',
      message: `is written in ${language}, and the simulation runs CS 3700 programs only in Python or JavaScript`,
      language,
    };
  const files: Loaded[] = [];
  let characters = 0;
  for (const file of included) {
    if (!isSource(file.path, await startOf(file.content))) continue;
    files.push(await load(file));
    characters += files.at(-1)!.text.length;
    if (characters > MAX_LOADED) return { place: 'program', message: 'is larger than the 1 MB limit' };
  }
  const main = knownMain ?? (await mainAmong(included));
  const code = files.map(({ text }) => text).join('\n');
  for (const file of included)
    if (!isSource(file.path, '') && isDataOf(code, file.path)) files.push(await load(file, LARGEST_DATA));
  return gather(files, main, [...skipped, ...environments]);
}

/** The files that say which one to start. */
export async function projectTextsOf(candidates: readonly Candidate[]): Promise<ProjectTexts> {
  const sources = new Map<string, string>();
  const scripts = new Map<string, string>();

  for (const candidate of candidates) {
    const { path } = candidate;
    const hasExtension = /\.[^/]*$/.test(path);
    if (isOfTool(path) || (hasExtension && !isSource(path, ''))) continue;

    const { text } = await load(candidate);
    // The CS 3700 grader is no candidate, but a replica may well call `os.system`.
    const isRunner = startsPrograms(text) && (isLauncher(path) || /kvstore['"]|\.\/run\b/.test(text));

    if (isMakefile(path)) scripts.set(path, text);
    else if (isSource(path, text) && !isRunner) sources.set(path, text);
    else if (isLauncher(path)) scripts.set(path, (await candidate.linkTarget?.()) ?? text);
  }
  return { sources, scripts };
}

async function mainAmong(files: readonly Candidate[]): Promise<string | undefined> {
  // The name of the project's own folder, such as `test`, says nothing about its files.
  const top = sharedFolder(files.map(({ path }) => path));
  const project = await projectTextsOf(files.map((file) => ({ ...file, path: file.path.slice(top.length) })));
  const main = likeliestMainOf(project);
  return main && top + main;
}

/** The files that tell a folder's language. */
async function samplesOf(files: readonly Candidate[]): Promise<Sample[]> {
  if (!files.some(({ path }) => languageOfFile(path) !== undefined)) return [];
  const samples: Sample[] = [];
  for (const { path, content } of files) {
    const text = await startOf(content);
    const isScript = isSource(path, text);
    if (isScript || isLauncher(path) || languageOfFile(path) !== undefined)
      samples.push({ path, text, isScript });
  }
  return samples;
}

/** The main file, and what it imports directly or through other files. */
function neededBy(main: Loaded, files: readonly Loaded[]): Set<Loaded> {
  const needed = new Set([main]);
  for (const { text } of needed) {
    const names = new Set(importsOf(text));
    for (const file of files)
      if (file.path.endsWith('.py') && names.has(moduleOf(file.path))) needed.add(file);
  }
  return needed;
}

/** Keeps what the program imports, and of the other files as many as the limits allow: imports can be computed. */
export function gather(
  files: readonly Loaded[],
  main: string | undefined,
  environments: readonly string[],
): Gathered | BadInput {
  const first = files.find(({ path }) => path === main);
  if (!first) return { place: 'program', message: 'has no Python or JavaScript file to start' };
  const usable = files.filter(({ wrong }) => wrong === undefined);
  // An old copy in another folder does not block the module of the same name.
  const isShadowed = ({ path }: Loaded) => usable.some((one) => moduleOf(one.path) === moduleOf(path));
  const needed = neededBy(first, [...usable, ...files.filter((one) => one.wrong && !isShadowed(one))]);
  const broken = [...needed].find(({ wrong }) => wrong !== undefined);
  if (broken) return { place: broken.path, message: broken.wrong! };

  const code = [...needed].map(({ text }) => text).join('\n');
  const urgency = (file: Loaded): number => (needed.has(file) ? 2 : Number(isDataOf(code, file.path)));
  const texts = new Map<string, string>();
  const leftOut = environments.map((folder) => `${folder} (a virtual environment)`);
  let characters = 0;
  for (const file of files.toSorted((a, b) => urgency(b) - urgency(a) || a.text.length - b.text.length)) {
    const { path, text, wrong } = file;
    const fits = texts.size < MAX_FILES && characters + text.length <= MAX_CHARACTERS;
    if (wrong !== undefined) leftOut.push(`${path} (${wrong})`);
    else if (!fits && !needed.has(file))
      leftOut.push(`${path} (not imported, and a program has at most ${MAX_FILES} files and 1 MB)`);
    else {
      texts.set(path, text);
      characters += text.length;
    }
  }
  return { main: first.path, texts, leftOut };
}

const MAX_NAMED = 5;

/** A sentence for the person, or none. */
export function describeLeftOut(leftOut: readonly string[]): string | null {
  if (leftOut.length === 0) return null;
  const more = leftOut.length > MAX_NAMED ? `, and ${leftOut.length - MAX_NAMED} more` : '';
  return `Left out: ${leftOut.slice(0, MAX_NAMED).join(', ')}${more}.`;
}
