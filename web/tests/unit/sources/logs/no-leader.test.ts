import { expect, test } from 'vitest';
import { showsFailure } from '../../../../src/sources/logs/answer/why';
import { linesOfEnd } from '../../../../src/sources/logs/answer/report-text';
import { consul, trio, zap as etcd } from '../../log-lines';
import { open, sample } from '../../log-samples';

const FOLLOWS = '10:00:00 raft.node: a1 elected leader b2 at term 4';
const LEADS = '09:00:00 b2 became leader at term 4';
const JOURNAL = 'Feb 03 10:00:05 host1';

test.each([
  [
    'panic: tocommit(90) is out of range [lastIndex(0)]. Was the raft log corrupted?',
    'lost-data',
    'tocommit(90)',
  ],
  [
    '2019-01-02 03:04:05.6 C | etcdmain: member 1a2b has already been bootstrapped',
    'lost-data',
    'member 1a2b has',
  ],
  ['request cluster ID mismatch (got 12ab want 34cd)', 'cluster-id', 'got 12ab'],
  [
    '2019-01-02 03:04:05.6 I | embed: rejected connection from "10.0.0.2:5" (error "tls: bad certificate", ServerName "")',
    'certificate',
    'bad certificate',
  ],
  [
    '2019-01-02 03:04:05.6 W | rafthttp: health check for peer 12ab34cd56 could not connect: x509: certificate has expired',
    'certificate',
    'has expired',
  ],
  [
    '2019-01-02 03:04:05.6 W | rafthttp: the clock difference against peer 12ab34cd56 is too high [7.5s > 1s]',
    'clock-drift',
    '7.5 s behind',
  ],
  ['2019-01-02 03:04:05.6 W | etcdserver: alarm NOSPACE raised by peer 12ab', 'quota', 'NOSPACE'],
  [consul('10:00:00 no known peers, aborting election'), 'no-peers', 'no known peers'],
  [consul('10:00:00 not part of stable configuration, aborting election'), 'non-voter', 'not part of stable'],
  [
    consul('10:00:00 rejecting vote request since node is not a voter: from=10.0.0.9:8300'),
    'non-voter',
    '10.0.0.9',
  ],
  [
    consul('10:00:00 failed to establish leadership: error="CA is \\"broken\\""'),
    'not-established',
    'CA is "broken"',
  ],
  [consul('10:00:00 failed to sync: error="No cluster leader"'), 'unknown', 'No cluster leader'],
  [
    '==> Error starting agent: Failed to start Consul server: invalid database',
    'damaged',
    'invalid database',
  ],
  ['fatal error: runtime: out of memory', 'fatal', 'out of memory'],
  ['{"level":"panic","ts":"2025-02-03T10:00:00.1Z","msg":"never seen before"}', 'fatal', 'never seen before'],
  [
    `${JOURNAL} k3s[7]: time="2025-02-03T10:00:05Z" level=fatal msg="leaderelection lost for k3s"`,
    'lease',
    'host1 died',
  ],
  [`${JOURNAL} k3s[7]: F0203 10:00:05.123456 7 server.go:1] odd state`, 'fatal', '“odd state”'],
  [`${JOURNAL} systemd[1]: k3s.service: Main process exited, code=killed, status=9/KILL`, 'fatal', '9/KILL'],
])('one line is enough: %s', async (line, cause, words) => {
  const { report } = await open([line]);
  expect(report.problems).toMatchObject([{ cause, evidence: [{ text: line }] }]);
  expect(report.problems[0]!.why).toContain(words);
  expect(report.losses).toEqual([]);
  expect(linesOfEnd(report).join()).not.toMatch(/1970|undefined/);
});

test('rke2 exits without its etcd, and a fatal line of another program is quoted but kills no member', async () => {
  const member = `Feb 03 10:00:00 host1 etcd[3]: ${etcd(FOLLOWS)}\n`;
  const rke2 = await open([`${member}${JOURNAL} rke2[7]: level=fatal msg="leaderelection lost for rke2"`]);
  expect(rke2.report).toMatchObject({ end: { down: [] }, problems: [{ cause: 'lease' }] });
  const { report, notes } = await open([`${member}${JOURNAL} dockerd[9]: level=fatal msg="no bridge"`]);
  expect(report).toMatchObject({ problems: [] });
  expect(notes.join()).toContain('“no bridge”');
});

test.each([
  '2025-02-03T10:00:09.000Z [ERROR] agent.server: recovered from panic: nil map',
  etcd('10:00:09 key \\"level\\":\\"fatal\\" panic: x'),
  '{"ts":"2025-02-03T10:00:09.0Z","msg":"rejected connection on client endpoint","error":"tls: bad certificate"}',
  '{"ts":"2025-02-03T10:00:09.0Z","msg":"rejected connection on peer endpoint","error":"tls: first record is odd"}',
])('a healthy member may write %s', async (line) => {
  const [a1, ...others] = trio({ a1: [FOLLOWS], b2: [LEADS], c3: [] });
  const { report } = await open([`${a1!}\n${line}`, ...others]);
  expect(report.problems).toEqual([]);
  expect(showsFailure(report)).toBe(false);
});

