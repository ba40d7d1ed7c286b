// Passes datagrams between the replicas, and to and from the clients. So a restarted replica can use any free port,
// and nobody else has to learn it.

import { isUtf8 } from 'node:buffer';
import { createSocket } from 'node:dgram';
import { EventEmitter, once } from 'node:events';
import { promisify } from 'node:util';
import { REPLICAS } from './cluster-folder.mjs';

export const LOOPBACK = '127.0.0.1';

/**
 * macOS refuses a datagram that is larger than the socket's send buffer, which has 9,216 bytes by default. And a burst
 * of requests must not fill the receive buffer, or the replicas' own messages are lost too.
 */
const SOCKET_OPTIONS = { type: 'udp4', sendBufferSize: 256 * 1024, recvBufferSize: 2 * 1024 * 1024 };

const ID = /^[\dA-F]{4}$/;
const NOBODY = 'FFFF';
const REQUEST_TYPES = ['get', 'put', 'delete', 'compare_and_set', 'open_session'];

const DECODER = new TextDecoder();

/** Emits `hello ID` when a replica is ready, and `message` for everything else that a replica sends. */
export class Relay extends EventEmitter {
  /** @type {(message: { src: string, type: string }) => boolean} Whether to drop a replica's message. */
  drops = () => false;
  #socket = createSocket(SOCKET_OPTIONS);
  /** The running replicas by ID. Each has a port once it has said hello. */
  #ports = new Map();
  /** What each replica's hello must have, so that no other program can take its place while it starts. */
  #secrets = new Map();
  /** For the clients in other processes, if any may connect. */
  #clientSocket;
  /** Where each of those clients last sent from, by its ID. */
  #clients = new Map();

  async listen() {
    this.#socket.on('message', (datagram, sender) => {
      if (sender.address === LOOPBACK) this.#receive(datagram, sender.port);
    });
    this.#socket.bind(0, LOOPBACK);
    await once(this.#socket, 'listening');
  }

  /** Lets every program on this machine send requests to a port. With 0, the system chooses a free one. */
  async listenForClients(port) {
    this.#clientSocket = createSocket(SOCKET_OPTIONS);
    this.#clientSocket.on('message', (datagram, sender) => {
      // A MID that is nested too deeply to encode must not stop the store.
      this.#receiveRequest(datagram, sender).catch(() => {});
    });
    this.#clientSocket.bind(port, LOOPBACK);
    await once(this.#clientSocket, 'listening');
  }

  get clientPort() {
    return this.#clientSocket?.address().port;
  }

  get port() {
    return this.#socket.address().port;
  }

  portOf(id) {
    return this.#ports.get(id);
  }

  add(id, secret) {
    this.#secrets.set(id, secret);
    this.#ports.set(id, undefined);
  }

  remove(id) {
    this.#ports.delete(id);
    this.removeAllListeners(`hello ${id}`);
  }

  #receive(datagram, port) {
    const message = parse(datagram);
    if (!this.#ports.has(message?.src)) return;

    // A replica's first message tells us its port. After that, we accept its messages only from there.
    if (message.type === 'hello' && this.portOf(message.src) === undefined) {
      if (message.secret !== this.#secrets.get(message.src)) return;

      this.#ports.set(message.src, port);
      this.emit(`hello ${message.src}`);
      return;
    }
    if (port !== this.portOf(message.src) || this.drops(message)) return;

    this.emit('message', message);

    // Raft and the clients cope with lost messages.
    const client = this.#clients.get(message.dst);
    if (client === undefined) this.send(message).catch(() => {});
    else this.#clientSocket.send(datagram, client.port, client.address, () => {});
  }

  async #receiveRequest(datagram, sender) {
    const request = parse(datagram);

    // Decoding replaces invalid bytes, so the store would acknowledge another text than the client has sent.
    const problem = isUtf8(datagram) ? whyUndeliverable(request) : 'The request is not in UTF-8.';
    if (problem !== undefined) {
      this.#reject(request, problem, sender);
      return;
    }

    this.#clients.set(request.src, sender);
    try {
      await this.send(request);
    } catch (error) {
      // The request can grow when we encode it again. Any other error counts as a lost message.
      if (error.code === 'EMSGSIZE')
        this.#reject(request, 'The request is too large for a datagram.', sender);
      if (error instanceof RangeError) this.#reject(request, 'The request is nested too deeply.', sender);
    }
  }

  /** Answers a request that cannot reach a replica, in the same form as a replica answers an invalid one. */
  #reject(request, error, { port, address }) {
    if (request?.MID === undefined) return;

    const src = REPLICAS.includes(request.dst) ? request.dst : NOBODY;
    const dst = typeof request.src === 'string' ? request.src : NOBODY;
    const answer = { src, dst, leader: NOBODY, type: 'fail', MID: request.MID, error };
    this.#clientSocket.send(JSON.stringify(answer), port, address, () => {});
  }

  /** Sends a message to a replica. It is lost if the replica is down. Rejects if the socket refuses it. */
  async send(message) {
    const port = this.portOf(message.dst);
    if (port === undefined) return;

    const send = promisify(this.#socket.send.bind(this.#socket));
    await send(JSON.stringify(message), port, LOOPBACK);
  }

  close() {
    this.#socket.close();
    this.#clientSocket?.close();
  }
}

/** Why we cannot pass a client's request on, if we cannot. The replica checks its other fields. */
function whyUndeliverable(request) {
  const { src, dst, type } = request ?? {};

  // A client must not speak for a replica, or get its messages.
  const reserved = [...REPLICAS, NOBODY];
  if (typeof src !== 'string' || !ID.test(src) || reserved.includes(src)) {
    return `message.src: use four uppercase hex digits other than ${reserved.join(', ')}`;
  }
  if (!REPLICAS.includes(dst)) return `message.dst: use one of ${REPLICAS.join(', ')}`;
  if (!REQUEST_TYPES.includes(type)) return `message.type: use one of ${REQUEST_TYPES.join(', ')}`;
  return undefined;
}

function parse(datagram) {
  try {
    // Unlike `toString`, the decoder drops a byte order mark.
    return JSON.parse(DECODER.decode(datagram));
  } catch {
    return undefined;
  }
}
