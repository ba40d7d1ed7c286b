/** The steps of "Write Raft": a program with a part left out, a text, and a check. Teachers write more of them. */
import type { BadInput } from '../engine/protocol/protocol';
import { languageOf, type Language, type Program, fingerprintOf } from '../files/program';
import { readProgramFile } from '../share/shared-program';
import { objectAt, ValidationError, readJson, textAt, integerAt } from '../share/untrusted';
import { CHECKS, FAULTS, type StepCheck, type StepFault } from './step-checks';
import texts from './step-texts.md?raw';

export interface CodingStep {
  id: string;
  title: string;
  /** Markdown. */
  text: string;
  checks: StepCheck[];
  faults: StepFault[];
  schedules: number;
  /** The case that all schedules target. Without one they are random. */
  aim?: 'figure-8';
  /** Whether five processes also have to pass the CS 3700 tests. A step's file has this key. */
  courseTests: boolean;
}

export const MAX_SCHEDULES = 500;

/** The methods to write, by their names in both languages. */
const PARTS: Record<string, [title: string, methods: string]> = {
  vote: ['Answer a vote', 'onRequestVote on_request_vote'],
  election: ['Start an election', 'startElection onVote start_election on_vote'],
  heartbeats: ['Send heartbeats', 'replicate sendEntries send_entries'],
  append: ['Check and append entries', 'onAppendEntries takeEntries on_append_entries take_entries'],
  commit: ['Commit and apply', 'advanceCommit advance_commit commit'],
  crash: ['Survive a crash', 'persist restore save load'],
  clients: ['Answer clients once', 'onRequest on_request'],
  all: ['All of it', ''],
  'figure-8': ['Commit only your own term', 'advanceCommit advance_commit'],
};

function checksOf(name: string): StepCheck[] {
  if (name === 'figure-8') return ['commits', 'clients'];
  // In "All of it" a student may also change the code between the methods.
  if (name === 'all') return CHECKS.filter((check) => check !== 'conventions');

  // Only the steps in which a student writes the leader's requests depend on what our replicas hint.
  const onlyIn: Partial<Record<StepCheck, string>> = { 'edge-cases': 'append', 'commit-hints': 'heartbeats' };
  return CHECKS.filter((check) => (onlyIn[check] ?? name) === name);
}

/** Numbers 37 to 42 are scripts, and with `edge-cases` also 43 to 48: `crate/programs/src/protocols/cs3700/step_scripts.rs`. */
function schedulesOf(name: string): number {
  // Mistakes about votes need rival candidates at the right moment, which few schedules have.
  if (['vote', 'election', 'crash', 'all'].includes(name)) return 200;
  if (name === 'figure-8') return 12;
  return name === 'append' ? 43 : 42;
}

