// Starts, kills and replaces three copies of udp-replica.mjs, as separate processes on 127.0.0.1. Begin with
// `startProcesses`. This is an example, not a database.

import { fork } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { EventEmitter, once } from 'node:events';
import { mkdirSync } from 'node:fs';
import { RemoteClient } from '../dist/raft-playground.mjs';
import {
  REPLICAS,
  fileOf,
  lockFolder,
  nameOf,
  prepareFiles,
  recordStop,
  recordTerm,
  replaceFile,
  replicasBehind,
  sessionsKeptIn,
  whyOutdated,
} from './cluster-folder.mjs';
import { reasonOf } from './state-file.mjs';
import { Relay } from './udp-relay.mjs';

const RAFT = {
  // Slower than the library's defaults, so that a busy computer does not cause elections.
  election_timeout_ms: [500, 1000],
  heartbeat_ms: 100,
  snapshot_chunk: 32_768,
  // A get then needs no write to the disk, and is still linearizable (dissertation §6.4).
  reads: 'read_index',
  // A replica that was paused or cut off then cannot depose a healthy leader (dissertation §9.6).
  pre_vote: true,
  check_quorum: true,
};

/** The most that a replica allows. With more writing clients than sessions, writes fail. */
const MAX_SESSIONS = 1000;
const MAX_PORT = 65_535;

const ANSWER_TIMEOUT_MS = 500;

/** How often to wait for an answer before giving up: about a minute. */
const MAX_ATTEMPTS = 120;

/** An expected problem, which is shown without a stack trace. */
export class UserError extends Error {}

export function showUserError(error) {
  if (!(error instanceof UserError)) throw error;
  console.log(error.message);
}

/**
 * Starts the replicas, with their files in `folder`. Call `stop` when you are done.
 *
 * With `port`, clients in other processes can connect. `sessions_kept` is for a new folder, and can never change.
 */
export async function startProcesses(folder, { port, sessions_kept, ...others } = {}) {
  const [unknown] = Object.keys(others);
  if (unknown !== undefined) throw new UserError(`There is no option ${unknown}. Use port or sessions_kept.`);
  checkNumber('The port', port, 0, MAX_PORT);
  checkNumber('The number of sessions', sessions_kept, 1, MAX_SESSIONS);

  const unlock = usingFolder(folder, () => {
    mkdirSync(folder, { recursive: true });
    return lockFolder(folder);
  });

  const processes = new Processes(folder, unlock);
  try {
    await processes.open({ port, sessions_kept });
  } catch (error) {
    await processes.stop();
    throw error;
  }
  return processes;
}

function checkNumber(what, value, min, max) {
  if (value === undefined || (Number.isInteger(value) && value >= min && value <= max)) return;
  throw new UserError(`${what} must be a whole number from ${min} to ${max}.`);
}

/** A replica's ID, from its ID or its name, such as S1. */
export function replicaNamed(name) {
  const id = REPLICAS.find((id) => id === name || nameOf(id) === String(name).toUpperCase());
  if (id === undefined) throw new UserError(`There is no replica ${name}. Choose S1, S2 or S3.`);
  return id;
}

/** The replicas' processes. Emits `leader`, `down` with a replica's ID, and `answer REQUEST` for a membership change. */
class Processes extends EventEmitter {
  relay = new Relay();
  #folder;
  #unlock;
  #stopped;
  /** The ID in the headers of this cluster's files. */
  #id;
  /** The replicas that have refused to start from their files. */
  #damaged = new Set();
  /** The processes of the running replicas, by ID. */
  #running = new Map();
  /** @type {{ id: string | undefined, term: number }} The sender of the AppendEntries with the latest term so far. */
  #leader = { id: undefined, term: 0 };
  #clients = new Map();
  /** The replicas that must not be the first to lead. */
  #behind = [];

  constructor(folder, unlock) {
    super();
    this.#folder = folder;
    this.#unlock = unlock;
    this.relay.on('message', (message) => this.#notice(message));
    this.relay.drops = ({ src, type }) => type === 'PreVote' && this.#mustWait(src);
  }

  /**
   * A file may be an older copy that has forgotten a put. Its replica and one that never had the put could then elect
   * one of themselves. If one of the three is down, Raft's own rule already lets the newer log win.
   */
  #mustWait(id) {
    return this.#behind.includes(id) && this.#running.size === REPLICAS.length;
  }

