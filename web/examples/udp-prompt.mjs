// The commands that you can type into udp-cluster.mjs.

import { createInterface } from 'node:readline';
import { Refused, Unavailable, parseRequest } from '../dist/raft-playground.mjs';
import { REPLICAS, nameOf } from './cluster-folder.mjs';
import { UserError, replicaNamed, showUserError } from './udp-processes.mjs';

const CLIENT = '00C1';
const OPTIONS = { timeout_ms: 60_000 };

/** Keeps every request well within one datagram. */
const MAX_LINE_LENGTH = 1000;

export const HELP = `\
  put KEY VALUE     store a value
  get KEY           read a value
  delete KEY        remove a key
  cas KEY OLD NEW   store NEW only if the value is OLD, where "" means not set: cas lock "" me
  kill leader       kill the leader's process, or name a replica: kill S2
  restart           restart all killed replicas from their files, or name one: restart S2
  replace S2        rebuild a replica from the other two, if its file is damaged or lost
  status            list the processes
  quit              stop all processes, and keep their files`;

/** Returns a function that makes one call on the prompt's client, and says how it ended and which replica answered. */
function connect(processes) {
  // A client does not tell who has answered, but the relay sees it. The prompt has one request at a time.
  let request;
  let answer;
  processes.relay.on('message', (message) => {
    if (message.dst === CLIENT && message.MID === request?.MID) answer = message;
  });

  const client = processes.client(CLIENT, (message) => {
    // A real client cannot see which servers are running, and would retry until its timeout.
    const isRetry = message.MID === request?.MID;
    if (isRetry && !processes.hasMajority()) {
      throw new UserError('No answer: a majority of the replicas is down. Try "restart".');
    }

    request = message;
    return processes.relay.send(message);
  });

  return async (name, call) => {
    answer = undefined;
    try {
      const result = await call(client);
      return `${result} (from ${nameOf(answer.src)})`;
    } catch (error) {
      if (error instanceof Refused) throw new UserError(error.message);
      if (error instanceof Unavailable) throw new UserError(explain(name, error, answer));
      throw error;
    }
  };
}

function explain(name, error, answer) {
  if (answer?.sessionExpired) return `The session has expired. The ${name} may or may not have taken effect.`;

  const reason = error.cause?.message ?? answer?.error ?? 'No answer from a leader.';
  const mayTakeEffect = name !== 'get' && error.outcome === 'unknown';
  return mayTakeEffect ? `${reason} The ${name} may still take effect later.` : reason;
}

/** Quotes a text as you would type it. Only a control character is shown as an escape. */
const quoted = (text) =>
  `"${text.replaceAll('"', '""').replace(/\p{Cc}/gu, (control) => JSON.stringify(control).slice(1, -1))}"`;

/** Sends a request from `parseRequest`, and returns what to print. */
async function send(client, { op, key, expect, value }) {
  if (op === 'get') {
    const found = await client.get(key, OPTIONS);
    return found === null ? 'no value' : quoted(found);
  }

  if (op === 'compare_and_set') {
    if (await client.compareAndSet(key, expect || null, value || null, OPTIONS)) return 'ok';
    return `failed: ${key} ${expect === '' ? 'is already set' : `is not ${quoted(expect)}`}`;
  }

  await (op === 'put' ? client.put(key, value, OPTIONS) : client.delete(key, OPTIONS));
  return 'ok';
}

/** Reads the line as the page does. */
function askFor(ask, line) {
  const request = parseRequest(line);
  if (typeof request === 'string') throw new UserError(request);
  if (request.read !== undefined)
    throw new UserError('Here, the replicas choose how to read. Leave out "by".');

  return ask(request.op.replaceAll('_', '-'), (client) => send(client, request));
}

async function kill(processes, name) {
  const id = name.toLowerCase() === 'leader' ? await processes.leader() : replicaNamed(name);
  if (id === undefined) throw new UserError('There is no leader.');
  if (!processes.isRunning(id)) throw new UserError(`${nameOf(id)} is already down.`);

  await processes.kill(id);
  return `Killed ${nameOf(id)}.`;
}

async function restart(processes, name) {
  const chosen = name === undefined ? REPLICAS : [replicaNamed(name)];
  const down = chosen.filter((id) => !processes.isRunning(id));
  if (down.length === 0) throw new UserError('Nothing to restart. Kill a replica first.');

  await processes.startAll(down);
  const started = down.filter((id) => processes.isRunning(id));
  return started.length > 0 ? `Restarted ${started.map(nameOf).join(', ')}.` : 'No replica could restart.';
}

async function replace(processes, name) {
  const id = replicaNamed(name);
  const kept = await processes.replace(id);

  const done = `Replaced ${nameOf(id)}. It has caught up, and votes again.`;
  return kept === undefined ? done : `${done} Its old file is now ${kept}.`;
}

async function status(processes) {
  // During an election, wait for the winner.
  await processes.leader();
  return REPLICAS.map((id) => processes.describe(id)).join('\n');
}

/** Runs one command, and returns what to print. */
async function execute(processes, ask, line) {
  if (line.length > MAX_LINE_LENGTH)
    throw new UserError(
      `The key or value is too large: this line has ${line.length} characters, and the limit is ${MAX_LINE_LENGTH}.`,
    );
  const [, word, argument, value] = /^(\S+)(?:\s+(\S+))?(?:\s+(.+))?$/s.exec(line);
  const command = word.toLowerCase();

  if (['put', 'get', 'delete', 'cas'].includes(command) && argument !== undefined) return askFor(ask, line);
  if (command === 'kill' && argument !== undefined && value === undefined) return kill(processes, argument);
  if (command === 'restart' && value === undefined) return restart(processes, argument);
  if (command === 'replace' && argument !== undefined && value === undefined)
    return replace(processes, argument);
  if (command === 'status') return status(processes);
  if (command === 'help') return HELP;

  const usage = HELP.split('\n').find((usage) => usage.startsWith(`  ${command} `));
  if (usage !== undefined) throw new UserError(`Use it like this:\n${usage}`);
  throw new UserError(`There is no command "${word}". The commands are:\n${HELP}`);
}

/** Runs the typed commands. Returns why they ended: 'quit' or 'end of input'. */
export async function readCommands(processes) {
  const ask = connect(processes);
  const isTerminal = process.stdin.isTTY;
  const lines = createInterface({ input: process.stdin, output: isTerminal ? process.stdout : undefined });

  // Ctrl+C also works while a command waits.
  lines.on('SIGINT', () => processes.stop().then(() => process.exit(130)));

  let isOpen = true;
  lines.on('close', () => (isOpen = false));
  lines.prompt();

  for await (const text of lines) {
    const line = text.trim();
    if (['quit', 'exit'].includes(line.toLowerCase())) return 'quit';

    try {
      if (line !== '') console.log(await execute(processes, ask, line));
    } catch (error) {
      showUserError(error);
    }
    if (isOpen) lines.prompt();
  }
  return 'end of input';
}