test('an error that a restart has ended is still quoted, but the member is not down', async () => {
  const [m1, m2, m3] = sample('etcd-healthy');
  const fatal = '{"level":"fatal","ts":"2026-01-01T00:00:00.0Z","msg":"bad flag"}\n';
  const { report } = await open([m1!, fatal + m2!, m3!]);
  expect(report.end).toMatchObject({ leader: 'm1', down: [] });
  expect(report.problems[0]!.why).toBe('m2 died of an error: “bad flag”. m2 has restarted since.');
});

test('a panic takes its time from the members that saw it, not from the line before it', async () => {
  const [b2, ...others] = trio({
    b2: [LEADS],
    a1: [FOLLOWS, '10:30:00 raft.node: a1 lost leader b2 at term 4', '10:30:02 a1 became leader at term 5'],
    c3: [],
  });
  const { report } = await open([`${b2!}\npanic: runtime error: index out of range`, ...others]);
  expect(report.losses).toMatchObject([{ cause: 'crash', leaderless: expect.closeTo(2000, 0) as number }]);
});

test('a paste without times shows failed elections, unless a leader follows them', async () => {
  const paste = `[WARN]  raft: Election timeout reached, restarting election
[ERROR] raft: failed to make requestVote RPC: target="{Voter b 10.0.0.2:8300}" error="dial tcp: i/o timeout"
[ERROR] raft: failed to make requestVote RPC: target="{Voter c 10.0.0.3:8300}" error="dial tcp: i/o timeout"`;
  const { report } = await open([paste]);
  expect(report.problems).toMatchObject([
    { cause: 'no-votes' },
    { cause: 'unreachable', why: expect.stringContaining('no answer in time from b and c') as string },
  ]);
  const won = await open([`${paste}\n[INFO]  raft: election won: tally=2`]);
  expect(won.report.end.headline).toBe('This member was the leader.');
  expect(showsFailure(won.report)).toBe(false);
});

test('an election that is under way when a paste ends is not in vain', async () => {
  const closed = '10:00:09 peer b2b2b2b2 became inactive: EOF';
  const { report } = await open([etcd(closed, '10:00:10 a1 became candidate at term 5')]);
  expect(showsFailure(report)).toBe(false);
});

test('a paste is not put down to the only other server that it names', async () => {
  const { problems } = await open([
    consul(
      '10:00:00 retry join completed',
      '10:00:00 adding server: name=other addr=10.0.0.2:4647',
      '10:00:09 not part of stable configuration, aborting election',
    ),
  ]);
  expect(problems).toEqual(['non-voter this member']);
});

test('a member that cannot join is told why, even if the logs of the others go on for longer', async () => {
  const [m1, m2, m3] = sample('etcd-one-cluster-id');
  const { problems } = await open([m1!, m2!, m3!.split('\n').slice(0, -20).join('\n')]);
  expect(problems).toEqual(['cluster-id m3']);
});

test('a cleared alarm is no problem', async () => {
  const { problems } = await open([
    etcd(FOLLOWS, '10:00:01 alarm raised NOSPACE', '10:05:00 alarm disarmed NOSPACE'),
  ]);
  expect(problems).toEqual([]);
});

test('a follower that alone has lost its leader shows no loss', async () => {
  const { report } = await open([sample('etcd-follower-cut')[0]!]);
  expect(report).toMatchObject({ losses: [], end: { state: 'unknown' } });
  const back = await open([
    consul(
      '10:00:00 heartbeat timeout reached, starting election: last-leader-addr=10.0.0.2:8300',
      '10:00:00 entering candidate state: node="Node at 10.0.0.1:8300 [Candidate]" term=5',
      '10:00:09 entering follower state: follower="Node at 10.0.0.1:8300 [Follower]" leader-address=10.0.0.2:8300',
    ),
  ]);
  expect(back.report.losses).toEqual([]);
});

test('a follower’s log tells neither a stop nor a crash', async () => {
  for (const name of ['consul-stopped', 'consul-killed']) {
    const { report } = await open([sample(name)[0]!]);
    expect(report.losses, name).toMatchObject([{ cause: 'gone' }]);
    expect(report.losses[0]!.help).not.toContain('OOM');
  }
});

