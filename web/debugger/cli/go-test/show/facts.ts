/** Translates between the core's watch and facts, and those of `runtimes/go/sim/probe`. No I/O. */
import { normalize } from 'node:path';
import type {
  ProcessState,
  ReplayFacts,
  ReplayWatch,
  SitePass,
  SiteTally,
  SourceLocation,
  ValueSighting,
  When,
} from '../../../core/pkg/raft_debugger.js';
import type { GoSite } from '../../../runtimes/go/instrument';
import type { ProbedBuild } from './build';

/** The numbers of `probe.go` and `passes.go`. */
const MODE = { off: 0, hooked: 1, counted: 2, traced: 3 };
const OUTCOME = { isFalse: 0, isTrue: 1, none: 2 };

type ProbedCode = Omit<ProbedBuild, 'executable'>;

interface GoPass {
  site: number;
  outcome: number;
  when: When;
  /** The site has their names. Null for a value that was not read. */
  values?: (string | null)[];
  depth?: number;
  isReturn?: boolean;
}

interface GoState extends Omit<ProcessState, 'threads'> {
  threads?: { state: string; since: number; frames: { file: string; line: number }[] }[];
}

interface GoTally extends GoPass {
  count: number;
  isUnordered?: boolean;
  beganEarlier?: boolean;
  tests?: Omit<GoPass, 'when'>[];
}

/** A step that has started a replica's service. */
export interface ServiceStart {
  step: number;
  replica: string;
}

export interface GoFacts {
  replicas: string[];
  tallies: GoTally[] | null;
  unassigned?: number[] | null;
  starts?: ServiceStart[] | null;
  restarts?: When[] | null;
  passes: GoPass[] | null;
  sightings: ValueSighting[] | null;
  states: GoState[] | null;
  dropped: number;
  droppedThreads: number;
}

function functionOf(sites: readonly GoSite[], site: number): number {
  return sites[site]!.kind === 'function' ? site : functionOf(sites, sites[site]!.parent!);
}

export function watchText(
  watch: ReplayWatch,
  sites: readonly GoSite[],
  groups: readonly string[],
  starts: readonly ServiceStart[] = [],
): string {
  const { count, trace, to = Number.MAX_SAFE_INTEGER, ...rest } = watch;
  const modes = sites.map(() => MODE.off);

  // A return statement gets its values when its function ends.
  for (const site of [...count, ...trace])
    if (sites[site]!.exit === 'return') modes[functionOf(sites, site)] = MODE.hooked;
  for (const site of count) modes[site] = MODE.counted;
  for (const site of trace) modes[site] = MODE.traced;

  return JSON.stringify({ ...rest, to, groups, starts, modes: modes.join('') });
}

export function factsOf(facts: GoFacts, watch: ReplayWatch, build: ProbedCode): ReplayFacts {
  const states = (facts.states ?? []).map((state) => stateOf(state, build));

  return {
    tallies: talliesOf(facts.tallies ?? [], build.sites),
    unassigned: facts.unassigned ?? [],
    passes: passesOf(facts.passes ?? [], build.sites),
    sightings: facts.sightings ?? [],
    states: states.filter((state) => isWorthShowing(state, watch)),
    dropped: facts.dropped,
    notes: notesOf(facts, watch, build),
  };
}

/** A test may have dozens of clerks that it no longer uses. */
function isWorthShowing({ replica, threads = [] }: ProcessState, watch: ReplayWatch): boolean {
  const isServer = replica !== '' && !replica.startsWith('Clerk ');
  return isServer || threads.length > 0 || replica === watch.replica;
}

function passOf({ outcome, values = [], ...pass }: GoPass, sites: readonly GoSite[]): SitePass {
  const { names = [], namesAtEnd = [], isNegated = false } = sites[pass.site]!;

  const named: [string, string][] = [];
  for (const [nth, text] of values.entries()) {
    const name = (pass.isReturn ? namesAtEnd : names)[nth];
    if (text === null || name === undefined) continue;

    const last = named.at(-1);
    if (name === 'return' && last) last[1] += `, ${text}`;
    else named.push([name, text]);
  }

  // A part of several results would look like all of them.
  if (names[0] === 'return' && values.includes(null)) named.length = 0;

  if (outcome === OUTCOME.none) return { ...pass, values: named };
  return { ...pass, values: named, outcome: (outcome === OUTCOME.isTrue) !== isNegated };
}

