/** Reads a Python or JavaScript program from disk. */
import { realpath, stat } from 'node:fs/promises';
import { basename, resolve } from 'node:path';
import { isZipName } from '../../../src/files/decoded';
import type { BadInput } from '../../../src/engine/protocol/protocol';
import { Budget, entriesOf, unpack } from '../../../src/files/zip';
import { gather, gatherFolder, describeLeftOut, type Gathered, type NoProgram } from '../../runtimes/gather';
import { languageOf, type Program } from '../../../src/files/program';
import {
  isSource,
  MAX_CHARACTERS,
  programIn,
  programOf,
  withoutTools,
} from '../../../src/share/program-files';
import { isLauncher, languageOfFile, startsPrograms } from '../../../src/share/other-language';
import { decodedSource } from '../../runtimes/python/source';
import { beginningOf, blobOf, reading, readText } from '../../../cli/files';
import { value } from '../../../cli/options';
import { plain, warn } from '../../../cli/output';
import { gradeAdvice } from './real-time';
import { filesOfFolder, withImported } from './program-folder';
import { Failure } from '../../../cli/status';

/** The command or option that needs the program, for error messages. */
type User = '--virtual' | 'search' | 'check';

/** The program can only run in real time. */
export class OtherLanguage extends Failure {
  readonly language: string | undefined;

  constructor(message: string, language?: string) {
    super(message);
    this.language = language;
  }
}

/** The words after `--` without the interpreter: people write the same call as without --virtual. */
export const filesIn = (call: readonly string[]): string[] =>
  call.filter((word) => !/^(python[\d.]*|node|-u)$/.test(basename(word)));

/** Reads the program named after `--`. */
export async function readProgram(call: readonly string[], user: User = '--virtual'): Promise<Program> {
  const [path, ...more] = filesIn(call);
  if (path === undefined || more.length > 0)
    throw new Failure(`${user} takes one file after --, the one to start`);
  const { program, notes } = await programAt(path, user);
  for (const note of notes) warn(plain(note));
  return program;
}

/** Reads a program from a main file, a folder or a zip, with notes for the user on how it was read. */
export async function programAt(
  path: string,
  user: User = '--virtual',
): Promise<{ program: Program; notes: string[] }> {
  const isFolder = (await stat(path).catch(() => null))?.isDirectory() === true;
  const isWhole = isFolder || isZipName(path);
  const gathered = await reading<Gathered | NoProgram>(path, () =>
    isFolder ? ofFolder(path) : isWhole ? ofZip(path) : ofMainFile(path, user),
  );
  const refusal = ({ place, message }: BadInput) =>
    new Failure(place === 'program' ? `${path}: the program ${message}` : `cannot read ${place}: ${message}`);
  if ('language' in gathered)
    throw new OtherLanguage(
      `${refusal(gathered).message}. ${await gradeAdvice(path, gathered.language)}`,
      gathered.language,
    );
  if ('place' in gathered) throw refusal(gathered);
  const { main, texts, leftOut } = gathered;
  const program = isWhole ? programIn(texts, main) : programOf(Object.fromEntries(texts), main);
  if ('place' in program) throw refusal(program);
  const notes = [
    isWhole ? `Starting ${program.main} in ${path === '.' ? 'the current folder' : path}.` : null,
    describeLeftOut(leftOut),
  ];
  return { program, notes: notes.filter((note) => note !== null) };
}

/** The first bytes of an ELF, Mach-O or Windows executable. */
const COMPILED = /^(7f454c46|c[ef]faedfe|cafebabe|4d5a90)/;

async function ofMainFile(path: string, user: User): Promise<Gathered | BadInput> {
  // A compiled program is neither text nor small, so its first bytes must tell.
  const isCompiled =
    (await stat(path).catch(() => null))?.isFile() &&
    COMPILED.test(Buffer.from(await beginningOf(path, 4)).toString('hex'));
  const text = isCompiled ? '' : await readText(path, MAX_CHARACTERS, decodedSource);
  // The name of a link may not tell the language.
  const target = basename(await realpath(path).catch(() => path));
  const main = { path: isSource(basename(path), text) ? basename(path) : target, text };
  if (!isSource(main.path, text)) {
    if (/^#!.*\bnode\b/.test(text))
      throw new OtherLanguage(
        `${path} is a Node program, which cannot run in virtual time. ${await gradeAdvice(path, undefined)}`,
      );
    const advice = {
      search: 'the search supports only these and MIT 6.5840 (Go)',
      check: 'name the folder of your program, or pass the command that starts it to --command',
      '--virtual': 'grade it without --virtual',
    }[user];
    throw new OtherLanguage(
      `${path} is neither Python nor JavaScript: ${advice}. ${await gradeAdvice(path, languageOfFile(path))}`,
      languageOfFile(path),
    );
  }
  if (startsPrograms(text))
    throw new Failure(
      `${path} starts other programs, like the course's grader, so it is not a replica. Name the replica's file or its folder`,
    );
  if (languageOf({ main: main.path }) !== 'python') return gather([main], main.path, []);
  const { files, environments } = await withImported(main, path);
  return gather(files, files[0]!.path, environments);
}

async function ofFolder(path: string): Promise<Gathered | NoProgram> {
  const { all, environments } = await filesOfFolder(path);
  // Named as the page names the files of a folder that is dropped.
  const name = basename(resolve(path));
  return gatherFolder(
    all.map((file) => ({ ...file, path: `${name}/${file.path}` })),
    environments,
  );
}

async function ofZip(path: string): Promise<Gathered | NoProgram> {
  const entries = (await entriesOf(await blobOf(path)))
    // A link's content is its target's path, which reads like a launcher that starts it.
    .filter((entry) => !entry.isLink || isLauncher(entry.path))
    .map((entry) => ({ ...entry, path: `${basename(path)}/${entry.path}` }));
  const { included, environments } = withoutTools(entries, (entry) => entry.path);
  // One more byte shows that a file is too large.
  return gatherFolder(await unpack(included, new Budget(), MAX_CHARACTERS + 1), environments);
}

const VARIABLES = ['term', 'role', 'votedFor', 'log', 'commitIndex'];

export const VARIABLES_OPTION = value(
  'LIST',
  `say which of your variables hold Raft's state, if we guess wrong, as in term=epoch,log=entries. The keys are ${VARIABLES.join(', ')}`,
);

/** Reads `--variables term=state.epoch,log=entries`. An empty name says that there is no such variable. */
export function variablesOf(option: string | undefined): Record<string, string> {
  const pairs = (option?.split(',') ?? []).map((pair) => {
    const [given = '', name] = pair.split('=').map((word) => word.trim());
    const meaning = VARIABLES.find(
      (known) => known.toLowerCase() === given.replace(/[_-]/g, '').toLowerCase(),
    );
    if (meaning === undefined || name === undefined)
      throw new Failure(`--variables has "${pair}": write MEANING=NAME, with one of ${VARIABLES.join(', ')}`);
    return [meaning, name.replace(/^(self|this|rf)\./, '')] as const;
  });
  return Object.fromEntries(pairs);
}
