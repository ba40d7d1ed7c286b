/** Short pastes of one member. The answer must conclude only what their lines force. */
import { describe, expect, test } from 'vitest';
import { showsFailure } from '../../../../src/sources/logs/answer/why';
import { linesOfLoss, linesOfWarnings } from '../../../../src/sources/logs/answer/report-text';
import {
  answer,
  campaign,
  capnslog,
  consul,
  election,
  journal,
  nomad,
  probe,
  REFUSED,
  TIMEOUT,
  trio,
  vault,
  zap,
} from '../../log-lines';
import { open, sample } from '../../log-samples';

const [B, C] = ['b2b2b2b2', 'c3c3c3c3'];
const refusal = (time: string, peer: string) => probe(time, peer, `dial tcp 10.0.0.2:2380: ${REFUSED}`);
const FOLLOWER = 'entering follower state: follower="Node at 10.0.0.1:8300 [Follower]"';

describe('a gap', () => {
  const early = [
    ...campaign('08:00:00', 3, B, C),
    probe('08:00:01', B, TIMEOUT),
    probe('08:00:01', C, TIMEOUT),
  ];

  test('keeps the errors before it', async () => {
    const { report } = await answer(zap(...early), '[…]', zap(...campaign('09:30:00', 900, B, C)));
    const { evidence } = report.problems.find(({ cause }) => cause === 'unreachable')!;
    expect(evidence.filter(({ text }) => text.includes(TIMEOUT))).toHaveLength(2);
    expect(report.end.headline).toBe('a1 had no leader at 09:30:00.');
    expect(showsFailure(report)).toBe(true);
  });

  test('before other lines leaves open whether the member found a leader', async () => {
    const { report } = await answer(zap(...early, '09:30:00 saved snapshot'));
    expect(report.end.headline).toBe('a1 had no leader at 08:00:00.');
    expect(report.problems).toMatchObject([{ cause: 'unreachable' }]);
  });

  test('before an election that is won leaves no failure', async () => {
    const { report } = await answer(zap(...early, `09:30:00 raft.node: a1 elected leader ${B} at term 901`));
    expect(report.end.headline).toBe(`a1 considered ${B} the leader at 09:30:00.`);
    expect(showsFailure(report)).toBe(false);
  });
});

describe('a follower', () => {
  const tries = ['10:00:00', '10:00:07'].flatMap((time) => election(time, 8300, { '10.0.0.3': REFUSED }));

  test('of nobody is not said to lack a leader later than its lines show', async () => {
    const { report } = await answer(consul(...tries, `10:00:09 ${FOLLOWER} leader=`));
    expect(report.end.headline).toBe('10.0.0.1:8300 had no leader at 10:00:07.');
    expect(showsFailure(report)).toBe(true);
  });

  test('of a named leader had one', async () => {
    const { report } = await answer(consul(...tries, `10:00:09 ${FOLLOWER} leader-address=10.0.0.2:8300`));
    expect(report.end.headline).toBe('10.0.0.1:8300 considered 10.0.0.2:8300 the leader at 10:00:09.');
    expect(showsFailure(report)).toBe(false);
  });
});

test('many failed vote requests are a failure, unless a leader has just been elected', async () => {
  const failures = ['10:00:02', '10:00:05', '10:00:09'].map(
    (time) => election(time, 8300, { '10.0.0.3': TIMEOUT })[2]!,
  );
  expect(showsFailure((await answer(consul(...failures))).report)).toBe(true);
  const { report } = await answer(consul('10:00:00 New leader elected: payload=blue', ...failures));
  expect(showsFailure(report)).toBe(false);
});

