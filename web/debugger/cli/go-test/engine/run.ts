/** Runs one test with one seed, in a process and a scratch folder of its own. */
import { copyFileSync, existsSync, mkdirSync, mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { join, parse, relative, sep } from 'node:path';
import { why } from '../../../../cli/files';
import { Failure } from '../../../../cli/status';
import { runProcess, type ProcessEnd } from './process';
import { outcomeOfExit, readReport, type Report } from './report';
import { doubtAboutRace } from './shared-race';
import { needsFullRun } from './stuck';
import {
  DEFAULT_LIMITS,
  SCRATCH,
  type Executable,
  type Limits,
  type GoTestOutcome,
  type RunRequest,
  type TestRun,
} from './types';
import { writtenFiles } from './written';

const MEGABYTE = 1024 * 1024;

/** The clock and the seed are inside the binary, so any WASI host will do. */
const WASI_HOST = `
const [binary, scratch, original, ...args] = process.argv.slice(1);
const wasi = new (require('node:wasi').WASI)({
  version: 'preview1',
  args: [binary, ...args],
  env: process.env,
  preopens: { '/scratch': scratch, '/original': original },
  returnOnExit: true,
});
const compiled = new WebAssembly.Module(require('node:fs').readFileSync(binary));
process.exit(wasi.start(new WebAssembly.Instance(compiled, { wasi_snapshot_preview1: wasi.wasiImport })));
`;

/** The folders of a run, as the test sees them. `runtimes/go/sim/os/sim_mirror.go` explains the mirror. */
function folderSettings(
  scratch: string,
  original: string,
  inside: string,
  separator: string,
): NodeJS.ProcessEnv {
  const inScratch = (name: string): string => scratch + separator + name;
  return {
    RAFT_PLAYGROUND_MIRROR: inScratch('mirror') + separator,
    RAFT_PLAYGROUND_ORIGINAL: original,
    PWD: [inScratch('mirror'), ...inside.split(sep)].join(separator),
    TMPDIR: inScratch('tmp'),
    TMP: inScratch('tmp'),
    TEMP: inScratch('tmp'),
  };
}

/** Thirty years are as good as no limit, and do not overflow Go's nanoseconds. */
const milliseconds = (seconds: number): string => String(Math.ceil(Math.min(seconds, 1e9) * 1000));

/** The detector's other options can hide a report, or change the paths by which we recognize the student's files. */
const harmlessRaceOptions = (): string[] => process.env['GORACE']?.match(/\bhistory_size=[0-7]\b/g) ?? [];

function simulationSettings(seed: number, limits: Limits): NodeJS.ProcessEnv {
  return {
    RAFT_PLAYGROUND_SEED: String(seed),
    RAFT_PLAYGROUND_VIRTUAL_MS: milliseconds(limits.virtualSeconds),
    RAFT_PLAYGROUND_STUCK_MS: milliseconds(limits.stuckSeconds),
    RAFT_PLAYGROUND_PROCESSOR_MS: milliseconds(limits.processorSeconds),
    RAFT_PLAYGROUND_MEMORY_MB: String(Math.ceil(Math.min(limits.memoryMegabytes, 1e9))),
    // The simulation decides when to collect.
    GOGC: 'off',
    GOMEMLIMIT: 'off',
    GOMAXPROCS: '1',
    // The race detector would sleep for a real second at the end.
    GORACE: [...harmlessRaceOptions(), 'atexit_sleep_ms=0'].join(' '),
    // These could hide a panic or its stack, or end the process with a signal, which has no verdict.
    GODEBUG: undefined,
    GOTRACEBACK: undefined,
    // Otherwise MIT's tester would write the visualizations of all runs to the same file.
    VIS_FILE: undefined,
  };
}

function delaySettings({ delays, listsPlaces }: RunRequest): NodeJS.ProcessEnv {
  const slow = delays === 'none' ? undefined : delays;
  return {
    RAFT_PLAYGROUND_LIST_PLACES: listsPlaces ? '1' : undefined,
    RAFT_PLAYGROUND_NO_DELAYS: delays === 'none' ? '1' : undefined,
    RAFT_PLAYGROUND_SLOW_KIND: slow?.kind,
    RAFT_PLAYGROUND_SLOW_FILE: slow?.file,
    RAFT_PLAYGROUND_SLOW_LINE: slow?.line.toString(),
    RAFT_PLAYGROUND_SLOW_UNTIL_MS: slow?.untilMs?.toString(),
  };
}

export async function runTest(executable: Executable, request: RunRequest): Promise<TestRun> {
  const run = await runInScratch(executable, request);
  if (!needsFullRun(run)) return run;
  const full = await runInScratch(executable, { ...request, limits: { ...request.limits, stuckSeconds: 0 } });
  return { ...full, processorMs: run.processorMs + full.processorMs, isFullRun: true };
}

async function runInScratch(executable: Executable, request: RunRequest): Promise<TestRun> {
  // Go's Getwd resolves symbolic links, such as /tmp on macOS.
  const scratch = realpathSync(mkdtempSync(join(executable.work, 'run-')));
  try {
    return await runIn(scratch, executable, request);
  } finally {
    try {
      rmSync(scratch, { recursive: true, force: true, maxRetries: 3, retryDelay: 20 });
    } catch {
      // The test has left something that we may not remove. That is no reason to lose its result.
    }
  }
}

async function runIn(scratch: string, executable: Executable, request: RunRequest): Promise<TestRun> {
  const { path, isWasm, folder, sharedCalls } = executable;
  const limits = { ...DEFAULT_LIMITS, ...request.limits };
  const { root } = parse(folder);
  const inside = relative(root, folder);
  const [mirror, output, recording] = [
    join(scratch, 'mirror'),
    join(scratch, 'output'),
    join(scratch, 'recording'),
  ];
  mkdirSync(join(mirror, inside), { recursive: true });
  mkdirSync(join(scratch, 'tmp'));

  const pattern = `^${request.test}$${request.subtests ? `/${request.subtests}` : ''}`;
  const testArgs = [
    '-test.v',
    '-test.paniconexit0',
    `-test.timeout=${milliseconds(limits.virtualSeconds)}ms`,
    `-test.run=${pattern}`,
  ];
  // Node's fast calls crash its WASI in some versions.
  const hostArgs = ['--no-warnings', '--no-turbo-fast-api-calls', '-e', WASI_HOST, path, scratch, root];
  const recordingInside = isWasm ? '/scratch/recording' : recording;
  const maxBytes = Math.floor(limits.outputMegabytes * MEGABYTE);
  const started = performance.now();
  const end = await runProcess({
    program: isWasm ? process.execPath : path,
    args: isWasm ? [...hostArgs, ...testArgs] : testArgs,
    cwd: join(mirror, inside),
    env: {
      ...process.env,
      ...simulationSettings(request.seed, limits),
      ...delaySettings(request),
      ...(isWasm
        ? folderSettings('/scratch', '/original/', inside, '/')
        : folderSettings(scratch, root, inside, sep)),
      RAFT_PLAYGROUND_WATCH: request.watch,
      RAFT_PLAYGROUND_TIMED: request.isTimed ? '1' : undefined,
      RAFT_PLAYGROUND_RECORDING: request.recording === undefined ? undefined : recordingInside,
    },
    output,
    limitedFiles: [output, recording],
    maxBytes,
    // The process checks its own processor time. This is for one that is stuck in a system call, and for Windows.
    maxRealMs: (10 * limits.processorSeconds + 60) * 1000,
    signal: request.signal,
  }).catch((failure: unknown) => {
    if (request.signal?.aborted) throw failure;
    throw new Failure(`cannot start the test binary in ${executable.work}: ${why(failure)}`);
  });
  const realMs = performance.now() - started;

  if (request.recording !== undefined && existsSync(recording)) copyFileSync(recording, request.recording);
  // The scratch folder has another name in each run, which would make equal runs print different things.
  const printed = (await readStart(output, maxBytes))
    .replaceAll(mirror + sep, () => root)
    .replaceAll(scratch, SCRATCH);
  const report = readReport(printed);
  const outcome = outcomeOf(end, report, request.test, realMs >= limits.processorSeconds * 1000);
  const isCutAfterRace = outcome.kind === 'limit reached' && report.output.includes('WARNING: DATA RACE');
  const doubt = executable.doubt ?? doubtAboutRace(report.output, sharedCalls);
  const isDoubtful =
    doubt !== null && (outcome.kind === 'failed' || outcome.kind === 'hang' || isCutAfterRace);
  return {
    outcome: isDoubtful ? { kind: 'not tried', reason: doubt } : outcome,
    output: report.output,
    ...report.notes,
    ...(request.delays && { delays: request.delays }),
    ...(outcome.kind !== 'passed' && { written: writtenFiles(scratch, folder) }),
    ...(report.summary ?? {
      virtualMs: 0,
      processorMs: Math.min(realMs, limits.processorSeconds * 1000),
      traceHash: '',
    }),
  };
}

async function readStart(path: string, maxBytes: number): Promise<string> {
  // A longer string would not fit into V8.
  const LONGEST_STRING = 500 * MEGABYTE;
  const file = await open(path);
  try {
    const buffer = Buffer.alloc(Math.min((await file.stat()).size, maxBytes, LONGEST_STRING));
    const { bytesRead } = await file.read(buffer, 0, buffer.length, 0);
    return buffer.toString('utf8', 0, bytesRead);
  } finally {
    await file.close();
  }
}

function outcomeOf(end: ProcessEnd, report: Report, test: string, mayBeOutOfTime: boolean): GoTestOutcome {
  if (end.kind === 'exited') return outcomeOfExit(report, end.status, test);
  if (end.kind === 'too much output') return { kind: 'limit reached', limit: 'output', goroutines: [] };
  // The kernel enforces the limit with one of these signals.
  if (end.kind === 'too slow' || (mayBeOutOfTime && ['SIGKILL', 'SIGXCPU'].includes(end.signal)))
    return { kind: 'limit reached', limit: 'processor time', goroutines: [] };
  return { kind: 'not tried', reason: `the test process was killed by ${end.signal}` };
}
