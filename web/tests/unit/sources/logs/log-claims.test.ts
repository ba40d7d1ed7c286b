/** Pairs of logs that differ in the line which a claim needs. Without that line, the answer must not make the claim. */
import { expect, test } from 'vitest';
import { showsFailure } from '../../../../src/sources/logs/answer/why';
import { answer, campaign, capnslog, consul, nomad, probe, REFUSED, trio, zap } from '../../log-lines';
import { open } from '../../log-samples';

const [B, C] = ['b2b2b2b2', 'c3c3c3c3'];
const follows = (time: string, id: string) => `${time} raft.node: ${id} elected leader ${B} at term 4`;

/** B leads, and a1 then writes these lines. */
const led = (lines: string[], write = zap) =>
  trio(
    {
      a1: [follows('07:00:01', 'a1'), ...lines],
      [B]: [`07:00:01 ${B} became leader at term 4`],
      [C]: [follows('07:00:01', C)],
    },
    write,
  );

const lost = `08:00:00 raft.node: a1 lost leader ${B} at term 4`;

test('a leader is given up for a while only if the member finds it again', async () => {
  const summaryOf = async (...lines: string[]) => (await open(led(lines))).report.summary;
  expect(await summaryOf(lost, follows('08:00:03', 'a1'))).toContain('stopped following for a while');
  expect(await summaryOf(lost)).not.toMatch(/for a while|no lost leader/);
});

test('a time without a leader is told, though a leader follows', async () => {
  const { report, text } = await answer(
    consul('10:00:00 failed to sync: error="No cluster leader"', '10:00:09 New leader elected: payload=s2'),
  );
  expect(text).toMatch(
    /^This member heard at 10:00:09 that s2 had been elected[^]*10:00:00 +This member found no leader/,
  );
  expect(showsFailure(report)).toBe(false);
});

test('a slow read shows a slow member only if it did not wait for a leader', async () => {
  const causesWith = async (time: string) => {
    const read = `${time} W | etcdserver: read-only range request "key:\\"/a\\" " with result "size:4" took too long (4.2s) to execute`;
    const { report } = await open(led([lost, follows('08:00:03', 'a1'), read], capnslog));
    return report.problems.map(({ cause }) => cause);
  };
  expect(await causesWith('08:00:04')).toEqual([]);
  expect(await causesWith('08:00:30')).toEqual(['overloaded']);
});

test('one election is in vain if the candidate’s last entry is many terms old', async () => {
  expect(showsFailure((await answer(zap(...campaign('08:00:00', 3, B, C)))).report)).toBe(false);
  expect(showsFailure((await answer(zap(...campaign('08:00:00', 43, B, C)))).report)).toBe(true);
});

test('a peer is not down if its machine connects around the time of the refusal', async () => {
  const downWith = async (time: string, host: string) => {
    const lines = [
      probe('08:00:02', B, `dial tcp 10.0.0.2:2380: ${REFUSED}`),
      `${time} rejected connection from "${host}:40112" (error "tls: bad certificate", ServerName "")`,
    ];
    const { report } = await open(led(lines.toSorted(), capnslog));
    return report.end.down.length;
  };
  expect(await downWith('08:00:03', '10.0.0.2')).toBe(0);
  expect(await downWith('07:59:01', '10.0.0.2')).toBe(1);
  expect(await downWith('08:00:03', '10.0.0.9')).toBe(1);
});

test('a server without known peers need not be one of a new cluster', async () => {
  const { text } = await answer(nomad('10:00:00 no known peers, aborting election'));
  expect(text).toMatch(/No known peers\. [^]*If the cluster has run before/);
});

test('a member that dies because no peer answers its join gets advice on the peers', async () => {
  const { report } = await answer(
    capnslog('08:00:00 C | etcdmain: cannot fetch cluster info from peer urls: …'),
  );
  expect(report.problems[0]!.help).toContain('Check that one of them is running');
});

test('an unknown client’s failed request is quoted, with the log to open instead', async () => {
  const line = `{"level":"warn","msg":"rpc error: code = Unavailable","error":"dial tcp 10.0.0.1:2379: ${REFUSED}"}`;
  await expect(answer(line)).rejects.toThrow(/fails with “dial tcp 10.0.0.1:2379.*the server’s own log/);
});
