/** Replays a run of a Python or JavaScript program, and returns the facts that a watch asks for. */
import {
  ProgramRun,
  type AnyProtocol,
  type ProcessState,
  type ReplayFacts,
  type ReplayWatch,
  type RunSetup,
  type Site,
  type SitePass,
} from '../../core/pkg/raft_debugger.js';
import { refusable } from '../../../src/engine/core/core';
import type { Stamped } from '../../../src/engine/protocol/protocol';
import type { AskedRun } from '../asked-run';
import { Driver } from '../driver';
import type { Guest, Launch } from '../guest';
import type { Program } from '../../../src/files/program';
import { Collector, isWatched, whenOf, type TakenStep } from './collector';
import { shortened } from './texts';
import { addToTrace, emptyTrace, isSameUntil, SECOND, type RunTrace } from './trace';
import { variableText } from './variables';
import type { RecordedPass, WatchableGuest } from './watchable';

/** Everything that decides a run. */
export interface ScriptedRun {
  setup: RunSetup & { program: Program; protocol: AnyProtocol };
  actions: Stamped[];
}

export interface RecordedRun extends ScriptedRun {
  trace: RunTrace;
}

class DifferentRun extends Error {
  constructor() {
    super(
      'The replay differs from the run that failed, so it cannot answer. This can happen if the program depends on the addresses of its objects, or if another version of this tool found the failure. Run check again.',
    );
  }
}

/** A report does without facts that may be about another run. */
export async function unlessDifferent<T>(asking: Promise<T>): Promise<T | undefined> {
  try {
    return await asking;
  } catch (thrown) {
    if (thrown instanceof DifferentRun) return undefined;
    throw thrown;
  }
}

const CUT_VALUES =
  'A variable is only searched three levels deep, and in the first 300 characters of each item.';

/** Plays a run with its actions, and hashes it. */
export class Replay {
  readonly trace = emptyTrace();
  readonly replicas: string[];
  readonly clients: string[];
  readonly #run: ProgramRun;
  readonly #driver: Driver;
  readonly #actions: Stamped[];
  readonly #maxSteps: number;

  constructor(guest: Guest, { setup: whole, actions }: ScriptedRun, maxSteps = Infinity) {
    const { program: _, protocol, ...setup } = whole;
    this.#run = new ProgramRun(protocol, setup, false);
    this.#driver = new Driver(guest, this.#run.names(), this.#run.launch(), (call, step) =>
      addToTrace(this.trace, call, step),
    );
    this.#actions = [...actions];
    this.#maxSteps = maxSteps;
    this.replicas = this.#run.names().members;
    this.clients = this.#run.names().clients;
  }

  get now(): number {
    return this.#run.progress().now;
  }

  async playTo(time: number): Promise<void> {
    while (this.#actions[0] && this.#actions[0].at <= time) {
      const { at, action } = this.#actions.shift()!;
      await this.#drive(at);
      // A search also skips an action that is not possible at its time.
      refusable(() => this.#run.act(action))();
    }
    await this.#drive(time);
  }

  #drive(time: number): Promise<void> {
    this.#run.play(time, false);
    const next = () => {
      const call = this.#run.next(false);
      // The run may have ended at a limit of work.
      return call?.do === 'step' && this.trace.steps >= this.#maxSteps ? undefined : call;
    };
    return this.#driver.drive(next, (step) => this.#run.took(step));
  }

  async close(): Promise<void> {
    await this.#driver.close();
    this.#run.free();
  }
}

/** Runs without any observation, for later replays to compare with. */
export async function traceOf(guest: Guest, run: ScriptedRun, end: number): Promise<RunTrace> {
  const replay = new Replay(guest, run);
  await replay.playTo(end).finally(() => replay.close());
  return { ...replay.trace, end };
}

