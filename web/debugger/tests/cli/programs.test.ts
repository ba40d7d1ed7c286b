import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { PATIENTLY, watchProcesses, writeProgram } from '../../../tests/scripts';
import { BUILT } from '../../../tests/built-files';
import { skipWithout } from '../../../tests/system';

const cli = fileURLToPath(new URL('cli.mjs', BUILT));
if (!existsSync(cli)) throw new Error('the command line is not built: run `cargo xtask build` first');

/** Ends with the first message between replicas, so the test never waits. */
const TEST = { lifetime: 100, replicas: 3, requests: 0, max_packets: 1 };

/** A student's program that sends hello, two invalid messages, and then a valid one. */
const PROGRAM = `
  import { createSocket } from 'node:dgram';
  const [own, port, id, ...others] = process.argv.slice(2);
  if (own !== '--own' || others.length !== 2) throw new Error('it is not started as the course starts it');
  const socket = createSocket('udp4');
  const envelope = { src: id, dst: 'FFFF', leader: 'FFFF' };
  const { leader, ...headless } = envelope;
  const said = [{ ...envelope, type: 'hello' }, 'ready\\n\\x1b[2J', { ...headless, type: 'vote' }, { ...envelope, type: 'vote' }];
  for (const what of said) socket.send(typeof what === 'string' ? what : JSON.stringify(what), port, '127.0.0.1');
`;

let folder: string;
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'raft-programs-'));
  await writeFile(join(folder, 'test.json'), JSON.stringify(TEST));
  await writeFile(join(folder, 'program.mjs'), PROGRAM);
});
afterAll(() => rm(folder, { recursive: true }));

function grade(...args: string[]): { status: number | null; stdout: string; stderr: string } {
  const call = [cli, 'grade', join(folder, 'test.json'), ...args];
  const { status, stdout, stderr } = spawnSync(process.execPath, call, { encoding: 'utf8' });
  return { status, stdout, stderr };
}

test('incorrect datagrams are reported with their place, and without control characters', () => {
  const { status, stdout, stderr } = grade('--', process.execPath, join(folder, 'program.mjs'), '--own');
  expect(stderr).toBe('');
  expect(stdout).toMatch(/incorrect[^:]*: line 1, column 1: .*\n {4}ready\?\?\[2J\n/);
  expect(stdout).toMatch(
    /incorrect[^:]*: datagram: the key "leader" is missing\n {4}\{"src":"000\d","dst":"FFFF"/,
  );
  expect(stdout).toMatch(/incorrect is \d+: it must be 0/);
  expect(stdout).toContain('invariants not seen');
  expect(status).toBe(1);
});

test('a program that exits fails the test, which ends when no replica is left', async () => {
  const program = join(folder, 'crashes.mjs');
  await writeFile(program, `console.log('step', 1);\nthrow new Error('term');`);
  const { status, stdout, stderr } = grade('--', process.execPath, program);
  expect(stdout).toContain('died is 3: it must be 0');
  expect(stdout).toMatch(/0001 exited on its own after \d+\.\d s: 1\n/);
  expect(stderr).toMatch(/^\[\d+\.\d{4} {2}Replica 0001\]: step 1$/m);
  expect(stderr).toMatch(/^\[\d+\.\d{4} {2}Replica 0002\]: Error: term$/m);
  expect(status).toBe(1);
});

test('a datagram that is not UTF-8 kills its replica, and an odd one is reported', async () => {
  const program = join(folder, 'odd.mjs');
  await writeFile(
    program,
    `import { createSocket } from 'node:dgram';
     const [port, id] = process.argv.slice(2);
     const socket = createSocket('udp4');
     const hello = '{"src":"' + id + '","dst":"0000","leader":"ffff","type":"hello","timeout":Infinity}';
     socket.send(hello, port, '127.0.0.1', () => socket.send(Buffer.from([0xff]), port, '127.0.0.1'));`,
  );
  const { stdout } = grade('--', process.execPath, program);
  expect(stdout).toContain('died is 3: it must be 0');
  expect(stdout).toMatch(/incorrect, the first of 3 like it: datagram: it is empty or not UTF-8/);
  expect(stdout).toMatch(/odd, the first of 3 like it: line 1, column \d+: NaN and Infinity are not JSON/);
});

test('a program that a script has started ends with the script', async () => {
  const { counts, code } = await watchProcesses();
  const script = writeProgram(join(folder, 'run'), `${code}.on('connect', () => import('./program.mjs'));`);
  expect(grade('--', script, '--own').status).toBe(1);
  await expect.poll(() => counts.started, PATIENTLY).toBeGreaterThan(0);
  await expect.poll(() => counts.running, PATIENTLY).toBe(0);
});

test('Ctrl+C ends the programs that scripts have started', async ({ skip }) => {
  skipWithout('way to send Ctrl+C from Node', skip);
  const { counts, code } = await watchProcesses();
  const script = writeProgram(join(folder, 'silent'), code);
  const patient = join(folder, 'patient.json');
  await writeFile(patient, JSON.stringify({ ...TEST, start_wait: 60 }));
  const grader = spawn(process.execPath, [cli, 'grade', patient, '--', script]);
  await expect.poll(() => counts.running, PATIENTLY).toBe(3);
  grader.kill('SIGINT');
  expect(await once(grader, 'exit')).toEqual([130, null]);
  await expect.poll(() => counts.running, PATIENTLY).toBe(0);
});

test('a program that cannot start, and options that do not apply to programs, are refused', () => {
  expect(grade('--', join(folder, 'nothing'))).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('cannot start ') as string,
  });
  expect(grade('--')).toMatchObject({
    status: 2,
    stderr: '-- must be followed by a program and its arguments\n',
  });
  expect(grade('--profile', 'default', '--', 'x')).toMatchObject({
    status: 2,
    stderr: '--profile and --markdown are for the built-in Raft, not for a program\n',
  });
});

test('a message that we cannot relay ends the run without a verdict', async () => {
  const [refuses, patient] = [join(folder, 'refuses.cjs'), join(folder, 'relayed.json')];
  await writeFile(
    refuses,
    `require('node:dgram').Socket.prototype.send = (...args) => args.at(-1)(new Error('EMSGSIZE'));`,
  );
  await writeFile(patient, JSON.stringify({ ...TEST, max_packets: 100 }));

  const call = [
    '--require',
    refuses,
    cli,
    'grade',
    patient,
    '--',
    process.execPath,
    join(folder, 'program.mjs'),
    '--own',
  ];
  const { status, stderr } = spawnSync(process.execPath, call, { encoding: 'utf8' });
  expect(stderr).toMatch(/could not relay .*EMSGSIZE.* our fault/);
  expect(status).toBe(2);
});
