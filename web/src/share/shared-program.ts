/** A program with its test and seed: in a link (`#program.2.…`), in a `.program.json`, and in the browser's storage. */
import { replicaNames } from '../engine/protocol/packed';
import type { BadInput, Stamped } from '../engine/protocol/protocol';
import type { GoBuild, Program, ServiceBuild } from '../files/program';
import { MAX_CHARACTERS, programOf } from './program-files';
import type { Meanings } from '../engine/playback/variables';
import { fileOf, LARGEST_PROGRAM_FILE, readFile, type FileFormat, type FileExtras } from './format';
import { jsonIn } from './fragment';
import { packed } from './packing';
import { actionsOf, RUN_LIMITS } from './shared-run';
import {
  objectWith,
  objectAt,
  ValidationError,
  unknownFields,
  readJson,
  textAt,
  integerAt,
} from './untrusted';
import { withKeyRenamed } from '../files/json-object';

export interface SharedProgram extends FileExtras, Program {
  /**
   * Null for free play. A found schedule has space-separated conformance `checks`, and its `fault` as JSON. For a
   * Raft in Go, `lab` holds its settings as JSON, and `kv` those of a key-value service.
   * `rawNode` holds those of etcd's Raft or TinyKV's.
   */
  test: {
    name: string;
    text: string;
    checks?: string;
    fault?: string;
    harm?: string;
    aim?: string;
    evidence?: string;
    /** The fingerprint of the files in which the bug was found. */
    code?: string;
    /** For a failure of `check`, both as JSON. `debugger/grading/check/saved-failure.ts` reads them. */
    trace?: string;
    report?: string;
    lab?: string;
    kv?: string;
    rawNode?: string;
  } | null;
  /** The step of "Write Raft" that it belongs to, for `readStep`. */
  step?: unknown;
  seed: number;
  amongOurs: boolean;
  /** The variables that the user has picked. */
  meanings: Meanings;
  actions: Stamped[];
  /** Whether it was edited on the page. */
  typed?: boolean;
  /** The moment at which it opens, in µs. */
  now: number;
}

/** What a program has beside its code, before anything is chosen. */
export const UNPLAYED = { test: null, seed: 1, amongOurs: false, meanings: {}, actions: [], now: 0 };

const FILE: FileFormat = {
  name: 'raft_playground_program',
  version: 2,
  holds: 'program',
  maxBytes: LARGEST_PROGRAM_FILE,
};
const LINK = {
  ...FILE,
  maxBytes: 4_000_000,
  link: /^#program\.(\d{1,4})\.(.*)$/s,
  holds: 'program, which begins with "#program."',
};

const PARTS = ['main', 'files', 'test', 'seed', 'amongOurs', 'meanings', 'actions', 'now'];

export const programFile = (program: SharedProgram): string => fileOf(FILE, program);

export const readProgramFile = (text: string): SharedProgram | BadInput => readFile(text, FILE, read);

export const programFragment = async (program: SharedProgram): Promise<string> =>
  `#program.${LINK.version}.${await packed(JSON.stringify(program))}`;

export async function readProgramLink(fragment: string): Promise<SharedProgram | BadInput> {
  const [json, version] = [await jsonIn(fragment, LINK), Number(LINK.link.exec(fragment)?.[1])];
  return typeof json === 'string'
    ? readJson(json, 'link', LINK.maxBytes, (value, place) => read(value, place, version))
    : json;
}

/** What a student submits for a step. It claims no result: the judge runs it. */
export interface CodeSubmission extends FileExtras, Program {
  step: string;
  studentName: string;
  /** Which version of a teacher's step it answers. Files from release 1.0.0 do not say. */
  version?: string;
}

const SUBMISSION: FileFormat = { name: 'raft_playground_code', version: 1, holds: 'code', maxBytes: 200_000 };

export const codeSubmissionFile = (submission: CodeSubmission): string =>
  fileOf(SUBMISSION, withKeyRenamed(submission, 'studentName', 'tag'));