/** A range loop counts how often it was reached. Its body shows how often it iterated. */
function talliesOf(tallies: NonNullable<GoFacts['tallies']>, sites: readonly GoSite[]): SiteTally[] {
  const ofLoops = tallies.filter(({ site }) => sites[site]!.hasNoCondition);
  const reached = new Set(ofLoops.filter(({ outcome }) => outcome === OUTCOME.none).map(({ site }) => site));
  const counted = tallies.filter(({ site, outcome }) => outcome === OUTCOME.none || !reached.has(site));

  return counted.map((tally) => {
    const outcome = sites[tally.site]!.hasNoCondition ? OUTCOME.none : tally.outcome;
    const tests = (tally.tests ?? []).map((test) => passOf({ ...test, when: tally.when }, sites));
    return { ...passOf({ ...tally, outcome }, sites), count: tally.count, tests };
  });
}

/** The core expects a statement after its tests, but most statements report before they run. */
function passesOf(passes: readonly GoPass[], sites: readonly GoSite[]): SitePass[] {
  const all: SitePass[] = [];
  const latest = new Map<string, SitePass>();

  for (const one of passes) {
    const pass = passOf(one, sites);
    const { kind, parent } = sites[one.site]!;

    if (kind === 'test' && sites[parent!]!.reportsFirst) {
      const statement = latest.get(`${parent} ${one.when.step}`);
      if (statement) (statement.tests ??= []).push(pass);
    } else {
      all.push(pass);
      latest.set(`${one.site} ${one.when.step}`, pass);
    }
  }
  return all;
}

function stateOf({ threads = [], ...state }: GoState, { sites, paths }: ProbedCode): ProcessState {
  const names = new Map(Object.entries(paths).map(([name, path]) => [normalize(path), name]));
  const functions = sites.filter(({ kind }) => kind === 'function');

  // Our own closures change the numbers in Go's names for the student's.
  function placesOf({ file: path, line }: { file: string; line: number }): SourceLocation[] {
    const file = names.get(normalize(path));
    const around = functions.findLast((one) => one.file === file && one.line <= line && line <= one.last!);
    return around ? [{ file: around.file, line, function: around.text! }] : [];
  }

  const own = threads.flatMap(({ frames, ...thread }) => {
    const [place, ...callers] = frames.flatMap(placesOf);
    if (!place) return [];

    // The channel on which an RPC waits is labrpc's, and not the student's.
    const firstOwn = frames.findIndex((frame) => placesOf(frame).length > 0);
    const isInRpc = frames.slice(0, firstOwn).some(({ file }) => file.endsWith('/labrpc.go'));
    const waitsForReply = isInRpc && thread.state === 'chan receive';

    return [{ ...thread, ...(waitsForReply && { state: 'RPC call' }), place: { ...place, callers } }];
  });
  return { ...state, threads: own };
}

const MAX_RESTARTS = 3;

function restartsText(restarts: When[]): string {
  const shown = restarts
    .slice(-MAX_RESTARTS)
    .map(({ replica, at }) => `${replica} at ${(at / 1e6).toFixed(3)} s`);
  const which = shown.length < restarts.length ? `The last of ${restarts.length} restarts` : 'Restarts';
  return `A restart resets a replica's fields without an assignment. ${which}: ${shown.join(', ')}.`;
}

function notesOf(
  { droppedThreads, restarts }: GoFacts,
  { variable, value }: ReplayWatch,
  build: ProbedCode,
): string[] {
  const notes = [];
  if (!build.readsValues)
    notes.push('Most values are missing, because our code for reading them did not compile.');
  if (droppedThreads > 0) notes.push(`${droppedThreads} more goroutines are not listed.`);

  if (variable !== undefined && restarts) notes.push(restartsText(restarts));
  if (variable !== undefined)
    notes.push(
      'Writes inside Go’s library, as in sort.Ints, or through a pointer to a deeply nested part are not seen.',
    );
  if (value !== undefined) notes.push('Local variables and the Persister were not searched.');
  if (value !== undefined && value.length < 6)
    notes.push('A value this short is only found in commands and strings, and not in snapshots.');
  return notes;
}
