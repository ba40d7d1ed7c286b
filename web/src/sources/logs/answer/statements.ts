/**
 * What one line shows, whatever the lines around it are. Each statement is in the past tense, and must hold in every
 * situation in which a server writes that line.
 */
import { plural } from '../../../engine/words/grammar';
import { ADVERTISE, advice, type Advice, type ProblemCause } from '../advice/advice';
import { dnsAdvice, fatalAdvice, joinAdvice, peerAdvice, tlsAdvice } from '../advice/error-advice';
import { errorIn, hasError, hasNetworkError } from '../facts/errors';
import { runsEtcd, type Fact, type Kind, type Product, type Reason } from '../facts/facts';
import { ALWAYS_FATAL, exitAdvice, KNOWN } from '../problems/fatal-errors';
import { listText, ownAddressIn, serversIn } from '../cluster/member-lists';
import { unlisted } from '../problems/member-problems';
import { span } from '../facts/words';

export interface Statement {
  why: string;
  cause?: ProblemCause | undefined;
  /** The line names its own cause, so the advice may change something. Any other advice only reads and checks. */
  isNamed?: boolean;
  /** The default is a warning. */
  isError?: boolean;
  /** In place of the cause's usual advice. */
  help?: Advice | undefined;
}

export interface Subject {
  line: Fact;
  who: string;
  /** The peers of this line and of its repeats, or "a peer". */
  whom: string;
  product: Product;
  /** The longest duration in those lines, if there are several. */
  longest?: number | undefined;
}

const inTerm = ({ term }: Fact) => (term === undefined ? '' : ` in term ${term}`);
const lasting = ({ ms }: Fact, otherwise: string) => (ms === undefined ? otherwise : span(ms));

function named(cause: ProblemCause, why: string, help?: Advice): Statement {
  return { why, cause, help, isNamed: true, isError: true };
}

const namedWarning = (cause: ProblemCause, why: string): Statement => ({ why, cause, isNamed: true });

const CHECK_PEER = advice(
  'Check that the peer is running, and read its log. If it is, check that it still has that address and listens on it, then the firewall.',
);

/** The failures of a connection or a join whose error names the cause. */
function namedFailure({ line, who, whom, product }: Subject): Statement | undefined {
  const error = errorIn(line.text);
  if (line.kind === 'wrong-cluster')
    return named('cluster-id', `${who} and ${whom} had different cluster IDs: ${errorIn(line.text, true)}.`);
  if (line.kind === 'bad-certificate' || line.reason === 'certificate')
    return named('certificate', `TLS failed between ${who} and ${whom}: ${error}.`, tlsAdvice(line, product));
  if (line.reason === 'unresolved')
    return named('unresolved', `${who} could not resolve a name: ${error}.`, dnsAdvice(line));
  if (line.reason === 'node-id')
    return named('node-id', `${who} could not join, because two agents had the same node ID: ${error}.`);
  if (line.reason !== 'loopback') return undefined;
  const why = `${who} looked for a peer at a loopback address, which never leaves the machine: ${error}.`;
  return named('wrong-address', why, ADVERTISE);
}

const SENT: Record<string, string> = {
  replication: ' Only a leader sends heartbeats and entries, so it had been elected.',
  vote: ' A vote request can also fail after the election has been won.',
};

function connection(subject: Subject): Statement {
  const { line, who, whom } = subject;
  const sent = SENT[line.detail ?? ''] ?? '';
  const found = namedFailure(subject);
  if (found) return found;
  // etcd logs the end of every stream, a member that stops closes its own connections, and a line may be cut.
  if (!hasError(line.text) || /context canceled|shutdown|stopped|use of closed/.test(line.text))
    return { why: `${who} logged a problem with its connection to ${whom}.${sent}` };
  let why = `${who} could not exchange messages with ${whom}.`;
  if (line.reason === 'refused') why = `${who} could not connect to ${whom}: the connection was refused.`;
  else if (line.kind === 'peer-closed') why = `${who} found its connection to ${whom} closed.`;
  else if (/timeout|timed out|deadline/.test(errorIn(line.text)))
    why = `${who} got no answer in time from ${whom}.`;
  else if (hasNetworkError(line.text)) why = `${who} could not reach ${whom}.`;
  return { why: why + sent, cause: 'peer-unreachable', help: peerAdvice([line]) ?? CHECK_PEER };
}

function cannotJoin(subject: Subject): Statement {
  const { line, who } = subject;
  const why = `${who} failed to join another server: ${errorIn(line.text)}.`;
  return namedFailure(subject) ?? named('cannot-join', why, joinAdvice(line));
}

