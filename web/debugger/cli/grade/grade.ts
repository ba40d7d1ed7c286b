import { protocolOf } from '../../protocols/protocols';
import { whole } from '../../../cli/arguments';
import { command } from '../../../cli/command';
import { flag, grouped, input, output, value } from '../../../cli/options';
import { loadCore } from '../core';
import { testsNamed, type Cs3700Test } from '../../../cli/cs3700-tests';
import { readText, writeText } from '../../../cli/files';
import type { Refusable } from '../../../src/engine/jobs/core-calls';
import type { GradeReport } from '../../../src/engine/jobs/cs3700-tests';
import { RUN_FILE } from '../../../src/share/shared-run';
import { linesOf } from '../../../src/engine/playback/format';
import type { Setup } from '../../runtimes/service';
import { filesIn, readProgram, VARIABLES_OPTION, variablesOf } from '../programs/read-program';
import { maxPackets, ownSeed } from '../../../src/files/test-file';
import { examine, type Observer, type Examined } from './programs';
import { Row } from './row';
import { inMarkdown, inWords } from './text';
import { plain, print, Progress, warn } from '../../../cli/output';
import { checkIsNoInput } from '../../../cli/overwrite';
import { placesOf } from '../../../cli/paths';
import { quoted } from '../../../cli/shell';
import { Failure, FOUND, OK, WRONG } from '../../../cli/status';
import { asFailure, MAX_THREADS, startThreads, TWO_THREADS } from '../../../cli/threads';

const MAX_SEEDS = 100_000;

/** A thread that runs a program reports often. This much silence means an operation that never returns. */
const SILENCE = { ms: 120_000, why: 'the program was stopped: one operation took more than 120 seconds' };

type Outcome = Refusable<Pick<Examined, 'report'> & Partial<Examined>>;

export const grade = command({
  name: 'grade',
  summary: 'Run the CS 3700 tests on your program, in any language',
  usage: '[TEST...] [options] [-- PROGRAM [ARG...]]',
  description:
    "Runs Northeastern's CS 3700 tests on your program, or on the built-in Raft if you name none. Prints how many seeds pass, each measurement's tier, and checks that the course's grader lacks.\n\nAs in the course, each replica is a process that gets PORT ID OTHER_ID... after its own arguments and uses UDP. Each test takes 37 to 45 s. Replica output goes to standard error.",
  operands: {
    TEST: 'a test name or file, - for standard input, or all for all 17 (the default)',
    PROGRAM: 'the command that starts one replica. With --virtual, -- is optional',
  },
  options: {
    seeds: value('N', 'run each test with N seeds (default: 1)'),
    first: value('SEED', "the first seed (default: the test's, or 1)"),
    json: flag('print one line of JSON per run'),
    ...grouped('For your program', {
      virtual: flag(
        'run a Python or JavaScript file in virtual time: tests take seconds, and each seed is reproducible. There is no sandbox',
      ),
      variables: VARIABLES_OPTION,
      record: output("save one test and seed's run for the page"),
    }),
    ...grouped('For the built-in Raft', {
      profile: {
        ...input('the settings: course (the default, tuned for these tests), default, or a scenario file'),
        placeholder: 'PROFILE',
      },
      markdown: flag('print a table'),
    }),
  },
  examples: [
    ['Run all tests in seconds', 'grade --virtual replica.py'],
    ['Test a program in any language', `grade simple-1 ${quoted('--')} ./3700kvstore`],
    ['Grade the built-in Raft', 'grade crash-3 --seeds 20'],
  ],
  exitStatus:
    '0 if all runs passed, 1 if one failed, had a message storm or was not linearizable, 2 if the program needs something --virtual lacks, such as asyncio.',
  afterDashes: 'call',
  async run({ values, positionals, rest }) {
    const { names, program } = testsAndProgram(positionals, rest, values.virtual === true);
    if (program?.length === 0) throw new Failure('-- must be followed by a program and its arguments');
    if (program && (values.profile !== undefined || values.markdown === true)) {
      throw new Failure('--profile and --markdown are for the built-in Raft, not for a program');
    }
    const seeds = whole('seeds', values.seeds ?? '1', 1, MAX_SEEDS);
    const first =
      values.first === undefined
        ? null
        : whole('first', values.first, 0, Number.MAX_SAFE_INTEGER - MAX_SEEDS);
    const profile = await profileOf(values.profile ?? 'course');
    const tests = await testsNamed(names);
    const json = values.json === true;
    if (json && values.markdown === true) throw new Failure('--json and --markdown cannot be used together');
    const { record } = values;
    if (program === null && (values.virtual === true || record !== undefined)) {
      throw new Failure('--virtual and --record need a program after --');
    }
    if (record !== undefined && tests.length * seeds > 1)
      throw new Failure('--record takes one test and one seed: grade simple-1 --record FILE -- PROGRAM');
    const variables = variablesOf(values.variables);
    const read = program && values.virtual === true ? await readProgram(program) : null;
    if (read && record !== undefined)
      await checkIsNoInput({ name: '--record', path: record }, placesOf(filesIn(program!)[0]!, read));
    const virtual = read && {
      program: read,
      protocol: protocolOf(read).toCore({ amongOurs: false }, variables),
    };
    const rows = await graded(tests, {
      seeds,
      first,
      profile,
      program,
      json,
      markdown: values.markdown === true,
      virtual,
      record,
    });
    if (values.markdown === true) await print(inMarkdown(rows, tests));
    if (rows.some(({ isTried }) => !isTried)) return WRONG;
    const whose = program
      ? `Graded ${plain(program.join(' '))}.`
      : 'Graded the built-in Raft, not your code. To grade your program, add: -- PROGRAM';
    // JSON and tables go to other programs, which expect nothing else there.
    if (json || values.markdown === true) warn(whose);
    else await print(`\n${whose}\n`);
    return rows.every(({ failed }) => failed.length === 0) ? OK : FOUND;
  },
});

