/** What the core needs from a program in any language: `crate/programs/src/engine/process.rs`. Times are whole microseconds of virtual time. */
import type { Cause } from '../core/pkg/raft_debugger.js';
import type { SourceLocation, VariableChange } from '../../src/engine/playback/events';
import type { Probe, Probed } from './probe';

/** A warning of the language's own compiler, or of a milestone. */
export interface CompilerWarning {
  text: string;
  /** The id of the milestone that the warning belongs to. */
  stage?: string | undefined;
  place?: SourceLocation;
}

/** A program that is loaded for one run. */
export interface Guest {
  /** Starts a process, or restarts it with the files that it kept. It first works in `step`. */
  start(launch: Launch): Process;
}

export interface Launch {
  id: string;
  peers: string[];
  /** Another one for each process and each of its restarts. */
  seed: number;
  now: number;
  /** Whether to report variables and the text of printed lines. This must not change the run. */
  records: boolean;
  /** Variables that are reported after every step in which they changed, even without `records`: `state.log`. */
  watch?: readonly string[];
  /**
   * Whether sends and changes of variables come with their place, in the order in which they happened. The values of a
   * process's first step have none. This must not change the run either.
   */
  traces?: boolean;
  /** For a Raft with a RawNode: the µs between two ticks, and the choices of its application. */
  application?: { tick: number; settings: string };
  /** Whether this is a replay. Its steps may then come with a probe, or with `traces` it reports every change in its own step. */
  probes?: boolean;
  /** In the lab, the service takes a snapshot after this many commands, or never if it is 0. */
  snapshotEvery?: number;
  /** Multiplies `snapshotEvery` for each replica. */
  snapshotFactors?: readonly number[];
  /** In the lab, the service may pause for up to `delayMs` at a time, until the time `until` or forever. With `peer`, only that one's does. */
  slowService?: { delayMs: number; peer?: number; until?: number };
  /** For a key-value service. A steady process is never held up at a lock or at its disk. */
  service?: { servers: number; maxRaftState: number; isSteady: boolean };
}

export interface Process {
  /** Lets the process work until it waits again, because a datagram has arrived or its time has come. */
  step(now: number, datagram: string | null, probe?: Probe): GuestStep | Promise<GuestStep>;
  /** With a slow disk it also loses what it has written but not synced. */
  kill(slowDisk: boolean): void | Promise<void>;
}

export interface GuestStep {
  /** When it wants to go on; Infinity if it only waits for datagrams. */
  wake: number;
  output: readonly Output[];
  /** How much it has computed, as a share of what would count as stuck. */
  work?: number;
  probed?: Probed;
}

export type { Cause };

export type Output =
  | [type: 'send', datagram: string, place?: SourceLocation | null]
  /** What our own code inside the process has seen, for the protocol's adapter. */
  | [type: 'report', text: string]
  | [type: 'variables', changes: VariableChange[], place?: SourceLocation | null]
  | [type: 'print', line: string, place: SourceLocation | null]
  /** After a restart, it has read what it wrote before. */
  | [type: 'reads-back']
  /** The first sync of the step. */
  | [type: 'synced']
  /** The process survives an `error`, but not the others. The text goes on from its name: "raises KeyError". */
  | [type: 'error' | 'exit' | 'stuck', text: string, place: SourceLocation | null, cause?: Cause];

/** Numbers from 0 up to 1, the same for the same seed (splitmix32). */
export function seeded(seed: number): () => number {
  let state = Math.imul(seed, 0x2545f491) ^ Math.floor(seed / 2 ** 32);
  return () => {
    state = (state + 0x9e3779b9) | 0;
    let mixed = Math.imul(state ^ (state >>> 16), 0x21f0aaad);
    mixed = Math.imul(mixed ^ (mixed >>> 15), 0x735a2d97);
    return ((mixed ^ (mixed >>> 15)) >>> 0) / 2 ** 32;
  };
}

/** Python waits in the middle of a call, which takes JavaScript Promise Integration. */
export const canSuspend = (): boolean => 'Suspending' in WebAssembly;
