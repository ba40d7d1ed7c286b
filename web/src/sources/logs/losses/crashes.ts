/** The causes of a lost leader whose process ended without a shutdown. */
import { advice, PROBLEMS } from '../advice/advice';
import { BEFORE, by, closed, isBack, othersOf, outage, outlived, type Change, type Finding } from './change';
import { errorIn } from '../facts/errors';
import { blocksMajority, NEAR, votersAmong, type Fact } from '../facts/facts';
import { listed, span } from '../facts/words';

/** The leader said why it died. */
export function died(change: Change): Finding | undefined {
  const { leader, ended, noticed } = change;
  if (ended?.kind !== 'dies' || ended.detail !== 'error' || ended.at > noticed.at + NEAR) return undefined;
  const isFull = ended.reason === 'full-disk';
  const isDisk =
    isFull || /failed to save|save state and entries|input\/output error|read-only file/.test(ended.text);
  return {
    cause: isDisk ? 'disk-error' : 'crash',
    why: `The leader ${leader} died of ${isFull ? 'a full disk' : 'an error'}: ${errorIn(ended.text, true)}.`,
    evidence: [ended],
    help: isDisk ? undefined : PROBLEMS[ended.reason === 'lease' ? 'lease' : 'fatal'].advice,
    fault: outage(change, [leader], ended.at),
  };
}

/** So many members started again without a shutdown that nobody can have led in between. */
function allDown(change: Change, ended: Fact, gone: Fact | undefined): Finding | undefined {
  const { leader, cluster, next, first, last, began } = change;
  const alive = Math.max(last('ends', leader, ended.at)?.at ?? -Infinity, began?.at ?? change.at);
  const starts = cluster.logged
    .flatMap((member) => first('starts', member, alive + 0.001) ?? [])
    .filter(
      ({ self, at }) =>
        at <= (next?.at ?? Infinity) + BEFORE && (first('stops', self, alive)?.at ?? Infinity) > at,
    );
  const members = starts.map(({ self }) => self);
  const othersLeft = cluster.voters.size - votersAmong(cluster, members).length;
  if (!blocksMajority(cluster, members) || votersAmong(cluster, change.doubts.keys()).length > othersLeft)
    return undefined;
  const ends = starts.flatMap(({ self, at }) => last('ends', self, at) ?? []);
  const to = Math.min(...starts.map(({ at }) => at));
  const from = gone && gone.at < to ? gone.at : Math.min(Math.max(alive, ...ends.map(({ at }) => at)), to);
  const who =
    members.length === 1
      ? `${leader} was`
      : `${listed(members)} were${members.length === cluster.members.length ? ' all' : ''}`;
  const isStartUnknown = from !== gone?.at;
  return {
    cause: 'crash',
    why: `${who} down for ${isStartUnknown ? 'up to' : 'about'} ${span(to - from)}, and restarted. We found no shutdown before that.`,
    evidence: [...ends, gone, ...starts],
    help:
      members.length > 1
        ? advice('Look for what they have in common: a host, its power, or a command that killed them all.')
        : undefined,
    isStartUnknown,
    fault: { members, from, to },
  };
}

/** The leader's process ended without saying why: systemd reports it, it starts again, or its connections close. */
export function crash(change: Change): Finding | undefined {
  const { leader, ended, cluster, noticed } = change;
  if (ended && ended.kind !== 'starts' && ended.kind !== 'dies') return undefined;
  const gone = closed(change, leader);
  // A member that asks the leader for its vote has missed it for an election timeout.
  const from = Math.min(
    gone ? gone.at - (gone.detail === 'vote' ? cluster.timeout : 0) : Infinity,
    ended?.kind === 'dies' ? ended.at : noticed.at - cluster.timeout,
  );
  const fault = { members: [leader], from, to: ended?.kind === 'starts' ? ended.at : undefined };
  const found = (why: string, line?: Fact, missing?: string): Finding => ({
    cause: 'crash',
    why,
    evidence: [line, gone],
    fault,
    missing,
  });
  if (ended?.kind === 'dies' && ended.at < noticed.at + NEAR)
    return found(`The leader ${leader}’s process died.`, ended);
  if (ended) {
    const together = allDown(change, ended, gone);
    if (together) return together;
    const what = gone || ended === noticed ? 'crashed or was killed' : 'crashed or hung';
    const when = ended === noticed ? ' earlier' : '';
    return found(
      `The leader ${leader} ${what}${when}: it restarted, and we found no shutdown before that.`,
      ended,
    );
  }
  if (!gone || outlived(change, leader, noticed.at + BEFORE / 2)) return undefined;
  const last = change.lines('ends', change.began?.at ?? -Infinity, Infinity).findLast(by(leader));
  if (last)
    return found(
      `The leader ${leader} probably crashed or was killed: its connections closed, and we found no shutdown in its log.`,
      last,
    );
  return {
    cause: 'gone',
    why: `The leader ${leader} was probably stopped, or it crashed: its connections closed.`,
    evidence: [gone],
    // A leader that is stopped hands over first, and closes its connections after that.
    fault: { ...fault, from: gone.at > (change.next?.began?.at ?? Infinity) ? noticed.at : from },
    missing: `${leader}’s log at that time.`,
  };
}

/** Adds the members that were already down, if the cluster lost its majority through them and this fault together. */
export function withEarlierFailures(change: Change, found: Finding): Finding {
  const { cluster, last } = change;
  const { fault } = found;
  if (!fault || !['crash', 'gone', 'shutdown', 'disk-error'].includes(found.cause)) return found;
  const before = fault.from - NEAR;
  const earlier = votersAmong(cluster, othersOf(change)).flatMap((member) => {
    if (fault.members.includes(member)) return [];
    const own = [last('dies', member, before), last('stops', member, before)].find(
      (line) => line && !isBack(change, line, fault.from),
    );
    const seen = change.lines('peer-closed', before - BEFORE, before).some(({ peer }) => peer === member);
    const line = own ?? (seen && !outlived(change, member, before) ? closed(change, member) : undefined);
    return line && line.at < before ? [{ member, line }] : [];
  });
  const down = [...earlier.map(({ member }) => member), ...fault.members];
  if (earlier.length === 0 || !cluster.voters.isListed || !blocksMajority(cluster, down)) return found;
  const names = listed(earlier.map(({ member }) => member));
  return {
    ...found,
    why: `${found.why} ${names} ${earlier.length === 1 ? 'was' : 'were'} already down, so no majority was left.`,
    evidence: [...earlier.map(({ line }) => line), ...found.evidence],
    earlier: earlier.map(({ member, line }) => ({ member, at: line.at })),
  };
}
