/** Tells systemd's lines about a server from those about a unit with a similar description. */
import { programOf } from '../dialects/lines';
import { serverNamed } from '../dialects/servers';
import type { Fact } from '../facts/facts';
import { isStart, STOPPING } from '../facts/stops';

/** A server that is asked to stop has said so, or has ended, after this many ms. */
const SIGNAL_DELAY = 5000;

/**
 * Older versions of systemd print only a unit's description, which may begin with a server's name. If that server logs
 * on, and neither stops nor starts, the unit was another one. `facts` are those of one host, in the order of its lines.
 */
export function withoutOtherUnits(facts: Fact[]): Fact[] {
  const ofOthers = new Set<Fact>();
  let nextEnd = Infinity;
  let runsUntil = -Infinity;

  for (const fact of facts.toReversed()) {
    const { kind, detail, at, text } = fact;
    if (kind === 'stops' && detail === 'service') {
      if (runsUntil - at > SIGNAL_DELAY && nextEnd - at > STOPPING) ofOthers.add(fact);
    } else if (kind === 'stops' || kind === 'dies' || isStart(fact)) {
      [nextEnd, runsUntil] = [at, -Infinity];
    } else if (serverNamed(programOf(text) ?? '')) {
      runsUntil = Math.max(runsUntil, at);
    }
  }
  return facts.filter((fact) => !ofOthers.has(fact));
}
