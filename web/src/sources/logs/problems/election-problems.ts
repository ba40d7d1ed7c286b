/** Why running members elect no leader, inferred from several lines. `seekers` are the members that lack a leader. */
import { plural } from '../../../engine/words/grammar';
import { advice, LAST_RESORT, type Advice, type ProblemCause } from '../advice/advice';
import { ageOf, failuresOf, lastOfEach, peers, writers, type Case, type Found } from './case';
import { missingLogs } from '../losses/change';
import { failingBetween } from './connection-problems';
import { peerAdvice } from '../advice/error-advice';
import { errorIn } from '../facts/errors';
import { blocksMajority, runsEtcd, votersAmong, type Cluster, type Fact, type Reason } from '../facts/facts';
import { IN_VAIN, namesOf, RECENT, type Member } from './members-at-end';
import { agreeing, listed, sorted } from '../facts/words';

/**
 * The advice to force a new cluster, only for a majority that is down now. Timeouts never show that: the others may work
 * on behind a partition, and forcing a new cluster would then make two. A cluster that never ran has nothing to save.
 */
function recovery({ end, latest, members, seekers }: Case): Advice | undefined {
  const isNew = !latest && members.some(({ emptyStart }) => emptyStart);
  const isOld = seekers.some(
    ({ failures, isUnsure }) => isUnsure || [...failures.values()].some((one) => one.isOld),
  );
  return !isOld && end.state === 'no-leader' && seekers.length > 0 && !isNew ? LAST_RESORT : undefined;
}

/** Each seeker's first line of this kind since it last had a leader. */
const saying = (seekers: readonly Member[], kind: Fact['kind']) =>
  seekers.flatMap(({ seeking }) => seeking.find((line) => line.kind === kind) ?? []);

export function noPeers(one: Case): Found[] {
  const { cluster, seekers, lines } = one;
  const said = saying(seekers, 'no-peers');
  if (said.length === 0) return [];
  const who = writers(said);
  const announced = lines('name').filter(({ self, detail }) => who.includes(self) && detail !== undefined);
  const found = peers(announced);
  const expects = lines('expects').findLast(({ detail }) => detail !== undefined);
  const failures = failuresOf(seekers);
  const isEnough = found.length >= Number(expects?.detail ?? 3);
  const seen = `${plural(found.length, 'server')} (${listed(found)})`;
  const count =
    found.length === 0
      ? ''
      : ` ${who.length === 1 ? 'It has' : 'They have'} found ${isEnough ? '' : 'only '}${seen}${expects ? ` of the ${expects.detail!} expected` : ''}.`;
  const failed = failures[0] ? ` A connection fails with ${errorIn(failures[0].text)}.` : '';
  return [
    {
      cause: 'no-peers',
      members: who,
      why: `${agreeing(who, 'does', 'do')} not start an election: ${errorIn(said[0]!.text)}. ${cluster.product === 'vault' ? 'A new server waits until it has joined a cluster' : 'A new cluster waits like this for the expected number of servers, and so does a server that has left its cluster or lost its data'}.${count}${failed}`,
      evidence: [expects, ...said, ...failures],
      help:
        isEnough && cluster.product !== 'vault'
          ? advice(
              'Check that bootstrap_expect is set, and the same on each server, and that they can reach each other’s RPC port.',
              'joining',
            )
          : undefined,
      missing:
        expects || runsEtcd(cluster.product) || cluster.product === 'vault'
          ? undefined
          : 'the value of bootstrap_expect, which we did not find.',
    },
  ];
}

export function nonVoters(one: Case): Found[] {
  const { seekers, lines, end } = one;
  const refusals = lines('refuses').filter(
    ({ reason, peer }) =>
      (reason === 'not-voter' || reason === 'not-member') &&
      (end.state !== 'leader' || end.seeking.includes(peer!) || !one.cluster.logged.includes(peer!)),
  );
  const said = saying(seekers, 'non-voter');
  const who = sorted([...writers(said), ...peers(refusals)]);
  if (who.length === 0) return [];
  const evidence = [...said, ...lastOfEach(refusals)];
  const why = `${agreeing(who, 'is not a voter', 'are not voters')} in ${said.length > 0 ? (said.length === 1 ? 'its own member list' : 'their own member lists') : `the member list that ${agreeing(writers(refusals), 'has', 'have')}`}: ${errorIn(evidence[0]!.text)}.`;
  const age = said.length > 0 ? '' : ageOf(one, evidence);
  return [
    {
      cause: 'non-voter',
      severity: age === '' ? 'error' : 'warning',
      members: who,
      why: why + age,
      evidence,
      isDoubtful: age !== '',
    },
  ];
}

