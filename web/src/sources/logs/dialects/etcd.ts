/** The messages of etcd 2.3 to 3.6 and of its raft library, as text (capnslog) and as JSON (zap). */
import { death, exit, failureIn, serviceMessages } from '../facts/errors';
import { duration, field, numberOf, type Dialect, type Kind, type Reason, type Said } from '../facts/facts';

type Reader = Dialect['messages'][string];

const ID = /\b[0-9a-f]{1,16}\b/;
const idIn = (text: string) => ID.exec(text)?.[0];

/** raft begins a message with the writer's id, perhaps followed by its state in brackets. */
function writer(before: string): string | undefined {
  const head = before.endsWith(']') ? before.slice(0, before.lastIndexOf(' [')) : before;
  return /\b[0-9a-f]{1,16}$/.exec(head.slice(-17))?.[0];
}

/** A message of the raft library. `rest` must match what follows the cue, and may capture `peer`, `term` and `detail`. */
function raft(kind: Kind, rest: RegExp): Reader {
  return (_, before, after) => {
    const found = rest.exec(after);
    const self = found ? writer(before) : undefined;
    if (self === undefined) return undefined;
    const { peer, term, detail } = found?.groups ?? {};
    return { kind, self, peer, term: numberOf(term), detail };
  };
}

const TERM = /^(?<term>\d+)/;
const PEER = /^(?<peer>[0-9a-f]+)\b/;
const PEER_AND_TERM = /^(?<peer>[0-9a-f]+) (?:\[[^\]]*\] )?at term (?<term>\d+)/;

const BALLOT = /\[logterm: (\d+), index: (\d+)(?:, vote: ([0-9a-f]+))?\]/;

/** raft gives no reason for rejecting a vote, but prints the ends of both logs and its own vote. */
function reasonOfRefusal(before: string, after: string, { peer, detail }: Said): Reason | undefined {
  if (after.includes('lease is not expired')) return 'has-leader';
  const [own, theirs] = [BALLOT.exec(before), BALLOT.exec(after)];
  if (!own || !theirs) return undefined;
  const ahead = Number(own[1]) - Number(theirs[1]) || Number(own[2]) - Number(theirs[2]);
  if (ahead > 0) return 'older-log';
  return detail === undefined && ![undefined, '0', peer].includes(own[3]) ? 'voted' : undefined;
}

const request = raft('asks', PEER_AND_TERM);

/** A request for a vote, with the term of the candidate's last entry as its `detail`. */
const asks: Reader = (line, before, after) => {
  const said = request(line, before, after) as Said | undefined;
  if (said) said.detail = BALLOT.exec(before)?.[1];
  return said;
};

const refusal = raft('refuses', PEER_AND_TERM);

const refuses =
  (detail?: 'pre-vote'): Reader =>
  (line, before, after) => {
    const said = refusal(line, before, after) as Said | undefined;
    if (!said) return undefined;
    said.detail = detail;
    said.reason = reasonOfRefusal(before, after, said);
    return said;
  };

const local = field('local-member-id');
const remote = field('remote-peer-id', 'peer-id', 'remote-member-id');
const sender = field('remote-peer-server-name');
const added = field('added-peer-id');
const initialCluster = field('initial-cluster');
const drift = field('clock-drift');
const removed = field('removed-remote-peer-id');
const took = field('took');
const exceeded = field('exceeded-duration');
const name = field('name');
const heartbeat = field('heartbeat-interval');
const timeout = field('election-timeout');

const just =
  (kind: Kind): Reader =>
  () => ({ kind });

