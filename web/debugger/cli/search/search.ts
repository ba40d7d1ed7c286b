import { stat } from 'node:fs/promises';
import { tolerantDecoder } from '../../../src/files/decoded';
import { OFFERED_FAULTS } from '../../grading/found-schedule';
import { HOST_FAULTS } from '../../../src/grading/search-ours';
import { isSource } from '../../../src/share/program-files';
import { command, type Call } from '../../../cli/command';
import { beginningOf } from '../../../cli/files';
import { filesIn } from '../programs/read-program';
import { protocolAt, raftHere } from '../protocols';
import { Failure } from '../../../cli/status';
import { inBuiltIn } from './built-in';
import { builtInOption, programOption, SEARCH_OPTIONS, type SearchValues } from './options';
import { inPrograms } from './programs';
import { Stage } from './stage';

export const search = command({
  name: 'search',
  summary: 'Find bugs in your Raft, in Go, Python or JavaScript',
  usage: '[PATH...] [options]',
  description:
    "Runs your Raft under crashes, partitions and delays, and reports each bug with its line and a small schedule that reproduces it. A final summary lists the most likely bug first; a terminal shows only that one in full. Ctrl+C prints the bugs so far. Several paths produce a table.\n\nStart with check, which ends with a short search. Use search to find more of the bugs that your tests miss. Use test when one of your Go tests fails, and for a sharded key-value service.\n\nWithout a path, it searches the current folder's Raft. Your code runs without a sandbox, so a class's code needs --unsandboxed.",
  operands: {
    PATH: 'a folder with a Raft or key-value service for MIT 6.5840 (6.824), etcd-io/raft or TinyKV; a Python or JavaScript program for CS 3700, as a file, folder or zip; or a scenario for the built-in Raft',
  },
  options: SEARCH_OPTIONS,
  examples: [
    ['Search this folder', 'search'],
    ['Save the first bug', 'search replica.py --out bug.json'],
    ['Check the fix', 'search replica.py --again bug.json'],
    ['Search a whole class', 'search submissions/* --unsandboxed --csv-file class.csv'],
    ['See why Raft needs a rule', 'search --rule CandidateLogUpToDate'],
  ],
  exitStatus:
    '0 if nothing broke, 1 if a bug was found, 2 if a program does not compile or was not tried, 130 after Ctrl+C.',
  afterDashes: 'paths',
  async run(call) {
    const { values, positionals } = call;
    const paths = await programsIn(call);
    const misplaced = paths ? builtInOption(values) : programOption(values);
    if (misplaced !== undefined) throw new Failure(whyMisplaced(misplaced, paths !== undefined));
    const stage = new Stage();
    try {
      return await (paths ? inPrograms(values, paths, stage) : inBuiltIn(values, positionals, stage));
    } finally {
      stage.end();
    }
  },
});

type SearchCall = Call<typeof SEARCH_OPTIONS>;

/** The programs to search, or nothing if the call is about the built-in Raft. */
async function programsIn({ values, positionals, rest }: SearchCall): Promise<string[] | undefined> {
  const areScenarios = await Promise.all(positionals.map(isScenario));
  if (rest !== undefined) {
    if (areScenarios.includes(true)) throw new Failure('search takes a scenario or a program, not both');
    return withoutInterpreter([...rest, ...positionals]);
  }
  // Among several programs, a stray JSON file only gets a row that says "not tried".
  if (positionals.length > 0)
    return areScenarios.includes(false) ? withoutInterpreter(positionals) : undefined;
  if (builtInOption(values) !== undefined) return undefined;
  const here = await raftHere();
  if (here !== undefined) return (await asksForHostFaults(values, here)) ? undefined : [here];

  throw new Failure(
    'This folder has no Raft that the search recognizes. Add its folder or file to your command. For a CS 3700 program in another language, use check. To search the built-in Raft, add --built-in.',
  );
}

/** A folder may be called `python` or `node`. */
async function withoutInterpreter(words: string[]): Promise<string[]> {
  const paths: string[] = [];
  for (const word of words)
    if (filesIn([word]).length > 0 || (await stat(word).catch(() => null))?.isDirectory()) paths.push(word);
  return paths;
}

async function isScenario(path: string): Promise<boolean> {
  const file = await stat(path).catch(() => null);
  if (file?.isDirectory() || isSource(path, '')) return false;
  if (path === '-' || /\.json$/i.test(path)) return true;
  // A pipe can be read only once.
  if (!file?.isFile()) return file !== null;
  const start = await beginningOf(path, 1000).catch(() => new Uint8Array());
  return tolerantDecoder(start).decode(start).trimStart().startsWith('{');
}

/** Whether `--faults` names faults that only the built-in Raft has, and so asks for that one. */
async function asksForHostFaults({ faults }: SearchValues, here: string): Promise<boolean> {
  if (faults === undefined) return false;

  const named = faults.split(',').map((word) => word.trim());
  const areAmong = (known: readonly string[]): boolean => named.every((word) => known.includes(word));
  const takesFaults = (await protocolAt(here)).search.options.includes('faults');
  return areAmong(HOST_FAULTS) && !(takesFaults && areAmong(OFFERED_FAULTS));
}

function whyMisplaced(option: string, isProgram: boolean): string {
  if (isProgram) return `--${option} is for the built-in Raft, so it cannot be used with a program`;
  return `--${option} is for your own code, not for the built-in Raft`;
}
