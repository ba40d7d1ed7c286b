/**
 * How things stand at the end of the logs: who leads, or since when nobody does, and who is down.
 * A seeker is a member whose last lines show that it has no leader.
 */
import { outlived } from '../losses/change';
import {
  blocksMajority,
  grouped,
  isMajority,
  runsEtcd,
  NEAR,
  votersAmong,
  type Cluster,
  type Fact,
} from '../facts/facts';
import type { Leadership } from '../facts/leaders';
import type { LineIndex } from '../facts/line-index';
import type { Loss } from '../losses/losses';
import { namesOf, RECENT, seeksInVain, type Member } from './members-at-end';
import { agreeing, capitalized, listed, timeOfDay, wallTime } from '../facts/words';

export interface End {
  /** The time of the last line, in ms since 1970. */
  at: number;
  state: 'leader' | 'no-leader' | 'unknown';
  leader: string | undefined;
  /** Since when this member leads, or nobody does, if the lines tell. */
  since: number | undefined;
  /** The members that seek a leader in vain. */
  seeking: string[];
  /** "inferred" rests on the connections of the others; the rest on the member's own log. */
  down: { member: string; how: 'stopped' | 'died' | 'inferred'; since: number }[];
  /** The same in sentences: first who leads, then the members in trouble. */
  headline: string;
  details: string[];
}

/** All that we have worked out from the lines before the verdict. */
export interface Scene extends LineIndex {
  members: Member[];
  /** The last leadership that the logs show. */
  latest: Leadership | undefined;
  /** The last loss of a leader, if no successor followed. */
  lost: Loss | undefined;
  losses: readonly Loss[];
}

/** The errors with which the latest leaders failed to begin their work, if that goes on to the end. */
export function failedTakeovers({ cluster, lines, latest }: Scene): Fact[] {
  const all = lines('not-established');
  const [last, end] = [all.at(-1), cluster.facts.at(-1)!.at];
  if (!last || end - last.at > RECENT) return [];
  const isLatest = !latest || (last.self === latest.leader && last.at >= latest.at);
  if (!isLatest && (all.length < 2 || end - latest.at > 2000)) return [];
  return all.slice(
    all.findLastIndex((line, i) => i === 0 || (line.at - all[i - 1]!.at > RECENT && !line.followsRepeats)),
  );
}

/** A member that has never been part of the cluster knows nothing of the leader. */
const isOutsider = ({ emptyStart, hadLeader, seeking }: Member): boolean =>
  !hadLeader && (emptyStart !== undefined || seeking[0]?.kind === 'cannot-join');

/** A leader without a loss still leads, unless so many members lack one that its own silence proves nothing. */
function stillLeads(scene: Scene, { leader, doubts }: Leadership): boolean {
  const { cluster, members, lines } = scene;
  const own = members.find(({ name }) => name === leader);
  if (own?.down || (own && own.seeking.length > 0)) return false;
  // A member that gave the leader up and then went down seeks none, but is no witness for it either.
  if (members.every(({ name, last, down }) => !last || (down && doubts.has(name)))) return false;
  const seekers = members.filter((member) => member.seeking.length > 0 && !isOutsider(member));
  if (seekers.length === 0) return true;
  const since = Math.max(...seekers.map(({ seeking }) => seeking[0]!.at));
  if (outlived(scene, leader, since + 2 * cluster.timeout)) return true;
  if (lines('refuses', since).some(({ reason }) => reason === 'has-leader')) return true;
  // The others would have given the leader up by now. But a member without a vote waits in silence.
  const hasWaited = cluster.facts.at(-1)!.at - since > 3 * cluster.timeout;
  if (!hasWaited || seekers.some(({ seeking }) => seeking[0]!.kind === 'non-voter')) return false;
  const satisfied = members.filter(
    ({ name, last, down, seeking }) => name === leader || (last && !down && seeking.length === 0),
  );
  return isMajority(cluster, namesOf(satisfied));
}

