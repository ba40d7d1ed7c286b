/** What the engine offers to the command, the recorder and the explanation. */
import type { PlacedName } from '../../../runtimes/go/instrument';
import type { Frame } from '../../../runtimes/go/traceback';
import type { Instrumenter } from '../../go/instrumenter';
import type { Toolchain } from '../../go/toolchain';

/** A package that the tests are built from, outside Go's library and its module cache. */
export interface SourcePackage {
  importPath: string;
  name: string;
  folder: string;
  /** Absolute paths. Only the package under test has its `_test.go` files here. */
  files: string[];
}

/** The sources of one build, as the compiler will see them. Nothing here writes to the user's folder. */
export interface Sources {
  /** The folder of the package under test, with symbolic links resolved. */
  folder: string;
  packages: SourcePackage[];
  go: Toolchain;
  instrumenter: Instrumenter;
  /** The file with all edits so far. No edit may change a line number. */
  read(path: string): string;
  /** Replaces a file, or adds one. */
  write(path: string, text: string): void;
}

export interface BuildOptions {
  /** Turns on constants such as `const Debug = false`. */
  debug?: boolean;
  /** Builds with Go's race detector, which needs a C compiler. */
  race?: boolean;
  /** Build tags, as for `go test -tags`. They replace those in GOFLAGS. */
  tags?: string | undefined;
  /** Builds for WebAssembly even where the native build would work. */
  wasm?: boolean;
  /** Builds these files, by their absolute paths, instead of what their folders hold now. */
  texts?: Record<string, string> | undefined;
  /** Lets `extend` add calls of generic functions, even if go.mod names an older Go. */
  needsGenerics?: boolean;
  /** Hears of the packages' folders, even if they do not compile. */
  onListed?: ((folders: string[]) => Promise<void>) | undefined;
  /** The recorder's edits. They come after the engine's own, so the loops that they add do not count as work. */
  extend?: (sources: Sources) => void | Promise<void>;
}

/** A missing or unsupported Go is thrown as a `Failure`, as in the search. */
export type Built =
  | { kind: 'built'; binary: TestBinary }
  | { kind: 'not tried'; reason: string }
  | { kind: 'compile error'; output: string };

export interface Executable {
  path: string;
  isWasm: boolean;
  /** The folder of the package. */
  folder: string;
  /** A temporary folder. */
  work: string;
  /** Why a failure could be the simulation's fault, or null. */
  doubt: string | null;
  /** The calls on package-level variables, if real servers would each have their own. */
  sharedCalls: PlacedName[];
}

export interface TestBinary {
  folder: string;
  importPath: string;
  /** The top-level tests, in the order in which `go test` runs them. */
  tests: string[];
  /** The examples and fuzz tests, which only `go test` runs. */
  notRun?: string[];
  /** Such as "go1.26.3". */
  goVersion: string;
  /** Such as "linux/amd64" or "wasip1/wasm". */
  platform: string;
  /** The debug constants that `debug` turned on, such as "util.go:6 Debug". */
  debugSwitches: string[];
  /** Whether the tests use labrpc, the network of MIT's labs. */
  isLab?: boolean;
  /** What `run` starts. */
  executable?: Executable;
  /** Runs one test in a process of its own. Any number of runs may go on at once. Rejects after an abort. */
  run(request: RunRequest): Promise<TestRun>;
}

export interface Limits {
  /** Like `go test -timeout`. A test that takes longer hangs, which is a verdict. */
  virtualSeconds: number;
  /** A test also hangs if none of its calls to a service of MIT's labs returns for this long. 0 turns that off. */
  stuckSeconds: number;
  /** A run that reaches one of the other limits has no verdict. */
  processorSeconds: number;
  memoryMegabytes: number;
  /** For the output, and separately for the recording. */
  outputMegabytes: number;
}

export const DEFAULT_LIMITS: Limits = {
  virtualSeconds: 600,
  // MIT's testers fail any test that takes longer than this.
  stuckSeconds: 120,
  processorSeconds: 120,
  memoryMegabytes: 1024,
  outputMegabytes: 64,
};

export const PLACE_KINDS = ['lock', 'send', 'go'] as const;

/** A line of the student's that takes a lock, sends on a channel, or starts a goroutine. */
export interface CodePlace {
  kind: (typeof PLACE_KINDS)[number];
  /** As in a stack trace. */
  file: string;
  line: number;
}

/** `runtimes/go/sim/runtime/sim_slow_place.go` pauses half of the passes through it. */
export interface SlowPlace extends CodePlace {
  /** No pause or short delay begins after this virtual time, and the timeout only starts then. */
  untilMs?: number;
}

/** "none" also turns off the short delays that every second seed has. */
export type Delays = SlowPlace | 'none';

