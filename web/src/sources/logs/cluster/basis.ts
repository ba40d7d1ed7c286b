/**
 * Decides whether logs allow a verdict on the cluster: who leads at their end, who is down, and how long an outage was.
 * A verdict reasons from lines that are absent, too. In an excerpt, an absent line proves nothing.
 */
import { productOf } from '../dialects/product';
import type { Scan } from './scan';
import {
  grouped,
  isMajority,
  isRole,
  type Dialect,
  type Fact,
  type Kind,
  type Lack,
  type Voters,
} from '../facts/facts';

const ELECTION = new Set<Kind>(['pre-candidate', 'candidate', 'leader', 'follows']);

/** Servers write these lines at level info, so a log that has one was not filtered by level. */
const AT_INFO = new Set<Kind>([
  ...ELECTION,
  'follower',
  'starts',
  'voters',
  'heartbeat',
  'peer-back',
  'grants',
]);

/** The members whose state we know: their log is here, or their machine refuses connections, so no server runs there. */
function accountedFor(facts: readonly Fact[]): Set<string> {
  const refusing = new Set<string>();
  for (const { kind, peer, reason } of facts) {
    if (peer === undefined) continue;
    if (reason === 'refused') refusing.add(peer);
    else if (kind === 'peer-back' || kind === 'follows') refusing.delete(peer);
  }
  return new Set([...facts.map(({ self }) => self), ...refusing]);
}

interface Known {
  areWritersKnown: boolean;
  voters: Voters | undefined;
  dialect: Dialect;
}

/** Whether the logs lack a product's ordinary other lines. Those show that a member is still running, or has stopped. */
function areFiltered(logs: readonly Fact[][], dialect: Dialect, { filesWithOtherLines }: Scan): boolean {
  // A program of your own on HashiCorp's library may log nothing else.
  if (logs.length === 0 || productOf(dialect, logs.flat()) === 'hashicorp') return false;

  // One member may have had nothing else to say for a while, but not while it started.
  const bare = logs.filter((log) => !log.some(({ file }) => filesWithOtherLines.has(file)));
  return bare.length === logs.length || bare.some((log) => log.some(({ kind }) => kind === 'starts'));
}

/** What the logs lack for a verdict. Empty if they allow one. */
export function lacksOf(
  facts: readonly Fact[],
  { areWritersKnown, voters, dialect }: Known,
  scan: Scan,
): Lack[] {
  const { hasOmission, hasDamage, filesAtInfo } = scan;
  const logs = [...grouped(facts, ({ self }) => self).values()];
  const roles = facts.filter(isRole);
  const lacks: Lack[] = [];
  if (!areWritersKnown || logs.length === 0) lacks.push('writers');
  if (
    roles.length === 0 ||
    !logs.every((log) => log.some(({ kind, file }) => AT_INFO.has(kind) || filesAtInfo.has(file)))
  )
    lacks.push('roles');
  if (voters === undefined) lacks.push('membership');
  else if (!isMajority({ voters }, accountedFor(facts))) lacks.push('majority');
  if (roles.some(({ isUntimed }) => isUntimed)) lacks.push('times');
  if (hasOmission) lacks.push('continuity');
  if (hasDamage) lacks.push('integrity');

  // Logs without role changes are known to be filtered already.
  if (!lacks.includes('roles') && areFiltered(logs, dialect, scan)) lacks.push('context');
  return lacks;
}
