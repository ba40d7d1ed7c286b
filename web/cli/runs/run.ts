import type { Core } from '../../src/engine/core/core';
import { detailedFigures, outcomeFigures, type Measurement } from '../../src/engine/words/measurement';
import { revisionIn } from '../../src/engine/run/revision';
import { whyTooLong } from '../../src/engine/run/limits';
import { Queue } from '../../src/engine/run/queue';
import type {
  Counters,
  History,
  Linearizability,
  LinearizabilityReport,
  Violation,
} from '../../src/engine/protocol/protocol';
import { byLength, stallText, type Stall } from '../../src/engine/words/stalls';
import { moment, oneFile, reading, seedOf, TIME_WITH_UNIT } from '../arguments';
import { command } from '../command';
import { flag, value } from '../options';
import { loadCore } from '../core';
import { unexplained } from '../lin/text';
import { aboutInvariant } from '../invariants';
import { plain, print, Progress } from '../output';
import { endOf, noteRevision, notesOnEnd, opened, readScenario, runTowards } from '../scenario';
import { Failure, FOUND, OK } from '../status';
import { COMPARE_OPTIONS, compareSeeds, isComparison } from './compare';
import { checkFreeMemory, checkLimits, withinMemory } from './memory';

/** Events at a stretch. */
const BATCH = 65_536;

interface Outcome extends Counters {
  seed: number;
  /** How far it ran, in ms of virtual time. */
  until_ms: number;
  /** Whether the predicate became true, where there is one. */
  became_true?: boolean;
  violation: Violation | null;
  /** Whether what the clients heard is. */
  linearizable: Linearizability;
  /** Where it is not, why: what `lin --json` prints. */
  history?: LinearizabilityReport & History;
  /** Latency, outages and elections. Times are in ms. */
  measurement: Measurement;
  /** When a majority could talk and writes waited, but nothing was committed. Times are in µs. */
  stalls: Stall[];
  /** The troubles at the end of the run that will not end by themselves, each with its remedy, and the actions that came too late. */
  notes: string[];
  /** The hash that names the run. */
  hash: string;
}

export const run = command({
  name: 'run',
  summary: 'Run a scenario on the built-in Raft and print the outcome',
  usage: 'SCENARIO [options]',
  description:
    "Runs a scenario on the built-in Raft. Prints its counts, latencies, outages and elections, whether the invariants held, whether the client history is linearizable, any stalls, and the run's hash. A saved run stops where you saved it. A run can have 10 million events and 500,000 requests.",
  operands: { SCENARIO: 'a scenario, a saved run (.raft.json), or - for standard input' },
  options: {
    seed: value('N', "the seed (default: the scenario's)"),
    until: value(
      'MS|PREDICATE',
      "stop after MS virtual milliseconds or a time such as 5s, or when the predicate becomes true (default: the scenario's end, or else at least 10 s and past its last action)",
    ),
    json: flag('print one JSON object'),
    ...COMPARE_OPTIONS,
  },
  examples: [
    ['Use another seed', 'run scenario.json --seed 7'],
    ['Compare two cluster sizes', 'run scenario.json --seeds 1000 --vary replicas=3,5'],
    ['Stop when S3 leads', 'run scenario.json --until "S3.role = leader"'],
  ],
  exitStatus:
    '1 if an invariant broke or the history is not linearizable, otherwise 0. With a predicate: 0 if it became true, otherwise 1.',
  async run({ values, positionals }) {
    const file = oneFile('run', 'scenario', positionals);
    const { predicate, ms } = readUntil(values.until);
    const seed = seedOf(values.seed);
    const instance = await loadCore();
    const scenario = await readScenario(instance, file);
    const core = opened(instance, scenario, seed);
    noteRevision(core);
    if (isComparison(values)) {
      // The export names a revision, so the core cannot see that the scenario's times were written by hand.
      const isByHand = revisionIn(scenario.text) === undefined;
      return compareSeeds(core.export(), isByHand ? { setup: 'timed', ...values } : values);
    }

    const queue = new Queue(core, instance.memory);
    const end = endOf(core, scenario, ms);

    // A predicate may end the run early, and so may a saved run's own actions.
    const tooLong = predicate === null && !scenario.saved ? whyTooLong(core, end.now) : undefined;
    if (tooLong !== undefined) throw new Failure(tooLong);

    const progress = new Progress();
    const afterBatch = (): void => {
      checkLimits(core, queue);
      checkFreeMemory(instance.memory, queue);
      progress.show(`${Math.floor(queue.now / 1000)} of ${end.now / 1000} ms`);
    };

    const outcome = withinMemory(instance.memory, queue, () => {
      const becameTrue = predicate === null ? null : untilTrue(core, queue, predicate, end.now, afterBatch);
      while (becameTrue === null && !runTowards(queue, end, BATCH)) afterBatch();

      if (queue.processed > BATCH) progress.write('Checking and measuring the run');
      return outcomeOf(core, becameTrue === true ? queue.now : end.now, becameTrue);
    });

    if (outcome.became_true !== true) outcome.notes.push(...notesOnEnd(core, scenario, end));

    await print(values.json === true ? `${JSON.stringify(outcome)}\n` : inWords(outcome));
    if (predicate !== null) return outcome.became_true ? OK : FOUND;
    return outcome.violation === null && outcome.linearizable !== 'not linearizable' ? OK : FOUND;
  },
});

