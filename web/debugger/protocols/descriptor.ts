/** What the page and the command line know of a protocol. `crate/programs/src/protocols` has its rules and schedules. */
import type {
  AnyProtocol,
  Check,
  FaultKind,
  Kv,
  LabLimit,
  LabPart,
  RawNode,
  RawNodeNetwork,
  RawNodePart,
  SearchPlan,
} from '../core/pkg/raft_debugger.js';
import type { Presentation } from '../../src/engine/playback/player';
import type { Program } from '../../src/files/program';
import type { SharedProgram } from '../../src/share/shared-program';

export type Test = NonNullable<SharedProgram['test']>;

/** A protocol's settings in kept tests and in `--json`. This form is released, and the core's is not. */
export interface StoredSettings {
  amongOurs: boolean;
  /** Only a schedule has them. */
  checks?: Check[];
  lab?: {
    part?: LabPart;
    snapshotEvery?: number;
    unevenSnapshots?: boolean;
    serviceDelayMs?: number;
    slowPeer?: number;
    waitsForApplies?: boolean;
    awaitsHeldReplies?: boolean;
    calm?: number;
    network?: 'lossy' | 'reordering';
    limit?: LabLimit;
  };
  kv?: Kv;
  rawNode?: RawNode;
}

/** What a person can choose for a search. Each protocol takes the options that it has. */
export interface SearchOptions {
  seeds: number;
  faults?: readonly FaultKind[];
  probes?: boolean;
  amongOurs?: boolean;
  unputKeys?: boolean;
  variables?: Record<string, string>;
  part?: LabPart | RawNodePart | undefined;
  network?: RawNodeNetwork | undefined;
}

export interface Descriptor<Settings extends AnyProtocol = AnyProtocol> {
  name: Settings['name'];
  /** "a Raft in Go" */
  programName: string;
  /** Its own page of the manual. */
  manual?: 'go' | 'kv' | 'rawnode';
  isEditable: boolean;
  /** Whether a step can be walked through line by line. */
  canWalk: boolean;
  /** Whether the CS 3700 tests can judge it, and our replicas can be its peers. */
  hasTests: boolean;
  mixesWithOurs: boolean;
  /** Whether a person can choose the variables that hold Raft's state, and the kinds of fault of a search. */
  choosesVariables: boolean;
  choosesFaults: boolean;
  /** The parts of the assignment at which a search can stop, with their labels. */
  parts: [LabPart | RawNodePart, string][];
  /** The names of the tests that a search can keep to, as `--like` takes them. */
  likeTests?: string[];
  /** The first is that of a program without a test. */
  freePlays: [Test & { hop?: number }, ...Test[]];
  presentation: Presentation;
  /** What a person can do with the run on the stage. */
  invitation: string;
  /** What the line beside a variable has done: "changed it". */
  lineOfChange: string;
  /** The first line of a bug's report. */
  cluster(found: StoredSettings & { replicas: number; seed: number }): string;
  /** Whether a program speaks it, or a stored schedule is for it. */
  claims(subject: Program | StoredSettings | Test): boolean;
  /** From and to the test of a link or a file, whose values are all texts. */
  fromTest(test: Test, amongOurs: boolean): StoredSettings;
  toTest(stored: StoredSettings): Partial<Test>;
  /** `variables` turns Raft's rules on. It holds those that a person has pointed at. */
  toCore(stored: StoredSettings, variables?: Record<string, string>): Settings;
  fromCore(settings: Settings): StoredSettings;
  plan(options: SearchOptions): SearchPlan;
}

/** A test file without requests or events of its own. */
export const testOf = (replicas: number): string =>
  JSON.stringify({ lifetime: 15, replicas, requests: 0, max_packets: 50_000 });