export const readCodeSubmission = (text: string): CodeSubmission | BadInput =>
  readFile<CodeSubmission>(text, SUBMISSION, (value, place) => {
    const all = objectAt(value, place);
    const step = textAt(all['step'], `${place}.step`, 60);
    const studentName = textAt(all['tag'], `${place}.tag`, 100);
    const { version } = all;
    return { ...programIn(all, place), step, studentName, ...(typeof version === 'string' && { version }) };
  });

const textsAt = (value: unknown, place: string): Record<string, string> =>
  Object.fromEntries(
    Object.entries(objectAt(value, place)).map(([name, text]) => [
      name,
      textAt(text, `${place}.${name.slice(0, 40)}`, MAX_CHARACTERS),
    ]),
  );

function programIn(all: Readonly<Record<string, unknown>>, place: string): Program {
  const program = programOf(
    textsAt(all['files'], `${place}.files`),
    textAt(all['main'], `${place}.main`, RUN_LIMITS.name),
  );
  if ('place' in program) throw new ValidationError(place, program.message);
  return program;
}

function buildAt(value: unknown, place: string): GoBuild {
  const { folder, wasm, origin, service, library } = objectWith(value, place, ['folder', 'wasm']);
  return {
    folder: textAt(folder, `${place}.folder`, RUN_LIMITS.name),
    wasm: textAt(wasm, `${place}.wasm`, FILE.maxBytes),
    ...(library !== undefined && { library: library === 'tinykv' ? library : 'etcd' }),
    ...(origin !== undefined && { origin: textAt(origin, `${place}.origin`, RUN_LIMITS.name) }),
    ...(service !== undefined && { service: serviceAt(service, `${place}.service`) }),
  };
}

function serviceAt(value: unknown, place: string): ServiceBuild {
  const { folders, hasVersions } = objectWith(value, place, ['folders', 'hasVersions']);
  if (!Array.isArray(folders)) throw new ValidationError(`${place}.folders`, 'this must be a list');
  return {
    folders: folders.map((folder, nth) => textAt(folder, `${place}.folders[${nth}]`, RUN_LIMITS.name)),
    hasVersions: hasVersions === true,
  };
}

/**
 * In version 1, the replicas that a partition left unnamed formed one group. Since version 2 it leaves their links
 * alone, as in scenarios.
 */
function withWholePartitions({ test, actions }: SharedProgram): Stamped[] {
  const count = Number(/"replicas"\s*:\s*"?(\d\d?)\b/.exec(test?.text ?? '')?.[1] ?? 5);
  const all = replicaNames(count);
  return actions.map((stamped) => {
    const { action } = stamped;
    if (action.do !== 'partition' || !Array.isArray(action.groups)) return stamped;
    const named = action.groups.flat();
    const groups = [...action.groups, all.filter((id) => !named.includes(id))].filter(
      (group) => String(group) !== '',
    );
    return { ...stamped, action: groups.length > 1 ? { ...action, groups } : { do: 'heal' } };
  });
}

function read(value: unknown, place: string, version: number): SharedProgram {
  const program = readParts(value, place);
  return version === 1 ? { ...program, actions: withWholePartitions(program) } : program;
}

function readParts(value: unknown, place: string): SharedProgram {
  const all = objectWith(value, place, PARTS);
  const texts = (key: string) => textsAt(all[key], `${place}.${key}`);
  const program = programIn(all, place);
  return {
    ...unknownFields(all, place, PARTS),
    ...program,
    ...(all['go'] !== undefined && { go: buildAt(all['go'], `${place}.go`) }),
    test: all['test'] === null ? null : { name: '', text: '', ...texts('test') },
    seed: integerAt(all['seed'], `${place}.seed`, Number.MAX_SAFE_INTEGER),
    amongOurs: all['amongOurs'] === true,
    meanings: texts('meanings'),
    actions: actionsOf(all['actions'], `${place}.actions`),
    now: integerAt(all['now'], `${place}.now`, RUN_LIMITS.now),
  };
}
