/** Commands that show the state of a cluster, and change nothing. */
import type { Cluster, Product } from '../facts/facts';

export interface AdviceStep {
  text: string;
  command?: string;
}

const ETCD: AdviceStep[] = [
  {
    text: 'See which member leads now. Give the client URLs of all members, and your TLS flags.',
    command: 'etcdctl --endpoints=URL1,URL2,URL3 endpoint status -w table',
  },
  { text: 'List the members and their peer URLs.', command: 'etcdctl member list -w table' },
];

const voters = (product: string): AdviceStep => ({
  text: 'List the voters and the leader. With -stale, this works without a leader.',
  command: `${product} operator raft list-peers -stale`,
});

const CONSUL: AdviceStep[] = [
  voters('consul'),
  { text: 'See which agents are alive.', command: 'consul members' },
];

const VAULT_STATUS: AdviceStep = {
  text: 'On each node, see whether it is sealed, and which node is active.',
  command: 'vault status',
};

const COMMANDS: Record<Product, AdviceStep[]> = {
  etcd: ETCD,
  k3s: [{ text: 'On each server, see whether k3s is running.', command: 'systemctl status k3s' }, ...ETCD],
  rke2: [
    { text: 'On each server, see whether rke2 is running.', command: 'systemctl status rke2-server' },
    ...ETCD,
  ],
  consul: CONSUL,
  nomad: [voters('nomad'), { text: 'See which servers are alive.', command: 'nomad server members' }],
  vault: [
    VAULT_STATUS,
    { text: 'If its storage type is raft, list the voters.', command: 'vault operator raft list-peers' },
  ],
  hashicorp: [
    {
      text: 'List the voters and the leader. In Consul, Nomad and Vault, the command is “operator raft list-peers”.',
    },
  ],
  unknown: [],
};

export function commandsFor({ product, facts }: Cluster): AdviceStep[] {
  const backend = facts.findLast(({ kind }) => kind === 'backend-fails')?.detail;
  if (backend === undefined) return COMMANDS[product];
  return backend === 'consul'
    ? [VAULT_STATUS, ...CONSUL.map((step) => ({ ...step, text: `Ask Consul. ${step.text}` }))]
    : [VAULT_STATUS];
}
