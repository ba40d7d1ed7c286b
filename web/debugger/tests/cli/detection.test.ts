/** Whose code a call is about, and which protocol it speaks. No program runs here. */
import { readFileSync } from 'node:fs';
import { strToU8, zipSync } from 'fflate';
import { expect, test } from 'vitest';
// This comes first, since it replaces the threads that the protocols import.
import { call } from '../../../tests/command-line';
import { programAt } from '../../cli/programs/read-program';
import { protocolAt, raftHere } from '../../cli/protocols';
import { writeService } from '../programs/kv-folders';
import { writeLab } from '../programs/lab-folders';
import { writeRawNode } from '../programs/rawnode-folders';
import { IS_WINDOWS } from '../../../tests/scripts';
import { inEmptyFolders, write } from '../../../tests/cli/scratch';

inEmptyFolders();

const cli = (line: string) => call(line.split(' '));
const protocolOf = async (path: string): Promise<string> => (await protocolAt(path)).search.protocol.name;

const GRADER = `#!/usr/bin/env python3
import socket, subprocess
hub = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
TYPES, EVERYONE = ["hello", "redirect"], "FFFF"
if __name__ == "__main__":
    subprocess.Popen(["./3700kvstore", "1", "0000"])
`;
const STARTER = 'import socket\nEVERYONE, FIRST = "FFFF", "hello"\nif __name__ == "__main__": pass\n';
const REPLICA = `${STARTER}ANSWER = "redirect"\n`;

test('each path has its own protocol, and a lab goes before a copy of etcd in it', async () => {
  writeLab('lab', 2025);
  writeRawNode('lab/reference/raft', 'etcd');
  writeRawNode('tinykv', 'tinykv');
  writeService('service', 'versions');
  write({ 'python/replica.py': REPLICA });
  const paths = ['lab', 'lab/reference/raft', 'tinykv', 'service/src/kvraft1', 'service', 'python'];
  expect(await Promise.all(paths.map(protocolOf))).toEqual([
    'lab',
    'rawNode',
    'rawNode',
    'kv',
    'lab',
    'course',
  ]);
});

test('the current folder is searched only if it holds a Raft that we recognize', async () => {
  const raft = writeLab('lab', 2025);
  writeRawNode('tinykv', 'tinykv');
  writeService('service', 'versions');
  write({
    'python/replica.py': REPLICA,
    'python/run': GRADER,
    'java/3700kvstore': '#!/bin/sh\n',
    'scripts/plot.py': 'import sys\nprint("hello")\n',
    'tool/tests/samples/raft.go': raft,
  });
  const top = process.cwd();
  const found: Record<string, string | undefined> = {};
  for (const folder of [
    'lab',
    'lab/src',
    'lab/src/raft1',
    'tinykv',
    'service/src/kvraft1',
    'python',
    'java',
    'scripts',
    'tool',
  ]) {
    process.chdir(`${top}/${folder}`);
    found[folder] = await raftHere();
  }
  expect(found).toEqual({
    lab: '.',
    'lab/src': '.',
    'lab/src/raft1': '.',
    tinykv: '.',
    'service/src/kvraft1': '.',
    python: 'replica.py',
    java: '.',
    scripts: undefined,
    tool: undefined,
  });
});

test.each(['', '--first', '--faults wipes'])(
  'search %s never takes the built-in Raft for a missing one',
  async (more) => {
    write({ 'Raft.java': 'class Raft {}' });
    expect(await cli(`search --seeds 1 ${more}`.trim())).toMatchObject({
      status: 2,
      stdout: '',
      stderr: expect.stringContaining('--built-in') as string,
    });
  },
);

test('a result on the built-in Raft says so, also in a folder with a lab', async () => {
  const whose = 'the built-in Raft, not your code';
  writeLab('.', 2025);
  write({ scenario: '{"replicas": 3}', 'test.json': '{"lifetime": 5, "replicas": 3, "requests": 5}' });
  for (const more of [
    'scenario',
    '--built-in',
    '--rule MajorityOfVoters',
    '--defence RefuseEmptyDisk',
    '--faults wipes',
  ])
    expect((await cli(`search --seeds 1 ${more}`)).stdout, more).toContain(whose);
  expect((await cli('grade test.json')).stdout).toContain(whose);
  expect((await cli('explore --terms 1 --replicas 2')).stdout).toContain(whose);
});

test.each<[string, Record<string, string | Uint8Array>, string]>([
  ['Java', { '3700kvstore': '#!/bin/sh\njava Main "$@"\n', 'src/Main.java': '' }, 'chmod +x 3700kvstore'],
  ['Java', { 'src/Main.java': '"redirect"', 'starter.py': STARTER, Makefile: 'all:' }, 'make'],
  [
    'Go',
    { 'main.go': 'package main // raft', 'log.go': 'package main', 'go.mod': '' },
    'go build -o 3700kvstore .',
  ],
  [
    'C++',
    { '3700kvstore': new Uint8Array([0x7f, 69, 76, 70, 255]), 'a.cpp': '', 'a.h': 'long' },
    'chmod +x 3700kvstore',
  ],
  [
    'TypeScript',
    { 'src/main.ts': '', 'jest.config.js': 'module.exports = {};', Makefile: '3700kvstore:' },
    'make',
  ],
  [
    'Rust',
    { '3700kvstore': '#!/usr/bin/env python3\nimport os\nos.execv("raft", [])\n', 'main.rs': '' },
    'chmod +x 3700kvstore',
  ],
])('a submission in %s is not tried, and gets the grade command', async (language, files, step) => {
  write(
    Object.fromEntries(
      Object.entries({ ...files, run: GRADER }).map(([name, text]) => [`ada l/${name}`, text]),
    ),
  );
  const { stdout, stderr, status } = await call(['search', 'ada l']);
  expect([stdout, status]).toEqual(['Not tried.\n', 2]);
  expect(stderr).toContain(`is written in ${language},`);
  // Windows needs an extension, and has no execute bit.
  const steps = ['cd "ada l"'];
  if (!IS_WINDOWS || !step.startsWith('chmod'))
    steps.push(IS_WINDOWS ? step.replace('kvstore', '$&.exe') : step);
  expect(stderr).toContain(`run:\n  ${steps.join('\n  ')}\n  node `);
  expect(stderr).toMatch(/ grade simple-1 "?--"? \.\/3700kvstore\n$/);
});

test('the grader is never started as the replica, and a stray file does not hide a Python program', async () => {
  write({
    'only/run': GRADER,
    'python/run': GRADER,
    'python/server.py': REPLICA,
    'python/notes/Old.java': '"redirect"',
    'java.zip': zipSync({ 'ada/run': strToU8(GRADER), 'ada/Main.java': strToU8('') }),
  });
  await expect(programAt('only')).rejects.toThrow('no Python or JavaScript file to start');
  await expect(programAt('only/run')).rejects.toThrow("like the course's grader");
  await expect(programAt('java.zip')).rejects.toThrow(/written in Java.*unpack.* grade simple-1/s);
  expect((await programAt('python')).program.main).toBe('server.py');
});

test('an option that fits none of the programs is refused, and a program keeps the files that it reads', async () => {
  write({ 'ada/replica.js': 'class Replica extends Server {} // limits.txt', 'ada/limits.txt': '5' });
  expect((await cli('search ada --part A')).stderr).toContain('--part does not apply to this code (CS 3700');
  expect((await cli('search ada --out ada/limits.txt')).stderr).toContain('which is an input');
  expect(readFileSync('ada/limits.txt', 'utf8')).toBe('5');
  expect((await cli('open ada')).stderr).toContain('drop it on the page');
});