/** A follower of HashiCorp's raft finds its leader without a line. So its last complaint may not hold to the end. */
function isSilent({ seeking, last }: Member, { product, longestSilence }: Cluster): boolean {
  // A member that starts elections, or says why it cannot, logs when that changes. So a longer silence is allowed.
  const isOnlyComplaint = seeking.every(({ kind }) => kind === 'no-leader');
  return !runsEtcd(product) && last!.at - seeking.at(-1)!.at > (isOnlyComplaint ? 2 * NEAR : longestSilence);
}

/** One sentence for each way in which members went down. */
function downSentences(
  down: End['down'],
  members: readonly Member[],
  time: (ms: number) => string,
): string[] {
  return [...grouped(down, ({ how }) => how)].map(([how, group]) => {
    const names = listed(group.map(({ member }) => member));
    const times = listed(group.map(({ since }) => time(since)));
    const byCount = (one: string, several: string) => (group.length === 1 ? one : several);
    if (how === 'inferred')
      return `${names} ${byCount('seems', 'seem')} to be down: ${byCount('its', 'their')} connections have been closed or refused since ${times}.`;

    const own = members.filter(({ name }) => group.some(({ member }) => member === name));
    if (own.every(({ down: line }) => line!.reason === 'sealed' && line!.kind === 'stops'))
      return `${names} ${byCount('was', 'were')} sealed at ${times}. A sealed Vault takes no part in Raft.`;
    if (own.some(({ last, down: line }) => last!.at - line!.at > (how === 'died' ? NEAR : RECENT)))
      return `${names} ${how === 'died' ? 'died' : 'began to stop'} at ${times}. Later lines follow, so ${byCount('it', 'they')} may have restarted.`;
    // The report describes the death itself as a problem.
    if (how === 'died') return `${names} ${byCount('has', 'have')} been down since ${times}.`;

    const orLater = own.some(({ down: line }) => line!.isUntimed) ? ' or later' : '';
    return `${names} ${byCount('is down: it was', 'are down: they were')} stopped at ${times}${orLater}.`;
  });
}

