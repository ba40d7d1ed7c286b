/** What each cause is called, and what to do about it. */
import { runsEtcd, type Product } from '../facts/facts';
import { docsOn, type DocLink, type Topic } from './vendor-docs';

export interface Advice {
  text: string | ((product: Product) => string);
  /** The pages of the vendor's manual that back it. */
  topics: Topic[];
}

export const advice = (text: Advice['text'], ...topics: Topic[]): Advice => ({ text, topics });

/** An advice in the words of one product. */
export function worded(one: Advice | undefined, product: Product): { text?: string; docs: DocLink[] } {
  if (!one) return { docs: [] };
  const text = typeof one.text === 'string' ? one.text : one.text(product);
  return { text, docs: docsOn(one.topics, product) };
}

const ONE_OF_TWO =
  'Do not remove one of only two members: the removal needs both, and a failure during it leaves no majority.';

/** How a member that has lost its data, or its place in the cluster, comes back. */
export function replacing(product: Product): string {
  const steps =
    product === 'etcd'
      ? 'remove it (etcdctl member remove), add it again (etcdctl member add), and start it with an empty data directory and --initial-cluster-state=existing'
      : runsEtcd(product)
        ? 'remove it from etcd’s members, and let it rejoin without its server/db directory'
        : `remove it${product === 'unknown' ? '' : ' (operator raft remove-peer)'}, and let it rejoin with an empty data directory`;
  return `Replace a member only while the others have a leader without it: stop it, copy its data directory, ${steps}. Data that only this member has is lost. ${ONE_OF_TWO}`;
}

const longerTimeout = (product: Product) =>
  runsEtcd(product)
    ? 'a longer --election-timeout, the same on all members,'
    : product === 'vault'
      ? 'a higher performance_multiplier'
      : product === 'consul' || product === 'nomad'
        ? 'a higher raft_multiplier'
        : 'a longer election timeout';

const ADVERTISED: Partial<Record<Product, string>> = {
  etcd: '--initial-advertise-peer-urls, and etcdctl member update for a member that is already listed',
  consul: '-advertise or -bind',
  nomad: 'the advertise block',
  vault: 'cluster_addr',
};

/** For a peer that is listed under an address such as 127.0.0.1. */
export const ADVERTISE = advice(
  (product) =>
    `Check the address that this peer advertises${ADVERTISED[product] ? ` (${ADVERTISED[product]})` : ''}: it must be one that the others can reach. Raft keeps the old address in its member list, so look at that list afterward.`,
  'address',
);

const FIX_TAKEOVER = advice(
  'Fix the problem that the error describes, on every server, and restart them one at a time. Until then, each new leader hits the same error.',
);

const FASTER_DISK = advice(
  (product) =>
    `Give the Raft log a fast disk that no other process uses. Until then, ${longerTimeout(product)} makes elections rarer.`,
  'timing',
);

const KEEP_DATA = 'Do not delete anything from the data directory.';

interface Entry {
  label: string;
  advice?: Advice;
}

const entries = <Key extends string>(table: Record<Key, Entry>) => table;

