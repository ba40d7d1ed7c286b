/** The example store as real processes, starting from the files of release 1.1.0. S1 lacks the last put there. */
import { spawn, spawnSync } from 'node:child_process';
import { createSocket } from 'node:dgram';
import { on, once } from 'node:events';
import {
  cpSync,
  existsSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { pathToFileURL } from 'node:url';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { BUILT } from '../built-files';
import { skipWithout } from '../system';

// Each start is four processes and an election, which takes long on a busy machine.
vi.setConfig({ testTimeout: 600_000 });

let folder: string;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'raft-example-'));
  cpSync('tests/stored/example-store', folder, { recursive: true });

  // The examples import the module from ../dist, but the build under test may be elsewhere.
  cpSync('examples', join(folder, 'examples'), { recursive: true });
  // Unlike a symbolic link, a junction needs no privilege on Windows. Other systems ignore the type.
  symlinkSync(BUILT, join(folder, 'dist'), 'junction');
});
afterEach(() => rmSync(folder, { recursive: true }));

/** Every process of the cluster first loads the file `preloaded`. */
function type(commands: string[], { preloaded = '', args = [folder] } = {}) {
  const env = { ...process.env, NODE_OPTIONS: preloaded && `--import=${pathToFileURL(preloaded).href}` };
  const input = `${commands.join('\n')}\nquit\n`;
  return spawnSync(process.execPath, [join(folder, 'examples/udp-cluster.mjs'), ...args], {
    input,
    env,
    encoding: 'utf8',
  });
}

test('a changed digit stops only its replica, which "replace" rebuilds', () => {
  expect(type(['get gate', 'get city', 'kill S3', 'put balance 100']).stdout).toMatch(/"B".*"Zürich".*ok/s);
  const file = join(folder, 'S2.jsonl');
  const damaged = readFileSync(file, 'utf8').replace('"100"', '"900"');
  writeFileSync(file, damaged);

  const { stdout, stderr } = type([
    'kill S1',
    'get balance',
    'replace S2',
    'restart S1',
    'get balance',
    'replace S2',
  ]);
  expect(stderr).toMatch(/S2 cannot start: .* its checksum is wrong\.\nType "replace S2"/);
  expect(stdout).toMatch(/^Two of three.*No answer.*must both be running.*"100".*Replaced S2/s);
  expect(readFileSync(`${file}.old-1`, 'utf8')).toBe(damaged);

  // Without S1, the new S2 is needed for a majority.
  expect(type(['kill S1', 'get balance']).stdout).toMatch(/^Three.*"100"/s);
});

test('an older copy of one file counts as damaged, but a copy of the whole folder does not', () => {
  const [home, backup] = [join(folder, 'home'), join(folder, 'backup')];
  const args = [home];
  type(['put color red'], { args });
  cpSync(home, backup, { recursive: true });

  // Only S1 and S2 have this put, so the older S2 and S3 could elect a leader without it.
  expect(type(['kill S3', 'put color green'], { args }).stdout).toMatch(/^ok/m);
  cpSync(join(backup, 'S2.jsonl'), join(home, 'S2.jsonl'));

  for (const commands of [['get color'], ['get color', 'replace S2']]) {
    const { stdout, stderr } = type(commands, { args });
    expect(stderr).toMatch(/S2 cannot start: .* is an older copy: .*\nType "replace S2"/);
    expect(stdout).toMatch(/^Two of three.*"green"/s);
  }
  expect(type(['kill S1', 'get color'], { args }).stdout).toMatch(/^Three.*"green"/s);

  cpSync(backup, home, { recursive: true });
  expect(type(['get color'], { args }).stdout).toMatch(/^Three.*"red"/s);
});

test("no other program can take a starting replica's place at the relay", () => {
  const program = `
    import { createSocket } from 'node:dgram';
    import { once } from 'node:events';
    import { Relay } from './udp-relay.mjs';

    const relay = new Relay();
    await relay.listen();
    relay.add('0001', 'right');
    const ready = once(relay, 'hello 0001');

    const [stranger, replica] = [createSocket('udp4'), createSocket('udp4')];
    for (const [socket, secret] of [[stranger, undefined], [stranger, 'wrong'], [replica, 'right']]) {
      const hello = JSON.stringify({ src: '0001', type: 'hello', secret });
      await new Promise((resolve) => socket.send(hello, relay.port, '127.0.0.1', resolve));
    }

    await ready;
    console.log(relay.portOf('0001') === replica.address().port);
    for (const socket of [relay, stranger, replica]) socket.close();`;
  expect(runProgram(program)).toBe('true\n');
});

