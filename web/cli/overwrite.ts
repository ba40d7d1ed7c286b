/** Keeps an output from destroying an input or a person's work, before the command starts. */
import { stat } from 'node:fs/promises';
import { basename, resolve } from 'node:path';
import { tolerantDecoder } from '../src/files/decoded';
import { languageOfFile } from '../src/share/other-language';
import { isSource } from '../src/share/program-files';
import { kindOf, LARGEST_PROGRAM_FILE, type FileKind } from '../src/share/format';
import { beginningOf, checkWritable } from './files';
import { Failure } from './status';

export interface Output {
  /** The option, or the command, that writes it. */
  name: string;
  path: string;
}

/** Fails before the work starts if an output cannot be written, or would overwrite something that it must not. */
export async function checkOutputs(outputs: readonly Output[], inputs: readonly string[]): Promise<void> {
  const written = new Map<string, string>();
  for (const output of outputs.filter(({ path }) => path !== '-')) {
    const { name, path } = output;
    await checkWritable(path);
    const identity = await identityOf(path);
    if (identity === undefined) continue;
    const other = written.get(identity);
    if (other !== undefined) throw new Failure(`${other} and ${name} both name ${path}. Choose two files`);
    written.set(identity, name);
    await checkIsNoInput(output, inputs);
    const work = await workIn(path);
    if (work !== undefined) throw refusal(output, work);
  }
}

/** For inputs that a command only learns of later, such as the files that a program reads. */
export async function checkIsNoInput(output: Output, inputs: readonly string[]): Promise<void> {
  if (output.path === '-') return;
  const identity = await identityOf(output.path);
  for (const input of inputs)
    if (identity !== undefined && identity === (await identityOf(input)))
      throw refusal(output, 'an input of this command');
}

export const refusal = ({ name, path }: Output, what: string): Failure =>
  new Failure(
    `${name} would overwrite ${path}, which is ${what}. Nothing was written. Put the name of a new file after ${name}`,
  );

/** The same for all links to a file, and for all spellings of its path. A device such as /dev/null has none. */
async function identityOf(path: string): Promise<string | undefined> {
  const file = await stat(path, { bigint: true }).catch(() => null);
  if (file !== null && !file.isFile()) return undefined;
  // Some network drives have no inode numbers.
  return file === null || file.ino === 0n ? resolve(path) : `${file.dev}:${file.ino}`;
}

const SCRIPT_OR_BUILD_FILE = /^(makefile|go\.(mod|sum|work))$|\.(sh|bash|ps1|bat)$/i;

const WORK: Partial<Record<FileKind, string>> = {
  submission: 'a submission',
  assignment: 'an assignment',
  exercise: 'an exercise',
  marks: 'a file of marks',
  progress: 'a learner’s progress',
  run: 'a saved run',
};

/** The titles that `search`, `explore` and `puzzle` give to a scenario. */
const OUR_TITLE =
  /"title":\s*"(Found: |[^"]* breaks in \d+ steps?"|How (these logs can occur|this entry can be lost)")/;

/** What a file holds, if its content shows that no option has written it. */
async function workIn(path: string): Promise<string | undefined> {
  const bytes = await beginningOf(path, LARGEST_PROGRAM_FILE).catch(() => null);
  if (bytes === null) return undefined;
  const [name, text] = [basename(path), tolerantDecoder(bytes).decode(bytes)];

  const isCode =
    isSource(name, text) || languageOfFile(name) !== undefined || SCRIPT_OR_BUILD_FILE.test(name);
  if (isCode || text.startsWith('#!')) return 'source code';
  if (text.startsWith('PK\x03\x04')) return text.includes('run_autograder') ? undefined : 'a zip file';

  // In `merge --csv shard-*.jsonl`, the shell makes a shard the output.
  if (/^\{"(folder|file)":/.test(text)) return 'a shard with results';
  if (!text.trimStart().startsWith('{') || text.startsWith('{"raft_playground_playback"')) return undefined;

  // A program that was saved on the page may be the only copy of its code. `search` saves one with its bug.
  const kind = kindOf(text);
  if (kind === 'program') return text.includes('"fault":') ? undefined : 'a program with its source code';
  if (kind !== 'other') return WORK[kind];

  if (/"operations"\s*:/.test(text)) return 'a history';
  return /"replicas"\s*:/.test(text) && !OUR_TITLE.test(text) ? 'a scenario or a test' : undefined;
}