export interface RunRequest {
  /** One of `tests`. */
  test: string;
  /** What follows the first slash in a pattern of `go test -run`. */
  subtests?: string;
  /** A safe integer that is not negative. */
  seed: number;
  limits?: Partial<Limits>;
  signal?: AbortSignal;
  /** The file that receives what the program passes to `runtime.SimRecord`. The caller removes it. */
  recording?: string;
  /** What a build with the sites of `show` observes. */
  watch?: string;
  /** Lets computing take as much virtual time as it takes processor time. Such a run cannot be replayed. */
  isTimed?: boolean;
  delays?: Delays;
  /** Asks for `TestRun.places`. It does not change the run. */
  listsPlaces?: boolean;
}

export type { Frame };

export interface Goroutine {
  /** The same as `runtime.SimGoroutine`. */
  id: number;
  /** Go's own words, such as "sync.Mutex.Lock", "chan send", "sleep" or "running". */
  state: string;
  /** For how long it has been waiting, in virtual time. */
  waitedMs: number;
  /** Innermost first, without the frames of Go's library. Never empty. */
  frames: Frame[];
  /** The lock on which it is blocked, if its holder is known. */
  lock?: AwaitedLock;
}

export interface AwaitedLock {
  /** The goroutine that has taken the lock. */
  holder: number;
  hasHolderEnded: boolean;
  takenAt?: Frame;
}

/** A goroutine has ended the process, as `log.Fatal` does. */
export interface Exit {
  /** The stack of that goroutine, as in `Goroutine`. It may be empty. */
  frames: Frame[];
  /** Set if it is the tester's goroutine that reads `applyCh`, and the tester has killed that peer. */
  readsKilledPeer: boolean;
  /** The goroutines that have been waiting for a lock for at least a second. */
  blocked: Goroutine[];
}

/**
 * "deadlock": no goroutine can ever run again. "timeout": `virtualSeconds` have passed. "busy loop": a loop never ends.
 * "stuck call": `stuckSeconds` have passed.
 */
export type HangCause = 'deadlock' | 'timeout' | 'busy loop' | 'stuck call';

export type GoTestOutcome =
  | { kind: 'passed' }
  /** The test failed, panicked or exited, or the race detector reported a race. The output says which. */
  | { kind: 'failed' }
  | { kind: 'skipped' }
  /** After a busy loop, the goroutine that loops comes first. */
  | { kind: 'hang'; cause: HangCause; goroutines: Goroutine[] }
  /** `goroutines` has the one that was running, where that is known. */
  | { kind: 'limit reached'; limit: 'processor time' | 'memory' | 'output'; goroutines: Goroutine[] }
  | { kind: 'not tried'; reason: string };

export interface WrittenFiles {
  /** By relative path. Those from the temporary folder are below `tmp`. */
  contents: Map<string, Uint8Array>;
  /** How many more were too large or could not be read. */
  leftOut: number;
}

/** Stands for a run's scratch folder in its output. */
export const SCRATCH = 'SCRATCH';

export interface TestRun {
  outcome: GoTestOutcome;
  /** Standard output and standard error of `go test -v`, in order. It may contain control characters. */
  output: string;
  /** How many lines of the output come before the first `t.Error` or `t.Fatal`, if there was one. */
  linesBeforeError?: number;
  /** The files that a run left behind, unless it passed. */
  written?: WrittenFiles;
  /** The furthest that one real processor would have fallen behind the virtual clock. */
  lagMs?: number;
  /** Set if the run ended while a service's replies only repeated: since when, and the trace until then. */
  repeats?: { fromMs: number; traceHash: string };
  /** Whether they did so at any time. The servers' polls are delayed meanwhile. */
  wasRepeating?: boolean;
  /** Set if this is a second run, without those delays. */
  isFullRun?: boolean;
  /** Set if the test hangs while it keeps a group of the sharded lab shut down. */
  isGroupDown?: boolean;
  /** Set if the test hangs, and has looked at the time since the first pause of its slow place. */
  hasSeenTime?: boolean;
  /** Set if the test hangs, and has long been waiting for a call of a lab's service. */
  hasUnansweredCall?: boolean;
  /** Set if the core cannot tell whether this hang is a bug, or only a deadline that our pause made the test miss. */
  isInconclusive?: boolean;
  exit?: Exit;
  /** Those of the request. */
  delays?: Delays;
  /** The places that the run has reached, some of them several times. */
  places?: CodePlace[];
  /** The virtual time at which the test was marked as failed. */
  failedAtMs?: number;
  virtualMs: number;
  processorMs: number;
  /** Two runs with the same hash ran the same goroutines at the same virtual times. "" if the process was killed. */
  traceHash: string;
}
