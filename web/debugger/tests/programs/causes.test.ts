/** What the runtimes find out about a program: why it failed, and whether it reads back what it wrote. */
import { expect, test } from 'vitest';
import { starter } from '../../runtimes/starters';
import { FAULTS } from '../../../src/grading/step-checks';
import type { Program } from '../../../src/files/program';
import { judged, searched, testFile } from './run';

const programOf = (main: string, code: string) => ({ main, files: { [main]: code, 'settings.json': '{}' } });

const UDP = 'import socket\nlink = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)\n';
const CS3700_PROGRAM = `${UDP}first = 'hello'\n`;
const UNIX = 'import socket\nlink = socket.socket(socket.AF_UNIX, socket.SOCK_SEQPACKET)\n';

test.each([
  ['a.py', UNIX, 'unix-socket'],
  ['a.py', `import sys\nassert sys.argv[1] == '0000'\n${UNIX}`, 'unix-socket'],
  ['a.py', `# was socket.socket(socket.AF_UNIX)\n1 / 0`, undefined],
  ['a.py', `1 / 0\n${UDP}${UNIX}`, undefined],
  ['a.py', 'if True:\n  print "up"', 'python2'],
  ['a.py', 'import Queue', 'python2'],
  ['a.py', '#!/usr/bin/env python3\nprint "up"', 'syntax'],
  ['a.py', 'print(f"{1}")\nprint "up"', 'syntax'],
  ['a.py', 'print("up"', 'syntax'],
  ['a.py', 'raise MemoryError', 'memory'],
  ['a.py', `${CS3700_PROGRAM}raise ValueError("out of memory")`, undefined],
  ['a.py', 'open("../other/answers")', 'trespass'],
  ['a.py', `${CS3700_PROGRAM}open("missing")`, undefined],
  ['a.py', 'open("missing")', 'unsupported'],
  ['a.py', `${CS3700_PROGRAM}open(__file__ + ".cfg")`, undefined],
  ['a.py', 'from js import fetch', 'trespass'],
  ['a.py', 'from _playground.errors import NetworkRefused\nraise OSError(NetworkRefused("no"))', 'trespass'],
  ['a.js', 'require("fs")', 'trespass'],
  ['a.js', 'import fs from "fs"', 'trespass'],
  ['a.js', 'throw new Error("process is not defined")', undefined],
  ['a.js', 'new ArrayBuffer(2 ** 52)', 'memory'],
])('%s with %j fails with the cause %s', async (main, code, cause) => {
  const { fault } = await judged(programOf(main, code), testFile());
  expect([fault === null, fault?.cause]).toEqual([false, cause]);
});

test.each([
  [UNIX, 'Unix socket of 2021 and before'],
  ['print "up"', 'written for Python 2'],
])('%j is told what it is written for, and earns no tiers', async (code, expected) => {
  const benchmarks = {
    total_msgs: [1, 2, 3],
    failures: [1, 2, 3],
    duplicates: [1, 2, 3],
    median_latency: [1, 2, 3],
  };
  const { fault, report } = await judged(programOf('a.py', code), testFile({ tests: { benchmarks } }));
  expect(fault?.text).toContain(expected);
  expect(report.figures.map(({ tier }) => tier)).toEqual(['none', 'none', 'none', 'none']);
});

test('a null byte is a syntax error with a line, and an empty file is called empty', async () => {
  const withNull = await judged(programOf('a.py', 'first = 1\n# second\0\n'), testFile());
  expect(withNull.fault).toMatchObject({ cause: 'syntax', place: { file: 'a.py', line: 2 } });
  expect(withNull.fault?.text).toContain('null bytes');

  const empty = await judged(programOf('a.py', '\n'), testFile());
  expect(empty.fault?.text).toContain('the file is empty');
});

const defaultFaults = async (program: Program, amongOurs: boolean) =>
  (
    await searched(program, {
      protocol: { name: 'course', amongOurs },
      faults: [...FAULTS],
      probes: true,
      seeds: 0,
    })
  ).faults;

const IDLE = `${UDP}
link.sendto(json.dumps(dict(src=me, dst='FFFF', leader='FFFF', type='hello')).encode(), ('localhost', int(sys.argv[1])))
while True: link.recv(9999)`;

test.each([
  ['pass', false],
  ['open("settings.json").read()', false],
  ['print("up", file=open("log", "w"), flush=True)', false],
  ['f = open("log", "a+"); print("up", file=f, flush=True); os.fsync(f)', false],
  ['Path("store").write_text("{}"); Path("store").read_text()', false],
  ['Path("state").exists() and Path("state").read_text(); Path("state").write_text("1")', true],
  ['os.read(os.open("/tmp/" + me, os.O_RDWR | os.O_CREAT), 9)', true],
])('%j is restarted by default: %s', async (code, isRestarted) => {
  const source = `import json, os, sys\nfrom pathlib import Path\nme = sys.argv[2]\n${code}\n${IDLE}`;
  const faults = await defaultFaults(programOf('a.py', source), false);
  expect([faults.includes('restarts'), faults.includes('slow-disks')]).toEqual([isRestarted, isRestarted]);
  expect((await judged(programOf('a.py', source), testFile())).fault?.place).toBeUndefined();
});

test.each(['python', 'javascript'] as const)('the complete starter in %s is restarted', async (language) => {
  expect(await defaultFaults(starter(language, 'complete'), true)).toContain('restarts');
});
