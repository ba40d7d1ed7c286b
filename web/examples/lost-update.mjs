// Three clients each add 1 to a counter ten times, while the leader crashes.
//
// Question: Both histories are linearizable, so why is the first total less than 30?
import { Cluster, checkLinearizable } from '../dist/raft-playground.mjs';

async function getThenPut(client) {
  const old = await client.get('n');
  await client.put('n', String(Number(old) + 1));
}

async function compareAndSet(client) {
  for (;;) {
    const old = await client.get('n');
    if (await client.compareAndSet('n', old, String(Number(old) + 1))) return;
  }
}

for (const increment of [getThenPut, compareAndSet]) {
  const cluster = new Cluster({ clients: 3, seed: 1 });
  const work = cluster.clients.map(async (client) => {
    for (let count = 0; count < 10; count++) await increment(client);
  });

  await cluster.sleep(700);
  cluster.crash(await cluster.leader());
  await Promise.all(work);

  const total = await cluster.clients[0].get('n');
  const { verdict } = checkLinearizable(cluster.history());
  console.log(`${increment.name}: the total is ${total}, and the history is ${verdict}`);
}