test('cas takes and releases a lock, and delete removes a key', () => {
  const session = [
    ['put color "dark ""red"""', 'ok'],
    ['get color', '"dark ""red"""'],
    ['cas color "dark ""red""" blue', 'ok'],
    ['cas lock "" ann lee', 'ok'],
    ['cas lock "" bob', 'failed: lock is already set'],
    ['cas lock bob ""', 'failed: lock is not "bob"'],
    ['get lock', '"ann lee"'],
    ['cas lock "ann lee" ""', 'ok'],
    ['get lock', 'no value'],
    ['delete gate', 'ok'],
    ['get gate', 'no value'],
  ] as const;

  const { stdout } = type([...session.map(([line]) => line), 'cas lock "ann lee"', 'delete two keys']);
  expect(stdout.match(/^.*(?= \(from S\d\)$)/gm)).toEqual(session.map(([, answer]) => answer));
  expect(stdout).toMatch(/Give the old value.*\nName only one key/);
});

test('a put without a majority says that it may still take effect', () => {
  const { stdout } = type(['put x 1', 'kill S1', 'kill S2', 'put x 2', 'get x']);
  const noAnswer = 'No answer: a majority of the replicas is down. Try "restart".';
  expect(stdout).toContain(`${noAnswer} The put may still take effect later.\n${noAnswer}\n`);
});

/** Runs a program in the examples' folder, which must end by itself, and returns what it prints. */
function runProgram(input: string): string {
  // The replicas must not inherit this option, with which they could not start.
  const { status, stdout, stderr } = spawnSync(process.execPath, ['--input-type=module'], {
    cwd: join(folder, 'examples'),
    input,
    encoding: 'utf8',
  });
  expect(status, stderr).toBe(0);
  return stdout;
}

test('overlapping writes across a crash of the leader are all stored, and only one takes a lock', () => {
  const program = `
    import { startProcesses } from './udp-processes.mjs';

    const processes = await startProcesses('..');
    const client = processes.client('00C1');
    const options = { timeout_ms: 300_000 };
    const keys = Array.from({ length: 100 }, (_, nth) => String(nth));
    await client.put('first', '1', options);

    const puts = keys.map((key) => client.put(key, key, options));
    const locks = ['ann', 'bob'].map((name) => client.compareAndSet('lock', null, name, options));
    await processes.kill(await processes.leader());
    await Promise.all(puts);

    const stored = await Promise.all(keys.map((key) => client.get(key, options)));
    console.log(String(stored) === String(keys), (await Promise.all(locks)).sort().join());

    // As JSON, this request does not fit into a datagram.
    const large = '\\x01'.repeat(10_000);
    await client.put(large, large, options).catch((error) => console.log(error.cause.code));
    await processes.stop();`;

  expect(runProgram(program)).toBe('true false,true\nEMSGSIZE\n');
});

/** A busy machine can outlast the default timeout, so this code makes the long timers longer. */
const PATIENCE = `
  const { setTimeout: original } = globalThis;
  globalThis.setTimeout = (work, ms) => original(work, ms >= 10_000 ? 300_000 : ms);`;

test('the counter counts the same in the simulation and on processes', () => {
  expect(runProgram(`${PATIENCE} await import('./counter.mjs');`)).toBe('Simulated: 20\nReal: 20\n');
});

test('a client in another process is answered, and no client can speak for a replica', () => {
  writeFileSync(join(folder, 'examples/patience.mjs'), PATIENCE);

  const program = `
    import { execFile } from 'node:child_process';
    import { createSocket } from 'node:dgram';
    import { promisify } from 'node:util';
    import { startProcesses } from './udp-processes.mjs';

    const processes = await startProcesses('..', { port: 0 });
    let highestTerm = 0;
    processes.relay.on('message', ({ term = 0 }) => (highestTerm = Math.max(highestTerm, term)));

    const socket = createSocket('udp4');
    const vote = { src: '0001', dst: '0002', leader: 'FFFF', type: 'RequestVoteResponse', term: 9000, voteGranted: false };
    for (const text of ['{', 'null', JSON.stringify(vote)]) socket.send(text, processes.port, '127.0.0.1');

    const args = ['--import=./patience.mjs', 'udp-client.mjs', processes.port];
    const { stdout } = await promisify(execFile)(process.execPath, args);
    console.log(stdout.trim(), highestTerm < 9000);

    await startProcesses('other', { port: processes.port }).catch(({ message }) => console.log(message));
    socket.close();
    await processes.stop();`;
  expect(runProgram(program)).toMatch(/^green true\nCannot use port \d+: another program is using it\.\n$/);
});