function countText({ voters: { size, isListed } }: Cluster, down: number): string {
  if (!isListed) return '';

  const needed = Math.floor(size / 2) + 1;
  return ` That leaves ${Math.max(0, size - down)} of ${plural(size, 'voter')}, and an election needs ${needed}.`;
}

export function noMajority(one: Case): Found[] {
  const { cluster, members, seekers, lost } = one;
  const voters = votersAmong(cluster, cluster.members);
  const down = members
    .filter((member) => member.down && voters.includes(member.name))
    .sort((a, b) => a.down!.at - b.down!.at);
  if ((seekers.length === 0 && one.end.state !== 'no-leader') || !blocksMajority(cluster, namesOf(down)))
    return [];
  const isSeen = down.every((member) => member.down!.self === member.name);
  const refusal = failuresOf(seekers).find(({ reason }) => reason === 'refused');
  const order = lost?.earlier
    ? `${agreeing(
        lost.earlier.map(({ member }) => member),
        'was',
        'were',
      )} already down when the leader ${lost.leader!} went down too`
    : isSeen
      ? agreeing(namesOf(down), 'is down', 'are down')
      : agreeing(namesOf(down), 'does not accept connections', 'do not accept connections');
  const failing = refusal ? ` Connections fail with ${errorIn(refusal.text)}.` : '';
  return [
    {
      cause: 'no-majority',
      members: namesOf(down),
      why: `${order}.${countText(cluster, down.length)}${failing}`,
      evidence: [...down.map((member) => member.down), ...seekers.map(({ seeking }) => seeking.at(-1))],
      missing: missingLogs(cluster, namesOf(down)),
      lastResort: recovery(one),
    },
  ];
}

const REFUSALS: Partial<Record<Reason, string>> = {
  'has-leader': 'there is still a leader',
  'older-log': 'the candidate’s log is older',
  voted: 'the vote has gone to another member',
};

/** For a member that has the newer log, and so can be elected once a majority answers it. */
const NEWER_LOG = advice(
  'Check that all other members are running, and bring back those that do not answer. The member with the older log cannot win, but it can vote: read its log to see why it does not vote for this one.',
  'failures',
);

const REACH_THE_OTHERS = advice(
  'Check that the other members are running and still have these addresses, then the network and firewall between them. An election follows as soon as more than half can talk to each other.',
  'failures',
);

