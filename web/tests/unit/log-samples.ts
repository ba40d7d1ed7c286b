/** Logs of real clusters (`tests/logs/make-logs.ts`), with what was done to each, and a way to open logs. */
import { globSync, readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { bytesOfBlob, type Input } from '../../src/sources/input';
import { openSources } from '../../src/sources/sources';

export interface Expected {
  /** Who leads at the end. */
  leader: string;
  /** Each leader that was lost, and why. */
  losses: string[];
  down?: string;
  /** What is wrong at the end, and with which members. */
  problems?: string[];
}

export const SAMPLES: Record<string, Expected> = {
  'zap-paused': { leader: 'm2', losses: ['m1 stalled'] },
  'zap-killed': { leader: 'm3', losses: ['m1 crash'], down: 'm1' },
  'zap-killed-and-back': { leader: 'm1', losses: ['m2 crash'] },
  'zap-restarted': { leader: 'm1', losses: ['m3 shutdown'] },
  'zap-slow-disk': { leader: 'm3', losses: ['m1 slow-disk'] },
  'zap-slow-followers': { leader: 'm1', losses: ['m3 slow-disk'] },
  // Without PreVote, the member that was cut off deposes its successor when it returns.
  'zap-cut': { leader: 'm1', losses: ['m3 cut-off', 'm2 later-term'] },
  'zap-returned': { leader: 'm1', losses: ['m2 later-term'] },
  'zap-transfer': { leader: 'm1', losses: ['m3 transfer'] },
  'zap-removed': { leader: 'm1', losses: ['m2 removed'], problems: ['removed m2'] },
  'zap-no-majority': {
    leader: 'nobody',
    losses: ['m3 no-majority'],
    down: 'm1 m2',
    problems: ['no-majority m1 m2'],
  },
  'capnslog-paused': { leader: 'm3', losses: ['m1 stalled'] },
  'capnslog-killed': { leader: 'm2', losses: ['m1 crash'], down: 'm1' },
  'capnslog-slow-disk': { leader: 'm1', losses: ['m2 slow-disk'] },
  'capnslog-cut': { leader: 'm2', losses: ['m1 cut-off', 'm2 later-term'] },
  'etcd-3.1-cut': { leader: 'm1', losses: ['m3 cut-off', 'm1 later-term'] },
  'hashicorp-paused': { leader: 'm2', losses: ['m1 stalled'] },
  'hashicorp-killed': { leader: 'm1', losses: ['m2 crash'], down: 'm2' },
  // This library sends heartbeats while it waits for its disk.
  'hashicorp-slow-disk': { leader: 'm1', losses: [] },
  'hashicorp-full-disk': { leader: 'm1', losses: ['m1 disk-error'] },
  'hashicorp-cut': { leader: 'm1', losses: ['m2 cut-off', 'm1 later-term'] },
  'hashicorp-returned': { leader: 'm2', losses: ['m2 later-term'] },
  'hashicorp-transfer': { leader: 'm1', losses: ['m3 transfer'] },
  'hashicorp-no-majority': {
    leader: 'nobody',
    losses: ['m3 no-majority'],
    down: 'm1 m2',
    problems: ['no-majority m1 m2'],
  },
  'etcd-healthy': { leader: 'm1', losses: [] },
  'etcd-killed': { leader: 'm2', losses: ['m1 crash'], down: 'm1' },
  'etcd-stopped': { leader: 'm3', losses: ['m1 shutdown'], down: 'm1' },
  'etcd-restarted': { leader: 'm2', losses: ['m3 shutdown'] },
  'etcd-paused': { leader: 'm1', losses: ['m3 stalled'] },
  'etcd-slow-disk': { leader: 'm2', losses: ['m1 slow-disk'] },
  'etcd-cut': { leader: 'm2', losses: ['m1 cut-off'] },
  'etcd-transfer': { leader: 'm2', losses: ['m1 transfer'] },
  'etcd-removed': { leader: 'm3', losses: ['m1 removed'], problems: ['removed m1'] },
  'etcd-all-stopped': {
    leader: 'nobody',
    losses: ['m2 shutdown'],
    down: 'm1 m2 m3',
    problems: ['no-majority m1 m2 m3'],
  },
  'etcd-all-killed-and-back': { leader: 'm3', losses: ['m1 crash'] },
  'etcd-follower-killed': { leader: 'm2', losses: [], down: 'm1', problems: ['peer-unreachable m1'] },
  'etcd-follower-cut': { leader: 'm2', losses: [], problems: ['cut-off m1'] },
  'etcd-no-majority': {
    leader: 'nobody',
    losses: ['m2 no-majority'],
    down: 'm1 m3',
    problems: ['no-majority m1 m3'],
  },
  'etcd-second-failure': {
    leader: 'nobody',
    losses: ['m1 crash'],
    down: 'm1 m2',
    problems: ['no-majority m1 m2'],
  },
  'etcd-alone': { leader: 'nobody', losses: [], down: 'm2 m3', problems: ['no-majority m2 m3'] },
  'etcd-full-disk': { leader: 'm3', losses: ['m1 disk-error'], down: 'm1', problems: ['full-disk m1'] },
  'etcd-full-disks': {
    leader: 'nobody',
    losses: ['m3 disk-error'],
    down: 'm1 m2 m3',
    problems: ['full-disk m1 m2 m3'],
  },
  'etcd-quota': { leader: 'm2', losses: [], problems: ['quota m1 m2 m3'] },
  'etcd-wiped': { leader: 'm1', losses: [], down: 'm2', problems: ['lost-data m2'] },
  'etcd-older-disk': { leader: 'm1', losses: [], down: 'm2', problems: ['lost-data m2'] },
  'etcd-port-taken': { leader: 'm2', losses: [], down: 'm3', problems: ['fatal m3'] },
  'etcd-clock-drift': { leader: 'm3', losses: [], problems: ['clock-drift m3'] },
  'etcd-cluster-ids': { leader: 'nobody', losses: [], problems: ['cluster-id m1 m2 m3'] },
  'etcd-one-cluster-id': { leader: 'm1', losses: [], problems: ['cluster-id m3'] },
  'etcd-certificates': { leader: 'nobody', losses: [], problems: ['certificate m1 m2 m3'] },
  'etcd-unknown-hosts': { leader: 'nobody', losses: [], problems: ['unresolved m1 m2 m3'] },
  'consul-killed': { leader: 'm2', losses: ['m3 crash'], down: 'm3' },
  'consul-stopped': { leader: 'm2', losses: ['m3 shutdown'], down: 'm3' },
  'consul-full-disk': {
    leader: 'm2',
    losses: ['m3 disk-error', 'm3 disk-error'],
    problems: ['full-disk m3'],
  },
  'consul-no-majority': {
    leader: 'nobody',
    losses: ['m2 no-majority'],
    down: 'm1 m3',
    problems: ['no-majority m1 m3'],
  },
  'consul-two-of-three': { leader: 'nobody', losses: [], problems: ['no-peers m1 m2'] },
  'consul-certificates': { leader: 'nobody', losses: [], problems: ['certificate m1 m2 m3'] },
  'consul-bad-entry': {
    leader: 'nobody',
    losses: ['m1 not-established', 'm2 not-established', 'm3 not-established'],
    problems: ['not-established m1 m2 m3'],
  },
  'nomad-killed': { leader: 'm3', losses: ['m2 crash'], down: 'm2' },
  'nomad-stopped': { leader: 'm3', losses: ['m1 shutdown'], down: 'm1' },
  'nomad-paused': { leader: 'm1', losses: ['m3 stalled'] },
  'nomad-all-stopped': {
    leader: 'nobody',
    losses: ['m1 shutdown'],
    down: 'm1 m2 m3',
    problems: ['no-majority m1 m2 m3'],
  },
  'nomad-second-failure': {
    leader: 'nobody',
    losses: ['m1 crash'],
    down: 'm1 m2',
    problems: ['no-majority m1 m2'],
  },
  // m3 still led, but its last line is older than the complaint of m1.
  'nomad-wiped': { leader: 'unknown', losses: [], problems: ['lost-data m1'] },
  // No line of Nomad states the size of the cluster, so there is no verdict.
  'nomad-two-of-three': {
    leader: 'unknown',
    losses: [],
    problems: ['no-peers m1', 'no-peers m2', 'unknown m2', 'unknown m1'],
  },
  'nomad-certificates': { leader: 'nobody', losses: [], problems: ['certificate m1 m2 m3'] },
  'nomad-unknown-hosts': { leader: 'nobody', losses: [], problems: ['unresolved m1 m2 m3'] },
  'vault-killed': { leader: 'm3', losses: ['m1 crash'], down: 'm1' },
  'vault-step-down': { leader: 'm3', losses: ['m1 transfer'] },
  // m2 and m3 never start their Raft, so no line of theirs names its writer.
  'vault-unknown-hosts': { leader: 'unknown', losses: [], problems: ['unresolved m2', 'unresolved m3'] },
  // The leader was killed, but members without a vote never dial it, so no line shows that.
  'vault-non-voters': { leader: 'unknown', losses: [], problems: ['non-voter m2 m3'] },
  // m4 joined as a learner. Then m2 and m1 were killed.
  'capnslog-learner': {
    leader: 'nobody',
    losses: ['m1 crash'],
    down: 'm1 m2',
    problems: ['no-majority m1 m2'],
  },
  // Nobody added m4, so it died at its start. Then m1 and m3 were killed.
  'zap-failed-join': {
    leader: 'nobody',
    losses: ['m2 no-majority'],
    down: 'm1 m3 m4',
    problems: ['member-list m4', 'no-majority m1 m3'],
  },
  // m2 and m3 were killed. m1 was stopped, and restarted with --force-new-cluster.
  'capnslog-forced': { leader: 'm1', losses: ['m1 no-majority'] },
  // The log of m1 ends with its shutdown. It restarted before m3 was killed.
  'capnslog-log-ends': { leader: 'm1', losses: ['m3 crash'], down: 'm3' },
  // m2 and m3 were restarted in turn, and then both paused, which no line tells from a partition.
  'capnslog-paused-followers': { leader: 'unknown', losses: ['m1 no-quorum'], problems: ['unreachable m1'] },
};

export function sample(name: string): string[] {
  const folder = new URL(`../logs/${name}/`, import.meta.url);
  return globSync('*', { cwd: folder })
    .sort()
    .map((file) => gunzipSync(readFileSync(new URL(file, folder))).toString());
}

export const inputOf = (name: string, file: string | Buffer): Input => ({
  name,
  bytes: bytesOfBlob(new Blob([new Uint8Array(Buffer.from(file))])),
});

export async function open(files: (string | Buffer)[], prefix = 'file') {
  const inputs = files.map((file, i) => inputOf(`${prefix}${i + 1}.log`, file));
  const { report, ...rest } = await openSources(inputs, () =>
    Promise.reject(new Error('logs need no checker')),
  );
  return {
    ...rest,
    report: report!,
    causes: report!.losses.map(({ leader = '', cause }) => `${leader} ${cause}`),
    problems: report!.problems.map(({ cause, members }) => `${cause} ${members.join(' ')}`),
  };
}