test('a gap in a log is no outage, but a long run of elections is one', async () => {
  const lost = [FOLLOWS, '10:00:10 raft.node: a1 lost leader b2 at term 4'];
  const elected = '10:20:10 raft.node: a1 elected leader c3 at term 9';
  const [gap] = (await open(trio({ a1: [...lost, elected], b2: [], c3: [] }))).report.losses;
  expect(gap).toMatchObject({
    leaderless: undefined,
    outcome: expect.stringContaining('no election for 20 min') as string,
  });
  const tries = Array.from(
    { length: 600 },
    (_, i) =>
      `${new Date(36_010_000 + i * 2000).toISOString().slice(11, 19)} a1 became pre-candidate at term 4`,
  );
  const [outage] = (await open(trio({ a1: [...lost, ...tries, elected], b2: [], c3: [] }))).report.losses;
  // The outage began one election timeout before the first election.
  expect(outage!.leaderless).toBe(1_201_000);
});

test('the time in which all were down is an outage', async () => {
  const [loss] = (await open(sample('etcd-all-killed-and-back'))).report.losses;
  expect(loss!.why).toMatch(/^m1, m2 and m3 were all down/);
  // They were down for 6 s.
  expect(loss!.leaderless).toBeGreaterThan(6000);
});

test('a second failure names the first', async () => {
  const { report } = await open(sample('etcd-second-failure'));
  expect(report.problems[0]!.why).toMatch(/^m2 was already down when the leader m1 went down too/);
  expect(report.losses[0]!.why).toMatch(/m2 was already down/);
});

test('a new cluster has never had a leader, and is not told to force one', async () => {
  const { report } = await open(sample('etcd-alone'));
  expect(report.end.headline).toMatch(/m1 has never had a leader/);
  expect(report.problems[0]!.lastResort).toBeUndefined();
});

test.each([
  [
    '[logterm: 4, index: 9, vote: 0] rejected MsgPreVote from a1 [logterm: 4, index: 7] at term 4',
    'log is older',
  ],
  [
    '[logterm: 4, index: 7, vote: 0] ignored MsgPreVote from a1 [logterm: 4, index: 7] at term 4: lease is not expired',
    'there is still a leader',
  ],
])('the reason of a refused vote is read: %s', async (refusal, words) => {
  const tries = ['10:00:01', '10:00:02', '10:00:03'].map(
    (time) => `${time} a1 became pre-candidate at term 4`,
  );
  const { report } = await open(trio({ a1: tries, b2: [], c3: [`10:00:03 c3 ${refusal}`] }));
  expect(report.problems).toMatchObject([
    { cause: 'votes-refused', why: expect.stringContaining(words) as string },
  ]);
});

test('Consul’s own words stand in for those of its raft library', async () => {
  const { report } = await open([
    consul('10:00:00 election won: tally=2', '10:07:00 cluster leadership lost'),
  ]);
  expect(report.losses).toMatchObject([{ leader: 'this member', at: Date.UTC(2025, 1, 3, 10, 7) }]);
});

test('full send buffers are a problem of their own, and cost no leader', async () => {
  const full = '10:00:01 dropped internal Raft message since sending buffer is full (overloaded network)';
  const { problems, losses } = (await open([etcd(FOLLOWS, full)])).report;
  expect(problems.map(({ cause }) => cause)).toEqual(['buffer-full']);
  expect(losses).toEqual([]);
});

test.each([
  '{"message":"a1 became leader at term 2","timestamp":"2025-02-03T10:00:00.5Z"}',
  '{"message":"a1 became leader at term 2","time":1738576800500}',
  'level=info msg="a1 became leader at term 2" time="2025-02-03T11:00:00.5+01:00"',
])('a time after the message is read: %s', async (line) => {
  expect((await open([line])).report.end.at).toBe(Date.UTC(2025, 1, 3, 10, 0, 0, 500));
});

test.each([
  [
    'Kafka',
    '[2025-02-03 10:00:00,1] INFO [RaftManager id=1] Completed transition (org.apache.kafka.raft.QuorumState)',
  ],
  ['NATS', '[7] 2025/02/03 10:00:00.100 [WRN] JetStream cluster no metadata leader\npanic: oh'],
  ['ClickHouse Keeper', '2025.02.03 10:00:00.1 [ 7 ] {} <Warning> RaftInstance: Election timeout'],
  ['JRaft', '2025-02-03 10:00:00,1 INFO Node <naming/10.0.0.1:7848> term 3 start preVote.'],
  ['CockroachDB', 'I250203 10:00:00.100000 77 raft.go:1 [n1,s1,r7/1:/Table/3] 5  1 became leader at term 6'],
])('a log of %s is refused by name', async (system, text) => {
  await expect(open([text])).rejects.toThrow(new RegExp(`log from ${system}, .*playback format`));
});

test('the playback has a band for each time that the answer names', async () => {
  const { report, playback } = await open(sample('zap-slow-disk'));
  expect(report.losses[0]!.outcome).toContain('1.7 s');
  const bands = playback.events.flatMap((event) =>
    event.type === 'band' ? [[event.text, event.member, Math.round((event.until! - event.at) / 1e5)]] : [],
  );
  expect(bands).toEqual([
    ['no leader for 1.7 s', undefined, 17],
    ['m1 waits 3.0 s for its disk', 'm1', 30],
  ]);
});
