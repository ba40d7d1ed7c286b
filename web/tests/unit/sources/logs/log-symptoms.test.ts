/** Pastes that name no cause. The answer retells what they show, and claims nothing that another situation would refute. */
import { describe, expect, test } from 'vitest';
import { showsFailure } from '../../../../src/sources/logs/answer/why';
import {
  answer,
  campaign,
  capnslog,
  consul,
  election,
  journal,
  nomad,
  TIMEOUT,
  trio,
  vault,
  zap,
} from '../../log-lines';
import { open } from '../../log-samples';

const [B, C] = ['b2b2b2b2', 'c3c3c3c3'];
const thrice = (message: string) => [1, 2, 3].map((second) => `10:00:0${second} ${message}`);
const causesOf = async (paste: string) => (await answer(paste)).report.problems.map(({ cause }) => cause);

test.each([
  [
    'lost-contact',
    'heard nothing from the leader 10.0.0.2:8300',
    consul('10:00:05 heartbeat timeout reached, starting election: last-leader=10.0.0.2:8300'),
  ],
  [
    'lost-contact',
    'no answer from s3 for 2.6 s',
    nomad('10:00:05 failed to contact: server-id=s3 time=2.6s'),
  ],
  [
    'candidate',
    'refused to vote for 10.0.0.3:8300',
    consul('10:00:05 rejecting vote request since we have a leader: from=10.0.0.3:8300 leader=10.0.0.2:8300'),
  ],
  [
    'buffer-full',
    `dropped messages to ${B}`,
    capnslog(`10:00:05 W | rafthttp: dropped MsgApp to ${B} since streamMsg's sending buffer is full`),
  ],
  [
    'timeouts',
    'A read on this member got no answer',
    capnslog('10:00:05 W | etcdserver: timed out waiting for read index response'),
  ],
  [
    'stranger',
    `not in its own list: ${C}`,
    capnslog(`10:00:05 E | rafthttp: failed to find member ${C} in cluster 77aa`),
  ],
  [
    'behind',
    'from its own log',
    vault(...thrice('failed to get previous log: previous-index=90 last-index=4')),
  ],
  [
    'behind',
    'from 10.0.0.3:8300’s log',
    consul(...thrice('AppendEntries to 10.0.0.3:8300 rejected, sending older logs (next: 5)')),
  ],
  ['gossip', 'probes of web7', consul('10:00:05 memberlist: Suspect web7 has failed, no acks received')],
  [
    'request-fails',
    '10.0.0.9:4647',
    nomad(`10:00:05 rpc error: failed to get conn: dial tcp 10.0.0.9:4647: ${TIMEOUT}`),
  ],
])('%s: %s', async (cause, words, paste) => {
  const { report, text } = await answer(paste);
  expect(report.problems).toMatchObject([{ cause, severity: 'warning' }]);
  expect(text).toContain(words);
  expect(report.end.down).toEqual([]);
});

describe('a member that cannot publish itself', () => {
  const publish = '08:00:07 E | etcdserver: publish error: etcdserver: request timed out';

  test('is a failure until it has', async () => {
    expect(showsFailure((await answer(capnslog(publish))).report)).toBe(true);
    expect(
      await causesOf(
        capnslog(publish, '08:00:09 I | etcdserver: published {Name:m1 ClientURLs:[]} to cluster 77aa'),
      ),
    ).toEqual([]);
  });

  test('has its cause first, if the lines have one', async () => {
    const mismatch = `08:00:08 E | rafthttp: request sent was ignored (cluster ID mismatch: peer[${B}]=11, local=22)`;
    expect(await causesOf(capnslog(publish, mismatch))).toEqual(['cluster-id', 'timeouts']);
  });
});

test('a read that was given up shows no slow member', async () => {
  const read = (result: string) =>
    capnslog(
      `08:00:07 W | etcdserver: read-only range request "key:\\"/a\\" " with result "${result}" took too long (2s) to execute`,
    );
  expect(await causesOf(read('size:4'))).toEqual(['overloaded']);
  expect(await causesOf(read('error:context deadline exceeded'))).toEqual(['timeouts']);
});