function outcomeOf(core: Core, now: number, becameTrue: boolean | null): Outcome {
  const report = core.linearizability();

  return {
    seed: core.settings().seed,
    until_ms: now / 1000,
    ...(becameTrue === null ? {} : { became_true: becameTrue }),
    ...core.counters(),
    violation: core.violation() ?? null,
    linearizable: report.verdict,
    ...(report.verdict === 'not linearizable' ? { history: { ...report, ...core.history() } } : {}),
    measurement: core.measurement(now),
    stalls: core.stalls(now),
    notes: core.lasting_causes(),
    hash: core.hash(),
  };
}

/** Whatever is not a time is a predicate. */
function readUntil(text: string | undefined): { ms?: number | undefined; predicate: string | null } {
  const isPredicate = text !== undefined && Number.isNaN(Number(text)) && !TIME_WITH_UNIT.test(text);
  return isPredicate ? { predicate: text } : { ms: moment('until', text), predicate: null };
}

/** Runs until a predicate becomes true, or to the end. Says whether it does. */
function untilTrue(
  core: Core,
  queue: Queue,
  predicate: string,
  end: number,
  afterBatch: () => void,
): boolean {
  if (reading('--until', () => core.begin_search(predicate))) return true;
  while (queue.nextTime() <= end) {
    queue.step();
    if (core.becomes_true()) return true;
    if (queue.processed % BATCH === 0) afterBatch();
  }
  return false;
}

const becameTrue = ({ became_true: became }: Outcome): string =>
  became === undefined
    ? ''
    : became
      ? ', when the predicate became true'
      : ', and the predicate did not become true';

function inWords(outcome: Outcome): string {
  const { violation } = outcome;
  const held =
    violation === null
      ? 'all held'
      : `${violation.invariant} is broken at ${violation.at / 1000} ms: ${plain(violation.text)}`;

  const notes = [...outcome.notes];
  const { raft } = outcome.measurement;
  if (raft.note) notes.push(`${raft.note} To see both, add --vary raft=paper,etcd.`);

  const rows: [string, string | number][] = [
    ['seed', outcome.seed],
    ['until', `${outcome.until_ms} ms${becameTrue(outcome)}`],
    ['events', outcome.processed],
    ['messages', outcome.messages],
    // The counters are of answers, and one request can get several. The measurement counts each request once.
    ...outcomeFigures(outcome.measurement),
    ['redirected', outcome.redirected],
    ['committed', outcome.committed],
    ...detailedFigures(outcome.measurement),
    ['invariants', held],
    ...(violation ? aboutInvariant(violation.invariant) : []).map((text): [string, string] => ['', text]),
    ['history', linearizable(outcome)],
    ...stalled(outcome),
    ...notes.map((note): [string, string] => ['note', plain(note)]),
    ['hash', outcome.hash],
  ];
  return rows.map(([name, shown]) => `${name.padEnd(12)}${shown}\n`).join('');
}

const MAX_STALLS = 5;

/** A row for each of the longest stalls, in the order of time. */
function stalled({ stalls, until_ms: end }: Outcome): [string, string][] {
  const longest = new Set(byLength(stalls).slice(0, MAX_STALLS));
  const lines = stalls
    .filter((stall) => longest.has(stall))
    .map((stall) => stallText(stall, Math.round(end * 1000)));
  if (stalls.length > MAX_STALLS)
    lines.push(`${stalls.length - MAX_STALLS} shorter ones are omitted; --json lists them all.`);
  return lines.map((line, i) => [i === 0 ? 'stalled' : '', line]);
}

function linearizable({ linearizable: verdict, history }: Outcome): string {
  if (history === undefined) return verdict;
  return [`${verdict} (times in µs)`, ...unexplained(history, history.operations)].join('\n');
}
