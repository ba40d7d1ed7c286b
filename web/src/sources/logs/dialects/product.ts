/** Which product wrote the logs. Products that share a Raft library still differ in their commands and manuals. */
import { etcd } from './etcd';
import { hashicorp } from './hashicorp';
import type { Dialect, Fact, Product } from '../facts/facts';

type Signs = [Product, RegExp][];

/** The surest signs come first: a host may be called "consul-1" and run Nomad. */
const OF_HASHICORP: Signs[] = [
  [
    ['nomad', /[ "]nomad(?:\.\w+)*(?:: |")|Nomad (?:server|agent)/],
    ['vault', /[ "](?:storage\.\w+|core)[\w.-]*(?:: |")|Vault is sealed|initializing core/],
    ['consul', /[ "](?:agent\.server|consul)[\w.]*(?:: |")|Consul (?:server|agent)|\(LAN\)/],
  ],
  [
    ['nomad', / nomad(?:\[\d+\]|\.service)|:464[78]\b/],
    ['vault', / vault(?:\[\d+\]|\.service)|:820[01]\b/],
    ['consul', / consul(?:\[\d+\]|\.service)|:830[012]\b/],
  ],
];

/** rke2 comes first, because it is built from k3s and its lines name both. */
const OF_ETCD: Signs[] = [
  [
    ['rke2', / rke2\[\d+\]|rke2-server\.service|rancher\/rke2|lost for rke2/],
    ['k3s', / k3s\[\d+\]|k3s\.service|rancher\/k3s|lost for k3s/],
  ],
  // rke2 writes these words too, and has the same commands.
  [['k3s', /not a member of the etcd cluster/]],
];

/** Every line of a logger names it, so the lines at both ends are enough. */
const LOOKED_AT = 200;

export function productOf(dialect: Dialect, facts: readonly Fact[]): Product {
  if (dialect !== etcd && dialect !== hashicorp) return 'unknown';
  const lines = [...facts.slice(0, LOOKED_AT), ...facts.slice(-LOOKED_AT)];
  for (const signs of dialect === etcd ? OF_ETCD : OF_HASHICORP) {
    const found = signs.find(([, sign]) => lines.some(({ text }) => sign.test(text)));
    if (found) return found[0];
  }
  return dialect === etcd ? 'etcd' : 'hashicorp';
}