describe('a member that the cluster does not list', () => {
  const gone = capnslog('10:00:00 E | etcdserver: the member has been permanently removed from the cluster');

  test('was removed, and its exit is no second problem', async () => {
    const { report } = await answer(
      journal('etcd')('10:00:00 the member has been permanently removed from the cluster'),
      journal('systemd')('10:00:01 etcd.service: Main process exited, code=exited, status=1/FAILURE'),
    );
    expect(report.problems).toMatchObject([{ cause: 'removed', severity: 'error' }]);
    expect(report.problems[0]!.help).toMatch(
      /data that only this member has is lost.*member add.*empty data directory/,
    );
  });

  test('is back once it starts with an empty directory', async () => {
    expect((await answer(gone)).problems).toEqual(['removed this member']);
    expect(
      (await answer(gone, capnslog('10:05:00 I | etcdserver: starting member a1 in cluster f0'))).problems,
    ).toEqual([]);
  });

  const notListed = (found: string, own: string) =>
    journal('rke2')(
      `10:00:00 level=info msg="Failed to test data store connection: this server is a not a member of the etcd cluster. Found [${found}], expect: ${own}"`,
    );
  const [X, Y] = ['x-11=https://10.0.0.1:2380', 'y-22=https://10.0.0.2:2380'];

  test.each(['y-22=10.0.0.9', 'y-22=https://10.0.0.9:2380', 'y-22=[https://10.0.0.9:2380]'])(
    'has another address: %s',
    async (own) => {
      const { report } = await answer(notListed(`${X} ${Y}`, own));
      expect(report.problems).toMatchObject([{ cause: 'wrong-address', severity: 'error' }]);
      expect(report.problems[0]!.why).toMatch(/10\.0\.0\.9.*10\.0\.0\.2/);
      expect(report.problems[0]!.help).toMatch(/old address.*replace the member/);
      expect(report.problems[0]!.help).not.toContain('cluster-reset');
    },
  );

  test('cannot be replaced if it is the only one, and may have another name', async () => {
    expect((await answer(notListed(Y, 'y-22=10.0.0.9'))).text).toMatch(/only member.*copy.*--cluster-reset/);
    expect((await answer(notListed(`${X} ${Y}`, 'z-33=10.0.0.9'))).problems).toEqual(['member-list host1']);
  });
});

describe('a loopback address', () => {
  test.each([
    consul(...election('10:00:00', 8300, { '127.0.1.1': REFUSED })),
    vault(...election('10:00:00', 8201, { '[::1]': REFUSED })),
    zap(refusal('10:00:00', B), probe('10:00:00', C, `dial tcp 127.0.0.1:2380: ${REFUSED}`)),
  ])('beside a real one is wrong: %#', async (paste) => {
    const { report, text } = await answer(paste);
    expect(report.problems[0]).toMatchObject({
      cause: 'wrong-address',
      help: expect.stringContaining('advertises') as string,
    });
    expect(text).not.toMatch(/(?:127\S+|::1\S+|c3c3c3c3) seems? to be down/);
  });

  test('is right in a cluster on one machine', async () => {
    const { problems } = await answer(
      consul(...election('10:00:00', 8300, { '127.0.0.2': REFUSED })).replace('10.0.0.1', '127.0.0.1'),
    );
    expect(problems.join()).toMatch(/^no-votes [^,]+,unreachable [^,]+$/);
  });
});

describe('advice fits the error', () => {
  const sends = (error: string) => `10:00:00 failed to heartbeat to: peer=n2.test:8201 error="${error}"`;
  const joins = (error: string) =>
    `10:00:00 failed to get raft challenge: leader_addr=https://n2.test:8200 error="${error}"`;
  const gossips = (error: string) =>
    `10:00:00 couldn't join: error="1 error occurred:\n\t* Failed to join 10.0.0.2:8301: ${error}`;

  test.each([
    [
      vault(sends('x509: certificate signed by unknown authority')),
      /certificates itself.*join.*unsealed/,
      /\bCA\b|expire/,
    ],
    [vault(joins('x509: certificate signed by unknown authority')), /leader_ca_cert_file/, /cluster port/],
    [vault(joins('Code: 503. Errors: * Vault is sealed')), /unseal/, /\bport\b/],
    [vault(joins(`dial tcp 10.0.0.2:8200: ${REFUSED}`)), /port is open/, /unseal/],
    [
      zap(probe('10:00:00', B, 'x509: certificate has expired or is not yet valid')),
      /clocks.*renew/,
      /\bCA\b/,
    ],
    [
      zap(probe('10:00:00', B, 'tls: first record does not look like a TLS handshake')),
      /One side uses TLS/,
      /\bCA\b/,
    ],
    [
      nomad(sends('x509: certificate is valid for a, not server.global.nomad')),
      /server\.REGION\.nomad/,
      /expire/,
    ],
    [
      consul(gossips("Member 'n2' has conflicting node ID '12ab' with member 'n3'")),
      /own node ID/,
      /\bport\b|Vault/,
    ],
    [consul(gossips('No installed keys could decrypt the message')), /gossip key/, /\bport\b/],
    [consul(gossips("Member 'n2' part of wrong datacenter 'dc2'")), /other server’s log/, /\bport\b|Vault/],
    [
      nomad(sends('dial tcp: lookup n2.test: no such host')),
      /^First check that the peer is running.*Then check the name/,
      /Correct/,
    ],
    [
      nomad(
        sends('dial tcp: lookup n2.test on 10.0.0.53:53: read udp 10.0.0.1:4->10.0.0.53:53: i/o timeout'),
      ),
      /DNS server/,
      /peer is running/,
    ],
    [
      capnslog('10:00:00 C | etcdmain: listen tcp 10.0.0.1:2380: bind: cannot assign requested address'),
      /does not have that address/,
      /Fix what/,
    ],
    [
      capnslog('10:00:00 C | etcdmain: error validating peerURLs {…}: member count is unequal'),
      /member add/,
      /Fix what/,
    ],
  ])('%s', async (paste, fitting, unfitting) => {
    const { report } = await answer(paste);
    expect(report.problems).toHaveLength(1);
    expect(report.problems[0]!.help).toMatch(fitting);
    expect(report.problems[0]!.help).not.toMatch(unfitting);
  });
});

