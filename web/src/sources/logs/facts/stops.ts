/** The lines in which a server says that it stops. An answer mentions every stop, even one that cost no leader. */
import { plural } from '../../../engine/words/grammar';
import { grouped, type Cluster, type Fact } from './facts';
import { capitalized, listed, timeOfDay } from './words';

/** systemd kills a service that has not stopped after 90 s. */
export const STOPPING = 100_000;

const MAX_TIMES = 5;

export const isStart = ({ kind }: Fact): boolean => kind === 'starts' || kind === 'service-starts';

/** Nomad and Vault print a signal without a time. If the next line of that shutdown has one, it says more. */
export function withoutUntimedRepeats(facts: Fact[]): Fact[] {
  const repeats = new Set<Fact>();
  let hasTimedLine = false;
  for (const fact of facts.toReversed()) {
    if (isStart(fact)) hasTimedLine = false;
    if (fact.kind !== 'stops') continue;
    if (!fact.isUntimed) hasTimedLine = true;
    else if (hasTimedLine) repeats.add(fact);
  }
  return facts.filter((fact) => !repeats.has(fact));
}

/** The lines of each of one member's shutdowns. */
function shutdownsIn(own: readonly Fact[]): Fact[][] {
  const shutdowns: Fact[][] = [];
  let current: Fact[] | undefined;
  for (const line of own) {
    if (isStart(line)) current = undefined;
    if (line.kind !== 'stops' || line.reason === 'sealed') continue;

    if (!current || line.at - current[0]!.at > STOPPING) {
      current = [];
      shutdowns.push(current);
    }
    current.push(line);
  }
  return shutdowns;
}

/** A sentence for each member with shutdowns that the rest of the answer does not mention. */
export function otherStops({ facts, clock }: Cluster, isMentioned: (line: Fact) => boolean): string[] {
  const end = facts.at(-1)!.at;
  const timeOf = ({ at, isUntimed }: Fact) => (isUntimed ? 'an unknown time' : timeOfDay(at, end, clock));

  const sentences: string[] = [];
  for (const [member, own] of grouped(facts, ({ self }) => self)) {
    const others = shutdownsIn(own).filter((lines) => !lines.some(isMentioned));
    if (others.length === 0) continue;

    const times = others.slice(-MAX_TIMES).map(([first]) => timeOf(first!));
    const earlier =
      others.length > MAX_TIMES ? `, and ${plural(others.length - MAX_TIMES, 'time')} before that` : '';
    sentences.push(capitalized(`${member} began to shut down at ${listed(times)}${earlier}.`));
  }
  return sentences;
}
