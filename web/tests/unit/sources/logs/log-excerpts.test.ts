/** Lines that allow no verdict on the cluster are annotated one by one. */
import { gzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { showsFailure } from '../../../../src/sources/logs/answer/why';
import { linesOfReport } from '../../../../src/sources/logs/answer/report-text';
import {
  campaign,
  consul,
  journal,
  nomad,
  probe,
  REFUSED,
  TIMEOUT,
  trio,
  unfiltered,
  vault,
  zap,
} from '../../log-lines';
import { open, sample, SAMPLES } from '../../log-samples';

const [B, C] = ['b2b2b2b2', 'c3c3c3c3'];

/** Words of a verdict, and of advice that changes the cluster. */
const VERDICT =
  /There (?:is|was) no leader|\bleads at|has no leader|(?:is|are|to be) down|\d of \d members|Last resort|peers\.json|force-new|remove it/;

async function excerpt(...files: string[]) {
  const { report, playback } = await open(files, 'm');
  const text = linesOfReport(report).join('\n');
  expect(report.end).toMatchObject({ state: 'unknown', leader: undefined, down: [], seeking: [] });
  expect(text).not.toMatch(VERDICT);
  const statements = report.excerpt!.annotations.map(({ why }) => why);
  return { ...report, playback, text, statements, isFailure: showsFailure(report) };
}

const warningsOf = (log: string) => log.replace(/^(?!.*\[(?:WARN|ERROR)\]).*\n/gm, '');

describe('a refusal because the lease is not expired', () => {
  const asks = `10:00:01 ${B} became pre-candidate at term 7`;
  const refuses = `10:00:03 ${B} [logterm: 7, index: 5, vote: 0] ignored MsgPreVote from ${C} [logterm: 7, index: 5] at term 7: lease is not expired`;

  test('shows no leader if a pre-candidate writes it', async () => {
    const { end, text, statements } = await excerpt(zap(asks, refuses));

    expect(end.headline).toBe(`${B} had no leader at 10:00:01.`);
    expect(statements).toContain(`${B} refused to vote for ${C}.`);
    expect(text).not.toContain('had a leader');
  });

  test('shows a leader once the member is a follower again', async () => {
    const { end } = await excerpt(zap(asks, `10:00:02 ${B} became follower at term 7`, refuses));

    expect(end.headline).toContain(`${B} had a leader at 10:00:03.`);
  });
});

describe('at level warn', () => {
  test('a member that sends heartbeats after its election led', async () => {
    const { end, text } = await excerpt(
      nomad(
        '14:00:00 heartbeat timeout reached, starting election: last-leader-addr=10.1.0.7:4647',
        '14:00:02 Election timeout reached, restarting election',
        `14:00:14 failed to heartbeat to: peer=10.1.0.7:4647 error="dial tcp 10.1.0.7:4647: ${TIMEOUT}"`,
      ),
    );
    expect(end.headline).toBe('This member was the leader at 14:00:14 or shortly before.');
    expect(text).not.toContain('no leader');
  });

  test('the cluster whose leader was killed ends with its successor', async () => {
    const { end, losses } = await excerpt(...sample('consul-killed').map(warningsOf));
    expect(end.headline).toBe('m2 gave up on the leader 127.0.0.1:23003, and later became the leader.');
    expect(end.details[0]).toMatch(/^m2 was the leader at 08:48:46/);
    expect(losses).toMatchObject([{ successor: 'm2', leaderless: undefined }]);
  });

  const healthy = Object.keys(SAMPLES).filter(
    (name) => /^(?:consul|nomad|vault|hashicorp)/.test(name) && /^m\d$/.test(SAMPLES[name]!.leader),
  );
  test.each(healthy)('%s gets no verdict', async (name) => {
    const { excerpt: found } = await excerpt(...sample(name).map(warningsOf));
    expect(found!.lacks).toContain('roles');
  });
});

test('a paste that ends within the vote requests does not show the size of the cluster', async () => {
  const {
    excerpt: found,
    statements,
    isFailure,
  } = await excerpt(
    unfiltered(
      zap(
        ...[B, C].map((peer) => probe('09:10:00', peer, `dial tcp: ${REFUSED}`)),
        ...campaign('09:10:02', 3, B, C),
      ),
    ),
  );
  expect(found!.lacks).toEqual(['membership']);
  expect(statements).toEqual([
    `a1 could not connect to ${B} and ${C}: the connection was refused.`,
    'a1 asked for votes in term 3, so it had no leader then.',
  ]);
  expect(isFailure).toBe(true);
});

test('a restart on request is no death, whatever its exit status and its last warning', async () => {
  const [systemd, agent] = [journal('systemd'), journal('nomad')];
  const { statements, text, playback } = await excerpt(
    [
      systemd('06:00:00 Stopping Nomad...'),
      agent('06:00:01 [WARN]  nomad.heartbeat: node heartbeat missed'),
      systemd(
        '06:00:01 nomad.service: Main process exited, code=exited, status=1/FAILURE',
        '06:00:02 Started Nomad.',
      ),
      agent(
        '06:00:20 [WARN]  nomad.raft: rejecting vote request since our last term is greater: candidate=10.1.0.9:4647',
        '06:00:25 [ERROR] worker: failed to dequeue evaluation: error="No cluster leader"',
      ),
    ].join('\n'),
  );
  expect(statements).toEqual([
    'systemd was asked to stop host1’s service.',
    'host1’s process exited after the request to stop.',
    'systemd started host1’s service.',
    'host1 refused to vote for 10.1.0.9:4647, whose log was older.',
    'host1 found no leader: “No cluster leader”.',
  ]);
  expect(text).not.toMatch(/died|Fatal|heartbeat missed/);
  expect(playback.events.findLast(({ type }) => type === 'crash' || type === 'restart')!.type).toBe(
    'restart',
  );
});

test.each([
  (host: string) => `2025-02-03 11:00:00 ${host} `,
  (host: string) => `Feb 3, 2025 @ 11:00:00.000\t${host}\t`,
  (host: string) => `1738580400 [${host}] stderr: `,
])('a collector’s prefix tells the writers apart: %#', async (prefix) => {
  const { end, logged } = await excerpt(
    [
      prefix('fig-a') + nomad('11:00:00 cluster leadership acquired'),
      prefix('fig-a') + nomad('11:02:00 server starting leave'),
      prefix('fig-b') + nomad('11:02:09 Election timeout reached, restarting election'),
    ].join('\n'),
  );
  expect(logged).toEqual(['fig-a', 'fig-b']);
  expect([end.headline, ...end.details]).toEqual([
    'fig-a began to shut down while it was the leader.',
    'fig-b had no leader at 11:02:09.',
    'fig-a began to stop at 11:02:00.',
  ]);
});

test('a vote request that fails after heartbeats shows no lost leader', async () => {
  const error = `error="dial tcp 10.1.0.4:8201: ${TIMEOUT}"`;
  const { end, losses, problems, isFailure } = await excerpt(
    vault(
      `02:00:00 failed to heartbeat to: peer=10.1.0.4:8201 ${error}`,
      `02:00:01 failed to make requestVote RPC: target="{Voter n4 10.1.0.4:8201}" ${error} term=6`,
    ),
  );
  expect(end.headline).toMatch(/^This member was the leader/);
  expect(new Set(problems.map(({ cause, members }) => `${cause} ${members.join()}`))).toEqual(
    new Set(['peer-unreachable n4']),
  );
  expect([losses, isFailure]).toEqual([[], false]);
});

test.each(['172.x.x.x:4647', 'XX.XX.XX.XX:4647', '<ip>:4647', '***:4647', 'REDACTED'])(
  '%s names nobody',
  async (address) => {
    const { end, losses, members, statements } = await excerpt(
      nomad(
        `05:00:00 rejecting vote request since we have a leader: from=${address} leader=${address}`,
        `05:00:01 peer has newer term, stopping replication: peer="{Voter 77aa77aa-1 ${address}}"`,
        `05:00:01 entering follower state: follower="Node at ${address} [Follower]" leader-address=`,
      ),
    );
    expect(end.headline).toBe('A peer had a later term, so this member stepped down as the leader.');
    expect(losses).toMatchObject([{ cause: 'later-term', leader: 'this member' }]);
    expect(members).toEqual(['this member']);
    expect(statements.join()).not.toContain(address);
  },
);

test('an address that stands for every member names nobody', async () => {
  const logs = sample('hashicorp-killed').map((log) => log.replace(/127\.0\.0\.1:\d+/g, '1.2.3.4:8300'));
  expect((await excerpt(...logs)).statements.join()).not.toContain('1.2.3.4');
});

test('a Vault that keeps its lock in Consul sends the reader there', async () => {
  const { end, text, program, losses, isFailure } = await excerpt(
    `2025-02-03T13:00:00.000Z [WARN]  storage.consul: reconcile unable to talk with Consul backend: error="Unexpected response code: 500"
     2025-02-03T13:00:05.000Z [WARN]  core: leadership lost, stopping active operation`,
  );
  expect(end.headline).toContain('lost its lock in Vault’s storage backend');
  expect(text).toMatch(/m1\.log:1: .*unable to talk with Consul[^]*consul operator raft list-peers/);
  expect(text).not.toMatch(/HashiCorp’s raft|logs of all members/);
  expect([program, losses, isFailure]).toEqual(['Vault', [], true]);
});

test('a vote request shows a candidate, without the line of its new role', async () => {
  const { statements, isFailure } = await excerpt(
    zap(
      campaign('03:00:00', 3, C)[1]!,
      ...[B, C].map((peer) => probe('03:00:01', peer, `dial tcp: ${TIMEOUT}`)),
    ),
  );
  expect(statements).toEqual([
    'a1 asked for votes in term 3, so it had no leader then.',
    `a1 got no answer in time from ${B} and ${C}.`,
  ]);
  expect(isFailure).toBe(true);
});

test('a statement says no more than its lines, and has their time', async () => {
  const { statements } = await excerpt(
    consul(
      `01:00:00 failed to heartbeat to: peer=10.1.0.2:8300 error="${TIMEOUT}"`,
      `09:00:00 failed to heartbeat to: peer=10.1.0.3:8300 error="${TIMEOUT}"`,
      '09:00:01 failed to contact: server-id=n4 time=3s',
      '09:00:01 failed to contact: server-id=n5 time=1s',
      '09:00:02 failed to make requestVote RPC: target="{Voter n6 10.1.',
    ),
  );
  expect(statements.map((why) => why.split('. ')[0])).toEqual([
    'This member got no answer in time from 10.1.0.2:8300',
    'This member got no answer in time from 10.1.0.3:8300',
    'This member was the leader, and had no answer from n4 and n5 for up to 3.0 s.',
    'This member logged a problem with its connection to a peer',
  ]);
});

test('only a line that names its own cause gets advice that changes something', async () => {
  const { excerpt: found } = await excerpt(
    zap(probe('10:00:00', B, `dial tcp: ${REFUSED}`), probe('10:00:01', C, 'x509: certificate has expired')),
  );
  expect(found!.annotations).toMatchObject([
    { label: undefined, help: undefined },
    { label: 'Certificates', help: expect.stringContaining('renew') as string },
  ]);
  expect(found!.steps.flatMap(({ command }) => command ?? [])).toEqual([
    expect.stringContaining('endpoint status'),
    expect.stringContaining('member list'),
  ]);
});

test('many different lines give a short answer that keeps the named cause', async () => {
  const leaders = Array.from(
    { length: 40 },
    (_, i) => `10:01:${10 + i} raft.node: a1 elected leader b${i} at term ${i + 2}`,
  );
  const { excerpt: found } = await excerpt(zap('10:00:00 alarm raised NOSPACE', ...leaders));
  expect(found).toMatchObject({ leftOut: 21, annotations: { length: 20, 0: { label: 'NOSPACE alarm' } } });
});

test('systemd’s “Failed to start” names no cause', async () => {
  const { excerpt: found, isFailure } = await excerpt(
    journal('systemd')(
      '04:00:00 etcd.service: Main process exited, code=exited, status=2/INVALIDARGUMENT',
      '04:00:00 Failed to start etcd key-value store.',
    ),
  );
  expect(found!.annotations).toMatchObject([{ label: undefined, help: undefined, severity: 'error' }]);
  expect(isFailure).toBe(true);
});

describe('a verdict', () => {
  test('on logs that end within the first election is no failure', async () => {
    const { report } = await open([
      unfiltered(
        vault(
          '08:00:00 initial configuration: index=1 servers="[{Suffrage:Voter ID:a Address:10.0.0.1:8201}]"',
          '08:00:00 entering follower state: follower="Node at 10.0.0.1:8201 [Follower]" leader=',
          '08:00:01 heartbeat timeout reached, starting election: last-leader=',
        ),
      ),
    ]);
    expect(report.end.headline).toMatch(/^a is looking for a leader/);
    expect(showsFailure(report)).toBe(false);
  });

  const lacksOf = async (logs: string[]) => (await open(logs)).report.excerpt?.lacks ?? [];
  const logs = sample('hashicorp-cut');

  test.each([
    ['complete logs', logs, []],
    ['two logs of three', logs.slice(1), []],
    ['one log of three', logs.slice(2), ['majority']],
    ['one log at level warn', logs.with(0, warningsOf(logs[0]!)), ['roles']],
    ['a marked omission', logs.with(0, logs[0]!.replace('\n', '\n[...]\n')), ['continuity']],
    ['no times', logs.map((log) => log.replace(/^\S+Z /gm, '')), ['times']],
    ['two logs without a list of members', trio({ a1: [], b2: [] }), ['membership']],
    ['three logs that name nobody else', trio({ a1: [], b2: [], c3: [] }), []],
    [
      'three logs that name a fourth member',
      trio({ a1: [probe('08:00:00', B, TIMEOUT)], b2: [], c3: [] }),
      ['membership'],
    ],
  ])('on %s', async (_, files, lacks) => {
    expect(await lacksOf(files)).toEqual(lacks);
  });

  const grep = (log: string, pattern: RegExp): string =>
    log
      .split('\n')
      .filter((line) => pattern.test(line))
      .join('\n');
  const ofProducts = Object.keys(SAMPLES).filter((name) => !name.startsWith('hashicorp'));

  test.each(ofProducts)('on %s needs the lines that grep removes', async (name) => {
    expect(await lacksOf(sample(name))).not.toContain('context');

    for (const pattern of [/raft/, /raft|leader|elect|term|cluster|member|start|warn|fail/i]) {
      const filtered = sample(name).map((log) => grep(log, pattern));
      const lacks = await lacksOf(filtered).catch(() => ['any line about Raft']);
      expect(lacks, String(pattern)).not.toEqual([]);
    }
  });

  test('is not misled by one filtered log, or by a host that is called raft', async () => {
    const complete = sample('etcd-all-stopped');
    const onHosts = complete.map((log, nth) =>
      log.replace(/^\{/gm, `Jan 05 10:00:00 raft-${nth} etcd[7]: {`),
    );

    expect(await lacksOf(complete.with(1, grep(complete[1]!, /raft/)))).toEqual(['context']);
    expect(await lacksOf(onHosts)).toEqual([]);
  });

  test('needs intact gzip files', async () => {
    const [first = '', ...others] = sample('etcd-killed');
    const packed = gzipSync(first, { level: 0 });
    const changed = Buffer.from(packed.toString('latin1').replace('at term 1', 'at term 7'), 'latin1');
    const empty = gzipSync('');

    for (const file of [
      changed,
      Buffer.concat([changed, empty]),
      packed.subarray(0, -3),
      packed.subarray(0, -500),
    ]) {
      const { report, notes } = await open([file, ...others]);
      expect(report.excerpt?.lacks).toContain('integrity');
      expect(notes.join()).toContain('file1.log is damaged');
    }
    for (const file of [packed, Buffer.concat([empty, packed, empty])])
      expect((await open([file, ...others])).report.excerpt).toBeUndefined();
  });

  test('needs all vote requests of an election, and a list that is whole', async () => {
    const refusals = [B, C].map((peer) => probe('08:00:00', peer, `dial tcp: ${REFUSED}`));
    const twice = [...campaign('08:00:01', 3, B, C), ...campaign('08:00:03', 4, B)];
    expect(await lacksOf([unfiltered(zap(...refusals, ...twice))])).toEqual([]);
    const cutShort = consul(
      '08:00:00 initial configuration: index=1 servers="[{Suffrage:Voter ID:a Address:10.0.0.1:8300} {Suffr',
      '08:00:00 entering follower state: follower="Node at 10.0.0.1:8300 [Follower]" leader=',
    );
    expect(await lacksOf([unfiltered(cutShort)])).toEqual(['membership']);
  });
});

describe('a statement is only about those whom its lines name', () => {
  const [EXPIRED, NO_TLS] = [
    'x509: certificate has expired',
    'tls: first record does not look like a TLS handshake',
  ];
  const suspect = (second: number, node: string) =>
    `10:00:${10 + second} memberlist: Suspect ${node} has failed, no acks received`;

  test('each peer gets its own TLS error, and each error its advice', async () => {
    const failures = [
      probe('10:00:05', B, EXPIRED),
      probe('10:00:05', C, NO_TLS),
      probe('10:00:06', 'd4d4d4d4', NO_TLS),
    ];
    const report = await excerpt(zap('10:00:00 a1 became follower at term 4', ...failures));
    const [expired, noTls] = report.excerpt!.annotations.slice(-2);

    expect(expired!.why).toMatch(new RegExp(`^TLS failed between a1 and ${B}: .*${EXPIRED}`));
    expect(noTls!.why).toMatch(new RegExp(`^TLS failed between a1 and ${C} and d4d4d4d4: .*${NO_TLS}`));
    expect(expired!.help).toMatch(/renew/i);
    expect(noTls!.help).toContain('One side uses TLS');
  });

  test('failed gossip probes name their nodes, and the count has only lines about those', async () => {
    const others = ['web-1', 'web-2', 'web-3'].map((node, nth) => suspect(30 + nth, node));
    const repeated = Array.from({ length: 7 }, (_, nth) => suspect(10 + nth, 'server-2'));
    const { text } = await excerpt(consul(suspect(5, 'server-9'), ...repeated, ...others));

    expect(text).toContain(
      'gossip probes of server-2, web-1, web-2 and web-3. (10 such lines since 10:00:20)',
    );
  });

  test('a late heartbeat is not unexplained beside a slow disk', async () => {
    const late = '10:00:04 failed to send out heartbeat on time (exceeded the 100ms timeout for 2.65s)';
    const denial = 'We did not find out why';

    expect((await excerpt(zap(late))).text).toContain(denial);
    expect(
      (await excerpt(zap('10:00:04 sync duration of 2.8s, expected less than 1s', late))).text,
    ).not.toContain(denial);
  });

  test.for(['<server id> <server address>', '<node ID>'])(
    'no piece of the mask %s is a name',
    async (mask) => {
      const { text } = await excerpt(
        consul(`10:00:01 Failed to make RequestVote RPC to {Voter ${mask}}: dial tcp: ${TIMEOUT}`),
      );

      expect(text).toContain('got no answer in time from a peer.');
    },
  );
});