describe('a death', () => {
  const FOLLOWS = `10:00:00 raft.node: a1 elected leader ${B} at term 4`;

  test.each([
    'panic: etcdserver: request timed out',
    'panic: rpc error: code = Unavailable desc = etcdserver: no leader',
    'F0203 10:00:05.123456 7 main.go:9] cannot reach etcd',
    'time="2025-02-03T10:00:05Z" level=fatal msg="consul is away"',
    journal('etcdctl')('10:00:05 panic: nil map'),
    journal('consul-template')('10:00:05 panic: nil map'),
  ])('of a client is not a member’s: %s', async (line) => {
    const alone = await answer(line);
    expect(alone.report.end.down).toEqual([]);
    expect(alone.text).toMatch(/A process died.*We found no sign that this process was a member/);
    const beside = await answer(zap(FOLLOWS), line);
    expect(beside.report).toMatchObject({ problems: [] });
    expect(beside.notes.join()).toContain('no sign that a member wrote it');
  });

  test('of a client leaves the quota as the cause', async () => {
    const { report, text } = await answer(
      '{"level":"warn","ts":"2025-02-03T10:00:00.1Z","logger":"etcd-client","msg":"retrying","error":"etcdserver: mvcc: database space exceeded"}',
      'panic: cannot save the order',
    );
    expect(report).toMatchObject({ logged: ['a client'], end: { down: [] }, problems: [{ cause: 'quota' }] });
    expect(text).not.toContain('died');
  });

  test.each([
    ['the lines before it', [capnslog('10:00:00 I | etcdmain: etcd Version: 3.3.9'), 'panic: nil map']],
    [
      'its stack',
      ['panic: nil map', 'goroutine 1 [running]:', 'github.com/hashicorp/raft.(*Raft).run(0xc0)'],
    ],
  ])('is a member’s by %s', async (_, lines) => {
    expect((await answer(...lines)).report.end.headline).toMatch(/^This member died of an error/);
  });

  test('of several lines is told once, by the line that says most', async () => {
    const { report } = await answer(
      capnslog('10:00:00 C | etcdserver: cannot read the log'),
      'panic: read wal error (walpb: crc mismatch)',
    );
    expect(report.problems).toMatchObject([{ cause: 'damaged' }]);
    expect(report.excerpt!.annotations).toHaveLength(1);
    expect(report.problems[0]!.help).toMatch(
      /^Copy the data directory.*others have a leader, replace.*restore a snapshot/,
    );
  });

  test('of the leader is not told again as the cause of the loss', async () => {
    const { report } = await open(sample('etcd-full-disk'));
    expect(report.problems[0]!.why).toContain('no space left');
    expect(report.losses).toMatchObject([
      { cause: 'disk-error', why: 'The leader m1 died.', help: 'See “Full disk” above.' },
    ]);
  });
});

describe('a peer that refuses connections', () => {
  const drift = (time: string) => `${time} the clock difference against peer ${B} is too high [3s > 1s]`;

  const downAfter = async (...lines: string[]) =>
    (await open(trio({ a1: [refusal('10:00:00', B), ...lines], [B]: [], [C]: [] }))).report.end.down;

  test('has a next step, but only complete logs show it down', async () => {
    const { report } = await answer(zap(refusal('10:00:00', B)));
    expect(report).toMatchObject({
      end: { down: [] },
      problems: [{ cause: 'peer-unreachable', members: [B] }],
    });
    expect(await downAfter()).toMatchObject([{ how: 'inferred' }]);
  });

  test.each([
    drift('10:00:05'),
    `10:00:05 established a TCP streaming connection with peer ${B} (stream Message reader)`,
    `10:00:05 a1 received MsgVoteResp from ${B} at term 3`,
  ])('and answers later is not down: %s', async (line) => {
    expect(await downAfter(line)).toEqual([]);
  });

  test('has not answered if the same probe repeats an old clock difference', async () => {
    expect(await downAfter(drift('10:00:00'))).toHaveLength(1);
  });

  test('is one member, even if a line is cut within its id', async () => {
    const { report } = await answer(
      journal('etcd')(refusal('10:00:00', 'b2b2b2b2b2b2'), '10:00:05 health check for peer b2b2b2b2b>'),
    );
    expect(report.members).toEqual(['b2b2b2b2b2b2', 'host1']);
  });
});