test('the calls on the processes take names, and a stopped cluster can start again', () => {
  const program = `
    import { startProcesses } from './udp-processes.mjs';

    const options = { timeout_ms: 300_000 };
    const first = await startProcesses('..');
    await first.client('00C1').put('x', '1', options);
    await first.kill('S9').catch(({ message }) => console.log(message));

    const leader = await first.leader();
    const followers = ['S1', 'S2', 'S3'].filter((name) => first.pidOf(name) !== first.pidOf(leader));
    for (const name of followers) await first.kill(name);
    console.log(await first.leader());

    await first.start(followers[0]);
    console.log(await first.client('00C1').get('x', options));
    await first.stop();
    await first.stop();

    const second = await startProcesses('..');
    console.log(await second.client('00C1').get('x', options));
    await second.stop();`;
  expect(runProgram(program)).toBe('There is no replica S9. Choose S1, S2 or S3.\nundefined\n1\n1\n');
});

test('a folder keeps the number of sessions with which it was created, also in a replaced file', () => {
  const stored = (home: string) =>
    ['S1', 'S2', 'S3'].map((name) => {
      const writes = readFileSync(join(home, `${name}.jsonl`), 'utf8')
        .split('\n')
        .slice(1);
      return /(?<="sessions_kept":)\d+/.exec(writes.join())?.[0];
    });
  const [usual, small] = [join(folder, 'usual'), join(folder, 'small')];

  // The replacement needs S1 and S3, and the put needs the new S2. So all three have written.
  type(['replace S2', 'kill S1', 'put x 1'], { args: [usual] });
  expect(stored(usual)).toEqual(['1000', '1000', '1000']);

  type([], { args: [small, '--sessions', '5'] });
  type(['replace S2', 'kill S1', 'put x 1'], { args: [small] });
  expect(stored(small)).toEqual(['5', '5', '5']);

  const { stderr } = type([], { args: [folder, '--sessions', '1000'] });
  expect(stderr).toContain('keeps 64 sessions, and that can never change');
});

test('an empty --port opens no port', () => {
  const { stderr, status } = type([], { args: [folder, '--port', ''] });
  expect(stderr).toContain('The port must be a whole number');
  expect(status).toBe(1);
});

test('the cluster runs with one missing file, but not with two', () => {
  rmSync(join(folder, 'S2.jsonl'));
  const withTwo = type(['get gate']);
  expect(withTwo.stderr).toContain('S2.jsonl is missing');
  expect(withTwo.stdout).toContain('"B"');

  rmSync(join(folder, 'S3.jsonl'));
  const withOne = type(['get gate']);
  expect(withOne.stderr).toContain('A majority of the files is unusable');
  expect(withOne.status).toBe(1);
});

test('a put on a full disk is not acknowledged, and harms no earlier one', () => {
  const fullDisk = join(folder, 'full-disk.mjs');
  writeFileSync(
    fullDisk,
    `import fs from 'node:fs';
     const { writeSync } = fs;
     fs.writeSync = (descriptor, bytes, offset, length, position) => {
       if (!bytes.includes('too much')) return writeSync(descriptor, bytes, offset, length, position);
       if (offset === 0) return writeSync(descriptor, bytes, 0, 20, position);
       throw Object.assign(new Error('no space'), { code: 'ENOSPC' });
     };`,
  );

  const { stdout, stderr } = type(['put gate too much', 'restart', 'get gate'], { preloaded: fullDisk });
  expect(stderr).toMatch(/S\d has stopped, because it cannot write to .*: the disk is full/);
  expect(stdout).toMatch(/No answer.*Restarted.*"B"/s);
});

