// A put times out while both followers are down. Then they restart.
//
// Question: Before you run this, predict what the get returns. What may a client conclude from a timeout?
import { Cluster, Unavailable } from '../dist/raft-playground.mjs';

const cluster = new Cluster({ replicas: 3, seed: 1 });
const [client] = cluster.clients;
await client.put('order', 'open');

const leader = await cluster.leader();
const followers = cluster.replicas.filter((replica) => replica !== leader);
for (const replica of followers) cluster.crash(replica);

try {
  await client.put('order', 'paid', { timeout_ms: 1000 });
} catch (error) {
  if (!(error instanceof Unavailable)) throw error;
  console.log(`The put's outcome is ${error.outcome}.`);
}

for (const replica of followers) cluster.restart(replica);
console.log(`The order is ${await client.get('order')}.`);
