/** The messages of etcd 2.3 to 3.6 and of its raft library, as text (capnslog) and as JSON (zap). */
import { duration, failureIn, field, numberOf, type Dialect, type Kind, type Said } from './facts';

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

const local = field('local-member-id');
const remote = field('remote-peer-id', 'peer-id');
const removed = field('removed-remote-peer-id');
const took = field('took');
const exceeded = field('exceeded-duration');
const name = field('name');
const heartbeat = field('heartbeat-interval');
const timeout = field('election-timeout');

const just =
  (kind: Kind): Reader =>
  () => ({ kind });

const connection =
  (kind?: Kind): Reader =>
  (line, _, after) => ({
    kind: kind ?? failureIn(after),
    self: local(line),
    peer: remote(line) ?? /(?:peer|with|read|dial|write) ([0-9a-f]{8,16})\b/.exec(line)?.[1],
  });

const streamFailure: Reader = (line, before, after) =>
  /^[0-9a-f]+ on (?:stream|pipeline)/.test(after) ? connection()(line, before, after) : undefined;

/** A read also waits while there is no leader, so only a slow write says something about the disk. */
const slowRequest = (line: string, ms: number | undefined): Said => ({
  kind: line.includes('read-only') ? 'slow-read' : 'slow-write',
  ms,
});

const setting =
  (kind: Kind): Reader =>
  (_, __, after) =>
    /^\d+ms/.test(after) ? { kind, ms: duration(after) } : undefined;

const published = (line: string) => /\{Name:(\S+) /.exec(line)?.[1];

export const etcd: Dialect = {
  name: 'etcd',
  heartbeat: 100,
  timeout: 1000,
  messages: {
    ' became follower at term ': raft('follower', TERM),
    ' became pre-candidate at term ': raft('pre-candidate', TERM),
    ' became candidate at term ': raft('candidate', TERM),
    ' became leader at term ': raft('leader', TERM),
    ' elected leader ': raft('follows', PEER_AND_TERM),
    ' changed leader from ': (line, before, after) =>
      [raft('lost', PEER), raft('follows', /^\w+ to (?<peer>[0-9a-f]+) at term (?<term>\d+)/)].flatMap(
        (read) => read(line, before, after) ?? [],
      ),
    ' lost leader ': raft('lost', PEER_AND_TERM),
    ' sent msgvote request to ': raft('asks', PEER_AND_TERM),
    ' sent msgprevote request to ': raft('asks', PEER),
    ' sent vote request to ': raft('asks', PEER_AND_TERM),
    ' cast msgvote for ': raft('grants', PEER_AND_TERM),
    ' voted for ': raft('grants', PEER_AND_TERM),
    ' rejected msgvote from ': raft('refuses', PEER_AND_TERM),
    ' rejected vote from ': raft('refuses', PEER_AND_TERM),
    ' ignored msgvote from ': raft('refuses', PEER_AND_TERM),
    ' ignored vote from ': raft('refuses', PEER_AND_TERM),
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
      return at < 0 ? undefined : slowRequest(line, duration(line.slice(at)));
    },
    'failed to send out heartbeat on time': (line, _, after) => ({
      kind: 'late-heartbeat',
      ms: duration(exceeded(line) ?? after.split(' for ')[1]),
    }),
    'failed to save raft hard state': just('disk-error'),
    'failed to save state and entries': just('disk-error'),
    'raft save state and entries error': just('disk-error'),

    ' became inactive': connection(),
    ' became active': connection('peer-back'),
    'lost tcp streaming connection': connection(),
    'prober detected unhealthy status': connection(),
    'health check for peer ': connection(),
    'failed to read ': streamFailure,
    'failed to dial ': streamFailure,
    'failed to write ': streamFailure,

    'starting local member': (line) => ({ kind: 'starts', self: local(line) }),
    'starting member ': (_, __, after) =>
      after.includes(' in cluster') ? { kind: 'starts', self: idIn(after) } : undefined,
    'received signal; shutting down': just('stops'),
    ' signal, shutting down': just('stops'),
    'has been permanently removed': just('removed'),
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
    ],
    ': heartbeat = ': setting('heartbeat'),
    ': election = ': setting('timeout'),
    'etcd.service: main process exited': just('dies'),
  },
};
