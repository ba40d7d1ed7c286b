/** How things stand at the end of the logs: who leads, or since when nobody does, and who is down. */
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

export interface Scene extends LineIndex {
  members: Member[];
  latest: Leadership | undefined;
  /** The loss of the latest leader. */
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

/** It has never been part of the cluster, so it knows nothing of the leader. */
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
  const content = members.filter(
    ({ name, last, down, seeking }) => name === leader || (last && !down && seeking.length === 0),
  );
  return isMajority(cluster, namesOf(content));
}

/** A follower of HashiCorp's raft finds its leader without a line. So its last complaint may not hold to the end. */
function isSilent({ seeking, last }: Member, { product, longestSilence }: Cluster): boolean {
  // A member that stands for election, or cannot, logs a change of that.
  const isOnlyComplaint = seeking.every(({ kind }) => kind === 'no-leader');
  return !runsEtcd(product) && last!.at - seeking.at(-1)!.at > (isOnlyComplaint ? 2 * NEAR : longestSilence);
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
  const downs = [...grouped(down, ({ how }) => how)].map(([how, group]) => {
    const [names, isOne] = [listed(group.map(({ member }) => member)), group.length === 1];
    const times = ` ${how === 'stopped' ? 'at' : 'since'} ${listed(group.map((one) => time(one.since)))}`;
    if (how === 'inferred')
      return `${names} ${isOne ? 'seems' : 'seem'} to be down: ${isOne ? 'its' : 'their'} connections have been closed or refused${times}.`;
    const own = members.filter(({ name }) => group.some(({ member }) => member === name));
    const [isWere, at] = [isOne ? 'was' : 'were', times.replace(' since ', ' at ')];
    if (own.every(({ down: line }) => line!.reason === 'sealed' && line!.kind === 'stops'))
      return `${names} ${isWere} sealed${at}. A sealed Vault takes no part in Raft.`;
    if (own.some(({ last, down: line }) => last!.at - line!.at > (how === 'died' ? NEAR : RECENT)))
      return `${names} ${how === 'died' ? 'died' : 'began to stop'}${at}. Later lines follow, so ${isOne ? 'it' : 'they'} may have restarted.`;
    // The problem that follows tells the death.
    if (how === 'died') return `${names} ${isOne ? 'has' : 'have'} been down${times}.`;
    const orLater = own.some(({ down: line }) => line!.isUntimed) ? ' or later' : '';
    return `${names} ${isOne ? 'is down: it was' : 'are down: they were'} stopped${times}${orLater}.`;
  });
  const firstSign = Math.min(...seekers.map(({ seeking }) => seeking[0]!.at));
  const have = `${listed(seekers.map(({ name }) => name))} ${seekers.length === 1 ? 'has' : 'have'}`;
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
    const without = seekers.length > 0 ? [`${have} had no leader since ${time(firstSign)}.`] : [];
    const known = cluster.logged.includes(latest.leader)
      ? ''
      : `, as far as ${agreeing(cluster.logged, 'knows', 'know')}`;
    return result('leader', latest.began?.at, `${latest.leader} leads ${ending}${known}.`, ...without);
  }
  // A leader needs no member that has no vote, so these count only once it is gone.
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
    const lasting = `, and ${seekers.length === 1 ? 'has' : 'have'} had none since ${time(firstSign)}${seekers.some(({ seeking }) => seeking[0]!.kind === 'lost' && seeking[0]!.peer !== undefined) ? '' : ' or earlier'}`;
    return result(
      'unknown',
      undefined,
      `${have} no leader ${ending}${lasting}.`,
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
  return result(
    'unknown',
    undefined,
    lost
      ? `${lost.leader!} lost its leadership, and we found no other leader ${ending}.`
      : latest
        ? `${latest.leader} was the last leader, but we could not find out whether it still leads ${ending}.`
        : `We could not find out who leads ${ending}.`,
  );
}
