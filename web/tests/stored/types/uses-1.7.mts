// Release 1.7.0 lets a program look at a cluster, change its members, stop it, and release a lock.
import type { Action, Client, Cluster, ClusterClient } from 'raft-playground';

export function useCluster(cluster: Cluster) {
  const store: Map<string, string> = cluster.store('S1');
  const term: string = cluster.evaluate('S1.term');
  const waits: Promise<void>[] = [cluster.waitUntil(() => true), cluster.configure(cluster.replicas)];
  const clients: readonly ClusterClient[] = cluster.clients;

  const action: Action = { do: 'isolate', replica: 'S1' };
  cluster.act(action);
  cluster.stop();
  return [store, term, waits, clients];
}

export const release = (client: ClusterClient): Promise<boolean> => client.compareAndSet('lock', 'me', null);
export const asClient = (client: ClusterClient): Client => client;