test('the lines of etcd’s client are a failure, but no member’s', async () => {
  const { report, text } = await answer(
    '{"level":"warn","ts":"2025-02-03T08:00:00.000Z","logger":"etcd-client","msg":"retrying of unary invoker failed","error":"context deadline exceeded"}',
  );
  expect(text).toContain('A request from a client to a server failed');
  expect(report.end.down).toEqual([]);
  expect(showsFailure(report)).toBe(true);
});

test('repeated elections are a failure', async () => {
  const times = ['08:00:00', '08:00:02', '08:00:04'];
  expect(await causesOf(zap(...times.flatMap((time, i) => campaign(time, 3 + i, B, C))))).toEqual([
    'no-votes',
  ]);
  expect(await causesOf(consul(...times.flatMap((time) => election(time, 8300))))).toEqual(['no-votes']);
});

test('a Vault that is sealed is not called down', async () => {
  const { text } = await answer(vault('10:00:00 marked as sealed'));
  expect(text).toContain('was sealed at 10:00:00');
  expect(text).not.toContain('is down');
});

test('a member whose log goes on after its death may run again', async () => {
  const death = '08:00:00 C | etcdmain: open /data/x: permission denied';
  const textWith = async (...lines: string[]) =>
    (await open(trio({ a1: lines, b2: [], c3: [] }, capnslog))).report.end.details.join();
  expect(await textWith(death)).toContain('has been down since');
  expect(await textWith(death, '08:09:00 I | mvcc: store.index: compact 7')).toContain('may have restarted');
});

test('an exit in the journal is told with the line just before it', async () => {
  const exit = journal('systemd')(
    '08:00:05 etcd.service: Main process exited, code=exited, status=1/FAILURE',
  );
  const after = (time: string) =>
    answer(journal('etcd')(`${time} listen tcp 10.0.0.1:2380: bind: cannot assign requested address`), exit);
  expect((await after('08:00:05')).text).toMatch(
    /before its exit, host1 logged “listen tcp[^]*does not have that address/,
  );
  expect((await after('07:00:05')).text).not.toContain('listen tcp');
});

test('an error is read behind words that begin another message', async () => {
  const line =
    '08:00:00 E | runner: failed to join the others: failed to start etcd: bind: address already in use';
  expect((await answer(capnslog(line))).text).toContain('Another process is listening on that port');
});

test('a lost leadership is told, though the member soon follows another', async () => {
  const { report } = await answer(
    nomad(
      '10:00:00 cluster leadership lost',
      '10:00:01 entering candidate state: node="Node at 10.0.0.1:4647 [Candidate]" term=7',
      '10:00:02 entering follower state: follower="Node at 10.0.0.1:4647 [Follower]" leader=10.0.0.2:4647',
    ),
  );
  expect(report.losses).toMatchObject([{ leader: '10.0.0.1:4647' }]);
});

test('an election has not failed while it is under way', async () => {
  const [timeout, candidate] = election('10:00:00', 8300) as [string, string];
  const complaint = '10:00:01 failed to sync: error="No cluster leader"';
  expect(await causesOf(consul(candidate, complaint))).toEqual(['unknown']);
  expect(await causesOf(consul(timeout, candidate, complaint))).toEqual(['no-votes', 'unknown']);
});

test('a fatal line of klog has its own time, not that of the next start', async () => {
  const { text } = await answer(
    'F0203 08:00:00.100000     7 server.go:1] leaderelection lost',
    'time="2025-02-03T08:00:09Z" level=info msg="Starting k3s"',
  );
  expect(text).toMatch(/\n08:00:00 +Lease lost/);
});

test('only a process that was killed points to the OOM killer', async () => {
  const after = async (how: string) =>
    (await answer(journal('systemd')(`08:00:05 etcd2.service: Main process exited, ${how}`))).text;
  expect(await after('code=killed, status=9/KILL')).toContain('OOM killer');
  expect(await after('code=exited, status=1/FAILURE')).toContain('exited on its own');
});

test('the raft lines of etcd 2.0 are not refused', async () => {
  expect((await answer(`2015/02/03 08:00:00 raft: ${B} decreased progress of ${C}`)).report.program).toBe(
    'etcd',
  );
});
