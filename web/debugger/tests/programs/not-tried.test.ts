/** The search accuses a program only of its own bugs, and says "nothing broke" only with evidence. */
import { expect, test } from 'vitest';
import { baseline_job } from '../../core/pkg/raft_debugger.js';
import { planFor, searchProgram } from '../../grading/search-program';
import { Pool } from '../../../src/workers/pool';
import { planForCs3700, planForLab, searched, service } from './run';

const PLAN = planForCs3700({ seeds: 2 });
const programOf = (main: string, code: string) => ({ main, files: { [main]: code } });

const SOCKET = `import json, socket, sys, time
link = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
def send(data): link.sendto(data, ('localhost', int(sys.argv[1])))
`;
const HELLO = `send(json.dumps(dict(src=sys.argv[2], dst='FFFF', leader='FFFF', type='hello')).encode())`;
const IDLE = 'while True: time.sleep(2)';

test.each([
  ['only waits', 'import threading\nthreading.Event().wait()', /^No replica said hello\.$/],
  ['reads lines', 'import sys\nfor line in sys.stdin: print(line)', /reads standard input/],
  ['spins on an empty input', 'import sys\nwhile True: sys.stdin.readline()', /reads standard input/],
  ['asks for input', `${SOCKET}${HELLO}\ninput()`, /EOFError/],
  ['uses asyncio', `${SOCKET}${HELLO}\nimport asyncio\nasyncio.get_event_loop()`, /asyncio/],
  ['uses gRPC', 'import grpc', /No module named 'grpc'/],
  ['uses TCP', 'import socket\nsocket.create_server(("localhost", 80))', /only UDP/],
  [
    'gives up on TCP',
    `${SOCKET}try: socket.socket()\nexcept OSError: sys.exit(3)\n${HELLO}`,
    /status 3 \(only UDP/,
  ],
  ['wants other arguments', 'import sys\nhost, port = sys.argv[1].split(":")', /ValueError/],
  [
    'sends other JSON',
    `${SOCKET}send(b'{"rpc": "join"}')\n${IDLE}`,
    /^No replica said hello, and .* incorrect/,
  ],
  ['sends bytes', `${SOCKET}send(b'\\x80\\x04')\n${IDLE}`, /^No replica said hello, and .* not UTF-8/],
  ['is Python 2', 'print "up"', /Python 2/],
])('a Python program that %s is not tried', async (_, code, found) => {
  expect(await searched(programOf('a.py', code), PLAN)).toMatchObject({
    result: 'not tried',
    obstacle: { text: expect.stringMatching(found) as string },
    notes: [expect.stringMatching(/JSON over UDP.*MIT/)],
    ...{ found: null, isComplete: false, rules: [], rulesOff: [] },
  });
});

test.each([
  ['is for Node', 'const net = require("net");', /Node modules.*the grade command/],
  ['imports from Node', 'import dgram from "node:dgram";', /the grade command/],
  ['has no class Replica', 'module.exports = {};', /module is not defined/],
  ['sets a real timer', 'class Replica extends Server { x = setTimeout(() => {}, 9); }', /real timers/],
])('a JavaScript program that %s is not tried', async (_, code, found) => {
  const { result, obstacle } = await searched(programOf('a.js', code), PLAN);
  expect([result, obstacle?.text]).toEqual(['not tried', expect.stringMatching(found)]);
});

test('a silent program does not pass because our replicas serve the clients', async () => {
  const { result } = await searched(
    programOf('a.py', `import time\n${IDLE}`),
    planForCs3700({ seeds: 2, amongOurs: true }),
  );
  expect(result).toBe('not tried');
});

test.each([
  ['a.py', 'x = 1\nif x\n  pass', 2],
  ['a.js', 'class Replica extends Server {\n\n  tick( {}\n}', 4],
])('a syntax error in %s does not compile', async (main, code, line) => {
  expect(await searched(programOf(main, code), PLAN)).toMatchObject({
    result: 'does not compile',
    obstacle: { place: { file: main, line } },
    found: null,
  });
});

test.each([
  ['a.py', `${SOCKET}{}['term']\n${HELLO}`, 4],
  ['a.py', `${SOCKET}${HELLO}\nimport pickle\npickle.loads(b'')`, 6],
  ['a.js', 'class Replica extends Server {\n x = JSON.parse("{"); }', 2],
])('an error of its own in %s is a bug with its line', async (main, code, line) => {
  expect(await searched(programOf(main, code), PLAN)).toMatchObject({
    result: 'broken',
    found: { fault: { place: { line } } },
  });
});

test.each([
  ['says nothing', 'a.py', `import time\n${IDLE}`, 'not tried'],
  ['only says hello', 'a.js', 'class Replica extends Server {}', 'not tried'],
  [
    'serves nobody',
    'a.js',
    "class Replica extends Server { receive({ MID }) { if (MID) this.send({ dst: 'FFFF', type: 'ping' }); } }",
    'nothing broke',
  ],
])('a stored schedule without requests is not fixed by a program that %s', async (_, main, code, result) => {
  const stored = {
    seed: 1,
    amongOurs: false,
    checks: [],
    replicas: 5,
    actions: [{ at: 1e6, action: { do: 'heal' as const } }],
  };
  const again = await searched(programOf(main, code), planFor(stored, {}), stored);
  expect(again).toMatchObject({ result, isComplete: false });
});

test('an error of our harness in a late schedule is no bug of the Raft', async () => {
  const quiet = await service.trial(
    programOf('a.js', 'class Replica extends Server {}'),
    baseline_job(PLAN.protocol)!,
  );
  const fault = { name: 'Error', at: 1, text: 'Peer 0 panics.', cause: 'harness' } as const;
  let runs = 0;
  const result = await searchProgram(
    new Pool(() => ({ isOpen: true, close() {} }), 1),
    () =>
      Promise.resolve({
        ...quiet,
        baseline: null,
        bugs: ++runs === 4 ? [{ finding: fault, followers: [], severity: 'visible' }] : [],
      }),
    planForLab(9),
  );
  expect([result, runs]).toMatchObject([
    {
      result: 'not tried',
      found: null,
      isComplete: false,
      notes: [expect.stringContaining('not in your Raft')],
    },
    4,
  ]);
});
