import type * as Library from '../src/library/index';

/**
 * A seeded program in which three clients race on two keys, under crashes, partitions, loss and timeouts. It uses
 * nothing but its arguments, so a test can send its text to a browser.
 */
export async function racingClients(
  { Cluster, Unavailable }: typeof Library,
  seed: number,
  settings: object = {},
): Promise<Library.Cluster> {
  const cluster = new Cluster({ seed, clients: 3, network: { loss: 0.05 }, ...settings });

  // All tasks draw from one stream, so any change in their order changes the run.
  let state = seed;
  const below = (limit: number): number => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * limit);
  };
  const anyReplica = () => cluster.replicas[below(cluster.replicas.length)]!;
  const ignoreUnavailable = (error: unknown) => {
    if (!(error instanceof Unavailable)) throw error;
  };

  async function useStore(client: Library.Client): Promise<void> {
    let seen: string | null = null;

    for (let nth = 0; nth < 25; nth++) {
      const key = below(2) === 0 ? 'x' : 'y';
      const value = `${client.name}.${nth}`;
      const options = { timeout_ms: 100 + below(1000), ...(below(8) === 0 && { to: anyReplica() }) };
      const operations = [
        async () => (seen = await client.get(key, options)),
        async () => (seen = await client.get(key, options)),
        () => client.put(key, value, options),
        () => client.delete(key, options),
        () => client.compareAndSet(key, seen, value, options),
      ];
      await operations[below(operations.length)]!().catch(ignoreUnavailable);
    }
  }

  async function injectFaults(): Promise<void> {
    for (let nth = 0; nth < 6; nth++) {
      await cluster.sleep(below(400));
      const leader = await cluster.leader();
      const isCrash = below(3) > 0;

      if (isCrash) cluster.crash(leader);
      else cluster.partition([...new Set([leader, anyReplica()])]);
      await cluster.sleep(below(600));

      if (isCrash) cluster.restart(leader);
      else cluster.heal();
    }
  }

  await Promise.all([injectFaults(), ...cluster.clients.map(useStore)]);
  return cluster;
}