function death({ line, who, product }: Subject): Statement {
  const what = line.kind === 'dies' ? who : `rke2 on ${who}`;
  let after = line.kind === 'dies' ? '' : ' That did not stop its etcd, which has its own pod.';
  if (product === 'unknown') after = ' We found no sign that this process was a member of the cluster.';
  if (line.detail !== 'error') {
    const why = `systemd reported an exit of ${what}: ${errorIn(line.text)}.${after}`;
    return { why, cause: 'fatal', isError: true, help: exitAdvice(line) };
  }
  const known = line.reason && KNOWN[line.reason];
  const why = `${what} died ${known?.how ?? 'of an error'}: ${errorIn(line.text, true)}.${after}`;
  return named(known?.cause ?? 'fatal', why, known ? known.help?.(line, product) : fatalAdvice(line));
}

/** A warning may be the last line by chance, so only an error that is always fatal names the cause. */
function lastWords({ line, who }: Subject): Statement {
  const why = `Just before its exit, ${who} logged ${errorIn(line.text, true)}.`;
  const cause = line.reason && KNOWN[line.reason]?.cause;
  if (cause && ALWAYS_FATAL.has(cause)) return named(cause, why);
  const help = /permission denied/.test(line.text) ? undefined : fatalAdvice(line);
  return help ? named('fatal', why, help) : { why };
}

const REFUSALS: Partial<Record<Reason, string>> = {
  'has-leader': ', because it still had a leader',
  'older-log': ', whose log was older',
  voted: ', because it had voted for another member',
  'not-member': ', which was not in its member list',
  'not-voter': ', which was not a voter in its member list',
};

const OLDER_LOG = advice(
  'Read the candidate’s log. Rejecting an older log is correct. If that repeats, no leader reaches the candidate: there is none, the network fails in one direction, or the leader does not list it as a member.',
);

function refusal({ line, who, whom }: Subject): Statement {
  const why = `${who} refused to vote for ${whom}${(line.reason && REFUSALS[line.reason]) ?? ''}.`;
  if (line.reason === 'not-member' || line.reason === 'not-voter') return named('non-voter', why);
  if (line.reason === 'older-log') return { why, cause: 'candidate', help: OLDER_LOG };
  return line.reason === 'has-leader' ? { why, cause: 'candidate' } : { why };
}

function lostLeader({ line, who }: Subject): Statement {
  if (line.peer === line.self) return { why: `${who} stopped being the leader.` };
  if (line.term !== undefined || line.text.includes('changed leader'))
    return {
      why: `${who} stopped following the leader${line.peer ? ` ${line.peer}` : ''}.`,
      cause: 'lost-contact',
    };
  const from = line.peer === undefined ? 'a leader' : `the leader ${line.peer}`;
  const why = `${who} heard nothing from ${from} in time, and started an election.`;
  return line.peer === undefined ? { why } : { why, cause: 'lost-contact' };
}

function election({ line, who }: Subject): Statement {
  // HashiCorp's raft writes the same line for a pre-vote.
  if (/entering candidate/i.test(line.text))
    return {
      why: `${who} became a candidate${line.term === undefined ? '' : ` for term ${line.term}`}, so it had no leader then.`,
    };
  const isPreVote = line.kind === 'pre-candidate' || (line.kind === 'asks' && line.term === undefined);
  const votes = isPreVote ? 'pre-votes' : `votes${inTerm(line)}`;
  return { why: `${who} asked for ${votes}, so it had no leader then.` };
}

function stop({ line, who }: Subject): Statement {
  if (line.reason === 'sealed') return { why: `${who} was sealed.` };
  if (line.detail === 'signal') return { why: `${who} was told to stop.` };
  return {
    why:
      line.detail === 'service'
        ? `systemd was asked to stop ${who}’s service.`
        : `${who} began to shut down.`,
  };
}

const OLD_ADDRESS = advice(
  'If one of the listed addresses was this server’s, restore it and make it static. If you cannot and no server has a leader, follow the vendor’s outage recovery, after copying the data directories. If the others have a leader, check whether they still list this server.',
  'address',
  'recovery',
);

const OLD_ID = advice(
  'Compare that ID with the server’s node ID, and restore the old one. If the listed ID is an address, the list dates from Raft protocol 2, and the server now uses protocol 3. If no server has a leader and you cannot go back, follow the vendor’s outage recovery, after copying the data directories.',
  'recovery',
);

const SAME_EXPECT = advice(
  'Give all servers the same bootstrap_expect, turn off bootstrap mode, and restart the servers that you changed. bootstrap_expect = 1 also means bootstrap mode.',
  'joining',
);

const BACKEND_NAMES: Record<string, string> = { consul: 'Consul', zookeeper: 'ZooKeeper' };

