/** Starts the run over. The reader's settings stay, and the reader's faults and requests go. */
import type { Action, BadInput } from '../../engine/protocol/protocol';
import { keepSecret } from '../../state/run/limits';
import { dismiss, notices, notify } from '../../state/browser/notices';
import {
  actions,
  beganAsStory,
  hidesRules,
  open,
  playback,
  restart,
  scenarioText,
  settings,
} from '../../state/run/run';
import { linkedRun, noteLinkedRun } from '../../state/run/linked-run';
import { embedded } from '../../state/browser/storage';
import { hasTask } from '../../state/places/activity-card';
import { scenarioWith, withoutScript, type Cluster } from './rewrite-scenario';

export const SETTING_ACTIONS: readonly Action['do'][] = [
  'tune',
  'layout',
  'move',
  'link',
  'election_timeout',
];

/** A lesson or an exercise recognizes its run by the scenario, so it always starts over with its own settings. */
export function hasOwnSettings(): boolean {
  if (hasTask.peek() || playback.peek()) return false;
  return actions.peek().some(({ action }) => SETTING_ACTIONS.includes(action.do));
}

export function currentCluster(): Cluster {
  const { replicas, clients, seed } = settings.peek()!;
  return { replicas, clients, seed };
}

export async function startOver(cluster?: Cluster): Promise<BadInput | null> {
  const run = settings.peek();
  if (run === null) return null;

  // The author's actions are what an embed is there to show.
  const link = linkedRun.peek();
  if (embedded && link?.scenario) {
    const why = await open(link.scenario, { seed: run.seed, actions: link.actions });
    noteLinkedRun(link);
    return why;
  }

  const wanted = cluster ?? currentCluster();
  const isSameSize = wanted.replicas === run.replicas && wanted.clients === run.clients;
  const isSameSeed = wanted.seed === run.seed;
  // A story's actions are timed for its own cluster and seed.
  const dropsScript = beganAsStory() && !(isSameSize && isSameSeed);

  if (isSameSize && !dropsScript && !hasOwnSettings()) {
    await restart(isSameSeed ? undefined : wanted.seed);
    return null;
  }

  const text = scenarioWith(wanted, scenarioText.peek(), run);
  return openRewritten(dropsScript ? withoutScript(text) : text);
}

async function openRewritten(text: string): Promise<BadInput | null> {
  // Keep the missing rule secret in the new cluster too.
  const hides = hidesRules.peek();
  const opens = (scenario: string) => {
    if (hides) keepSecret(scenario);
    return open(scenario, { isAdjusted: true });
  };

  let why = await opens(text);
  if (why?.place.startsWith('scenario.actions')) {
    why = await opens(withoutScript(text));
    if (!why)
      notify(
        'The new run skips the scenario’s actions, because they refer to replicas, clients or regions that it does not have.',
      );
  }

  // Settings shows its own warning.
  for (const notice of notices.peek()) {
    if (notice.text.startsWith('scenario.raft.heartbeat_ms')) dismiss(notice.id);
  }
  return why;
}
