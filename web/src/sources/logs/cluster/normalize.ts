/** Corrects facts whose meaning depends on the lines around them. */
import { grouped, indexAt, type Fact, type Kind } from '../facts/facts';

/** A member logs its leader within this many ms of that leader's first message. */
const ECHO = 5000;
/** Vault's init takes one election timeout. */
const INIT = 60_000;

/** etcd probes each peer every 4 s, and until then repeats the last probe's error. */
const PROBE_INTERVAL = 5000;
const PROBE = /health check for peer|prober detected unhealthy/;

const ELECTION = new Set<Kind>(['lost', 'candidate', 'leader']);

/** `facts` and the result are sorted by time. */
export function normalized(facts: Fact[]): Fact[] {
  const dropped = new Set<Fact>();
  const added: Fact[] = [];
  for (const own of grouped(facts, ({ self }) => self).values()) {
    const kinds = grouped(own, ({ kind }) => kind);
    const has = (kind: Kind, from: number, to: number) => {
      const lines = kinds.get(kind) ?? [];
      return indexAt(lines, from) < indexAt(lines, to);
    };
    // Consul, Nomad and Vault repeat what their raft library has said, sometimes much later.
    for (const fact of [...(kinds.get('won') ?? []), ...(kinds.get('deposed') ?? [])]) dropped.add(fact);
    for (const fact of outdatedProbes(own)) dropped.add(fact);
    // Only a leader sends these messages. A member that dies of one does not get to log its leader.
    for (const fact of kinds.get('later-term') ?? [])
      if (/^(?:App|Heartbeat|Snap)$/.test(fact.detail!) && !has('follows', fact.at - ECHO, fact.at + ECHO))
        added.push({ ...fact, kind: 'follows', detail: undefined });
    // The node that writes Vault's first keys elects itself and ends. That is no lost leader.
    for (const { at } of kinds.get('initializes') ?? [])
      for (const fact of own.slice(indexAt(own, at - INIT), indexAt(own, at + 0.001)))
        if (ELECTION.has(fact.kind)) dropped.add(fact);
  }
  const remaining = dropped.size > 0 ? facts.filter((fact) => !dropped.has(fact)) : facts;
  const byTime = (one: Fact, other: Fact) => one.at - other.at;
  const all = added.length > 0 ? [...added, ...remaining].sort(byTime) : remaining;
  return timePanics(all) ? all.sort(byTime) : all;
}

/** The reports of one member's probes that only repeat a refusal from before the peer came back. */
function outdatedProbes(own: readonly Fact[]): Fact[] {
  const backAt = new Map<string | undefined, number>();

  return own.filter(({ kind, peer, reason, text, at }) => {
    if (kind === 'peer-back') backAt.set(peer, at);
    if (kind !== 'peer-closed') return false;
    if (reason === 'refused' && PROBE.test(text))
      return at - (backAt.get(peer) ?? -Infinity) < PROBE_INTERVAL;

    backAt.delete(peer);
    return false;
  });
}

/**
 * A panic has the time of the line before it, which may be hours earlier. The others know better: they see the
 * connections close. Returns whether any time has changed.
 */
function timePanics(facts: readonly Fact[]): boolean {
  const waiting = new Map<string | undefined, Fact[]>();
  let hasMoved = false;
  const last = new Map<string, Fact>();
  for (const fact of facts) {
    const { kind, self, peer } = fact;
    if (kind === 'dies') {
      // The same panic is often logged first with a time.
      if (fact.isUntimed && last.get(self)?.at !== fact.at)
        waiting.set(self, [...(waiting.get(self) ?? []).slice(-9), fact]);
      if (!fact.isUntimed) last.set(self, fact);
    } else if (waiting.size === 0) continue;
    else if (kind === 'starts' && waiting.get(self)?.[0]!.at !== fact.at) waiting.delete(self);
    else if (kind === 'peer-closed' || kind === 'lost') {
      for (const panic of waiting.get(peer) ?? []) [panic.at, hasMoved] = [fact.at - 0.001, true];
      waiting.delete(peer);
    }
  }
  return hasMoved;
}