export function endOf(scene: Scene): End {
  const { cluster, members, latest, lost } = scene;
  const { at } = cluster.facts.at(-1)!;
  let seekers = members.filter((member) => seeksInVain(member, cluster));
  const down = members.flatMap(({ name: member, down: line }): End['down'] => {
    if (!line) return [];
    const how = line.self !== member ? 'inferred' : line.kind === 'stops' ? 'stopped' : 'died';
    return [{ member, how, since: line.at }];
  });
  const time = (ms: number) => timeOfDay(ms, at, cluster.clock);
  const ending = `at the end of these logs (${wallTime(at, cluster.clock)})`;
  const downs = downSentences(down, members, time);
  const firstSign = Math.min(...seekers.map(({ seeking }) => seeking[0]!.at));
  const seekersHave = `${listed(seekers.map(({ name }) => name))} ${seekers.length === 1 ? 'has' : 'have'}`;
  const result = (
    state: End['state'],
    from: number | undefined,
    headline: string,
    ...details: string[]
  ): End => ({
    at,
    state,
    leader: state === 'leader' ? latest!.leader : undefined,
    since: from,
    seeking: seekers.map(({ name }) => name),
    down,
    headline: capitalized(headline),
    details: [...details, ...downs].map(capitalized),
  });

  const [takeover] = failedTakeovers(scene);
  if (takeover)
    return result(
      'no-leader',
      takeover.at,
      `The cluster has no working leader ${ending}, and has had none since ${time(takeover.at)}.`,
    );

  if (latest && !lost && stillLeads(scene, latest)) {
    const without = seekers.length > 0 ? [`${seekersHave} had no leader since ${time(firstSign)}.`] : [];
    const known = cluster.logged.includes(latest.leader)
      ? ''
      : `, as far as ${agreeing(cluster.logged, 'knows', 'know')}`;
    return result('leader', latest.began?.at, `${latest.leader} leads ${ending}${known}.`, ...without);
  }

  // `out` has the members that support no leader: they are down or seek one. A leader does not need non-voters, so
  // those count only once the leader is gone.
  const isGone = lost !== undefined || down.some(({ member }) => member === latest?.leader);
  const out = members.filter(
    ({ down: line, seeking, isUnsure }) =>
      line ??
      (seeking.length > 0 && !isUnsure && (isGone || !seeking.some(({ kind }) => kind === 'non-voter'))),
  );
  // The first election of a cluster may simply be under way when the logs end.
  const hasFailed = latest !== undefined || seekers.length + down.length > 0;
  if (hasFailed && blocksMajority(cluster, namesOf(out))) {
    seekers = members.filter((member) => seekers.includes(member) || (out.includes(member) && !member.down));
    const isNew = ({ emptyStart, hadLeader, seeking }: Member) =>
      emptyStart && !hadLeader && seeking.length > 0;
    const fresh = members.filter(isNew);
    if (!latest && fresh.length > 0 && out.every((member) => isNew(member) || !member.last)) {
      const from = Math.min(...fresh.map(({ emptyStart }) => emptyStart!.at));
      const who = blocksMajority(cluster, namesOf(fresh))
        ? 'the cluster has'
        : `${listed(fresh.map(({ name }) => name))} ${fresh.length === 1 ? 'has' : 'have'}`;
      return result('no-leader', from, `There is no leader ${ending}: ${who} never had a leader.`);
    }
    const outVoters = out.filter(({ name }) => votersAmong(cluster, [name]).length > 0);
    const signs = outVoters.map((member) => (member.down ?? member.seeking[0]!).at).sort((a, b) => a - b);
    // After a gap in the logs, the loss before it says nothing about the end.
    const isUnbroken =
      lost &&
      !out.some(
        ({ seeking }) =>
          seeking[0] &&
          seeking[0].kind !== 'lost' &&
          seeking[0].at - lost.at > RECENT + cluster.longestSilence,
      );
    // Without such a loss, count from when half of the voters were out: the rest were no majority from then on.
    const from = isUnbroken
      ? Math.min(lost.at, lost.isStartUnknown ? Infinity : (lost.fault?.from ?? Infinity))
      : signs[Math.ceil(cluster.voters.size / 2) - 1]!;
    const lasting = `, and there has been none since ${time(from)}${isUnbroken ? '' : ' or earlier'}`;
    const answer = result('no-leader', from, `There is no leader ${ending}${lasting}.`);
    if (
      cluster.logged.length === 1 &&
      !blocksMajority(cluster, cluster.logged) &&
      down.some(({ how }) => how === 'inferred')
    )
      answer.details.push('If a firewall is refusing these connections, the others may have a leader.');
    return answer;
  }

  // From here on, the lines show neither a leader nor that there is none.
  if (seekers.length > 0 && seekers.every((member) => member.isUnsure || isSilent(member, cluster))) {
    const lastSign = Math.max(...seekers.map(({ seeking }) => seeking.at(-1)!.at));
    const who = listed(seekers.map(({ name }) => name));
    return result(
      'unknown',
      undefined,
      `${who} had no leader at ${time(lastSign)}, and we found no later line that shows one.`,
      'We could not find out whether the others have one.',
    );
  }
  if (seekers.length > 0) {
    const isStartKnown = seekers.some(
      ({ seeking }) => seeking[0]!.kind === 'lost' && seeking[0]!.peer !== undefined,
    );
    const lasting = `, and ${seekers.length === 1 ? 'has' : 'have'} had none since ${time(firstSign)}${isStartKnown ? '' : ' or earlier'}`;
    return result(
      'unknown',
      undefined,
      `${seekersHave} no leader ${ending}${lasting}.`,
      'We could not find out whether the others have one.',
    );
  }
  const electing = members.filter(({ seeking, isUnsure }) => seeking.length > 0 && !isUnsure);
  if (!lost && electing.length > 0)
    return result(
      'unknown',
      undefined,
      `${agreeing(
        electing.map(({ name }) => name),
        'is looking for',
        'are looking for',
      )} a leader ${ending}.`,
      'The election may still be under way. Later lines would show whether it fails.',
    );

  const unknown = (headline: string) => result('unknown', undefined, headline);
  if (lost) return unknown(`${lost.leader!} lost its leadership, and we found no other leader ${ending}.`);
  if (!latest) return unknown(`We could not find out who leads ${ending}.`);
  return unknown(
    `${latest.leader} was the last leader, but we could not find out whether it still leads ${ending}.`,
  );
}
