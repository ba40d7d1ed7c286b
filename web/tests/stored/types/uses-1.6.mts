// Release 1.6.0 added `Cluster`.
import { checkLinearizable, Cluster, Unavailable } from 'raft-playground';
import type { Client, History, RequestOptions } from 'raft-playground';

export const clusters: Cluster[] = [new Cluster(), new Cluster({ replicas: 3, network: { loss: 0.1 } })];

export async function useCluster(cluster: Cluster) {
  const replicas: readonly string[] = cluster.replicas;
  const clients: readonly Client[] = cluster.clients;
  const now: number = cluster.now;
  const hash: string = cluster.hash;

  const leader: string = await cluster.leader();
  cluster.crash(leader);
  cluster.restart(leader);
  cluster.partition(replicas);
  cluster.heal();
  cluster.act({ do: 'isolate', replica: leader });
  cluster.act({ do: 'tune', network: { loss: 0.2 } });
  cluster.act({ do: 'pause', replica: leader });
  cluster.act({ do: 'fault', kind: 'crash', target: 'leader' });
  const slept: Promise<void> = cluster.sleep(100);

  const history: History = cluster.history();
  const link: Promise<string> = cluster.link('http://localhost:8080/');
  return [clients, now, hash, slept, checkLinearizable(history), link];
}

export const options: RequestOptions[] = [{}, { to: 'S1' }, { timeout_ms: 100 }];
export const readOptions = ({ to, timeout_ms }: RequestOptions): [string?, number?] => [to, timeout_ms];

export function useClient(client: Client, options?: RequestOptions) {
  const name: string = client.name;
  const values: Promise<string | null>[] = [client.get('x'), client.get('x', options)];
  const puts: Promise<void>[] = [client.put('x', '1'), client.put('x', '1', options)];
  const deletes: Promise<void>[] = [client.delete('x'), client.delete('x', options)];
  const swaps: Promise<boolean>[] = [
    client.compareAndSet('x', null, '1'),
    client.compareAndSet('x', '1', '2', options),
  ];
  return [name, values, puts, deletes, swaps];
}

// A test's own client must not need a new method.
export const ownClient: Client = {
  name: 'C1',
  get: async () => null,
  put: async () => {},
  delete: async () => {},
  compareAndSet: async () => true,
};

export const errors: Error[] = [new Unavailable('no', 'fail'), new Unavailable('maybe', 'unknown')];
export const readOutcome = (error: unknown): 'fail' | 'unknown' | null =>
  error instanceof Unavailable ? error.outcome : null;
