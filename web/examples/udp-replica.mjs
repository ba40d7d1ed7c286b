#!/usr/bin/env node
// A Raft replica as a UDP server: `node udp-replica.mjs PORT ID OTHER_ID…`. This is an example, not a database.
//
// It exchanges one JSON object per datagram with a relay at PORT on 127.0.0.1: udp-relay.mjs, or the CS 3700 grader.
// It ignores datagrams from anywhere else.
// With STATE=FILE it keeps its durable state there and recovers from it on restart. At a new cluster's first start, add
// CREATE=1, which creates that file. Without STATE, as under the CS 3700 grader, it creates a cluster that cannot survive
// a restart. RAFT=JSON replaces the settings below.

import { createSocket } from 'node:dgram';
import { existsSync, realpathSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { InvitationRequest, Replica } from '../dist/raft-playground.mjs';
import { ChangedFile, DamagedFile, createState, reasonOf, streamState } from './state-file.mjs';
import { outliveTerminal } from './terminal.mjs';

/** A datagram holds 65,507 bytes. A request must leave room for the fields of the AppendEntries that will carry it. */
const MAX_REQUEST_BYTES = 64_000;

/**
 * macOS refuses a datagram that is larger than the socket's send buffer, which has 9,216 bytes by default. And a burst
 * of requests must not fill the receive buffer, or the replicas' own messages are lost too.
 */
const SOCKET_OPTIONS = { type: 'udp4', sendBufferSize: 256 * 1024, recvBufferSize: 2 * 1024 * 1024 };

/** A file is compacted once it has this size, and has also doubled since its last compaction. */
const MIN_COMPACTION_BYTES = 1024 * 1024;

/** The default settings are tuned for CS 3700, which counts messages and loses some. */
export const CS3700_SETTINGS = {
  election_timeout_ms: [2200, 2400],
  heartbeat_ms: 1100,
  resend_ms: 1,
  resend_adapts: true,
  thrifty: true,
  pre_vote: true,
  check_quorum: true,
  reads: 'lease',
};

/**
 * Runs a replica until `stop` is called. `kept` are the writes from before a restart; `keep` must make new writes
 * durable before it returns, and `check` must throw if the earlier ones are gone. If either throws, the replica stops
 * and calls `failed`. `sessions_kept`, `create` and `join` are options of `Replica`. With `size`, which returns the number of
 * stored bytes, the replica compacts its log and gives `keep` a `whole` write. With `secret`, its `hello` proves to
 * the relay that this is the replica.
 */
export async function host({
  port,
  id,
  peers,
  raft = CS3700_SETTINGS,
  kept = [],
  keep = () => {},
  check = () => {},
  size,
  sessions_kept,
  create,
  join,
  secret,
  failed,
}) {
  const replica = new Replica(
    { id, peers, raft, durable: kept, sessions_kept, create, join },
    performance.now(),
  );
  const socket = createSocket(SOCKET_OPTIONS);
  let timer;
  let compactAtSize = MIN_COMPACTION_BYTES;
  let compactAtIndex;

  /** The outputs that wait for the next sync. */
  let waiting = [];
  let isStopped = false;

  /** A sync takes far longer than a request, so all that arrive together share one. */
  function carryOut(output) {
    const { refused, deadline } = output;
    if (refused) console.error(`${id} refuses a message: ${refused.place}: ${refused.message}`);

    if (waiting.length === 0) setImmediate(flush);
    waiting.push(output);

    clearTimeout(timer);
    if (deadline !== null) timer = setTimeout(tick, Math.max(0, deadline - performance.now()));
  }

  // The writes must be durable before the messages leave.
  function flush() {
    if (isStopped) return;
    const outputs = waiting;
    waiting = [];

    try {
      store(outputs.flatMap(({ writes }) => writes));

      // A message that needs no new write still relies on the earlier ones.
      check();
      compactIfDue();
    } catch (error) {
      // The replica's memory is now ahead of its disk, so it must not send anything again.
      close();
      if (failed === undefined) throw error;
      failed(error);
      return;
    }

    for (const { messages } of outputs) messages.forEach(send);
  }

  function store(writes) {
    const canShrink = size !== undefined && writes.some((write) => write.snapshot !== undefined);
    if (canShrink) keep([replica.durable()]);
    else if (writes.length > 0) keep(writes);
  }

  /** Without this, the file and the replica's memory would grow with every request, even for a single key. */
  function compactIfDue() {
    if (size === undefined || size() < compactAtSize) return;

    // A snapshot covers only applied entries, so wait for those that have filled the file.
    const { lastApplied, lastLogIndex } = replica.status();
    compactAtIndex ??= lastLogIndex;
    if (lastApplied < compactAtIndex) return;

    const { writes, messages } = replica.compact(performance.now());
    store(writes);
    messages.forEach(send);

    compactAtIndex = undefined;
    compactAtSize = Math.max(MIN_COMPACTION_BYTES, 2 * size());
  }

  function tick() {
    carryOut(replica.tick(performance.now()));
  }

  function send(message) {
    const lost = (error) => error && console.error(`${id} cannot send its ${message.type}: ${error.message}`);
    socket.send(JSON.stringify(message), port, '127.0.0.1', lost);
  }

  /** Tells a client why its request was rejected. Returns false if the text is not a client's request. */
  function reject(text, error) {
    const { src, MID } = parseObject(text);

    // Two replicas would reject each other's rejections forever.
    const isFromClient = typeof src === 'string' && src !== id && !peers.includes(src);
    if (!isFromClient || MID === undefined) return false;

    send({ src: id, dst: src, leader: replica.status().leader ?? 'FFFF', type: 'fail', MID, error });
    return true;
  }

  function receive(text) {
    // An entry that fits into no AppendEntries would block all later ones forever.
    const bytes = Buffer.byteLength(text);
    if (bytes > MAX_REQUEST_BYTES) {
      const error = `The request is too large: it has ${bytes} bytes as JSON, and the limit is ${MAX_REQUEST_BYTES}.`;
      if (reject(text, error)) return;
    }

    const output = replica.receive(text, performance.now());
    if (output.refused) reject(text, `${output.refused.place}: ${output.refused.message}`);
    carryOut(output);
  }

  function configure(voters) {
    carryOut(replica.configure({ voters }, performance.now()));
  }

  function requestInvitation(request) {
    const output = replica.requestInvitation(request, performance.now());
    carryOut(output);

    // The invitation leaves this process too.
    flush();
    return output.invitation;
  }

  function stop() {
    flush();
    close();
  }

  function close() {
    if (isStopped) return;
    isStopped = true;
    clearTimeout(timer);
    socket.close();
  }

  // Any program on this machine can send to this socket, but only the relay decides who may use the store.
  socket.on('message', (datagram, sender) => {
    if (sender.port === port && sender.address === '127.0.0.1') receive(datagram.toString());
  });
  await new Promise((resolve) => socket.bind(0, '127.0.0.1', resolve));

  const hello = replica.hello();
  carryOut({ ...hello, messages: hello.messages.map((message) => ({ ...message, secret })) });

  return { replica, configure, requestInvitation, stop };
}

function parseObject(text) {
  try {
    return JSON.parse(text) ?? {};
  } catch {
    return {};
  }
}

/** The requests for invitations, by the ID of their membership change. Each is for one new file. */
const invitationRequests = new Map();

/** udp-processes.mjs repeats a membership change until we answer that it is committed. */
function changeVoters({ replica, configure, requestInvitation }, { request, voters, invited }) {
  let invitation;
  if (invited !== undefined) {
    if (!invitationRequests.has(request)) invitationRequests.set(request, new InvitationRequest(invited));
    invitation = requestInvitation(invitationRequests.get(request));

    // A request is answered only once. If our answer comes too late, the repeated change needs a new one.
    if (invitation !== null) invitationRequests.delete(request);
  }

  // There is no invitation while the invited replica is still a learner, or before a quorum has confirmed that we lead.
  const committed = replica.voters();
  const isDone = committed?.length === voters.length && voters.every((id) => committed.includes(id));
  if (isDone && invitation !== null) process.send({ request, invitation });
  else configure(voters);
}

function whyStopped(file, error) {
  if (!(error instanceof ChangedFile)) return `it cannot write to ${file}: ${reasonOf(error)}`;

  return (
    `${error.message} while it was running. If you have restored the whole folder, start the store again. ` +
    'Never restart one replica from an older copy of its file: replace that replica instead.'
  );
}

async function main([port, id, ...peers]) {
  if (id === undefined) {
    console.error('usage: node udp-replica.mjs PORT ID OTHER_ID…');
    process.exit(2);
  }

  // If udp-processes.mjs started this process, do not outlive it.
  process.on('disconnect', () => process.exit());
  const hasLauncher = process.send !== undefined;
  if (hasLauncher && !process.connected) process.exit();

  // The launcher decides whether the store goes on after its terminal has closed.
  if (hasLauncher) outliveTerminal();

  const { STATE: file, CREATE, RAFT: settings, RAFT_CLUSTER: cluster, RAFT_SECRET: secret } = process.env;

  function exitWith(problem, isDamaged) {
    if (hasLauncher && cluster !== undefined) {
      process.removeAllListeners('message');
      process.send({ problem, isDamaged }, () => process.exit(1));
      return;
    }

    console.error(`${id} ${problem}`);
    if (isDamaged) {
      console.error(
        'If this replica has never run, set STATE to a file that does not exist yet, and add CREATE=1. ' +
          'Otherwise, do not delete the file or restore a copy: follow "Replace a lost disk" in docs/own-server.md.',
      );
    }
    process.exit(1);
  }

  try {
    // A launcher creates its cluster's files itself.
    if (CREATE === '1' && file !== undefined && cluster === undefined) {
      if (existsSync(file)) throw new Error(`${file} exists. Set CREATE=1 only for the first start.`);
      createState(file, { replica: id });
    }

    const state = file === undefined ? { create: true } : streamState(file, { cluster, replica: id });
    const raft = settings === undefined ? CS3700_SETTINGS : JSON.parse(settings);
    const failed = (error) => exitWith(`has stopped, because ${whyStopped(file, error)}`, false);

    const hosted = await host({ port: Number(port), id, peers, raft, secret, failed, ...state });
    if (cluster !== undefined) process.on('message', (change) => changeVoters(hosted, change));
  } catch (error) {
    const isDamaged = error instanceof DamagedFile || error.place?.startsWith('options.durable');
    exitWith(`cannot start: ${reasonOf(error)}`, isDamaged);
  }
}

// The program may have been started through a symbolic link, such as CS 3700's `3700kvstore`.
const program = process.argv[1] ?? '';
if (existsSync(program) && realpathSync(program) === realpathSync(fileURLToPath(import.meta.url))) {
  await main(process.argv.slice(2));
}
