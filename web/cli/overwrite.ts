/**
 * Keeps an output from destroying someone's work, before the command starts. It may replace only an unchanged output
 * (`own-outputs.ts`), and only one of its own kind: in `merge --csv shard-*.jsonl`, the shell makes a shard the output.
 */
import { stat } from 'node:fs/promises';
import { basename, resolve } from 'node:path';
import { tolerantDecoder } from '../src/files/decoded';
import { languageOfFile } from '../src/share/other-language';
import { isSource } from '../src/share/program-files';
import { kindOf, LARGEST_PROGRAM_FILE } from '../src/share/format';
import { beginningOf, checkReplaceable, checkWritable } from './files';
import { Failure } from './status';

/** What an option writes. It may replace an earlier file of its own kind. */
export type OutputKind = 'table' | 'grades' | 'bug' | 'playback' | 'scenario' | 'autograder' | 'other';

export interface Output {
  /** The option, or the command, that writes it. */
  name: string;
  path: string;
  kind: OutputKind;
}

/** Fails before the work starts if an output cannot be written, or would overwrite something that it must not. */
export async function checkOutputs(outputs: readonly Output[], inputs: readonly string[]): Promise<void> {
  const written = new Map<string, string>();
  for (const output of outputs.filter(({ path }) => path !== '-')) {
    const { name, path, kind } = output;
    await checkWritable(path);
    const identity = await identityOf(path);
    if (identity === undefined) continue;
    const other = written.get(identity);
    if (other !== undefined) throw new Failure(`${other} and ${name} both name ${path}. Choose two files`);
    written.set(identity, name);
    await checkIsNoInput(output, inputs);
    const content = await contentOf(path);
    if (content !== undefined && content.writtenAs !== kind) throw refusal(output, content.what);
    checkReplaceable(path);
  }
}

/** For inputs that a command only learns of later, such as the files that a program reads. */
export async function checkIsNoInput(output: Omit<Output, 'kind'>, inputs: readonly string[]): Promise<void> {
  if (output.path === '-') return;
  const identity = await identityOf(output.path);
  for (const input of inputs)
    if (identity !== undefined && identity === (await identityOf(input)))
      throw refusal(output, 'an input of this command');
}

const refusal = ({ name, path }: Omit<Output, 'kind'>, what: string): Failure =>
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

interface Content {
  what: string;
  /** The kind of output that may replace it. */
  writtenAs?: OutputKind;
}

const SCRIPT_OR_BUILD_FILE = /^(makefile|go\.(mod|sum|work))$|\.(sh|bash|ps1|bat)$/i;

/** What an existing file holds, if that is worth keeping. */
async function contentOf(path: string): Promise<Content | undefined> {
  const bytes = await beginningOf(path, LARGEST_PROGRAM_FILE).catch(() => null);
  if (bytes === null) return undefined;
  const [name, text] = [basename(path), tolerantDecoder(bytes).decode(bytes)];
  const isCode =
    isSource(name, text) || languageOfFile(name) !== undefined || SCRIPT_OR_BUILD_FILE.test(name);
  if (isCode || text.startsWith('#!')) return { what: 'source code' };
  if (text.startsWith('PK\x03\x04'))
    return text.includes('run_autograder') && text.includes('cli.mjs')
      ? { what: 'an autograder', writtenAs: 'autograder' }
      : { what: 'a zip file' };
  // A shard that had nothing to do is empty.
  if (/^\{"(folder|file)":/.test(text) || (text === '' && /\.(jsonl|ndjson)$/.test(name)))
    return { what: 'a shard with results', ...(text === '' && { writtenAs: 'playback' }) };
  return text.trimStart().startsWith('{') ? contentOfJson(text) : undefined;
}

/** The titles that `search` and `explore` give to a scenario. */
const FOUND_TITLE = /"title":\s*"(Found: |[^"]* breaks in \d+ steps?")/;

function contentOfJson(text: string): Content | undefined {
  switch (kindOf(text)) {
    case 'submission':
      return { what: 'a submission' };
    case 'assignment':
      return { what: 'an assignment' };
    case 'exercise':
      return { what: 'an exercise' };
    case 'marks':
      return { what: 'a file of marks' };
    case 'progress':
      return { what: 'a learner’s progress' };
    case 'run':
      return { what: 'a saved run' };
    case 'program':
      // A program that was saved on the page may be the only copy of its code.
      return text.includes('"fault":')
        ? { what: 'a saved bug', writtenAs: 'bug' }
        : { what: 'a program with its source code' };
    case 'other':
      break;
  }
  if (text.startsWith('{"raft_playground_playback"')) return { what: 'a playback', writtenAs: 'playback' };
  if (FOUND_TITLE.test(text)) return { what: 'a saved bug', writtenAs: 'bug' };
  if (/"operations"\s*:/.test(text)) return { what: 'a history' };
  return /"replicas"\s*:/.test(text) ? { what: 'a scenario or a test', writtenAs: 'scenario' } : undefined;
}
