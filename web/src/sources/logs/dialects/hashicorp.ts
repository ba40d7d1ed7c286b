/**
 * The messages of HashiCorp's raft, as Consul, Nomad and Vault print them: sentences until 2019, since then a message
 * with fields, as text or as JSON. Members go by their address; most lines have no term.
 */
import { death, exit, failureIn, reasonIn, serviceMessages } from '../facts/errors';
import { duration, field, numberOf, type Dialect, type Kind, type Reason, type Said } from '../facts/facts';
import { programOf } from './lines';

type Reader = Dialect['messages'][string];

const term = field('term');
const from = field('from', 'candidate');
const lastLeader = field('last-leader-addr', 'last-leader');
const lastLeaderId = field('last-leader-id');
const leader = field('leader-address', 'leader');
const serverId = field('server-id');
const time = field('time');
const peer = field('peer', 'target');
const address = field('address');
const addr = field('addr');
const name = field('name');
const server = field('peer', 'server');
const payload = field('payload');

const firstWord = (after: string) => /^ (?:peer |to peer )?(\S+?)[:.,]?(?:\s|$)/.exec(after)?.[1];

/** What is left of a mask with several words, such as `{Voter <server id> <server address>}`. */
const PIECE_OF_MASK = /^\{(?:Voter|Nonvoter|Staging)\b|^<[^>]*$|^[^<]*>$/;

/** The other member of a line: `{Voter ID ADDRESS}`, the same in JSON, or a bare address. */
function other(line: string, after: string): Pick<Said, 'peer' | 'alias'> {
  const server =
    /\{(?:Voter|Nonvoter|Staging) (\S+) ([^\s}]+)\}/.exec(line) ??
    /"ID":"([^"]+)","Address":"([^"]+)"/.exec(line);
  const found = server ? { peer: server[2], alias: server[1] } : { peer: peer(line) ?? firstWord(after) };
  return PIECE_OF_MASK.test(found.peer ?? '') ? {} : found;
}

const role =
  (kind: Kind): Reader =>
  (line, _, after) => {
    const self = /Node at (\S+) \[/.exec(line)?.[1];
    const said: Said = { kind, self, term: numberOf(term(line) ?? /^ in term (\d+)/.exec(after)?.[1]) };
    const led = kind === 'follower' ? (leader(line) ?? /Leader: "([^"]+)"/.exec(after)?.[1]) : undefined;
    return led === undefined || led === self ? said : [said, { kind: 'follows', self, peer: led }];
  };

const just =
  (kind: Kind): Reader =>
  () => ({ kind });
const failed =
  (detail: 'vote' | 'replication'): Reader =>
  (line, _, after) =>
    Object.assign(failureIn(after), other(line, after), { detail });
const members: Reader = (line) =>
  line.includes('Suffrage:') ? { kind: 'members', detail: line } : undefined;

const REFUSALS: [words: string, Reason][] = [
  ['we have a leader', 'has-leader'],
  ['our last ', 'older-log'],
  ['not in configuration', 'not-member'],
  ['not a voter', 'not-voter'],
];

const refuses =
  (detail?: 'pre-vote'): Reader =>
  (line, _, after) => {
    const said: Said = {
      kind: 'refuses',
      peer: from(line) ?? /^ from (\S+) since/.exec(after)?.[1],
      detail,
      reason: REFUSALS.find(([words]) => after.includes(words))?.[1],
    };
    const led = said.reason === 'has-leader' && (leader(line) ?? /a leader: ([^\s=]+)$/.exec(after)?.[1]);
    return led ? [said, { kind: 'has-leader', peer: led }] : said;
  };

const diskError =
  (detail?: 'commit'): Reader =>
  (line) => ({ kind: 'disk-error', detail, reason: reasonIn(line) });

/** These errors only say that another member has taken over meanwhile. */
const REPLACED =
  /leadership lost|not the leader|leadership transfer in progress|already shutdown|context canceled/;

const notEstablished: Reader = (_, __, after) => (REPLACED.test(after) ? [] : { kind: 'not-established' });

const cannotJoinRaft: Reader = (line) => ({ kind: 'cannot-join', detail: 'raft', reason: reasonIn(line) });

/** Each address of a failed join has a line: "* failed to join 10.0.0.2:8301: dial tcp …". */
const cannotJoinAddress: Reader = (line, _, after) =>
  /^[\w.:[\]-]+: /.test(after) ? { kind: 'cannot-join', reason: reasonIn(line) } : undefined;

const rejectsCertificate: Reader = (_, __, after) =>
  reasonIn(after) === 'certificate' ? { kind: 'rejects-certificate' } : undefined;

const electionFailed: Reader = () => ({ kind: 'no-leader', detail: 'election' });

const suspected = (detail?: string): Said | undefined =>
  detail === undefined ? undefined : { kind: 'suspects', detail };

const named: Reader = (line) => {
  const found = /([^\s"=]+) \(Addr: (?:tcp\/)?([^\s)]+)\)/.exec(line.slice(0, 500));
  const parts = /"IP":"([^"]+)","Port":(\d+)/.exec(line);
  const at = found?.[2] ?? (parts ? `${parts[1]!}:${parts[2]!}` : addr(line));
  // Nomad appends the region.
  return at === undefined
    ? undefined
    : { kind: 'name', peer: at, detail: (found?.[1] ?? name(line))?.replace(/\.global$/, '') };
};

/** Vault can keep its data, and the lock that makes one node active, in these systems instead of its own Raft. */
const BACKENDS = ['consul', 'etcd', 'zookeeper', 'dynamodb', 'postgresql', 'mysql', 'gcs', 'spanner'];

const backendFails =
  (detail: string): Reader =>
  (line, _, after) =>
    /^(?:: |")/.test(after) && /\[(?:WARN|ERROR)\]|level": ?"(?:warn|error)/.test(line)
      ? { kind: 'backend-fails', detail }
      : undefined;

/** The agents also log the signals that they survive, such as the hangup that reloads their settings. */
const STOP_SIGNAL = /\b(?:terminated|interrupt)\b|"signal":(?:2|15)\b/;

const stopSignal = (): Said => ({ kind: 'stops', detail: 'signal' });

/** Many other programs in a machine's journal use the same words when they stop. */
function isOfAgent(line: string, before: string): boolean {
  const program = programOf(before);
  if (program !== undefined && /(?:^|\/)(?:consul|nomad)$/.test(program)) return true;
  if (/\] +agent: $/.test(before) || line.includes('"@module":"agent"')) return true;
  return program === undefined && /(?:==>|\[INFO\]) $/.test(before);
}

const caughtSignal: Reader = (line, before, after) =>
  isOfAgent(line, before) && STOP_SIGNAL.test(after) ? stopSignal() : undefined;

export const hashicorp: Dialect = {
  name: 'HashiCorp’s raft',
  heartbeat: 100,
  timeout: 1000,
  // Vault's first election timeout is up to 30 s.
  longestSilence: 35_000,
  messages: {
    'entering follower state': role('follower'),
    'entering candidate state': role('candidate'),
    'entering leader state': role('leader'),
    'heartbeat timeout ': (line, _, after) =>
      after.includes('starting election')
        ? {
            kind: 'lost',
            peer: lastLeader(line) ?? /^from "([^"]+)"/.exec(after)?.[1],
            alias: lastLeaderId(line),
          }
        : after.includes('not triggering')
          ? { kind: 'non-voter' }
          : undefined,
    'not part of stable configuration': just('non-voter'),
    'no known peers': just('no-peers'),
    'election timeout reached, restarting': electionFailed,
    'pre-vote campaign failed': electionFailed,
    'election won': just('won'),
    'failed to get previous log': () => ({ kind: 'joined', detail: 'behind' }),
    'previous log term mis-match': () => ({ kind: 'joined', detail: 'behind' }),
    'rejected, sending older logs': (line, before) => ({
      kind: 'lags',
      ...other(line, / to( \S+ )$/.exec(before)?.[1] ?? ''),
    }),
    'installed remote snapshot': just('joined'),
    'rejecting vote request': refuses(),
    'rejecting pre-vote request': refuses('pre-vote'),
    'has newer term, stopping replication': (line, before) => ({
      kind: 'later-term',
      detail: 'AppResp',
      ...other(line, before.slice(before.lastIndexOf(' peer '))),
    }),
    'failed to contact quorum of nodes': () => ({ kind: 'no-quorum', detail: 'lease' }),
    'failed to contact': (line, _, after) => {
      const [, who = serverId(line), long = time(line)] = /^ (\S+) in (\S+)/.exec(after) ?? [];
      // In JSON, a duration is a number of nanoseconds.
      const ms = duration(numberOf(long) === undefined ? long : `${long ?? ''}ns`);
      return ms === undefined ? undefined : { kind: 'no-contact', peer: who, ms };
    },
    'failed to heartbeat to': failed('replication'),
    'failed to appendentries to': failed('replication'),
    'failed to make requestvote rpc to': failed('vote'),
    'failed to make requestvote rpc': failed('vote'),
    // People cut off the start of this long line.
    'requestvote rpc: target=': failed('vote'),
    'unable to get address for ': (_, __, after) => {
      const detail = /fallback(?:=|":"| address )([^\s"]+:\d+)/.exec(after)?.[1];
      // Other programs have this warning too, but only Consul's error means that gossip lacks the server.
      return detail !== undefined && after.includes('Could not find address for server id')
        ? { kind: 'absent-server', detail }
        : undefined;
    },
    'pipelining replication': (line, _, after) => ({
      kind: 'peer-back',
      detail: 'replication',
      ...other(line, after),
    }),
    'aborting pipeline replication': (line, _, after) => ({ kind: 'name', ...other(line, after) }),
    'failed to commit logs': diskError('commit'),
    'failed to append to logs': diskError(),
    'failed to persist vote': diskError(),
    'failed to save current term': death,
    'starting leadership transfer': (line) => ({
      kind: 'hands-over',
      peer: /^\S+:\d+$/.exec(address(line) ?? '')?.[0],
    }),
    'removed ourself': just('removed'),
    'initial configuration': (line) =>
      /index["=]/.test(line)
        ? [
            { kind: 'starts', detail: /index(?:=|":)0\b/.test(line) ? 'empty' : undefined },
            { kind: 'members', detail: line },
          ]
        : undefined,
    'updating configuration': members,
    // In the output of `consul info` and `nomad agent-info`.
    'latest_configuration = ': members,

    // Consul, Nomad and Vault themselves.
    'new leader elected': (line, _, after) => {
      const alias = payload(line) ?? /^: ([^\s=]+)\s*$/.exec(after)?.[1];
      return alias === undefined ? undefined : { kind: 'follows', alias, detail: 'gossip' };
    },
    'cluster leadership acquired': just('won'),
    'cluster leadership lost': just('deposed'),
    'leadership lost, stopping active operation': just('deposed'),
    // A server that has forwarded the request, and its client, repeat the leader's error.
    'leadership lost while committing log': (line) =>
      /rpc error|[Cc]ode[:=]|\bclient\b/.test(line) ||
      !/\] +(?:agent\.(?:server|leader)|consul|nomad|core)[.:]/.test(line)
        ? []
        : { kind: 'deposed' },
    'memberlist: suspect ': (_, __, after) => suspected(/^(\S+) has failed/.exec(after)?.[1]),
    'memberlist: marking ': (_, __, after) => suspected(/^(\S+) as failed/.exec(after)?.[1]),
    'failed to get conn: dial tcp': just('request-fails'),
    'failed to establish leadership': notEstablished,
    'post-unseal setup failed': notEstablished,
    'no cluster leader': just('no-leader'),
    'active cluster node not found': just('no-leader'),
    'bootstrap_expect > 0: expecting ': (_, __, after) => ({
      kind: 'expects',
      detail: /^\d{1,2}\b/.exec(after)?.[0],
    }),
    'only one node should be in bootstrap mode': just('two-bootstraps'),
    'only one server should be in bootstrap mode': just('two-bootstraps'),
    'has a conflicting expect value': just('other-expect'),
    'has bootstrap mode. expect disabled': () => ({ kind: 'other-expect', detail: 'mode' }),
    'found expected number of peers': just('joined'),
    'successfully joined the raft cluster': just('joined'),
    'join cluster completed': just('peer-back'),
    'retry join completed': just('peer-back'),
    'join lan completed': just('peer-back'),
    'join completed. synced': just('peer-back'),
    'has conflicting node id': () => ({ kind: 'cannot-join', reason: 'node-id' }),
    'failed to join ': cannotJoinAddress,
    'failed to resolve ': cannotJoinAddress,
    'failed to get raft challenge': (line, before, after) =>
      /error["=]/.test(after) ? cannotJoinRaft(line, before, after) : undefined,
    'error during raft bootstrap init call': cannotJoinRaft,
    '* vault is sealed': cannotJoinRaft,
    'failed to join raft cluster: ': cannotJoinRaft,
    'failed to confirm peer status': (line, _, after) => {
      const who = server(line) ?? /^ for (\S+): /.exec(after)?.[1];
      return { ...failureIn(after), peer: who?.replace(/\.global$/, '') };
    },
    'failed tls handshake': rejectsCertificate,
    'failed to read byte': rejectsCertificate,
    'failed to read first byte': rejectsCertificate,
    'failed to read first rpc byte': rejectsCertificate,
    'security barrier initialized': just('initializes'),
    // Vault prints its settings; the timeouts among them are those of its first seconds only.
    'leaderleasetimeout:': (_, __, after) => ({
      kind: 'timeout',
      ms: (2 * parseInt(after, 10)) / 1e6 || undefined,
    }),
    'error starting agent': death,
    'error initializing storage': death,
    'error initializing core': death,
    'error initializing listener': death,
    'adding lan server': named,
    'adding server': named,
    'caught: signal=': caughtSignal,
    'caught signal:': caughtSignal,
    'caught second signal': caughtSignal,
    'message":"caught"': (line) =>
      /"@module":"agent"/.test(line) && STOP_SIGNAL.test(line) ? stopSignal() : undefined,
    'vault shutdown triggered': stopSignal,
    'graceful shutdown disabled. exiting': stopSignal,
    'requesting shutdown': (line, before) => (isOfAgent(line, before) ? { kind: 'stops' } : undefined),
    'gracefully shutting down agent': just('stops'),
    'shutting down server': (line) =>
      /consul|nomad|agent\.server/.test(line) ? { kind: 'stops' } : undefined,
    'server starting leave': just('stops'),
    'marked as sealed': () => ({ kind: 'stops', reason: 'sealed' }),
    'stepping down from active operation': just('hands-over'),
    'successfully transferred leadership': just('hands-over'),
    ...Object.fromEntries(BACKENDS.map((backend) => [`storage.${backend}`, backendFails(backend)])),
    ...serviceMessages('consul', 'nomad', 'vault', '"hashicorp ', 'hashicorp '),
    'consul.service: main process exited': exit('dies'),
    'nomad.service: main process exited': exit('dies'),
    'vault.service: main process exited': exit('dies'),
  },
};