/** PowerShell swallows `--`. A program in virtual time has no arguments, so it can be told from the tests without. */
function testsAndProgram(operands: string[], rest: string[] | undefined, isVirtual: boolean) {
  if (rest !== undefined || !isVirtual) return { names: operands, program: rest ?? null };
  const isTest = (word: string): boolean => /^(all|-|.*\.json|[a-z]+-\d+)$/.test(word);
  const program = operands.filter((word) => !isTest(word));
  return { names: operands.filter(isTest), program: program.length > 0 ? program : null };
}

interface Grading {
  seeds: number;
  /** The first seed; null to use each test's own. */
  first: number | null;
  profile: string;
  /** The command of the program to grade; null for our replicas. */
  program: readonly string[] | null;
  /** Its files, if it runs in virtual time. */
  virtual: Pick<Setup, 'program' | 'protocol'> | null;
  /** The file for its playback. */
  record: string | undefined;
  /** Whether to print each report as it arrives. */
  json: boolean;
  /** A table is printed at the end. Otherwise each test is printed when its last seed has run. */
  markdown: boolean;
}

async function graded(
  tests: readonly Cs3700Test[],
  { seeds, json, markdown, program, virtual, record, ...which }: Grading,
): Promise<Row[]> {
  const rows = tests.map(({ name }) => new Row(name, program === null));
  const progress = new Progress();
  const runs = jobs(tests, { seeds, ...which });
  const records = record !== undefined;
  const all =
    program && !virtual ? inPrograms(program, runs, progress, records) : inThreads(virtual, runs, records);
  let done = 0;
  for await (const outcome of all) {
    const index = Math.floor(done++ / seeds);
    const { name, text } = tests[index]!;
    if ('refused' in outcome) {
      progress.clear();
      throw new Failure(`${name}: ${outcome.refused.place}: ${outcome.refused.message}`);
    }
    const { report, playback, hasBrokenRule, isTried = true } = outcome.answer;
    const remarks = outcome.answer.remarks ?? earlyEnd(report, text);
    if (records && playback) {
      playback.header.title += ` · ${name}`;
      await writeText(record, [...linesOf(playback)].join(''));
    }
    rows[index]!.add(report, hasBrokenRule);
    rows[index]!.isTried &&= isTried;
    // Our replicas run on thousands of seeds, and their remark is the same for each.
    if (program || rows[index]!.remarks.length === 0) rows[index]!.remarks.push(...remarks);
    const more = { ...(program && { remarks }), ...(!isTried && { result: 'not tried' }) };
    if (json) await print(`${JSON.stringify({ test: name, ...report, ...more })}\n`);
    else if (!markdown && done % seeds === 0) {
      progress.clear();
      await print(`${index > 0 ? '\n' : ''}${inWords(rows[index]!)}`);
    }
    progress.show(`${done} of ${tests.length * seeds} runs`);
  }
  progress.clear();
  return rows;
}

function* jobs(
  tests: readonly Cs3700Test[],
  { seeds, first, profile }: Pick<Grading, 'seeds' | 'first' | 'profile'>,
) {
  for (const { name, text } of tests) {
    const from = first ?? ownSeed(text);
    for (let nth = 0; nth < seeds; nth += 1) yield { name, text, seed: from + nth, profile };
  }
}

/** Runs our replicas, or a program in virtual time. */
function inThreads(
  program: Grading['virtual'],
  runs: ReturnType<typeof jobs>,
  records: boolean,
): AsyncGenerator<Outcome> {
  return startThreads(program ? MAX_THREADS : TWO_THREADS).inOrder(
    runs,
    async (thread, { text, seed, profile }) => {
      const watched = { limit: SILENCE, onProgress: () => undefined };
      if (program)
        return thread.call('examine', [{ ...program, test: text, seed }, records], watched).catch(asFailure);
      const reply = await thread.call('gradeTest', [text, seed, profile]);
      return 'answer' in reply ? { answer: { report: reply.answer } } : reply;
    },
  );
}

/** One at a time: real-time runs in parallel would compete for the processor. */
async function* inPrograms(
  program: readonly string[],
  runs: ReturnType<typeof jobs>,
  progress: Progress,
  records: boolean,
): AsyncGenerator<Outcome> {
  await loadCore();
  for (const { name, text, seed } of runs) {
    const observer: Observer = {
      records,
      passed: (ms) => progress.show(`${name}, seed ${seed}: ${Math.floor(ms / 1000)} s`),
      onOutput: warn,
    };
    yield { answer: await examine({ name, text }, program, seed, observer) };
  }
}

async function profileOf(name: string): Promise<string> {
  return name === 'course' || name === 'default' ? name : readText(name, RUN_FILE.largest);
}

/** For our own replicas. A run of programs has this among its remarks. */
function earlyEnd({ counts }: GradeReport, test: string): string[] {
  const max = maxPackets(test);
  return counts.totalMsgs < max
    ? []
    : [`The run ended early: the replicas reached the test’s limit of ${max} messages (max_packets).`];
}
