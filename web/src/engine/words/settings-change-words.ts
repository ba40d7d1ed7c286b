/** A change of settings in plain words. The types ask for the words of each new setting. */
import type { SettingsChange } from '../protocol/protocol';
import { listed, msText, percentText, rangeText } from './words';

type Words<Section> = { [Key in keyof Section]-?: (value: NonNullable<Section[Key]>) => string };

const turn = (what: string) => (isOn: boolean) => `turn ${isOn ? 'on' : 'off'} ${what}`;

const READS = { log: 'through the log', read_index: 'with ReadIndex', lease: 'under a lease' };

const WORDS: { [Name in keyof SettingsChange]-?: Words<NonNullable<SettingsChange[Name]>> } = {
  raft: {
    election_timeout_ms: (range) => `set the election timeout to ${rangeText(range)}`,
    heartbeat_ms: (ms) => `send heartbeats every ${msText(ms)}`,
    max_batch: (count) => `limit the entries in one AppendEntries to ${count}`,
    window: (count) => `limit the AppendEntries in flight to ${count} per follower`,
    resend_ms: (ms) => `resend entries ${ms > 0 ? `after ${msText(ms)}` : 'with the next heartbeat'}`,
    resend_adapts: turn('longer waits for slow followers'),
    thrifty: (isOn) => `send new entries to ${isOn ? 'only a quorum at first' : 'all followers'}`,
    commit_at_once: (isOn) => `announce commits ${isOn ? 'at once' : 'with the next AppendEntries'}`,
    no_op: turn('a new leader’s no-op'),
    pre_vote: turn('PreVote'),
    check_quorum: turn('CheckQuorum'),
    snapshot_threshold: (count) => (count > 0 ? `compact logs every ${count} entries` : 'never compact logs'),
    snapshot_chunk: (bytes) => `send snapshots in chunks of ${bytes} bytes`,
    reads: (way) => `answer gets ${READS[way]}`,
  },
  network: {
    latency_ms: (range) => `set the latency to ${rangeText(range)}`,
    loss: (share) => (share > 0 ? `lose ${percentText(share)} of the messages` : 'stop losing messages'),
    duplication: (share) => `duplicate ${percentText(share)} of the messages`,
    ordered: (isOn) => (isOn ? 'keep messages in order' : 'let messages overtake each other'),
  },
  disk: {
    sync_ms: (ms) => `let a disk write take ${msText(ms)}`,
    sync_ms_of: (times) => listed(Object.entries(times).map(([replica, ms]) => ownDiskText(replica, ms))),
    blocks: (isOn) => `let replicas ${isOn ? 'do nothing else' : 'go on working'} while they write`,
  },
  asking: {
    retry_ms: (ms) => (ms > 0 ? `let clients retry after ${msText(ms)}` : 'turn off clients’ retries'),
    sessions: turn('sessions'),
    sessions_kept: (count) => `limit the open sessions to ${count}`,
  },
  workload: {
    rate: (rate) =>
      rate > 0 ? `send ${rate} ${rate === 1 ? 'request' : 'requests'} a second` : 'stop the load',
    gets: (share) => `make ${percentText(share)} of the requests gets`,
  },
};

function ownDiskText(replica: string, ms: number | null): string {
  return ms === null
    ? `give ${replica} the usual disk`
    : `let ${replica}’s disk take ${msText(ms)} per write`;
}

export function settingsChangeText(change: SettingsChange): string {
  const changes = [];
  for (const [name, settings] of Object.entries(WORDS)) {
    const values: Record<string, unknown> = { ...change[name as keyof SettingsChange] };

    for (const [key, words] of Object.entries(settings)) {
      if (values[key] !== undefined) changes.push((words as (value: unknown) => string)(values[key]));
    }
  }
  return changes.filter(Boolean).join(', and ') || 'change no setting';
}