/** `load` must return a new guest of the run's program each time. */
export async function askedRun(load: () => Promise<WatchableGuest>, run: RecordedRun): Promise<AskedRun> {
  const guest = await load();
  const sites = guest.sites();
  const unplayed = new Replay(guest, run);
  await unplayed.close();

  /** A variable's whole name, such as `state.log`, is only known once the program runs. */
  async function namesEndingWith(variable: string): Promise<string[]> {
    const atStart = { count: [], trace: [], keep: 0, stateAt: Math.min(SECOND, run.trace.end) };
    const { states = [] } = await factsOf(await load(), run, sites, atStart, {});
    const names = states.flatMap(({ variables = [] }) => variables.map(([name]) => name));
    return [...new Set(names)].filter((name) => `.${name}.`.includes(`.${variable}.`));
  }

  return {
    sites,
    files: run.setup.program.files,
    replicas: unplayed.replicas,
    end: run.trace.end,
    async replay(watch) {
      let options: Partial<Launch> = {};
      if (watch.variable !== undefined)
        options = { traces: true, watch: await namesEndingWith(watch.variable) };
      if (watch.value !== undefined) options = { traces: true, records: true };
      return factsOf(await load(), run, sites, watch, options);
    },
  };
}

/** `options` are for the watched replicas. */
async function factsOf(
  guest: WatchableGuest,
  run: RecordedRun,
  sites: Site[],
  watch: ReplayWatch,
  options: Partial<Launch>,
): Promise<ReplayFacts> {
  const recorder = guest.watch(watch);
  const collector = new Collector(watch, sites);
  const running = new Set<string>();

  const watching: Guest = {
    start(launch) {
      const replica = launch.id;
      const isWanted = (watch.replica ?? replica) === replica;
      const process = guest.start({ ...launch, watch: [], probes: true, ...(isWanted && options) });
      running.add(replica);

      return {
        async step(at, datagram) {
          const taken = { at, step: replay.trace.steps, replica, datagram };
          recorder.setLabel(isWatched(watch, taken) ? JSON.stringify(taken) : '');

          const step = await process.step(at, datagram, taken.step === watch.step ? 'lines' : undefined);
          collector.add(taken, step);
          return { wake: step.wake, output: step.output.filter(([type]) => type !== 'variables') };
        },
        kill(slowDisk) {
          recorder.setLabel('');
          if (running.delete(replica))
            collector.crash({ at: replay.now, step: replay.trace.steps - 1, replica, datagram: null });
          return process.kill(slowDisk);
        },
      };
    },
  };

  const replay: Replay = new Replay(watching, run, run.trace.steps);
  let states: ProcessState[] = [];
  try {
    if (watch.stateAt !== undefined) {
      await replay.playTo(watch.stateAt);
      states = replay.replicas.map((replica) =>
        running.has(replica) ? stateOf(guest, replica) : { replica, isDown: true },
      );
    }

    const until = await playEnough(replay, watch, run.trace.end);
    if (!isSameUntil(until, replay.trace, run.trace)) throw new DifferentRun();
  } finally {
    running.clear();
    await replay.close();
  }

  const { tallies, passes, indexes, dropped } = recorder.finish();
  const collected = collector.finish();
  return {
    ...collected,
    tallies: tallies.map((tally) => ({ ...passOf(tally), count: tally.count })),
    passes: passes.map(passOf),
    indexes: indexes.map(({ label, ...bad }) => ({ ...bad, step: (JSON.parse(label) as TakenStep).step })),
    states,
    dropped: dropped + collected.dropped,
    notes: watch.value === undefined ? [] : [CUT_VALUES],
  };
}

/** Plays whole seconds, until the watch needs no more. Returns the time that it reached. */
export async function playEnough(replay: Replay, watch: ReplayWatch, end: number): Promise<number> {
  const needed = Math.min(watch.stateAt ?? watch.to ?? end, end);

  for (let second = Math.ceil(replay.now / SECOND); ; second++) {
    const until = Math.min(second * SECOND, end);
    await replay.playTo(until);
    if (until >= needed || replay.trace.steps > (watch.step ?? Infinity)) return until;
  }
}

function stateOf(guest: WatchableGuest, replica: string): ProcessState {
  const { variables, threads } = guest.inspect(replica);
  return { replica, threads, variables: variables.map((one) => [one.name, shortened(variableText(one))]) };
}

function passOf({ label, values = [], tests, ...pass }: RecordedPass): SitePass {
  return {
    ...pass,
    when: whenOf(JSON.parse(label) as TakenStep),
    values: values.map(([name, text]) => [name, shortened(text)]),
    tests: tests.map(passOf),
  };
}
