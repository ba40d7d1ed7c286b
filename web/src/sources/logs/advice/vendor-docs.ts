/** The pages of the vendors' manuals on which the advice rests. Read the page again when you change its advice. */
import type { Product } from '../facts/facts';

export interface DocLink {
  title: string;
  url: string;
}

const site = (vendor: string, root: string) => (title: string, path: string) => ({
  title: `${vendor}: ${title}`,
  url: `${root}/${path}`,
});

const etcd = site('etcd', 'https://etcd.io/docs/v3.7');
const k3s = site('K3s', 'https://docs.k3s.io');
const rke2 = site('RKE2', 'https://docs.rke2.io');
const consul = site('Consul', 'https://developer.hashicorp.com/consul');
const nomad = site('Nomad', 'https://developer.hashicorp.com/nomad');
const vault = site('Vault', 'https://developer.hashicorp.com/vault');
const library = site('HashiCorp’s raft', 'https://github.com/hashicorp/raft/blob/main');
const kubernetes = site('Kubernetes', 'https://kubernetes.io/docs');

const MEMBERSHIP = 'op-guide/runtime-configuration/';
const VAULT_RAFT = 'docs/concepts/integrated-storage';
const CONSUL_QUORUM = consul('Loss of quorum', 'docs/manage/disaster-recovery/restore/primary');
const NOMAD_OUTAGE = nomad('Recover from an outage', 'docs/manage/outage-recovery');
const PRE_VOTE = library('Changelog', 'CHANGELOG.md');
const LEASES = kubernetes('Leases', 'concepts/architecture/leases/#leader-election');

const PAGES = {
  failures: {
    etcd: etcd('Failure modes', 'op-guide/failures/'),
    consul: CONSUL_QUORUM,
    nomad: NOMAD_OUTAGE,
    vault: vault('Outage recovery', `${VAULT_RAFT}#outage-recovery`),
  },
  recovery: {
    etcd: etcd('Disaster recovery', 'op-guide/recovery/'),
    k3s: k3s('Restoring snapshots', 'cli/etcd-snapshot#restoring-snapshots'),
    rke2: rke2('Restoring snapshots', 'datastore/backup_restore#restoring-snapshots'),
    consul: CONSUL_QUORUM,
    nomad: NOMAD_OUTAGE,
    vault: vault('Quorum lost', `${VAULT_RAFT}#quorum-lost`),
  },
  membership: {
    etcd: etcd('Runtime reconfiguration', MEMBERSHIP),
    consul: consul('operator raft', 'commands/operator/raft'),
    nomad: NOMAD_OUTAGE,
    vault: vault('Cluster membership', `${VAULT_RAFT}#cluster-membership`),
  },
  timing: {
    etcd: etcd('Tuning', 'tuning/'),
    consul: consul('Server resources', 'docs/reference/architecture/server'),
    nomad: nomad('raft_multiplier', 'docs/configuration/server#raft_multiplier'),
    vault: vault('performance_multiplier', 'docs/configuration/storage/raft#performance_multiplier'),
  },
  tls: {
    etcd: etcd('Transport security', 'op-guide/security/'),
    consul: consul('TLS errors', 'docs/error-messages/consul#tls-and-certificates'),
    nomad: nomad('Enable TLS encryption', 'docs/secure/traffic/tls'),
    vault: vault('Integrated storage and TLS', `${VAULT_RAFT}#integrated-storage-and-tls`),
  },
  joining: {
    etcd: etcd('Clustering guide', 'op-guide/clustering/'),
    consul: consul('Bootstrap a datacenter', 'docs/deploy/server/vm/bootstrap'),
    nomad: nomad('Connect nodes into a cluster', 'docs/deploy/clusters/connect-nodes'),
    vault: vault('Joining nodes', `${VAULT_RAFT}#joining-nodes`),
  },
  preVote: {
    etcd: etcd('Configuration options', 'op-guide/configuration/#clustering'),
    consul: PRE_VOTE,
    nomad: PRE_VOTE,
    vault: PRE_VOTE,
    hashicorp: PRE_VOTE,
  },
  address: {
    etcd: etcd('Update a member', `${MEMBERSHIP}#update-a-member`),
    consul: consul('Advertise address', 'commands/agent#_advertise'),
    nomad: nomad('advertise', 'docs/configuration#advertise'),
    vault: vault('Server-to-server communication', `${VAULT_RAFT}#server-to-server-communication`),
  },
  nodeId: { consul: consul('Node parameters', 'docs/reference/agent/configuration-file/node') },
  gossipKey: { consul: consul('Gossip key', 'commands/agent#_encrypt') },
  damage: { etcd: etcd('Data corruption', 'op-guide/data_corruption/#restoring-a-corrupted-member') },
  slowRequests: { etcd: etcd('FAQ', 'faq/#performance') },
  clusterId: {
    etcd: etcd('FAQ', 'faq/#what-does-the-etcd-warning-request-ignored-cluster-id-mismatch-mean'),
  },
  quota: { etcd: etcd('Maintenance', 'op-guide/maintenance/') },
  headlessService: { etcd: etcd('Run etcd as a StatefulSet', 'op-guide/kubernetes/') },
  lease: { etcd: LEASES, unknown: LEASES },
} satisfies Record<string, Partial<Record<Product, DocLink>>>;

export type Topic = keyof typeof PAGES;

/** k3s and rke2 run etcd. If the lines show only HashiCorp's library, any of its three products may have written them. */
const FALLBACKS: Partial<Record<Product, Product[]>> = {
  k3s: ['etcd'],
  rke2: ['etcd'],
  hashicorp: ['consul', 'nomad', 'vault'],
};

function pagesOn(topic: Topic, product: Product): DocLink[] {
  const pages: Partial<Record<Product, DocLink>> = PAGES[topic];
  return (pages[product] ? [product] : (FALLBACKS[product] ?? [])).flatMap((one) => pages[one] ?? []);
}

export const docsOn = (topics: readonly Topic[], product: Product): DocLink[] => [
  ...new Set(topics.flatMap((topic) => pagesOn(topic, product))),
];
