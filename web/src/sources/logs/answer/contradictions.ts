/** Checks a verdict against each member's later lines. It shares no reasoning with the verdict, so it also catches the effects of lines that we do not know. */
import { NEAR, type Cluster } from '../facts/facts';
import { lastSigns, type Sign } from '../facts/signs';
import type { End } from '../problems/end';

export function isContradicted(end: End, cluster: Cluster): boolean {
  const signs = [...lastSigns(cluster.facts).values()];
  return wasElectedWhileDown(end, cluster) || signs.some((sign) => showsOtherLeader(sign, end, cluster));
}

/** A server that is stopping may still log a change of role, but it wins no election. */
function wasElectedWhileDown({ down }: End, { facts }: Cluster): boolean {
  return down.some(({ member, since }) => {
    const own = facts.filter(({ self, at }) => self === member && at > since + NEAR);
    return own.some(({ kind }) => kind === 'leader');
  });
}

/** Whether a member that runs still leads, although the verdict names nobody or somebody else. */
function showsOtherLeader({ line, shows }: Sign, end: End, { facts, timeout }: Cluster): boolean {
  const { self, at } = line;
  if (shows !== 'led' || end.since === undefined || self === end.leader) return false;
  if (end.down.some(({ member }) => member === self)) return false;

  // Leaders that fail to begin their work are elected all the time.
  if (facts.some(({ kind }) => kind === 'not-established')) return false;

  // A leader without a majority logs that it steps down within two timeouts.
  const lastLine = facts.findLast((fact) => fact.self === self)!;
  return at > end.since + NEAR || lastLine.at > end.since + 2 * timeout + NEAR;
}
