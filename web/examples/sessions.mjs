// The leader crashes during Ann's put, so she retries it. Meanwhile, Bob writes the same key.
// For a link to a failing run, pass the playground's address: node sessions.mjs http://localhost:8080/
//
// Question: Raft works correctly in every run. Why are some histories not linearizable, and how do sessions help?
import { Cluster, checkLinearizable } from '../dist/raft-playground.mjs';

const SEEDS = 20;
const site = process.argv[2];

async function run(seed, sessions) {
  const cluster = new Cluster({ seed, clients: 2, asking: { sessions } });
  const [ann, bob] = cluster.clients;
  await ann.put('x', 'start');

  const annsPut = ann.put('x', 'ann');
  await cluster.sleep(35);
  cluster.crash(await cluster.leader());

  await cluster.leader();
  await bob.get('x');
  await bob.put('x', 'bob');
  await annsPut;
  await bob.get('x');
  return cluster;
}

for (const sessions of [false, true]) {
  const failing = [];
  for (let seed = 1; seed <= SEEDS; seed++) {
    const cluster = await run(seed, sessions);
    if (checkLinearizable(cluster.history()).verdict === 'not linearizable') failing.push(cluster);
  }

  console.log(`Sessions ${sessions ? 'on' : 'off'}: ${failing.length} of ${SEEDS} are not linearizable.`);
  if (site && failing.length > 0) console.log(await failing[0].link(site));
}