  async open({ port, sessions_kept }) {
    await this.relay.listen();
    try {
      if (port !== undefined) await this.relay.listenForClients(port);
    } catch (error) {
      const reason = error.code === 'EADDRINUSE' ? 'another program is using it.' : error.message;
      throw new UserError(`Cannot use port ${port}: ${reason}`);
    }

    const folder = this.#folder;
    this.#id = usingFolder(folder, () => prepareFiles(folder, sessions_kept ?? MAX_SESSIONS));
    if (sessions_kept !== undefined && sessions_kept !== sessionsKeptIn(folder)) {
      throw new UserError(
        `The cluster in ${folder} keeps ${sessionsKeptIn(folder)} sessions, and that can never change. ` +
          'Leave out the number, or choose a new folder.',
      );
    }

    this.#behind = usingFolder(folder, () => replicasBehind(folder, this.#id));
    await this.startAll(REPLICAS).catch(showUserError);
    if (!this.hasMajority()) throw new UserError('The cluster cannot run with fewer than two replicas.');
  }

  /** The port for clients in other processes; `undefined` if there is none. */
  get port() {
    return this.relay.clientPort;
  }

  #notice(message) {
    this.#noteTerm(message);
    this.#clients.get(message.dst)?.receive(message);

    if (message.type === 'AppendEntries' && message.term >= this.#leader.term && this.hasMajority()) {
      this.#leader = { id: message.src, term: message.term };
      this.#behind = [];
      this.emit('leader');
    }

    // A leader that has lost its quorum steps down without a message, and then tries to be elected again.
    if (message.type === 'PreVote' && message.src === this.#leader.id) this.#leader.id = undefined;
  }

  /** A replica stores its term before it sends it. Only a pre-vote names a term that has not begun. */
  #noteTerm({ src, type, term = 0 }) {
    const replica = this.#running.get(src);
    if (term <= replica.term || type.startsWith('PreVote')) return;