/** Writes a file to preload, with which a datagram must fit into the send buffer, as on macOS. */
function limitDatagrams(): string {
  const limit = join(folder, 'limit.cjs');
  writeFileSync(
    limit,
    `const dgram = require('node:dgram');
     const { createSocket, Socket } = dgram;
     dgram.createSocket = (options) => Object.assign(createSocket(options), {
       send(text, ...rest) {
         // Every system refuses 70,000 bytes.
         const fits = text.length <= (options.sendBufferSize ?? 9216);
         Socket.prototype.send.call(this, fits ? text : Buffer.alloc(70_000), ...rest);
       },
     });`,
  );
  return limit;
}

test("a replica is replaced under macOS's limit on datagrams", () => {
  const puts = Array.from({ length: 20 }, (_, key) => `put ${key} ${'x'.repeat(900)}`);
  expect(type([...puts, 'replace S2'], { preloaded: limitDatagrams() }).stdout).toContain('Replaced S2');
});

/** Starts the store as a server without input, in its own process group, and waits until it is ready. */
async function serve(home = folder) {
  const args = [join(folder, 'examples/udp-cluster.mjs'), home, '--serve', '--port', '0'];
  const server = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'pipe'], detached: true });

  // The replicas share the server's standard error, so this waits for them too.
  let stderr = '';
  server.stderr.setEncoding('utf8').on('data', (text: string) => (stderr += text));
  const ended = once(server, 'close').then(() => ({ status: server.exitCode, stderr }));
  onTestFinished(() => void server.kill('SIGKILL'));

  let greeting = '';
  for await (const line of createInterface(server.stdout)) {
    greeting += line;
    if (line.includes('To stop it')) break;
  }
  server.stdout.resume();
  return { server, pid: server.pid!, port: Number(/UDP port (\d+)/.exec(greeting)![1]), ended };
}

test('an older copy of one file also counts as damaged after the whole store was killed', async () => {
  const [home, backup] = [join(folder, 'home'), join(folder, 'backup')];
  type(['put color red'], { args: [home] });
  cpSync(home, backup, { recursive: true });

  // It is ready once its members are confirmed, so the leader and a follower have spoken in a new term.
  const { server, ended } = await serve(home);
  server.kill('SIGKILL');
  await ended;
  for (const file of ['S1.jsonl', 'S2.jsonl', 'S3.jsonl']) cpSync(join(backup, file), join(home, file));
  expect(type([], { args: [home] }).stderr).toMatch(/is an older copy.*is an older copy/s);

  cpSync(backup, home, { recursive: true });
  expect(type(['get color'], { args: [home] }).stdout).toMatch(/^Three.*"red"/s);
});

test('the newest log leads first, so a put survives an older copy that nothing can detect', () => {
  const [home, backup] = [join(folder, 'home'), join(folder, 'backup')];
  type(['put color red'], { args: [home] });
  cpSync(home, backup, { recursive: true });
  type(['put color blue'], { args: [home] });

  // Only one file still has the put, and no recorded position shows that the others are older.
  const names = ['S1', 'S2', 'S3'];
  const newest = names.find((name) => readFileSync(join(home, `${name}.jsonl`), 'utf8').includes('blue'))!;
  cpSync(join(home, `${newest}.jsonl`), join(backup, `${newest}.jsonl`));

  // That replica's first requests for votes are lost, so the others have time to elect one of themselves.
  const preloaded = join(folder, 'lose-votes.mjs');
  writeFileSync(
    preloaded,
    `import { Socket } from 'node:dgram';
    const { send } = Socket.prototype;
    let toLose = process.env.STATE?.endsWith('${newest}.jsonl') ? 4 : 0;
    Socket.prototype.send = function (text, ...rest) {
      if (!String(text).includes('"PreVote"') || toLose-- <= 0) send.call(this, text, ...rest);
    };`,
  );
  expect(type(['get color'], { args: [backup], preloaded }).stdout).toMatch(/^Three.*"blue"/s);
});

const REQUEST = { src: '00D1', dst: '0001', leader: 'FFFF', MID: 'm', type: 'open_session' };

/** Returns a function that sends one datagram to the store, and waits for the answer. */
function connect(port: number) {
  const socket = createSocket({ type: 'udp4', sendBufferSize: 65_536 });
  onTestFinished(() => void socket.close());
  const answers = on(socket, 'message');

  return async (request: string | Buffer): Promise<unknown> => {
    socket.send(request, port, '127.0.0.1');
    const [datagram] = (await answers.next()).value as [Buffer];
    return JSON.parse(datagram.toString());
  };
}

