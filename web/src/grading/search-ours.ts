/** The search on our own replicas. `crate/sim/src/search` draws and shrinks the schedules; this spreads them over workers. */
import type { coreCalls, Refusable } from '../engine/jobs/core-calls';
import type { ActionLine, HostFaultKind, ShrunkScenario } from '../engine/pkg/raft_playground.js';
import type { Action } from '../engine/protocol/protocol';
import type { Pool } from '../workers/pool';
import type { CallOptions, Remote } from '../workers/remote';
import { isStall, linesOf, type Line, type OnProgress, type Report } from './report';

export type SearchWorker = Pick<Remote<typeof coreCalls>, 'call' | 'isOpen' | 'close'>;

function answerOf<T>(reply: Refusable<T>): T {
  if ('refused' in reply) throw new Error(`${reply.refused.place}: ${reply.refused.message}`);
  return reply.answer;
}

export interface FoundScenario extends Report {
  /** The text of its file. */
  scenario: string;
  /** Whether the search chose the cluster and its settings. */
  varies: boolean;
  /** What holds from the start, as sentences. */
  setting: string;
  /** For its actions. A test that an earlier version has kept lacks them. */
  lines?: ActionLine[];
}

/** What the violation of each invariant means. The keys are the names in `crate/sim/src/check/mod.rs`. */
const PLAIN_WORDS: Record<string, string> = {
  ElectionSafety: 'two leaders in one term',
  LeaderAppendOnly: 'a leader changes its own log',
  LogMatching: 'logs differ before a shared entry',
  LeaderCompleteness: 'a leader lacks a committed entry',
  StateMachineSafety: 'different entries are committed at one index',
  CommittedOnQuorum: 'no majority has stored a committed entry',
  CommitOwnTerm: 'a leader commits by counting an old entry',
  VoteOnce: 'two votes in one term',
  PersistBeforeSend: 'a message reports what is not on disk',
  Monotone: 'a term or an index decreases',
  Order: 'indexes or terms are out of order',
  ConfigSafety: 'membership changes overlap or are not applied',
  ReadFresh: 'a stale read',
  ExactlyOnce: 'a command takes effect twice',
  Linearizability: 'no order of the requests explains the answers',
  Agreement: 'the replicas do not catch up',
};

/** "LeaderCompleteness (a leader lacks a committed entry)" */
export const withPlainWords = (name: string): string =>
  Object.hasOwn(PLAIN_WORDS, name) ? `${name} (${PLAIN_WORDS[name]!})` : name;

type Tune = Extract<Action, { do: 'tune' }>;

/** The part of a scenario file that matters here, as the core writes it. */
interface Written extends Required<Omit<Tune, 'do'>> {
  replicas: number;
  rules_off?: string[];
  defences_off?: string[];
  captions?: { at_ms: number; text: string }[];
  actions?: (Action & { at_ms: number })[];
}

/** Limits of scenario files. */
const [MAX_CAPTIONS, LONGEST_CAPTION] = [50, 280];

/** The rules and the defenses that a scenario switches off. */
export function rulesOff(scenario: string): string[] {
  const { rules_off = [], defences_off = [] } = JSON.parse(scenario) as Written;
  return [...rules_off, ...defences_off];
}

export const OWN_CLUSTERS =
  'The search chooses its own clusters, without your settings, regions, links and faults.';

/** The search adds these only on request, or if their defense is off. */
export const HOST_FAULTS: readonly HostFaultKind[] = [
  'pauses',
  'clocks',
  'wipes',
  'corruption',
  'restores',
  'rejoins',
];

interface Plan {
  scenario: string;
  varies: boolean;
  seeds: number;
  faults?: HostFaultKind[];
}

export async function searchOurs<Worker extends SearchWorker>(
  pool: Pool<Worker>,
  { scenario, varies, seeds, faults = [] }: Plan,
  onProgress: OnProgress,
  options?: CallOptions<never>,
): Promise<FoundScenario | null> {
  for (let from = 0; from < seeds;) {
    const first = await pool.firstOf(seeds - from, async (worker, nth) => {
      onProgress({ tried: from + nth });
      return (
        answerOf(await worker.call('trySchedule', [scenario, varies, from + nth, faults], options)) ?? null
      );
    });
    if (first === null) break;
    onProgress({ shrinking: first.result.name });
    const seed = from + first.nth;
    const small = answerOf(
      await pool.run((worker) => worker.call('shrinkSchedule', [scenario, varies, seed, faults], options)),
    );
    if (small) return describeFound(small, varies);
    from = seed + 1;
  }
  return null;
}

/** The sentences become captions, so that a link or a file holds the report too. */
function describeFound({ text, fault, setting, lines }: ShrunkScenario, varies: boolean): FoundScenario {
  const file = JSON.parse(text) as Written;
  const actions = (file.actions ?? []).map(({ at_ms, ...action }) => ({
    at: Math.round(at_ms * 1000),
    action,
  }));
  const report = {
    replicas: file.replicas,
    actions,
    fault: { ...fault, text: fault.text.replace(/\.?$/, '.') },
  };
  const captions = [...lines.filter(({ at }) => at <= fault.at), report.fault]
    .slice(-MAX_CAPTIONS)
    .map(({ at, text }) => ({ at_ms: at / 1000, text: text.slice(0, LONGEST_CAPTION) }));
  const words = { title: `Found: ${withPlainWords(fault.name)}`, about: report.fault.text, captions };
  return { ...report, varies, setting, lines, scenario: JSON.stringify({ ...file, ...words }, null, 2) };
}

export function linesOfScenario(found: FoundScenario): Line[] {
  const captions = () => ((JSON.parse(found.scenario) as Written).captions ?? []).slice(0, -1);
  return linesOf(
    found,
    found.lines ?? captions().map(({ at_ms, text }) => ({ at: Math.round(at_ms * 1000), text })),
    true,
  );
}

/** Whether a found schedule still fails with the rules and defenses of another scenario, and with its settings unless the search chose them. */
export async function stillFails(
  worker: SearchWorker,
  found: FoundScenario,
  edited: string,
): Promise<boolean> {
  const { rules_off, defences_off, raft, asking, network, disk } = JSON.parse(edited) as Written;
  const file = JSON.parse(found.scenario) as Written;
  const needsAgreement = isStall(found.fault);
  if (!found.varies) {
    Object.assign(file, { raft, asking, network, disk: { ...file.disk, sync_ms: disk.sync_ms } });
    // The calm restores the scenario's own latency and disks.
    const calm = file.actions?.findLast((action) => action.do === 'tune');
    if (needsAgreement && calm)
      Object.assign(calm, { network: { ...network, loss: 0 }, disk: { sync_ms: disk.sync_ms } });
  }
  const text = JSON.stringify({ ...file, rules_off, defences_off });
  return answerOf(await worker.call('tryScenario', [text, needsAgreement])) !== undefined;
}
