import type * as Library from '../src/library/index';

/**
 * A seeded program in which three clients race on two keys, under crashes, partitions, loss and timeouts. It uses
 * nothing but its arguments, so a test can send its text to a browser.
 *
 * `observed` is the history as the calls' results tell it, without the engine's own record.
 */
export async function racingClients(
  { Cluster, Unavailable }: typeof Library,
  seed: number,
  settings: object = {},
): Promise<{ cluster: Library.Cluster; observed: Library.History }> {
  const cluster = new Cluster({ seed, clients: 3, network: { loss: 0.05 }, ...settings });

  // All tasks draw from one stream, so any change in their order changes the run.
  let state = seed;
  const below = (limit: number): number => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * limit);
  };
  const anyReplica = () => cluster.replicas[below(cluster.replicas.length)]!;
  const microseconds = () => Math.round(cluster.now * 1000);
  const observed: Library.History = { operations: [] };

  async function useStore(client: Library.Client): Promise<void> {
    let lastRead: string | null = null;

    for (let nth = 0; nth < 25; nth++) {
      const op = (['get', 'get', 'put', 'delete', 'compare_and_set'] as const)[below(5)]!;
      const key = below(2) === 0 ? 'x' : 'y';
      const value = `${client.name}.${nth}`;
      const options = { timeout_ms: 100 + below(1000), ...(below(8) === 0 && { to: anyReplica() }) };
      const call: Library.HistoryOperation = {
        client: client.name,
        op,
        key,
        invoked: microseconds(),
        returned: null,
        outcome: 'ok',
      };

      try {
        if (op === 'get') {
          lastRead = await client.get(key, options);
          call.result = lastRead;
        } else if (op === 'delete') {
          await client.delete(key, options);
        } else if (op === 'put') {
          call.value = value;
          await client.put(key, value, options);
        } else {
          call.value = value;
          call.expected = lastRead;
          if (!(await client.compareAndSet(key, lastRead, value, options))) call.outcome = 'fail';
        }
        observed.operations.push({ ...call, returned: microseconds() });
      } catch (error) {
        if (!(error instanceof Unavailable)) throw error;
        // A request that failed must have no effect, so the history leaves it out.
        if (error.outcome === 'unknown') observed.operations.push({ ...call, outcome: 'unknown' });
      }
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
  return { cluster, observed };
}