export const STEPS: CodingStep[] = Object.entries(PARTS).map(([name, [title]]) => ({
  id: `write-${name}`,
  title,
  text: texts
    .split(/^## /m)
    .find((part) => part.startsWith(name))!
    .slice(name.length)
    .trim(),
  checks: checksOf(name),
  faults: [...FAULTS],
  schedules: schedulesOf(name),
  ...(name === 'figure-8' && { aim: name }),
  courseTests: name === 'all',
}));

/** How a teacher's new step starts. Without the last two checks, code passes that never looks at a heartbeat's log. */
export const NEW_STEP: CodingStep = {
  ...STEPS[0]!,
  id: 'my-step',
  checks: [...STEPS[0]!.checks, 'edge-cases', 'commit-hints'],
};

/** The methods that a bundled step leaves out, by their names in both languages. */
export const methodsToWrite = (step: CodingStep): string[] =>
  Object.values(PARTS)[STEPS.indexOf(step)]?.[1].split(' ') ?? [];

/** The `version` in a submission: a digest of the graded parts of a teacher's step. Bundled steps have none. */
export function stepVersionOf(step: CodingStep | BadInput): { version?: string } {
  if ('place' in step || STEPS.includes(step)) return {};

  const graded = [step.checks.toSorted(), step.faults.toSorted(), step.schedules, step.courseTests];
  return { version: fingerprintOf({ step: JSON.stringify(graded) }) };
}

export const fileOfStep = ({ id }: Pick<CodingStep, 'id'>, language: Language): string =>
  `${id}.${language === 'python' ? 'py' : 'js'}`;

/** A method with its head on one line: the head, its indentation and name, and the lines that are indented further. */
const METHOD = {
  python: /^(( +|\t)def (\w+)\(.*:\n(?:[ \t]+""".*"""\n)?)((?:\n*\2[ \t].*\n)+)/gm,
  javascript: /^(( +|\t)(?!(?:if|for|while|switch)\b)(\w+) ?\(.*\{\n)((?:\n*\2[ \t].*\n)+)/gm,
};

/** The body of each method in the main file, by its name. */
export const methodsOf = (program: Program): Map<string, string> =>
  new Map(
    Array.from(program.files[program.main]!.matchAll(METHOD[languageOf(program)]), (found) => [
      found[3]!,
      found[4]!,
    ]),
  );

/** The first and the last line of each method, from 1. */
export function methodLinesOf(source: string, language: Language): { first: number; last: number }[] {
  let [line, counted] = [1, 0];
  const lineAt = (index: number): number => {
    line += source.slice(counted, index).split('\n').length - 1;
    counted = index;
    return line;
  };
  return Array.from(source.matchAll(METHOD[language]), ({ index, 0: text }) => ({
    first: lineAt(index),
    // In JavaScript the closing brace follows the body.
    last: lineAt(index + text.length) - (language === 'python' ? 1 : 0),
  }));
}

/** The program under a step's name, with other bodies for some methods: a TODO where there is none. */
export function withBodies(
  program: Program,
  id: string,
  bodies: ReadonlyMap<string, string | undefined>,
): Program {
  const language = languageOf(program);
  const todo = language === 'python' ? 'pass  # TODO' : '// TODO';
  const { [program.main]: source = '', ...others } = program.files;
  const text = source.replace(METHOD[language], (whole, head: string, indent: string, name: string) =>
    bodies.has(name) ? head + (bodies.get(name) ?? `${indent}${indent}${todo}\n`) : whole,
  );
  const main = fileOfStep({ id }, language);
  return { main, files: { [main]: text, ...others } };
}

/** Reads the `step` of a program: the id of a bundled step, or a teacher's own. */
export function readStep(value: unknown): CodingStep | BadInput {
  return (
    STEPS.find(({ id }) => id === value) ?? readJson(JSON.stringify(value ?? null), 'step', 50_000, read)
  );
}

function read(value: unknown): CodingStep {
  const all = objectAt(value, 'step');
  const some = <Word extends string>(key: string, known: readonly Word[]): Word[] => {
    const given = all[key];
    if (Array.isArray(given) && given.every((one) => known.includes(one as Word))) return given as Word[];
    throw new ValidationError(`step.${key}`, `must be a list of ${known.join(', ')}`);
  };
  const step = {
    id: textAt(all['id'], 'step.id', 60),
    title: textAt(all['title'], 'step.title', 100),
    text: textAt(all['text'], 'step.text', 10_000),
    checks: some('checks', CHECKS),
    faults: some('faults', FAULTS),
    schedules: integerAt(all['schedules'], 'step.schedules', MAX_SCHEDULES),
    courseTests: all['courseTests'] === true,
  };
  if (!/^[a-z\d-]+$/.test(step.id))
    throw new ValidationError('step.id', 'may contain only lowercase letters, digits and hyphens');
  if (step.title.trim() === '') throw new ValidationError('step.title', 'is empty');
  if (step.schedules === 0) throw new ValidationError('step.schedules', 'is 0, so every program would pass');
  return step;
}

/** The step in a teacher's file, which is a program's file. */
export function readStepFile(text: string): CodingStep | BadInput {
  const program = readProgramFile(text);
  return 'files' in program ? readStep(program.step) : program;
}