/** Each cause of a lost leader. */
export const CAUSES = entries({
  removed: {
    label: 'Removed',
    advice: advice(
      `Nothing, if it was intentional. Transfer leadership before you remove a leader. ${ONE_OF_TWO}`,
      'membership',
    ),
  },
  shutdown: {
    label: 'Shut down',
    advice: advice(
      'Nothing, if it was intentional. If not, find out who stopped it: a service manager, a failed liveness probe, a deployment.',
    ),
  },
  transfer: {
    label: 'Hand-over',
    advice: advice(
      'Nothing, if somebody asked for it. A leader also transfers leadership when it is shut down.',
    ),
  },
  'disk-error': {
    label: 'Disk error',
    advice: advice(
      `Free space on that disk if it is full, and otherwise check the disk and its mount. ${KEEP_DATA}`,
    ),
  },
  'slow-disk': { label: 'Slow disk', advice: FASTER_DISK },
  stalled: {
    label: 'Late heartbeat',
    advice: advice(
      (product) =>
        `Look for a paused machine, swapping, CPU limits or a busy disk at that time. If the stalls are short, ${longerTimeout(product)} hides them.`,
      'timing',
    ),
  },
  crash: {
    label: 'Crash',
    advice: advice('Look for the reason in the machine’s journal: the OOM killer, a panic, a reboot.'),
  },
  gone: {
    label: 'Stopped or crashed',
    advice: advice(
      'Read the end of that member’s own log, or its machine’s journal: only these can distinguish a shutdown from a crash.',
    ),
  },
  'not-established': { label: 'Failed to establish leadership', advice: FIX_TAKEOVER },
  'no-majority': {
    label: 'No majority',
    advice: advice(
      'Bring members back with their data, or repair the network between them, until more than half can talk to each other.',
      'failures',
    ),
  },
  'cut-off': {
    label: 'Cut off',
    advice: advice(
      'Check that member’s network at that time. The cluster did what it should: the majority elected another leader.',
    ),
  },
  'no-quorum': {
    label: 'Lost quorum',
    advice: advice(
      'Check that the other members were running at that time. Then check the network between them, and the load on their machines.',
      'timing',
    ),
  },
  'later-term': {
    label: 'Later term',
    advice: advice(
      (product) =>
        `Read that member’s log to see who started the term. If one member did so alone, PreVote prevents this (${runsEtcd(product) ? 'etcd: --pre-vote, the default since 3.5' : 'HashiCorp’s raft has it since 1.7'}); find out why it heard no heartbeats.`,
      'preVote',
    ),
  },
  unknown: {
    label: 'Cause unknown',
    advice: advice('Open the logs of all members from that time together, especially the old leader’s.'),
  },
});

export type Cause = keyof typeof CAUSES;

