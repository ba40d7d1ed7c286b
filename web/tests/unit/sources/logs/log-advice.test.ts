import { expect, test } from 'vitest';
import {
  answer,
  campaign,
  consul,
  election,
  journal,
  nomad,
  probe,
  REFUSED,
  TIMEOUT,
  vault,
  zap,
  unfiltered,
} from '../../log-lines';
import { open, sample } from '../../log-samples';

const [B, C] = ['b2b2b2b2', 'c3c3c3c3'];

const alone = (error: string) => [
  '09:59:59 a1 switched to configuration voters=(161 2998055602 3284386755)',
  probe('10:00:00', B, `dial tcp 10.0.0.2:2380: ${error}`),
  probe('10:00:00', C, `dial tcp 10.0.0.3:2380: ${error}`),
  ...campaign('10:00:01', 5, B, C),
];

const voters = (port: number, count: number) =>
  `09:59:59 initial configuration: index=9 servers="[${Array.from({ length: count }, (_, i) => `{Suffrage:Voter ID:10.0.0.${i + 1}:${port} Address:10.0.0.${i + 1}:${port}}`).join(' ')}]"`;

const bothFail = (port: number, error: string) =>
  election('10:00:01', port, { '10.0.0.2': error, '10.0.0.3': error });

test.each([
  ['timeouts in etcd', zap(...alone(TIMEOUT))],
  ['timeouts in Consul', consul(voters(8300, 3), ...bothFail(8300, TIMEOUT))],
  ['two closed ports in a cluster of unknown size', consul(...bothFail(8300, REFUSED))],
  ['two closed ports of five', consul(voters(8300, 5), ...bothFail(8300, REFUSED))],
  ['a member without a vote', vault('10:00:00 not part of stable configuration, aborting election')],
  ['another cluster ID', zap('10:00:00 request cluster ID mismatch (got 12ab want 34cd)')],
])('%s: no majority is shown to be gone, so there is no last resort', async (_, paste) => {
  const { report, text } = await answer(paste);
  expect(report.problems[0]!.help).toBeTruthy();
  expect(report.problems.flatMap(({ lastResort }) => lastResort ?? [])).toEqual([]);
  expect(text).not.toMatch(/force-new-cluster|peers\.json|cluster-reset/);
});

test.each([
  [zap(...alone(REFUSED)), 'etcdutl snapshot restore', 'https://etcd.io/'],
  [journal('k3s')(...alone(REFUSED)), 'k3s server --cluster-reset', 'https://docs.k3s.io/'],
  [journal('rke2')(...alone(REFUSED)), 'rke2 server --cluster-reset', 'https://docs.rke2.io/'],
  [consul(voters(8300, 3), ...bothFail(8300, REFUSED)), 'the same raft/peers.json', '/consul/'],
  [nomad(voters(4647, 3), ...bothFail(4647, REFUSED)), 'keystore', '/nomad/'],
  [vault(voters(8201, 3), ...bothFail(8201, REFUSED)), 'the same raft/peers.json', '/vault/'],
])('a last resort has all its conditions, and the page of its vendor: %#', async (paste, step, site) => {
  const { report, text } = await answer(unfiltered(paste));
  const { lastResort, lastResortDocs } = report.problems[0]!;
  expect(lastResort).toMatch(
    /can lose committed writes.*cannot come back.*Stop all other members first.*copy.*Then.*never start again with their old data/,
  );
  expect(lastResort).toContain(step);
  expect(lastResortDocs).toMatchObject([{ url: expect.stringContaining(site) as string }]);
  expect(text).toContain(` ${lastResortDocs[0]!.url}`);
});

test('the advice on the quota says what compaction and defragmentation cost', async () => {
  const { text } = await answer(zap('10:00:01 alarm raised NOSPACE'));
  expect(text).toMatch(
    /drops all older revisions.*one member at a time.*no reads or writes.*\n.*maintenance/,
  );
});

test.each(['etcd-wiped', 'nomad-wiped', 'etcd-one-cluster-id'])(
  '%s: the advice to replace a member has its conditions',
  async (name) => {
    const { report } = await open(sample(name));
    expect(report.problems[0]!.help).toMatch(/while the others have a leader.*copy.*one of only two members/);
    expect(report.problems[0]!.help!.includes('etcdctl')).toBe(name.startsWith('etcd'));
  },
);
