// The smallest host for Replica: three replicas in virtual time, with a message queue that loses nothing.
// It has no disk and never retries. For those, see udp-replica.mjs and RemoteClient.
import { Replica } from '../dist/raft-playground.mjs';

const print = (value) => console.log(JSON.stringify(value));
const ids = ['0000', '0001', '0002'];

// Only a new cluster's first start has `create`. A restart passes the replica's earlier writes instead.
const replicas = new Map(
  ids.map((id) => [id, new Replica({ id, peers: ids.filter((other) => other !== id), create: true }, 0)]),
);
const queue = [];

for (let now = 0; now < 3000; now += 5) {
  if (now === 2000) {
    const dst = ids.find((id) => replicas.get(id).status().role === 'leader');
    queue.push({ src: '00C1', dst, leader: 'FFFF', type: 'put', MID: '1', key: 'x', value: '1' });
  }

  for (const message of queue.splice(0)) {
    const replica = replicas.get(message.dst);
    if (replica) queue.push(...replica.receive(message, now).messages);
    else print(message);
  }
  for (const replica of replicas.values()) queue.push(...replica.tick(now).messages);
}

for (const replica of replicas.values()) print(replica.status());