const peerIn = (line: string) =>
  remote(line) ??
  /(?:(?:peer|with|read|dial|write|member|to) |(?:peer|remote)\[)([0-9a-f]{8,16})\b/.exec(line)?.[1];

const connection =
  (kind?: Kind): Reader =>
  (line, _, after) => {
    const said: Said = kind === undefined ? failureIn(after) : { kind };
    said.self = local(line);
    said.peer = peerIn(line);
    return said;
  };

/** Members go by the host and port of their peer URL: with another cluster token, the same member has another id. */
const addressIn = (text: string) => /\bhttps?:\/\/([^\s",\]/]+)/.exec(text)?.[1];

function namesIn(cluster = ''): Said[] {
  return cluster.split(',').flatMap((member) => {
    const peer = addressIn(member);
    return peer === undefined ? [] : { kind: 'name', peer, detail: member.split('=')[0] };
  });
}

const streamFailure: Reader = (line, before, after) =>
  /^[0-9a-f]+ on (?:stream|pipeline)/.test(after) ? connection()(line, before, after) : undefined;

const GIVEN_UP =
  /"error"?: ?"?(?:context (?:canceled|deadline)|etcdserver: (?:request timed out|leader changed|no leader))/;

/** A read also waits while there is no leader, so only a slow write says something about the disk. */
function slowRequest(line: string, ms: number | undefined): Said {
  if (!line.includes('read-only')) return { kind: 'slow-write', ms };
  return { kind: GIVEN_UP.test(line) ? 'times-out' : 'slow-read', ms };
}

const stranger = field('remote-peer-id-from');

const setting =
  (kind: Kind): Reader =>
  (_, __, after) =>
    /^\d+ms/.test(after) ? { kind, ms: duration(after) } : undefined;

const start =
  (detail?: 'empty'): Reader =>
  (line, _, after) => {
    const self = local(line) ?? /^ ?([0-9a-f]+) in cluster/.exec(after)?.[1];
    return self === undefined && !line.includes('local member')
      ? undefined
      : { kind: 'starts', self, detail };
  };

const published = (line: string) => /\{Name:(\S+) /.exec(line)?.[1];

/** A member that is being stopped logs the same words with another error. */
const unpublished = (line: string): Said[] =>
  /timed out|deadline/.test(line) ? [{ kind: 'times-out', self: local(line), detail: 'publish' }] : [];

export const etcd: Dialect = {
  name: 'etcd',
  heartbeat: 100,
  timeout: 1000,
  longestSilence: 10_000,
  messages: {
    ' became follower at term ': raft('follower', TERM),
    ' became pre-candidate at term ': raft('pre-candidate', TERM),
    ' became candidate at term ': raft('candidate', TERM),
    ' became leader at term ': raft('leader', TERM),
    ' switched to configuration voters=(': (_, before, after) => {
      const ids = /^\d{1,20}(?: \d{1,20})*(?=\))/.exec(after)?.[0].split(' ');
      if (!ids) return [];

      // Only this message has the ids in decimal.
      return {
        kind: 'voters',
        self: writer(before),
        detail: ids.map((id) => BigInt(id).toString(16)).join(' '),
      };
    },
    ' elected leader ': raft('follows', PEER_AND_TERM),
    ' changed leader from ': (line, before, after) =>
      [raft('lost', PEER), raft('follows', /^\w+ to (?<peer>[0-9a-f]+) at term (?<term>\d+)/)].flatMap(
        (read) => read(line, before, after) ?? [],
      ),
    ' lost leader ': raft('lost', PEER_AND_TERM),
    ' sent msgvote request to ': asks,
    ' sent msgprevote request to ': raft('asks', PEER),
    ' sent vote request to ': asks,
    ' cast msgvote for ': raft('grants', PEER_AND_TERM),
    ' cast msgprevote for ': raft('name', /^/),
    ' received msgprevoteresp from ': raft('name', /^/),
    ' is starting a new election': raft('name', /^/),
    ' initialized peer connection; ': raft('name', /^/),
    ' voted for ': raft('grants', PEER_AND_TERM),
    ' rejected msgvote from ': refuses(),
    ' rejected vote from ': refuses(),
    ' ignored msgvote from ': refuses(),
    ' ignored vote from ': refuses(),
    ' rejected msgprevote from ': refuses('pre-vote'),
    ' ignored msgprevote from ': refuses('pre-vote'),
    ' received msgvoteresp rejection from ': raft('refused', PEER),
    ' received msgprevoteresp rejection from ': raft('refused', PEER),
    ' received vote rejection from ': raft('refused', PEER),
    ' is unpromotable': raft('non-voter', /^/),
    ' no leader at term ': raft('no-leader', /^\d/),
    ' received msgvoteresp from ': raft('counts', PEER_AND_TERM),
    ' received vote from ': raft('counts', PEER_AND_TERM),
    ' received a msg': raft(
      'later-term',
      /^(?<detail>\w+) message with higher term from (?<peer>[0-9a-f]+) \[term: (?<term>\d+)/,
    ),
    ' stepped down to follower since quorum': raft('no-quorum', /^/),
    ' starts to transfer leadership to ': raft('hands-over', PEER),
    ' received msgtimeoutnow from ': raft('takes-over', PEER),

    'slow fdatasync': (line) => ({ kind: 'slow-sync', ms: duration(took(line)) }),
    'sync duration of ': (_, __, after) => ({ kind: 'slow-sync', ms: duration(after) }),
    'apply request took too long': (line, _, after) => slowRequest(line, duration(took(after))),
    'apply entries took too long': (line, _, after) => slowRequest(line, duration(after)),
    ' request "': (line) => {
      const at = line.lastIndexOf('took too long (');
      return at < 0 ? [] : slowRequest(line, duration(line.slice(at)));
    },
    'failed to send out heartbeat on time': (line, _, after) => ({
      kind: 'late-heartbeat',
      ms: duration(exceeded(line) ?? after.split(' for ')[1]),
    }),
    'failed to save raft hard state': death,
    'failed to save state and entries': death,
    'raft save state and entries error': death,
    // systemd writes the same words, but names no error.
    'failed to start etcd': (line, before) => (/systemd(?:\[\d+\])?: $/.test(before) ? [] : death(line)),
    'error verifying flags': death,
    'failed to verify flags': death,
    'has already been bootstrapped': death,
    ' is out of range [lastindex(': death,
    'alarm raised': (line) => (line.includes('NOSPACE') ? { kind: 'quota' } : undefined),
    'alarm nospace raised': just('quota'),
    'exceeded backend quota': just('quota'),
    'mvcc: database space exceeded': just('quota'),
    'alarm disarmed': (line) => (line.includes('NOSPACE') ? { kind: 'quota-cleared' } : undefined),

    ' became inactive': connection(),
    ' became active': connection('peer-back'),
    'established tcp streaming connection': connection('peer-back'),
    'established a tcp streaming connection': connection('peer-back'),
    'lost tcp streaming connection': connection(),
    'prober detected unhealthy status': connection(),
    'health check for peer ': connection(),
    'failed to reach the peer': connection(),
    'cluster id mismatch': (line) => ({
      kind: 'wrong-cluster',
      self: local(line),
      peer: sender(line) ?? peerIn(line),
    }),
    'rejected connection': (_, __, after) =>
      /tls: |x509: /.test(after) && !after.startsWith(' on client')
        ? { kind: 'rejects-certificate' }
        : undefined,
    'failed to resolve url host': () => ({ kind: 'cannot-join', reason: 'unresolved' }),
    'failed resolving host ': () => ({ kind: 'cannot-join', reason: 'unresolved' }),
    'sending buffer is full': connection('buffer-full'),
    'prober found high clock drift': (line) => ({
      kind: 'clock-drift',
      peer: remote(line),
      ms: duration(drift(line)),
    }),
    'the clock difference against peer ': (_, __, after) => ({
      kind: 'clock-drift',
      peer: idIn(after),
      ms: duration(after.slice(after.indexOf('['))),
    }),
    'failed to read ': streamFailure,
    'failed to dial ': streamFailure,
    'failed to write ': streamFailure,

    'starting local member': start('empty'),
    'starting member ': start('empty'),
    'restarting local member': start(),
    'restarting member ': start(),
    'forcing restart member': start(),
    'forcing restart of member ': start(),
    'added member': (line, _, after) => {
      const [alias, peer] = [added(line) ?? /^ ([0-9a-f]+) \[/.exec(after)?.[1], addressIn(after)];
      return alias === undefined || peer === undefined ? undefined : { kind: 'address', peer, alias };
    },
    'failed to publish local member': (line) => [
      ...unpublished(line),
      { kind: 'name', self: local(line), detail: published(line) },
    ],
    'publish error: ': unpublished,
    'timed out waiting for read index': just('times-out'),
    'waiting for readindex response took too long': just('times-out'),
    'failed to find member ': (_, __, after) =>
      /^[0-9a-f]+ in cluster/.test(after) ? { kind: 'stranger', detail: idIn(after) } : undefined,
    'failed to find remote peer in cluster': (line) => ({
      kind: 'stranger',
      self: local(line),
      detail: stranger(line),
    }),
    'received signal; shutting down': just('stops'),
    ' signal, shutting down': just('stops'),
    'has been permanently removed': just('removed'),
    'data-dir used by this member must be removed': just('removed'),
    'removed member': (line, _, after) => {
      const peer = removed(line) ?? /^ ([0-9a-f]+) from cluster/.exec(after)?.[1];
      return peer === undefined ? undefined : { kind: 'removed', peer };
    },
    'published local member': (line) => ({ kind: 'name', self: local(line), detail: published(line) }),
    'published {name:': (line) => ({ kind: 'name', detail: published(line) }),
    'starting an etcd server': (line) => [
      { kind: 'name', detail: name(line) },
      { kind: 'heartbeat', ms: duration(heartbeat(line)) },
      { kind: 'timeout', ms: duration(timeout(line)) },
      ...namesIn(initialCluster(line)),
    ],
    ': heartbeat = ': setting('heartbeat'),
    ': election = ': setting('timeout'),
    ...serviceMessages('etcd', 'k3s', 'lightweight kubernetes'),
    'etcd.service: main process exited': exit('dies'),
    'etcd2.service: main process exited': exit('dies'),
    'etcd-member.service: main process exited': exit('dies'),

    // k3s runs etcd in its own process.
    'stopping etcd server...': just('stops'),
    'not a member of the etcd cluster': just('not-listed'),
    'etcd data store connection ok': just('joined'),
    'k3s.service: main process exited': exit('dies'),
    'rke2-server.service: main process exited': exit('supervisor-dies'),
  },
};