    replica.term = term;
    this.#record(recordTerm, { cluster: this.#id, replica: src }, term);
  }

  /** The client with this ID, such as 00C1. The first call creates it. */
  client(id, send = (message) => this.relay.send(message)) {
    if (!this.#clients.has(id)) this.#clients.set(id, new RemoteClient({ id, replicas: REPLICAS, send }));
    return this.#clients.get(id);
  }

  /** Starts a replica from its file, and waits until it is ready or has failed. */
  async start(name) {
    const id = replicaNamed(name);
    if (this.#stopped) throw new UserError('The cluster has stopped. Call startProcesses again.');

    // Two processes must never write to one file.
    if (this.isRunning(id)) return;

    const owner = { cluster: this.#id, replica: id };
    const outdated = usingFolder(this.#folder, () => whyOutdated(this.#folder, owner));
    if (outdated !== undefined) {
      this.#damaged.add(id);
      console.error(`${nameOf(id)} cannot start: ${outdated}`);
      return;
    }

    const secret = randomUUID();
    const peers = REPLICAS.filter((other) => other !== id);
    const args = [String(this.relay.port), id, ...peers];
    const child = fork(new URL('udp-replica.mjs', import.meta.url), args, {
      env: {
        ...process.env,
        STATE: fileOf(this.#folder, id),
        RAFT: JSON.stringify(RAFT),
        RAFT_CLUSTER: this.#id,
        RAFT_SECRET: secret,
      },
      // Node would pass on this program's options, such as --inspect with its port.
      execArgv: [],
      stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
    });

    this.#damaged.delete(id);
    child.on('message', (message) => {
      if (message.isDamaged) this.#damaged.add(id);
      if (message.problem === undefined) this.emit(`answer ${message.request}`, message);
      else console.error(`${nameOf(id)} ${message.problem}`);
    });

    // The process may also be killed from another terminal.
    const exited = once(child, 'close').then(() => {
      this.#record(recordStop, owner);
      this.relay.remove(id);
      this.#running.delete(id);
      if (this.#leader.id === id) this.#leader.id = undefined;

      // The term is forgotten too, because the replicas may restart from a backup with an earlier one.
      if (!this.hasMajority()) this.#leader = { id: undefined, term: 0 };
      this.emit('down', id);
    });
    this.#running.set(id, { child, exited, term: 0 });
    this.relay.add(id, secret);

    const ready = new Promise((resolve) => this.relay.once(`hello ${id}`, resolve));
    await Promise.race([ready, exited]);

    // A replica can ignore this signal only once it has loaded its code.
    if (child.signalCode === 'SIGHUP' && !this.#stopped) await this.start(id);
  }

  #record(write, owner, term) {
    try {
      write(this.#folder, owner, term);
    } catch (error) {
      console.error(`Cannot record the position of ${nameOf(owner.replica)}: ${reasonOf(error)}`);
    }
  }

  /** Starts these replicas, and says what to do about damaged files. */
  async startAll(ids) {
    await Promise.all(ids.map((id) => this.start(id)));

    const damaged = [...this.#damaged].map(nameOf);
    if (damaged.length === 1) {
      console.error(
        `Type "replace ${damaged[0]}" to rebuild it safely from the other two. ` +
          'Do not put an older copy of its file back: that can lose acknowledged puts.',
      );
    } else if (damaged.length > 1) {
      console.error(
        'A majority of the files is unusable, so acknowledged puts may be lost. If you moved the files, put them back. ' +
          'Otherwise, restore a backup of the whole folder, or delete the whole folder to start over.',
      );
    }

    // An interrupted "replace" may have left a replica outside the cluster. Adding one with an intact file is safe.
    if (this.#running.size === REPLICAS.length) await this.#changeVoters(REPLICAS);
  }

  /** Removes a replica, gives it an empty file, and adds it again. Returns the new name of its old file. */
  async replace(name) {
    const id = replicaNamed(name);
    const others = REPLICAS.filter((other) => other !== id);
    if (!others.every((other) => this.isRunning(other))) {
      throw new UserError(
        `To replace ${nameOf(id)}, ${others.map(nameOf).join(' and ')} must both be running.`,
      );
    }

    // Once the removal is committed, nobody relies on the old file anymore.
    await this.kill(id);
    const { invitation } = await this.#changeVoters(others, id);
    const owner = { cluster: this.#id, replica: id, join: invitation };
    const kept = usingFolder(this.#folder, () => replaceFile(this.#folder, owner));

    await this.start(id);
    await this.#changeVoters(REPLICAS);
    return kept;
  }

  /** Asks the leader for these voters until it has committed them. Its answer has an invitation for `invited`. */
  async #changeVoters(voters, invited) {
    const request = randomUUID();

    for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      const down = voters.find((id) => !this.isRunning(id));
      if (down !== undefined) throw new UserError(`${nameOf(down)} went down. Try "restart".`);

      const leader = this.#running.get(this.#leader.id);
      leader?.child.send({ request, voters, invited }, () => {});
      const answer = await nextEvent(this, `answer ${request}`);
      if (answer !== undefined) return answer;
    }
    throw new UserError('No leader has confirmed the members of the cluster. Try again later.');
  }

  /** Kills a replica without warning, so that only its file remains. */
  async kill(name) {
    const replica = this.#processOf(name);
    replica?.child.kill('SIGKILL');
    await replica?.exited;
  }

  /** Kills all replicas, and unlocks the folder. A second call does nothing. */
  async stop() {
    this.#stopped ??= Promise.all(REPLICAS.map((id) => this.kill(id))).then(() => {
      this.relay.close();
      this.#unlock();
    });
    await this.#stopped;
  }

  /** `undefined` is allowed, because that is what `leader` returns if there is none. */
  #processOf(name) {
    return name === undefined ? undefined : this.#running.get(replicaNamed(name));
  }

  isRunning(name) {
    return this.#processOf(name) !== undefined;
  }

  /** The ID of a replica's process, to send it a signal; `undefined` if it is down. */
  pidOf(name) {
    return this.#processOf(name)?.child.pid;
  }

  hasMajority() {
    return this.#running.size > REPLICAS.length / 2;
  }

  /** The leader's ID. Waits for an election. Returns `undefined` if too few replicas are running for one. */
  async leader() {
    for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      if (this.#leader.id !== undefined || !this.hasMajority()) break;
      await nextEvent(this, 'leader');
    }
    return this.#leader.id;
  }

  describe(name) {
    const id = replicaNamed(name);
    const replica = this.#running.get(id);
    if (this.#damaged.has(id)) return `${nameOf(id)} is down, and its file is unusable`;
    if (replica === undefined) return `${nameOf(id)} is down`;

    const role = this.#leader.id === id ? `, leader of term ${this.#leader.term}` : '';
    return `${nameOf(id)} is process ${replica.child.pid} on UDP port ${this.relay.portOf(id)}${role}`;
  }
}

/** Waits for an event and returns its value, or `undefined` after a timeout. */
async function nextEvent(emitter, name) {
  try {
    const [value] = await once(emitter, name, { signal: AbortSignal.timeout(ANSWER_TIMEOUT_MS) });
    return value;
  } catch (error) {
    if (error.name === 'AbortError') return undefined;
    throw error;
  }
}

/** Runs `work`, and explains any error of the file system. */
function usingFolder(folder, work) {
  try {
    return work();
  } catch (error) {
    throw new UserError(`Cannot use ${folder} as a folder: ${reasonOf(error)}`);
  }
}
