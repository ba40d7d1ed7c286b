/** A sign is a line that shows by itself whether the member that wrote it led, followed, had no leader or stopped. */
import { grouped, type Fact, type Kind } from './facts';

export interface Sign {
  line: Fact;
  /** "was-elected" shows that the writer led then or shortly before. */
  shows: 'led' | 'was-elected' | 'followed' | 'no-leader' | 'stopped';
}

/** A leader's requests go on failing for up to this many ms after it has stepped down, and so do a candidate's. */
export const LATE_FAILURE = 15_000;

const LEADERLESS = new Set<Kind>([
  'pre-candidate',
  'candidate',
  'asks',
  'no-leader',
  'no-peers',
  'non-voter',
]);

export const isStepDown = ({ kind, self, peer, term }: Fact): boolean =>
  kind === 'no-quorum' ||
  kind === 'deposed' ||
  (kind === 'lost' && peer === self) ||
  (kind === 'later-term' && term === undefined);

function shownBy(line: Fact): Sign['shows'] | undefined {
  const { kind, self, peer, detail, reason } = line;
  if (kind === 'leader' || kind === 'won' || kind === 'no-contact') return 'led';
  if (kind === 'late-heartbeat' || kind === 'lags' || detail === 'replication') return 'was-elected';
  if (kind === 'follows') return peer === self && detail !== 'gossip' ? 'led' : 'followed';
  if (kind === 'has-leader' || (kind === 'refuses' && reason === 'has-leader')) return 'followed';
  // Only a leader sends these messages.
  if (kind === 'later-term' && /^(?:App|Heartbeat|Snap)$/.test(detail ?? '')) return 'followed';
  if (kind === 'joined' && detail === 'behind') return 'followed';
  return LEADERLESS.has(kind) || (kind === 'lost' && peer !== self) ? 'no-leader' : undefined;
}

/** The last sign of each writer. A later change of role or of process outdates a sign of a leader. */
export function lastSigns(facts: readonly Fact[]): Map<string, Sign> {
  const signs = new Map<string, Sign>();
  for (const [writer, own] of grouped(facts, ({ self }) => self)) {
    let steppedDown = -Infinity;
    for (const line of own) {
      const shows = shownBy(line);
      if (isStepDown(line) || line.kind === 'follower') steppedDown = line.at;
      if (shows === 'was-elected' && line.at - steppedDown < LATE_FAILURE) continue;
      const isEnd = isStepDown(line) || /^(?:follower|starts|dies)$/.test(line.kind);
      const before = signs.get(writer)?.shows;
      // Only a start outdates "stopped", and only a new sign outdates "no-leader".
      const isOutdated =
        before === 'stopped' ? line.kind.endsWith('starts') : isEnd && before !== 'no-leader';
      if (line.kind === 'stops') signs.set(writer, { line, shows: 'stopped' });
      else if (shows) signs.set(writer, { line, shows });
      else if (isOutdated) signs.delete(writer);
    }
  }
  return signs;
}

/** Whether the line shows that its writer led or had a leader. */
export const showsLeader = (line: Fact): boolean => (shownBy(line) ?? 'no-leader') !== 'no-leader';