/** Each cause of a missing leader, or of a member that cannot join. */
export const PROBLEMS = entries({
  'full-disk': {
    label: 'Full disk',
    advice: advice(
      `Free space on that disk or enlarge it, then start any member that has stopped. ${KEEP_DATA}`,
    ),
  },
  'lost-data': {
    label: 'Wiped or older disk',
    advice: advice(
      (product) =>
        `If its real data directory still exists, check the mount and the path, and start it with that. If not, replace the member. ${replacing(product)}`,
      'membership',
    ),
  },
  damaged: {
    label: 'Damaged data',
    advice: advice(
      (product) =>
        `Copy the data directory before you try anything. After a downgrade, run the newer version again. Otherwise, if the others have a leader, replace this member. If no majority has intact data, restore a snapshot into a new cluster, with all old members stopped. That loses the writes since the snapshot. ${replacing(product)}`,
      'damage',
      'membership',
      'recovery',
    ),
  },
  removed: {
    label: 'Removed member',
    advice: advice(
      (product) =>
        `If it should be a member, check that the others have a leader and the data that you need. Then stop it, and move its data directory aside: data that only this member has is lost to the cluster. ${product === 'etcd' ? 'Add it again (etcdctl member add), and start it with an empty data directory and --initial-cluster-state=existing.' : 'Let it rejoin with an empty server/db directory.'}`,
      'membership',
    ),
  },
  'wrong-address': {
    label: 'Wrong address',
    advice: advice(
      (product) =>
        `Restore the server’s old address, and make it static. If you cannot, replace the member. ${replacing(product)}`,
      'membership',
    ),
  },
  'member-list': {
    label: 'Not in the list of members',
    advice: advice(
      (product) =>
        product === 'etcd'
          ? 'Compare --name, --initial-advertise-peer-urls and --initial-cluster with each other, and with etcdctl member list on a running member. A new member needs etcdctl member add first, and then exactly the settings that this command prints.'
          : `Check whether the server’s name or address has changed, or whether it was removed. If you cannot undo that, replace it. ${replacing(product)}`,
      'membership',
    ),
  },
  'node-id': {
    label: 'Same node ID twice',
    advice: advice(
      'Give each server its own node ID. Look for the same node_id in both configurations, for a node-id file that was copied with a data directory or a machine image, and for IDs that are derived from the host (disable_host_node_id). Change the ID on the server that has not joined yet.',
      'nodeId',
    ),
  },
  'slow-disk': { label: 'Slow disk', advice: FASTER_DISK },
  overloaded: {
    label: 'Slow member',
    advice: advice(
      'We did not find out why. The usual reasons are a slow disk, too little CPU, large requests and a slow network. Measure the disk first: the 99th percentile should be under 10 ms for wal_fsync_duration_seconds, and under 25 ms for backend_commit_duration_seconds.',
      'slowRequests',
    ),
  },
  'peer-unreachable': {
    label: 'Peer does not answer',
    advice: advice(
      'Check that this peer is running, and read its log. If it is, check that it still has that address and listens on it, then the firewall. If it is gone for good, remove it while the others have a leader, and before you add another.',
      'membership',
    ),
  },
  'lost-contact': {
    label: 'Leader and follower lost contact',
    advice: advice(
      'Read the other member’s log at that time: did it stop, or was it slow? If it was running, check the network between the two, and the CPU and disk of both.',
      'timing',
    ),
  },
  'buffer-full': {
    label: 'Messages dropped',
    advice: advice(
      'That peer accepts messages more slowly than they arrive, or not at all. Check that it is running and reachable, then its disk, the network to it, and the write rate. Raft resends what it needs.',
      'timing',
    ),
  },
  timeouts: {
    label: 'Requests time out',
    advice: advice(
      'The member may have no leader, may not reach a majority, or may be slow. Run etcdctl endpoint status on each member. If more than half are running, check the peer URLs and the firewall between them, then their disks.',
      'failures',
    ),
  },
  stranger: {
    label: 'Unknown member connects',
    advice: advice(
      'This is harmless if it happens briefly during startup or shutdown, or after a member was added. If it persists, compare etcdctl member list on each member. The caller may be a removed member that is still running, or this member may have old or empty data.',
      'membership',
    ),
  },
  candidate: {
    label: 'A peer asks for votes',
    advice: advice(
      'Read the candidate’s log: it has not heard from the leader. If that happens once, the leader may just have failed. If it repeats, check the network from the leader to the candidate, the load on both, and that the leader has the candidate in its member list.',
    ),
  },
  behind: {
    label: 'Follower behind',
    advice: advice(
      'This is normal after a start, a join or an election: the leader backs up, or sends a snapshot. If it keeps repeating, read both logs for a snapshot that fails, or that takes so long that the next one is due.',
    ),
  },
  gossip: {
    label: 'Gossip probes fail',
    advice: advice(
      'This is gossip, not Raft. Check that those agents are running and are not overloaded, and that this one is not. Then check that the gossip port is open in both directions, for UDP and TCP, at the addresses that the agents advertise.',
    ),
  },
  'request-fails': {
    label: 'Request to a server fails',
    advice: advice(
      'Check that this server is running, and listens at an address that can be reached from here. Then open its own log: we did not find out what is wrong with it.',
    ),
  },
  'storage-backend': {
    label: 'Storage backend fails',
    advice: advice(
      'This Vault keeps its data and its lock in another system, so the cause is not in Raft here. Check that system from this machine, and read its log at that time.',
    ),
  },
  'no-votes': {
    label: 'Elections fail',
    advice: advice(
      'Check that the other servers are running, and read their logs: they say why they reject a vote request, and whether they have a leader. If no request reaches them, check their addresses, the network and the firewall.',
      'failures',
    ),
  },
  lease: {
    label: 'Lease lost',
    advice: advice(
      'This is a lease in Kubernetes, not Raft’s leadership: the process exits when it cannot renew the lease in time, often because its datastore is slow. If that is etcd, look for slow disks or a lost leader in etcd’s lines before it. If it is an SQL database, check that.',
      'lease',
    ),
  },
  fatal: {
    label: 'Fatal error',
    advice: advice('Fix the problem that the error describes, then start the process again.'),
  },
  'not-established': { label: 'Failed to establish leadership', advice: FIX_TAKEOVER },
  'cluster-id': {
    label: 'Cluster ID mismatch',
    advice: advice(
      (product) =>
        `First look for a member of an old cluster that is still running, and stop it. Then check that all members first started with the same --initial-cluster and --initial-cluster-token. etcd keeps the cluster ID on disk, so a member with the wrong ID must be replaced. ${replacing(product)}`,
      'clusterId',
      'membership',
    ),
  },
  certificate: {
    label: 'Certificates',
    advice: advice(
      'Check that all members use TLS and trust the same CA, that each certificate has the name that its peers expect, and that none has expired.',
      'tls',
    ),
  },
  unresolved: {
    label: 'Name does not resolve',
    advice: advice(
      'First check that the peer is running: in the DNS of Kubernetes, Docker or Consul, a name disappears when its server does. Then check the name in the configuration, and its DNS record. In Kubernetes, the headless service needs publishNotReadyAddresses: true.',
      'headlessService',
    ),
  },
  'cannot-join': {
    label: 'Cannot join',
    advice: advice('Check that a server is running at that address, and that its port is open.', 'joining'),
  },
  'absent-server': {
    label: 'Listed server is missing',
    advice: advice(
      'Compare Raft’s voters with the agents that are alive. A voter that is down, has not joined, or came back with a new node ID still counts toward the size of the majority.',
    ),
  },
  bootstrap: {
    label: 'Bootstrap conflict',
    advice: advice(
      (product) =>
        `${product === 'vault' ? 'Each node that you initialize forms its own cluster.' : 'A new server in bootstrap mode, or with bootstrap_expect = 1, forms its own cluster. Use that setting on one server at most.'} Run “operator raft list-peers” against each server: if they list each other, they are one cluster, so keep their data. Raft cannot merge separate clusters. If these should be one, choose the cluster whose data you want to keep. Stop the other servers, move their data directories aside, and let them join it. Their own data is not carried over.`,
      'joining',
    ),
  },
  'no-peers': {
    label: 'No known peers',
    advice: advice(
      (product) =>
        product === 'vault'
          ? 'Initialize one server only, check that retry_join on the others names it, and unseal each of them.'
          : 'For a new cluster, start as many servers as bootstrap_expect says, with the same number on each, and check that retry_join names the others. If the cluster has run before, check that this server has its data directory, and let it join the servers that have a leader. Do not bootstrap a second cluster.',
      'joining',
    ),
  },
  'non-voter': {
    label: 'Not a voter',
    advice: advice(
      'Only a leader can add or promote it. If there is a leader, look at its member list. If there is none, bring the voters back first.',
      'membership',
    ),
  },
  'no-majority': {
    label: 'No majority',
    advice: advice(
      'Start the members that are down, with their data and their old addresses. If they are running, check their listen addresses and the firewall. An election follows as soon as more than half can talk to each other.',
      'failures',
    ),
  },
  unreachable: {
    label: 'Peers do not answer',
    advice: advice(
      'Check that the other members are running and still have these addresses, then the network and firewall between them. Read their logs before you change anything: they may still have a leader.',
      'failures',
    ),
  },
  'cut-off': {
    label: 'Follower cut off',
    advice: advice(
      'Check that member’s network and firewall. The cluster works without it, and it catches up when it is back.',
    ),
  },
  'votes-refused': {
    label: 'Votes refused',
    advice: advice(
      'A member does not vote for an older log, so check that the one with the newest log is running and can reach the others. If the others still have a leader, check the network from that leader to this member.',
    ),
  },
  quota: {
    label: 'NOSPACE alarm',
    advice: advice(
      'Compact the history (etcdctl compact REVISION): this drops all older revisions for good, so save a snapshot first. Defragment one member at a time (etcdctl defrag): a member answers no reads or writes meanwhile. Then run etcdctl alarm disarm. If the data needs the room, raise --quota-backend-bytes.',
      'quota',
    ),
  },
  'clock-drift': {
    label: 'Clock drift',
    advice: advice(
      'Synchronize the clocks with NTP. Elections do not depend on them, but certificates and the times in these logs do.',
    ),
  },
  unknown: {
    label: 'Cause unknown',
    advice: advice(
      'Check that more than half of the servers are running, and open their logs from before this time, all together.',
      'failures',
    ),
  },
});

export type ProblemCause = keyof typeof PROBLEMS;

function forcing(product: Product): string {
  if (product === 'etcd')
    return 'Then restore one snapshot on all members (etcdutl snapshot restore; for Kubernetes with --bump-revision and --mark-compacted). etcd strongly discourages the other way, --force-new-cluster on one survivor.';
  if (runsEtcd(product))
    return `Then run ${product} server --cluster-reset on one survivor, and start it again without that flag.`;
  const keyring = product === 'nomad' ? ' Check that one of them has Nomad’s keystore directory.' : '';
  return `Then put the same raft/peers.json, which lists only the survivors, on each of them.${keyring} Start them again. This also commits entries that were never committed.`;
}

/** Forces a new cluster. Only for logs that show a majority down. */
export const LAST_RESORT = advice(
  (product) =>
    `This can lose committed writes. Do it only if you have confirmed that the members that are down cannot come back. Stop all other members first, and copy their data directories. ${forcing(product)} The members that you exclude must never start again with their old data.`,
  'recovery',
);
