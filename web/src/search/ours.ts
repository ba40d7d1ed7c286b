/** The search on our own replicas. `crate/src/search` draws and shrinks the schedules; this spreads them over workers. */
import type { Action } from '../engine/protocol';
import type { NamedFault } from '../guests/witness';
import { firstOf, sentences, type OnProgress, type Story } from './search';

/** Calls `search` of the core in a worker. */
export type CoreLane = (
  what: 'try' | 'shrink' | 'safety' | 'agreement',
  scenario: string,
  varies: boolean,
  seed: number,
) => Promise<string>;

export interface FoundScenario extends Story {
  /** The text of its file. */
  scenario: string;
  /** Whether the search chose the cluster and its settings. */
  varies: boolean;
  /** What holds from the start, as sentences. */
  setting: string;
}

type Tune = Extract<Action, { do: 'tune' }>;

/** The part of a scenario file that matters here, as the core writes it. */
interface Written extends Required<Omit<Tune, 'do'>> {
  replicas: number;
  rules_off?: string[];
  actions?: (Action & { at_ms: number })[];
}

/** Limits of scenario files. */
const [MOST_CAPTIONS, LONGEST_CAPTION] = [50, 280];

export const rulesOff = (scenario: string): string[] => (JSON.parse(scenario) as Written).rules_off ?? [];

export async function searchOurs(
  lanes: readonly CoreLane[],
  { scenario, varies, seeds }: { scenario: string; varies: boolean; seeds: number },
  onProgress: OnProgress,
): Promise<FoundScenario | null> {
  for (let from = 0; from < seeds;) {
    const first = await firstOf(lanes, seeds - from, async (lane, nth) => {
      onProgress({ tried: from + nth });
      return JSON.parse(await lane('try', scenario, varies, from + nth)) as NamedFault | null;
    });
    if (first === null) break;
    onProgress({ shrinking: first.result });
    const answer = await lanes[0]!('shrink', scenario, varies, from + first.nth);
    const small = JSON.parse(answer) as { text: string; fault: NamedFault } | null;
    if (small !== null) return told(small.text, small.fault, varies);
    from += first.nth + 1;
  }
  return null;
}

/** The sentences become captions, so that a link or a file tells the story too. */
function told(text: string, fault: NamedFault, varies: boolean): FoundScenario {
  const file = JSON.parse(text) as Written;
  const actions = (file.actions ?? []).map(({ at_ms, ...action }) => ({
    at: Math.round(at_ms * 1000),
    action,
  }));
  const story = {
    replicas: file.replicas,
    actions,
    fault: { ...fault, text: fault.text.replace(/\.?$/, '.') },
  };
  const captions = [...sentences(story, false).filter(({ at }) => at <= fault.at), story.fault]
    .slice(-MOST_CAPTIONS)
    .map(({ at, text }) => ({ at_ms: at / 1000, text: text.slice(0, LONGEST_CAPTION) }));
  const notable = (all: object) => Object.fromEntries(Object.entries(all).filter(([, value]) => value));
  const network = notable({ ...file.network, ...file.disk, rate: file.workload.rate });
  const [start] = sentences({ ...story, actions: [{ at: 0, action: { do: 'tune', network } }] }, false);
  const words = { title: `Found: ${fault.name}`, about: story.fault.text, captions };
  return { ...story, varies, setting: start!.text, scenario: JSON.stringify({ ...file, ...words }, null, 2) };
}

/** Runs a found schedule with the rules of another scenario, and with its settings unless the search chose them. */
export async function rerunOurs(
  lane: CoreLane,
  found: FoundScenario,
  edited: string,
): Promise<NamedFault | null> {
  const { rules_off, raft, asking, network, disk } = JSON.parse(edited) as Written;
  const file = JSON.parse(found.scenario) as Written;
  const needsAgreement = found.fault.name === 'Agreement';
  if (!found.varies) {
    Object.assign(file, { raft, asking, network, disk: { ...file.disk, sync_ms: disk.sync_ms } });
    // The calm restores the scenario's own latency and disks.
    const calm = file.actions?.findLast((action) => action.do === 'tune');
    if (needsAgreement && calm)
      Object.assign(calm, { network: { ...network, loss: 0 }, disk: { sync_ms: disk.sync_ms } });
  }
  const text = JSON.stringify({ ...file, rules_off });
  return JSON.parse(await lane(needsAgreement ? 'agreement' : 'safety', text, false, 0)) as NamedFault | null;
}
