/**
 * The messages of HashiCorp's raft, as Consul, Nomad and Vault print them: sentences until 2019, since then a message
 * with fields, as text or as JSON. Members go by their address; most lines have no term.
 */
import { duration, failureIn, field, numberOf, type Dialect, type Kind, type Said } from './facts';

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
const payload = field('payload');

const firstWord = (after: string) => /^ (?:peer |to peer )?(\S+?)[:.,]?(?:\s|$)/.exec(after)?.[1];

/** The other member of a line: `{Voter ID ADDRESS}`, the same in JSON, or a bare address. */
function other(line: string, after: string): Pick<Said, 'peer' | 'alias'> {
  const server =
    /\{(?:Voter|Nonvoter|Staging) (\S+) ([^\s}]+)\}/.exec(line) ??
    /"ID":"([^"]+)","Address":"([^"]+)"/.exec(line);
  return server ? { peer: server[2], alias: server[1] } : { peer: peer(line) ?? firstWord(after) };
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
const failed: Reader = (line, _, after) => ({ kind: failureIn(after), ...other(line, after) });
const members: Reader = (line) =>
  line.includes('Suffrage:') ? { kind: 'members', detail: line } : undefined;

const refuses: Reader = (line, _, after) => ({
  kind: 'refuses',
  peer: from(line) ?? /^ from (\S+) since/.exec(after)?.[1],
});

const named: Reader = (line) => {
  const found = /([^\s"=]+) \(Addr: (?:tcp\/)?([^\s)]+)\)/.exec(line.slice(0, 500));
  const parts = /"IP":"([^"]+)","Port":(\d+)/.exec(line);
  const at = found?.[2] ?? (parts ? `${parts[1]!}:${parts[2]!}` : addr(line));
  // Nomad appends the region.
  return at === undefined
    ? undefined
    : { kind: 'name', peer: at, detail: (found?.[1] ?? name(line))?.replace(/\.global$/, '') };
};

export const hashicorp: Dialect = {
  name: 'HashiCorp’s raft',
  heartbeat: 100,
  timeout: 1000,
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
        : undefined,
    'rejecting vote request': refuses,
    'rejecting pre-vote request': refuses,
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
    'failed to heartbeat to': failed,
    'failed to appendentries to': failed,
    'failed to make requestvote rpc to': failed,
    'failed to make requestvote rpc': failed,
    'pipelining replication': (line, _, after) => ({ kind: 'peer-back', ...other(line, after) }),
    'aborting pipeline replication': (line, _, after) => ({ kind: 'name', ...other(line, after) }),
    'failed to commit logs': () => ({ kind: 'disk-error', detail: 'commit' }),
    'failed to append to logs': just('disk-error'),
    'starting leadership transfer': (line) => ({
      kind: 'hands-over',
      peer: /^\S+:\d+$/.exec(address(line) ?? '')?.[0],
    }),
    'removed ourself': just('removed'),
    'initial configuration': (line) =>
      /index["=]/.test(line) ? [{ kind: 'starts' }, { kind: 'members', detail: line }] : undefined,
    'updating configuration': members,

    // Consul, Nomad and Vault themselves.
    'new leader elected': (line, _, after) => {
      const alias = payload(line) ?? /^: ([^\s=]+)\s*$/.exec(after)?.[1];
      return alias === undefined ? undefined : { kind: 'follows', alias };
    },
    'adding lan server': named,
    'adding server': named,
    'gracefully shutting down agent': just('stops'),
    'shutting down server': (line) =>
      /consul|nomad|agent\.server/.test(line) ? { kind: 'stops' } : undefined,
    'server starting leave': just('stops'),
    'marked as sealed': just('stops'),
    'stepping down from active operation': just('hands-over'),
    'successfully transferred leadership': just('hands-over'),
    'consul.service: main process exited': just('dies'),
    'nomad.service: main process exited': just('dies'),
    'vault.service: main process exited': just('dies'),
  },
};