export const isVaultLock = ({ text }: Fact): boolean => text.includes('stopping active operation');

const STATEMENTS: Partial<Record<Kind, (subject: Subject) => Statement | string>> = {
  follower: ({ line, who }) => `${who} became a follower${inTerm(line)}.`,
  'pre-candidate': election,
  candidate: election,
  asks: election,
  leader: ({ line, who }) => `${who} became the leader${inTerm(line)}.`,
  won: ({ who }) => `${who} became the leader.`,
  follows: ({ line, who }) =>
    line.detail === 'gossip'
      ? `${who} received an announcement that ${line.peer ?? line.alias ?? 'a server'} had been elected.`
      : `${who} followed ${line.peer === undefined ? 'a leader' : `the leader ${line.peer}`}${inTerm(line)}.`,
  lost: lostLeader,
  deposed: ({ line, who }) =>
    isVaultLock(line)
      ? `${who} lost its lock in Vault’s storage backend, and stopped being the active node.`
      : `${who} lost its leadership.`,
  'no-quorum': ({ who }) => `${who} stepped down as the leader, because no majority had answered it in time.`,
  'later-term': ({ line, who, whom }) =>
    line.term === undefined
      ? `${whom} had a later term, so ${who} stepped down as the leader.`
      : `${who} learned of the later term ${line.term} from ${whom}.`,
  'hands-over': ({ line, who }) =>
    `${who} began to transfer leadership${line.peer ? ` to ${line.peer}` : ''}.`,
  'takes-over': ({ who, whom }) => `${whom} asked ${who} to take over as the leader.`,
  grants: ({ line, who, whom }) => `${who} voted for ${whom}${inTerm(line)}.`,
  refuses: refusal,
  refused: ({ who, whom }) => ({ why: `${whom} refused to vote for ${who}.`, cause: 'votes-refused' }),
  'no-leader': ({ line, who }) =>
    line.detail === 'election'
      ? { why: `${who} did not win an election that it had started.`, cause: 'no-votes', isError: true }
      : { why: `${who} found no leader: ${errorIn(line.text)}.`, cause: 'unknown', isError: true },
  'no-peers': ({ line, who }) =>
    named(
      'no-peers',
      `${who} did not start an election, because it knew no other member: ${errorIn(line.text)}.`,
    ),
  'non-voter': ({ line, who }) =>
    named(
      'non-voter',
      `${who} did not start an election, because it was not a voter: ${errorIn(line.text)}.`,
    ),
  'not-established': ({ line, who }) =>
    named('not-established', `${who} failed to establish leadership: ${errorIn(line.text)}.`),
  expects: ({ line, who }) =>
    `${who} was set to wait for ${line.detail ?? 'more'} servers before a first election.`,
  members: ({ line, who }) => `${who}’s member list had ${listText(line.text)}.`,
  'masked-list': ({ line, who }) => {
    const voters = serversIn(line.text).filter(({ isVoter }) => isVoter);
    return `${who}’s member list had ${plural(voters.length, 'voter')}.`;
  },
  'unlisted-address': ({ line }) =>
    named(
      'wrong-address',
      `The server at ${ownAddressIn(line.text)!} started with a member list that lacked this address: it had ${listText(line.detail!)}. Its address probably changed, unless it was removed or its data came from another server.`,
      OLD_ADDRESS,
    ),
  'other-id': ({ line, who }) =>
    named(
      'non-voter',
      `${who} had no vote, although it started with a member list that had a voter at its address, with the ID ${line.detail!}. Its own ID probably changed, unless a leader had just removed it.`,
      OLD_ID,
    ),
  'absent-server': ({ line, who }) => ({
    why: `${who}’s member list had a server at ${line.detail!}, but gossip knew no live server with that ID.`,
    cause: 'absent-server',
  }),
  'separate-cluster': ({ line, who, whom }) =>
    named('bootstrap', `${whom} and ${who} each led a separate cluster: ${line.detail!}.`),
  'two-bootstraps': ({ who }) =>
    named(
      'bootstrap',
      `${who} did not add a server to its cluster, because two servers were in bootstrap mode.`,
    ),
  'other-expect': ({ line, who }) =>
    named(
      'bootstrap',
      `${who} did not bootstrap a cluster, because another server ${line.detail === 'mode' ? 'was in bootstrap mode' : 'had a different bootstrap_expect'}.`,
      SAME_EXPECT,
    ),
  joined: ({ line, who }) =>
    line.detail === 'behind'
      ? { why: `${who} got entries from a leader that did not follow on from its own log.`, cause: 'behind' }
      : `${who} made contact with its cluster.`,
  lags: ({ who, whom }) => ({
    why: `${who} had been elected, and its entries did not follow on from ${whom}’s log.`,
    cause: 'behind',
  }),
  'no-contact': ({ line, who, whom, longest }) => ({
    why: `${who} was the leader, and had no answer from ${whom} for ${longest === undefined ? lasting(line, 'a while') : `up to ${span(longest)}`}.`,
    cause: 'lost-contact',
  }),
  'late-heartbeat': ({ line, who }) => ({
    why: `${who} sent a heartbeat ${lasting(line, 'too')} late. Only a leader sends heartbeats, so it had been elected.`,
    cause: 'overloaded',
  }),

  starts: ({ line, who }) => `${who} started${line.detail === 'empty' ? ' without any Raft data' : ''}.`,
  'service-starts': ({ who }) => `systemd started ${who}’s service.`,
  stops: stop,
  dies: death,
  'supervisor-dies': death,
  'last-words': lastWords,
  removed: ({ line, who, product }) => {
    if (line.peer !== undefined) return `${who} removed ${line.peer} from its member list.`;
    // In Consul and Nomad, a leader also removes itself when it merely leaves.
    if (!runsEtcd(product)) return `${who} removed itself from the cluster.`;
    return named('removed', `${who} had been removed from the cluster: ${errorIn(line.text)}.`);
  },
  'not-listed': ({ line }) => ({ ...unlisted(line), isNamed: true, isError: true }),
  'disk-error': ({ line, who }) =>
    line.reason === 'full-disk'
      ? namedWarning('full-disk', `${who} ran out of disk space: ${errorIn(line.text)}.`)
      : `${who} failed to store its Raft state: ${errorIn(line.text)}.`,
  quota: () =>
    namedWarning('quota', 'etcd’s database had reached its quota (NOSPACE), so etcd rejected writes.'),
  'quota-cleared': () => 'The NOSPACE alarm was cleared.',
  'clock-drift': ({ line, who, whom }) =>
    namedWarning(
      'clock-drift',
      `${who} measured ${whom}’s clock ${lasting(line, 'more than a second')} behind its own. Slow answers to its probes can look the same.`,
    ),
  'slow-sync': ({ line, who }) =>
    namedWarning('slow-disk', `One write to ${who}’s disk took ${lasting(line, 'more than a second')}.`),
  'slow-write': ({ line, who }) => ({
    why: `${who} took ${lasting(line, 'too long')} to apply a request.`,
    cause: 'overloaded',
  }),
  'slow-read': ({ line, who }) => ({
    why: `${who} took ${lasting(line, 'too long')} to answer a read. A read also waits for the leader.`,
    cause: 'overloaded',
  }),
  'times-out': ({ line, who }) => ({
    why:
      line.detail === 'publish'
        ? `${who} got no answer in time to its first write after a start. That write needs a leader and a majority.`
        : `A read on ${who} got no answer in time. A read needs a leader and a majority.`,
    cause: 'timeouts',
    isError: line.detail === 'publish',
  }),

  'peer-closed': connection,
  'peer-silent': connection,
  'wrong-cluster': connection,
  'bad-certificate': connection,
  'peer-back': ({ line, who, whom }) =>
    line.peer ? `${who} was connected to ${whom}.` : `${who} made contact with another agent.`,
  'cannot-join': cannotJoin,
  'rejects-certificate': ({ line, who, product }) => ({
    ...namedWarning(
      'certificate',
      `TLS failed on a connection to ${who}: ${errorIn(line.text)}. The caller may have been a client or a peer.`,
    ),
    help: tlsAdvice(line, product),
  }),
  'buffer-full': ({ who, whom }) => ({
    why: `${who} dropped messages to ${whom}, because its send buffer was full.`,
    cause: 'buffer-full',
  }),
  stranger: ({ line, who }) => ({
    why: `${who} got a connection from a member that was not in its own list${line.detail ? `: ${line.detail}` : ''}.`,
    cause: 'stranger',
  }),
  suspects: ({ who, whom }) => ({
    why: `${who} reported failed gossip probes of ${whom}.`,
    cause: 'gossip',
  }),
  'request-fails': ({ line, who }) => ({
    why: `A request from ${who} to a server failed: ${errorIn(line.text)}.`,
    cause: 'request-fails',
  }),
  'backend-fails': ({ line, who }) => ({
    why: `${who} warned about its storage backend, ${BACKEND_NAMES[line.detail!] ?? line.detail!}: ${errorIn(line.text)}.`,
    cause: 'storage-backend',
  }),
};

export const hasStatement = ({ kind }: Fact): boolean => kind in STATEMENTS;

export function statementOn(subject: Subject): Statement {
  const found = STATEMENTS[subject.line.kind]!(subject);
  return typeof found === 'string' ? { why: found } : found;
}