/** Runs the manual's client, after this edit of its source. */
function runClient(port: number, edit = (source: string) => source) {
  const client = join(folder, 'examples/edited-client.mjs');
  writeFileSync(client, PATIENCE + edit(readFileSync('examples/udp-client.mjs', 'utf8')));
  const args = ['--require', limitDatagrams(), client, String(port)];
  return spawnSync(process.execPath, args, { encoding: 'utf8' });
}

test.for([
  ['SIGTERM', 'the server'],
  ['SIGINT', 'all its processes'],
])(
  '--serve outlives its input and its terminal, and ends after %s to %s',
  async ([signal, whom], { skip }) => {
    skipWithout('signals that a process can handle', skip);
    const { pid, port, ended } = await serve();

    process.kill(-pid, 'SIGHUP');
    expect(runClient(port).stdout).toBe('green\n');

    process.kill(whom === 'the server' ? pid : -pid, signal);
    expect(await ended).toEqual({ status: 0, stderr: '' });
    expect(existsSync(join(folder, 'raft-example.lock'))).toBe(false);
  },
);

test('--serve goes on when nobody reads its output anymore', async ({ skip }) => {
  skipWithout('signals that a process can handle', skip);
  const { server, pid, port, ended } = await serve();
  server.stdout.destroy();
  server.stderr.destroy();

  // The replica prints a line for each of these. Node forgives only the first that fails.
  const ask = connect(port);
  for (let count = 0; count < 5; count++) {
    expect(await ask(JSON.stringify({ ...REQUEST, type: 'get' }))).toMatchObject({ type: 'fail' });
  }

  process.kill(pid);
  expect((await ended).status).toBe(0);
});

test('a replica starts again if its terminal closes while it loads', ({ skip }) => {
  skipWithout('signals that a process can handle', skip);
  const [hangUp, marker] = [join(folder, 'hang-up.mjs'), join(folder, 'hung-up')];
  writeFileSync(
    hangUp,
    `import fs from 'node:fs';
     const marker = ${JSON.stringify(marker)};
     if (process.argv[3] === '0002' && !fs.existsSync(marker)) {
       fs.writeFileSync(marker, '');
       process.kill(process.pid, 'SIGHUP');
     }`,
  );

  expect(type([], { preloaded: hangUp }).stdout).toMatch(/^Three/);
  expect(existsSync(marker)).toBe(true);
});

test('--serve needs a port, and is suggested only if the input ends while one is open', () => {
  const withoutPort = type([], { args: [folder, '--serve'] });
  expect([withoutPort.status, withoutPort.stderr]).toEqual([2, expect.stringContaining('needs --port')]);

  const args = [join(folder, 'examples/udp-cluster.mjs'), folder];
  const withoutInput = (...options: string[]) =>
    spawnSync(process.execPath, [...args, ...options], { encoding: 'utf8' });
  expect(withoutInput('--port', '0')).toMatchObject({
    status: 0,
    stderr: expect.stringContaining('--serve') as string,
  });
  expect(withoutInput()).toMatchObject({ status: 0, stderr: '' });
  expect(type([], { args: [folder, '--port', '0'] })).toMatchObject({ status: 0, stderr: '' });
});

test('a restore under running replicas stops them and the server, and the restored files stay whole', async () => {
  const [home, backup] = [join(folder, 'home'), join(folder, 'backup')];
  type(['put color red'], { args: [home] });
  cpSync(home, backup, { recursive: true });

  const { port, ended } = await serve(home);
  expect(runClient(port).stdout).toBe('green\n');

  // On a busy machine, one replica may not have written anything yet.
  const names = ['S1.jsonl', 'S2.jsonl', 'S3.jsonl'];
  const isRestored = (name: string) =>
    readFileSync(join(home, name)).equals(readFileSync(join(backup, name)));
  await expect.poll(() => names.some(isRestored), { timeout: 300_000 }).toBe(false);

  cpSync(backup, home, { recursive: true });
  const { status, stderr } = await ended;
  expect(stderr.match(/has stopped, because .* while it was running/g)).toHaveLength(3);
  expect(stderr).toContain('All replicas have stopped');
  expect(status).toBe(1);

  expect(names.every(isRestored)).toBe(true);
  expect(type(['get color'], { args: [home] }).stdout).toMatch(/^Three.*"red"/s);
});

