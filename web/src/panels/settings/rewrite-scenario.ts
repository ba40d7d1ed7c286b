/** Rewrites a scenario for a restart with another cluster. */
import { isObject } from '../../files/json-object';
import { layoutKeys } from '../../engine/protocol/regions';
import { clientNames, replicaNames, rowOf } from '../../engine/protocol/packed';
import type { Settings } from '../../engine/protocol/protocol';
import { isFreePlay } from '../../state/run/scenarios';
import { noteVariation } from '../../state/controls/story';
import { NO_LAYOUT, withMembers } from './layout-edits';

export interface Cluster {
  replicas: number;
  clients: number;
  seed: number;
}

/**
 * The current scenario with another cluster. Keeps tuned settings and fields that no panel shows. Drops the
 * description if the number of replicas changes.
 */
export function scenarioWith(cluster: Cluster, text: string | null, now: Settings): string {
  const base = asObject(text);
  // A CS 3700 test has no clients or tuning of its own: the grader fixes them.
  if (base && isCs3700Test(base)) {
    return JSON.stringify({ ...base, replicas: cluster.replicas, seed: cluster.seed }, null, 2);
  }

  const { title, raft, network, asking } = now;
  const isSameSize = cluster.replicas === now.replicas;
  const about = isSameSize ? now.about : undefined;
  const voters = isSameSize ? base?.['voters'] : undefined;

  const there = now.own_disks.filter(([name]) => rowOf(name) < cluster.replicas);
  const disk = { ...now.disk, sync_ms_of: Object.fromEntries(there) };

  // The CS 3700 workload has more fields than a rate and a share of gets.
  const given = asRecord(base?.['workload']);
  const workload = given && 'course' in given ? given : now.workload;

  // Free play's own requests end once the reader takes over.
  const actions = isFreePlay(text) ? undefined : base?.['actions'];

  const sections = { raft, network, disk, asking, workload, ...layoutFor(cluster, now) };

  // The core takes a text that spells out every setting, but names no revision, for a stored one.
  return variation({
    ...base,
    title,
    about,
    ...cluster,
    revision: now.revision,
    voters,
    ...sections,
    actions,
  });
}

/** The scenario's keys for the current regions and links. Keys without a value remove the scenario's own. */
function layoutFor({ replicas, clients }: Cluster, now: Settings): Record<string, unknown> {
  const members = [...replicaNames(replicas), ...clientNames(clients)];
  const layout = withMembers(now.layout ?? NO_LAYOUT, members);
  const names = [...members, ...layout.regions.map(({ name }) => name)];

  return {
    regions: undefined,
    links: undefined,
    election_timeout_ms_of: undefined,
    ...(now.layout && layoutKeys(layout)),
    first_leader: names.find((name) => name === now.first_leader),
  };
}

/** The scenario with one more replica, which waits outside the configuration. Null for a CS 3700 test. */
export function withSpare(text: string | null, now: Settings): string | null {
  const base = asObject(text);
  if (!base || isCs3700Test(base)) return null;

  return variation({
    ...base,
    about: undefined,
    replicas: now.replicas + 1,
    voters: now.voters ?? now.replicas,
  });
}

/** The scenario with one more client. */
export function withClient(text: string | null, now: Settings): string {
  return variation({ ...asObject(text), clients: now.clients + 1 });
}

/** A changed scenario's text. What a story says about its own run is not true of this one. */
function variation(scenario: Record<string, unknown>): string {
  const { captions, shows: _shows, about: _about, ...withoutCaptions } = scenario;
  const text = JSON.stringify(captions ? withoutCaptions : scenario, null, 2);
  noteVariation(text);
  return text;
}

/** Removes the scenario's actions, which may name replicas or clients that no longer exist. */
export function withoutScript(text: string): string {
  return variation({ ...asObject(text), actions: [] });
}

/** Turns rules or defenses off in a scenario. Returns null for a CS 3700 test, whose format has neither. */
export function withRules(
  off: readonly string[],
  text: string | null,
  key: 'rules_off' | 'defences_off' = 'rules_off',
): string | null {
  const base = asObject(text);
  if (!base || isCs3700Test(base)) return null;
  const rules = off.length > 0 ? off : undefined;
  return variation({ ...base, [key]: rules });
}

const isCs3700Test = (scenario: Record<string, unknown>): boolean => 'lifetime' in scenario;

function asObject(text: string | null): Record<string, unknown> | null {
  try {
    return asRecord(JSON.parse(text?.trim() ?? 'null') as unknown);
  } catch {
    return null;
  }
}

const asRecord = (value: unknown): Record<string, unknown> | null => (isObject(value) ? value : null);
