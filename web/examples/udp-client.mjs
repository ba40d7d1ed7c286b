// A client in a process of its own: `node udp-client.mjs PORT`.
import { createSocket } from 'node:dgram';
import { promisify } from 'node:util';
import { RemoteClient } from '../dist/raft-playground.mjs';

const port = Number(process.argv[2]);

// On macOS, the default buffer is too small for a long value.
const socket = createSocket({ type: 'udp4', sendBufferSize: 256 * 1024 }).bind(0, '127.0.0.1');
const sendDatagram = promisify(socket.send.bind(socket));

// If this promise rejects, so does the client's call.
const send = (message) => sendDatagram(JSON.stringify(message), port, '127.0.0.1');
const client = new RemoteClient({ id: '00C2', replicas: ['0001', '0002', '0003'], send });
socket.on('message', (datagram) => client.receive(datagram.toString()));

try {
  await client.put('color', 'green');
  console.log(await client.get('color'));
} finally {
  socket.close();
}