test("the manual's client sends the longest value under macOS's limit, and reports a send's error", async () => {
  const { pid, port, ended } = await serve();
  const withLongValue = (source: string) => source.replace("'green'", "'g'.repeat(10_000)");
  expect(runClient(port, withLongValue).stdout).toBe(`${'g'.repeat(10_000)}\n`);

  const withSmallBuffer = (source: string) => withLongValue(source).replace('256 * 1024', '9216');
  expect(runClient(port, withSmallBuffer).stderr).toContain('EMSGSIZE');

  process.kill(pid);
  await ended;
});

test('every invalid request with a MID gets a fail that says what is wrong', async () => {
  const { pid, port, ended } = await serve();
  const ask = connect(port);

  const invalid: [string, object][] = [
    ['src', { src: undefined }],
    ['src', { src: '00d1' }],
    ['src', { src: '0002' }],
    ['dst', { dst: 'S1' }],
    ['dst', { dst: 'FFFF' }],
    ['type', { type: 'cas' }],
    ['type', { type: undefined }],
    ['leader', { leader: undefined }],
    ['MID', { MID: null }],
    ['key', { type: 'get' }],
    ['value', { type: 'put', key: 'x', value: 1 }],
    ['expect', { type: 'compare_and_set', key: 'x', expect: null, value: '1' }],
    ['sequence', { type: 'delete', key: 'x', session: 1 }],
    ['too large', { padding: 'x'.repeat(64_000) }],
  ];
  async function expectFail(datagram: string | Buffer, cause: string, MID: unknown = REQUEST.MID) {
    const error = expect.stringContaining(cause) as string;
    expect(await ask(datagram)).toMatchObject({ type: 'fail', MID, error });
  }

  for (const [nth, [cause, fields]] of invalid.entries()) {
    const request = { ...REQUEST, MID: nth, ...fields };
    await expectFail(JSON.stringify(request), cause, request.MID);
  }

  const put = JSON.stringify({ ...REQUEST, type: 'put', key: 'city', value: 'Zürich' });
  await expectFail(Buffer.from(put, 'latin1'), 'UTF-8');
  await expectFail(`\uFEFF${put.replace('"city"', 'null')}`, 'key');

  const nested = '['.repeat(30_000) + ']'.repeat(30_000);
  await expectFail(put.replace('"city"', nested), 'nest');
  await expectFail(put.replace('"00D1"', nested), 'src');

  process.kill(pid);
  await ended;
});

test('a long log of one key shrinks to a snapshot, from which replicas restart and are replaced', () => {
  const entries = Array.from({ length: 200 }, () => ({ term: 1, key: 'gate', value: 'x'.repeat(10_000) }));
  entries.push({ term: 1, key: 'gate', value: 'C' });
  const files = ['S1', 'S2', 'S3'].map((name) => join(folder, `${name}.jsonl`));
  const write = { write: 1, term: 1, votedFor: null, from: 1, entries };
  for (const file of files) writeFileSync(file, `${JSON.stringify(write)}\n`);

  expect(type(['put city Bern', 'replace S2']).stdout).toContain('Replaced S2');
  for (const file of files) expect(statSync(file).size).toBeLessThan(100_000);
  expect(readFileSync(files[1]!, 'utf8')).toContain('"join"');
  expect(type(['kill S1', 'get gate', 'get city']).stdout).toMatch(/^Three.*"C".*"Bern"/s);
});

test('a replica that runs by itself creates its file only on request, and only once', () => {
  const STATE = join(folder, 'alone.jsonl');
  const start = (more: object) =>
    spawnSync(process.execPath, [join(folder, 'examples/udp-replica.mjs'), '0', '0001', '0002'], {
      encoding: 'utf8',
      // Invalid settings end the replica after it has opened its file.
      env: { ...process.env, STATE, RAFT: '{"heartbeat_ms": 0}', ...more },
    }).stderr;

  expect(start({})).toMatch(/is missing.*CREATE=1/s);
  expect(start({ CREATE: '1' })).toContain('heartbeat_ms');
  expect(start({ CREATE: '1' })).toContain('only for the first start');
  expect(start({})).toContain('heartbeat_ms');
});

test('the replica starts through a symbolic link', ({ skip }) => {
  skipWithout('symbolic links', skip);
  const link = join(folder, '3700kvstore');
  symlinkSync(join(folder, 'examples/udp-replica.mjs'), link);

  const { status, stderr } = spawnSync(process.execPath, [link], { encoding: 'utf8' });
  expect(stderr).toMatch(/^usage/);
  expect(status).toBe(2);
});
