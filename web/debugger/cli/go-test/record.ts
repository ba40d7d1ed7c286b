/** A second build of a lab's tests, which records a run without changing it. */
import { basename, dirname, join, posix, relative, sep } from 'node:path';
import { fit_of_variable } from '../../core/pkg/raft_debugger.js';
import type { RecordedPackage } from '../../runtimes/go/instrument';
import { callsFile, overlayOfRecorder, RECORDER } from '../../runtimes/go/recorder/overlay';
import { printable } from '../go/toolchain';
import type { Workspace } from '../go/workspace';
import { buildTests } from './engine/build';
import {
  DEFAULT_LIMITS,
  type BuildOptions,
  type RunRequest,
  type SourcePackage,
  type Sources,
  type TestBinary,
} from './engine/types';

/** A longer recording ends with a line that says so. It is below the engine's limit, which would end the run. */
export const MAX_RECORDED_MEGABYTES = 60;
/** What a service does is recorded up to this size. */
export const MAX_MEGABYTES_WITH_SERVICE = 180;

interface FoundInSources {
  /** The path of each of the student's files, by its name in the recording: "raft1/raft.go". */
  files: Record<string, string>;
  /** Whether a package has the lab's function `Make`. The recorder finds a Raft only through it. */
  hasMake: boolean;
}

export type BuiltForRecording =
  | ({ kind: 'built'; binary: TestBinary } & FoundInSources)
  | { kind: 'not recorded'; reason: string; isNoLab?: true };

/** The lab's own packages. No line in them is the student's. */
export const OF_LAB = [
  'labrpc',
  'labgob',
  'tester',
  'sockrpc',
  'demux',
  'kvtest',
  'porcupine',
  'models',
  'linearizability',
];

const MEANINGS = ['term', 'role', 'votedFor', 'commitIndex', 'log', 'match', 'next', 'lastApplied'];

interface Instrumented {
  source: SourcePackage;
  recorded: RecordedPackage;
}

interface RecordingOptions extends Pick<BuildOptions, 'debug' | 'tags' | 'wasm'> {
  /** The fields of `Raft` that a person has pointed at, by their meaning. */
  variables?: Record<string, string>;
}

class NotRecorded extends Error {}

class NoLab extends NotRecorded {}

/**
 * The binary records into the file that a run's `recording` names. The core must be loaded. There is no recording with the
 * race detector, which would accuse the recorder's own reads.
 */
export async function buildRecorded(
  folder: string,
  workspace: Workspace,
  { variables = {}, ...options }: RecordingOptions = {},
): Promise<BuiltForRecording> {
  let found: FoundInSources = { files: {}, hasMake: false };
  const extend = async (sources: Sources): Promise<void> => {
    found = await addRecorder(sources, variables);
  };
  try {
    const built = await buildTests(folder, workspace, { ...options, race: false, extend });
    if (built.kind === 'built') return { ...built, ...found };
    return { kind: 'not recorded', reason: built.kind === 'not tried' ? built.reason : built.output };
  } catch (failure) {
    if (failure instanceof NoLab) return { kind: 'not recorded', reason: failure.message, isNoLab: true };
    if (failure instanceof NotRecorded) return { kind: 'not recorded', reason: printable(failure.message) };
    throw failure;
  }
}

/** The recorder's own work and output must not end a run that has fit the limits. */
export function recordingRequest(request: RunRequest, recording: string): RunRequest {
  const limits = { ...DEFAULT_LIMITS, ...request.limits };
  limits.processorSeconds *= 3;
  limits.outputMegabytes += MAX_MEGABYTES_WITH_SERVICE;
  return { ...request, limits, recording };
}

async function addRecorder(sources: Sources, chosen: Record<string, string>): Promise<FoundInSources> {
  const [labrpc, another] = sources.packages.filter(({ name }) => name === 'labrpc');
  if (!labrpc) throw new NoLab("the tests do not use labrpc, the network of MIT's labs");
  if (another) throw new NotRecorded('the tests use two copies of labrpc');
  const folder = join(dirname(labrpc.folder), RECORDER);
  const importFrom = (from: string): string => {
    // Go names a package so if it is imported by a relative path, as in the lab of 2020.
    if (!labrpc.importPath.startsWith('_/')) return posix.join(posix.dirname(labrpc.importPath), RECORDER);
    const path = relative(from, folder).replaceAll(sep, '/');
    if (path === '') return '.';
    return path.startsWith('../') ? path : `./${path}`;
  };

  const all = await Promise.all(sources.packages.map((source) => instrument(sources, source)));
  const files: Record<string, string> = {};
  for (const { source, recorded } of all) {
    for (const [name, text] of Object.entries(recorded.edited))
      sources.write(join(source.folder, name), text);
    if (Object.keys(recorded.edited).length > 0) {
      const calls = callsFile(source.name, recorded, importFrom(source.folder));
      sources.write(join(source.folder, 'playground_recording.go'), calls);
    }
    if (OF_LAB.includes(source.name)) continue;
    for (const name of recorded.ownFiles)
      files[`${basename(source.folder)}/${name}`] = join(source.folder, name);
  }

  const overlay = overlayOfRecorder(importFrom(folder), {
    fits: fitsOf(all),
    chosen,
    ownFiles: Object.keys(files),
    asksBeforeInstall: asksBeforeInstall(all, sources.folder),
    maxBytes: MAX_RECORDED_MEGABYTES * 2 ** 20,
    maxBytesWithService: MAX_MEGABYTES_WITH_SERVICE * 2 ** 20,
  });
  for (const [path, text] of Object.entries(overlay)) sources.write(join(folder, path), text);
  return { files, hasMake: all.some(({ recorded }) => recorded.isRaft) };
}

async function instrument(sources: Sources, source: SourcePackage): Promise<Instrumented> {
  const paths = source.files.filter((path) => !path.endsWith('_test.go'));
  const { recorded } = await sources.instrumenter({
    sources: Object.fromEntries(paths.map((path) => [basename(path), sources.read(path)])),
    system: 'linux',
    isRaft: false,
    isRecording: true,
  });
  if (recorded!.problem !== '') throw new NotRecorded(recorded!.problem);
  return { source, recorded: recorded! };
}

/** The core has the one list of what students call Raft's variables, and the recorder cannot ask it during a run. */
function fitsOf(all: Instrumented[]): Record<string, number> {
  const fits: Record<string, number> = {};
  for (const name of new Set(all.flatMap(({ recorded }) => recorded.fieldNames)))
    for (const meaning of MEANINGS) {
      const fit = fit_of_variable(meaning, name);
      if (fit > 0) fits[`${meaning} ${name}`] = fit;
    }
  return fits;
}

/** The Raft's own tester is also compiled into the tests of a service, where it does not run. */
function asksBeforeInstall(all: Instrumented[], tested: string): boolean {
  const runs = ({ source, recorded }: Instrumented): boolean => !recorded.isRaft || source.folder === tested;
  return all.some((one) => one.recorded.callsCondInstall && runs(one));
}