test('"There is no leader" has a next step and is a failure', async () => {
  const { report } = await open(sample('etcd-all-stopped'));
  expect(report.end.headline).toMatch(/^There is no leader/);
  expect(report.problems[0]!.help).toContain('An election follows');
  expect(showsFailure(report)).toBe(true);
});

test.each([
  ['This member was the leader at 10:00:00.', consul('10:00:00 failed to contact: server-id=n2 time=2.5s')],
  [
    'This member was the leader at 10:00:00 or shortly before.',
    zap('10:00:00 leader failed to send out heartbeat on time'),
  ],
  [
    'This member considered 10.0.0.3:8300 the leader at 10:00:02.',
    consul('10:00:02 rejecting vote request since we have a leader: from=10.0.0.2:8300 leader=10.0.0.3:8300'),
  ],
  [
    `a1 considered ${B} the leader at 08:00:00.`,
    zap(`08:00:00 a1 [term: 1] received a MsgHeartbeat message with higher term from ${B} [term: 5]`),
  ],
  [
    `a1 learned of the later term 5 from ${B}.`,
    zap(`08:00:00 a1 [term: 1] received a MsgVote message with higher term from ${B} [term: 5]`),
  ],
  // Its last requests fail after it has stepped down.
  [
    expect.stringMatching(/^10.0.0.1:8300 got no answer/) as string,
    consul(
      `10:00:00 ${FOLLOWER} leader=`,
      `10:00:03 failed to heartbeat to: peer=10.0.0.2:8300 error="${TIMEOUT}"`,
    ),
  ],
])('a line can show a leader without an election: %#', async (headline, paste) => {
  expect((await answer(paste)).report).toMatchObject({ end: { headline, leader: undefined }, losses: [] });
});

describe('a line that no rule knows', () => {
  const ODD = 'odd thing 7: no luck';

  test.each([
    `{"level":"warn","ts":"2025-02-03T10:00:00.1Z","caller":"wal/wal.go:7","msg":"odd thing 7","size":9,"error":"no luck"}`,
    `{"level":"error","ts":"2025-02-03T10:00:00.1Z","logger":"raft","msg":"odd thing 7","error":"no luck`,
    `{"@level":"error","@message":"odd thing 7","@module":"storage.raft","error":"no luck"}`,
    JSON.stringify({ log: `${capnslog(`10:00:00 E | rafthttp: ${ODD}`)}\n`, stream: 'stderr' }),
    `2025-02-03T10:00:00.1Z\twarn\tsnap/db.go:7\t${ODD}`,
    `[pod/n1/server] ${nomad(`10:00:00 ${ODD}`)}`,
    `[ERR] raft: ${ODD}`,
    journal('consul')(`10:00:00 agent.server.raft: failed at an ${ODD}`),
    journal('etcd')(`10:00:00 cannot do an ${ODD}`),
  ])('is quoted without a guess: %s', async (line) => {
    const { report } = await answer(line, line.replace('thing 7', 'thing 8'));
    expect(report).toMatchObject({
      end: { state: 'unknown' },
      problems: [],
      losses: [],
      warnings: [{ line: 2 }],
    });
    expect(linesOfWarnings(report).at(-1)).toMatch(/^ {4}file1\.log:2: [^{}]*odd thing 8: no luck$/);
  });

  test('is not refused at info level, and not quoted if another program wrote it', async () => {
    const { report } = await answer(
      capnslog('10:00:00 I | mvcc: compacted'),
      '2025-02-03T10:00:01Z [ERROR] shop.cart: no luck',
    );
    expect(report).toMatchObject({ program: 'etcd', problems: [], warnings: [] });
  });

  test('in a file of its own is no further member', async () => {
    const { report } = await open([...sample('etcd-healthy'), capnslog(`10:00:00 W | wal: ${ODD}`)]);
    expect(report.members).toEqual(['m1', 'm2', 'm3']);
    expect(report.warnings.map(({ message }) => message)).toContain(`wal: ${ODD}`);
  });
});

test('slow requests alone have a next step, but only a slow sync blames the disk', async () => {
  expect((await answer(zap('10:00:00 apply entries took too long [300ms for 1 entries]'))).problems).toEqual([
    'overloaded this member',
  ]);
  expect((await answer(zap('10:00:00 sync duration of 2.5s, expected less than 1s'))).problems).toEqual([
    'slow-disk this member',
  ]);
});

test('the lines that show a cause are quoted by their message, not as JSON', async () => {
  const { report } = await open(sample('zap-slow-disk'));
  const text = linesOfLoss(report.losses[0]!, report.clock).join('\n');
  expect(text).toMatch(/\.log:\d+: 08:47:47 slow fdatasync \(3\.\d+s\)\n/);
  expect(text).not.toContain('{"');
});