/** The last cause to try: a member has no leader, and no other problem explains why. */
export function unanswered(one: Case): Found[] {
  const { cluster, seekers, end, lines } = one;
  if (seekers.length === 0) return [];
  const who = namesOf(seekers);
  const since = Math.min(...seekers.map(({ seeking }) => seeking[0]!.at));
  const recent = Math.max(since, Math.max(...seekers.map(({ seeking }) => seeking.at(-1)!.at)) - RECENT);
  const tries = seekers.flatMap(({ beforeGap, seeking }) => [beforeGap[0] ?? seeking[0], seeking.at(-1)]);
  const failures = failuresOf(seekers).filter(({ peer }) => peer !== undefined);
  const refusals = lines('refuses', recent).filter(({ peer }) => who.includes(peer!));
  const answers = lines('refused', recent).filter(({ self }) => who.includes(self));
  const ownRefusals = lastOfEach(
    lines('refuses', recent).filter(({ self, reason }) => who.includes(self) && reason === 'older-log'),
  );
  const missing =
    missingLogs(cluster, cluster.members) ??
    (cluster.logged.length < cluster.voters.size ? 'the other members’ logs.' : undefined);
  const found = (cause: ProblemCause, why: string, more: Fact[], help?: Advice): Found[] => [
    {
      cause,
      members: who,
      why,
      evidence: [...tries, ...more],
      missing,
      help: help ?? (cause === 'unreachable' && end.state === 'no-leader' ? REACH_THE_OTHERS : undefined),
    },
  ];
  const error = failures[0] ? `: ${errorIn(failures[0].text)}` : '';
  const unreached = failures.length > 0 ? ` ${failingBetween(failures)}${error}.` : '';
  const elections = Math.max(...seekers.map(electionsOf));
  if (end.state === 'leader' && elections > 0) {
    const why = `${agreeing(who, 'is', 'are')} probably cut off from the leader ${end.leader!}, which the others still follow${error}.`;
    return found('cut-off', why, [...failures, ...lastOfEach(refusals)]);
  }
  if (failures.length > 0 && blocksMajority(cluster, peers(failures))) {
    const errors = listed(failures.slice(0, 2).map(({ text }) => errorIn(text)));
    return found('unreachable', `${failingBetween(failures)}: ${errors}.`, failures, peerAdvice(failures));
  }
  if (refusals.length + answers.length > 0) {
    const reason = REFUSALS[refusals.at(-1)?.reason ?? 'refused'];
    const refusers = sorted([...writers(refusals), ...peers(answers)]);
    const candidates = [...peers(refusals), ...writers(answers)];
    const why = `${agreeing(refusers, 'refuses', 'refuse')} to vote for ${listed(candidates)}${reason ? `, because ${reason}` : ''}.${unreached}`;
    return found('votes-refused', why, [...lastOfEach(refusals), ...lastOfEach(answers), ...failures]);
  }
  // Only a member that has asked for votes can lack one.
  if (ownRefusals.length > 0 && elections > 0) {
    const why = `${agreeing(writers(ownRefusals), 'refuses', 'refuse')} to vote for ${listed(peers(ownRefusals)) || 'a peer'}, whose log is older, and we found no majority for ${listed(who)}.${unreached}`;
    return found('votes-refused', why, [...ownRefusals, ...failures], NEWER_LOG);
  }
  if (elections > 0) {
    const emptyTerms = Math.min(...seekers.map((member) => member.emptyTerms));
    const history =
      emptyTerms >= IN_VAIN
        ? ` No entry has reached ${listed(who)} in the last ${plural(emptyTerms, 'term')}.`
        : '';
    // etcd logs each answer. HashiCorp's raft logs a refusal only at level debug.
    const isEtcd = runsEtcd(cluster.product);
    const guess =
      elections < IN_VAIN
        ? 'The logs may end before an election does.'
        : `The network may be partitioned, or the other members may be down or ${isEtcd ? 'still have a leader' : 'reject the vote requests'}.`;
    const why = `${agreeing(who, 'starts', 'start')} an election, and we found no majority that ${isEtcd ? 'answers' : 'votes for it'}.${history}${unreached} ${guess}`;
    // The answers to a single request may just lie after the end of the paste.
    const isUnderWay =
      failures.length === 0 &&
      seekers.every(({ seeking }) => seeking.every(({ detail }) => detail !== 'election')) &&
      elections === 1 &&
      end.state !== 'no-leader';
    const evidence = [...failures, ...lastOfEach(lines('buffer-full', since))];
    return found(
      isUnderWay ? 'unknown' : isEtcd || failures.length > 0 ? 'unreachable' : 'no-votes',
      why,
      evidence,
    );
  }
  if (failures.length > 0)
    return found(
      'unreachable',
      `${agreeing(who, 'knows', 'know')} of no leader.${unreached}`,
      failures,
      peerAdvice(failures),
    );
  // The loss of the leader says more than that nothing is known.
  if (one.lost && one.lost.cause !== 'unknown' && end.state !== 'no-leader') return [];
  const why = `${listed(who)} knew of no leader, and we did not find out why: ${errorIn(tries[0]!.text)}.`;
  return [
    {
      cause: 'unknown',
      members: who,
      why,
      evidence: tries,
      missing: missing ?? 'the lines of the servers’ raft logger, at info level.',
    },
  ];
}

export function electionsOf({ beforeGap, seeking }: Member): number {
  const signs = [...beforeGap, ...seeking];
  const count = (kind: Fact['kind']) => signs.filter((line) => line.kind === kind).length;
  return Math.max(count('candidate'), count('pre-candidate'));
}
