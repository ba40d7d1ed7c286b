import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { text as textOf } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import type { History, LinearizabilityReport } from '../../src/engine/protocol/protocol';
import { CLI, call } from '../command-line';
import { programCall } from '../../cli/shell';
import { COMMANDS } from '../../cli/commands';
import { skipWithout } from '../system';

const scenarios = fileURLToPath(new URL('../../../crate/scenarios/', import.meta.url));

test('a JSON trace starts with every replica and lists an election in order', async () => {
  const { status, stdout } = await call([
    'trace',
    `${scenarios}first-election.json`,
    '--format',
    'ndjson',
    '--until',
    '300',
  ]);
  const lines = stdout
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as { event: string; node: string });
  expect(lines.slice(0, 5).map(({ event, node }) => `${event} ${node}`)).toEqual(
    ['S1', 'S2', 'S3', 'S4', 'S5'].map((name) => `InitState ${name}`),
  );
  const events = lines.map(({ event }) => event);
  const order = ['BecomeCandidate', 'Send', 'Receive', 'Persist', 'BecomeLeader', 'Replicate', 'Commit'];
  for (const event of order) expect(events).toContain(event);
  expect(events.indexOf('BecomeCandidate')).toBeLessThan(events.indexOf('BecomeLeader'));
  expect(status).toBe(0);
});

test('trace prints text by default, and reads a scenario from standard input', async () => {
  const text = '{"replicas": 1, "end_ms": 400}';
  const { status, stdout } = await call(['trace', '-'], text);
  expect(stdout).toMatch(/S1 starts an election in term 1/);
  expect(status).toBe(0);
  expect(await call(['trace', '-', '--json'], text)).toEqual(
    await call(['trace', '-', '--format', 'ndjson'], text),
  );
});

test('trace exits quietly when its pipe closes', async () => {
  const child = spawn(process.execPath, [CLI, 'trace', '-', '--until', '1e9']);
  child.stdin.end('{"replicas": 1}');
  const stderr = textOf(child.stderr);
  await once(child.stdout, 'data');
  child.stdout.destroy();
  expect(await stderr).toBe('');
});

test('a full disk is reported with exit status 2', ({ skip }) => {
  skipWithout('device that is always full', skip);
  for (const command of ['run', 'trace']) {
    const line = `"${process.execPath}" "${CLI}" ${command} - > /dev/full`;
    const { status, stderr } = spawnSync('sh', ['-c', line], { input: '{"replicas": 1}', encoding: 'utf8' });
    expect(stderr).toBe('cannot write to standard output: no space left on device\n');
    expect(status).toBe(2);
  }
});

test('a text trace has one line per event, whatever keys and values contain', async () => {
  const put = { at_ms: 500, do: 'request', client: 'C1', to: 'S1', op: 'put' };
  const scenario = { replicas: 1, actions: [{ ...put, key: 'a\nb', value: '\u001b[31m' }], end_ms: 600 };
  const { stdout } = await call(['trace', '-'], JSON.stringify(scenario));
  expect(stdout).toContain('put a\\nb=\\u{1b}[31m');
  expect(stdout).not.toContain('\u001b');
  for (const line of stdout.trimEnd().split('\n')) expect(line).toMatch(/^[\d.]+ ms {2}/);
});

test('a broken invariant is exit status 1', async () => {
  const { status, stdout } = await call(['trace', `${scenarios}rules/majority-of-voters.json`]);
  expect(stdout).toContain('Safety violation: commit without a majority');
  expect(status).toBe(1);
});

test('bad arguments and bad files are reported with exit status 2', async () => {
  expect(await call(['trace'])).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('one scenario') as string,
  });
  expect(await call(['trace', '-', '--format', 'xml'])).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('expected ndjson, shiviz, playback or text') as string,
  });
  expect(await call(['trace', '-'], '{"replicas": 99}')).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('replicas: ') as string,
  });
  for (const [args, said] of [
    [['enlarge'], `unknown command 'enlarge'\nFor help, run:\n  ${programCall()} help`],
    [['run', '-', '--slow'], `unknown option '--slow'\nFor help, run:\n  ${programCall()} help run`],
    [['run', 'nowhere.json'], 'cannot read nowhere.json: no such file or directory'],
    [['run', '-', '--until', '1e10'], '--until is "1e10": expected a number from 0 to 1000000000'],
    [['run', '-', '--seed', '1.5'], '--seed is "1.5": expected a whole number from 0 to 9007199254740991'],
    [['trace', '-', '--json', '--format', 'text'], '--json and --format text cannot be used together'],
  ] as const) {
    expect(await call([...args])).toEqual({ status: 2, stdout: '', stderr: `${said}\n` });
  }
  expect(await call([])).toMatchObject({
    status: 2,
    stdout: '',
    stderr: expect.stringContaining('For teachers:') as string,
  });
  expect(await call(['help'])).toMatchObject({
    status: 0,
    stdout: expect.stringContaining('For teachers:') as string,
  });
});

test('run prints its figures as text or JSON', async () => {
  const file = `${scenarios}leader-crash.json`;
  const { status, stdout } = await call(['run', file, '--seed', '7', '--until', '2000', '--json']);
  const outcome = JSON.parse(stdout) as Record<string, unknown>;
  expect(outcome).toMatchObject({ seed: 7, until_ms: 2000, violation: null, linearizable: 'linearizable' });
  expect(outcome['hash']).toMatch(/^[0-9a-f]{16}$/);
  expect(status).toBe(0);
  const words = (await call(['run', file, '--seed', '7', '--until', '2s'])).stdout;
  expect(words).toContain('invariants  all held');
  expect(words).toContain(`hash        ${String(outcome['hash'])}`);
  expect(await call(['run', `${scenarios}rules/majority-of-voters.json`])).toMatchObject({ status: 1 });
});

/** S1 crashes before it answers, so C1 retries; meanwhile C2 reads the result of the first attempt. */
const ASKED_TWICE = {
  replicas: 3,
  clients: 2,
  network: { latency_ms: [10, 10] },
  asking: { retry_ms: 400 },
  end_ms: 1500,
  actions: [
    { at_ms: 60, do: 'time_out', replica: 'S1' },
    ...[
      // So that it knows the leader.
      { at_ms: 200, client: 'C1', to: 'leader', op: 'put', key: 'y', value: '0' },
      { at_ms: 500, client: 'C1', to: 'leader', op: 'put', key: 'x', value: '1' },
      { at_ms: 640, client: 'C2', to: 'S2', op: 'get', key: 'x' },
      { at_ms: 740, client: 'C2', to: 'S2', op: 'put', key: 'x', value: '2' },
      { at_ms: 1200, client: 'C2', to: 'S2', op: 'get', key: 'x' },
    ].map((request) => ({ ...request, do: 'request' })),
    { at_ms: 515, do: 'crash', replica: 'S1' },
    { at_ms: 530, do: 'time_out', replica: 'S2' },
  ],
};

test('run names the non-linearizable answer when a command without a session is applied twice', async () => {
  const { status, stdout } = await call(['run', '-'], JSON.stringify(ASKED_TWICE));
  expect(stdout).toContain('invariants  all held');
  expect(stdout).toMatch(/history +not linearizable \(times in µs\)\n {2}key "x": in this order\n/);
  expect(stdout).toMatch(/there is no place for\n {4}#4 C2 at 1200000–\d+: get: "1"\nhash /);
  expect(status).toBe(1);
  const { history } = JSON.parse(
    (await call(['run', '-', '--json'], JSON.stringify(ASKED_TWICE))).stdout,
  ) as {
    history: LinearizabilityReport & History;
  };
  expect(history.keys[0]!.misplaced.map((number) => history.operations[number]!.result)).toEqual(['1']);
  const inSessions = { ...ASKED_TWICE, asking: { retry_ms: 400, sessions: true } };
  expect((await call(['run', '-'], JSON.stringify(inSessions))).stdout).toMatch(/history +linearizable\n/);
});

test('each command has its help', async () => {
  for (const command of COMMANDS.map(({ about }) => about.name)) {
    const help = await call([command, '--help']);
    expect(help).toMatchObject({
      status: 0,
      stdout: expect.stringContaining(`raft-playground ${command}`) as string,
    });
    expect(await call(['help', command])).toEqual(help);
  }
});

test('run stops when a predicate becomes true, and the exit status says whether it did', async () => {
  const file = `${scenarios}first-election.json`;
  const found = await call(['run', file, '--until', 'leader != none', '--json']);
  const { until_ms, became_true } = JSON.parse(found.stdout) as { until_ms: number; became_true: boolean };
  expect([found.status, became_true]).toEqual([0, true]);
  expect(until_ms).toBeLessThan(1000);
  const missed = await call(['run', file, '--until', 'leaders = 4']);
  expect(missed.status).toBe(1);
  expect(missed.stdout).toContain('the predicate did not become true');
  const wrong = await call(['run', file, '--until', 'S1.rol = leader']);
  expect(wrong.status).toBe(2);
  expect(wrong.stderr).toMatch(/^--until: column 4: a replica has no "rol"; its fields are up, role/);
});

test('why prints the cause of a lost leader, and signals it in the exit status', async () => {
  const logs = fileURLToPath(new URL('../logs/', import.meta.url));
  const { status, stdout } = await call(['why', `${logs}zap-slow-disk`]);
  expect(status).toBe(1);
  expect(stdout).toContain('The leader m1’s disk took 3.0 s for one write');
  expect((await call(['why', `${logs}hashicorp-slow-disk`])).status).toBe(0);
  expect((await call(['why', `${logs}zap-slow-disk/none`])).status).toBe(2);
});

test('why exits with 2 if the logs allow no verdict', async () => {
  const line =
    '2026-12-26T08:49:31.248Z [INFO]  agent.server.raft: entering follower state: follower="Node at 10.0.0.1:8300 [Follower]" leader-address= leader-id=';
  expect(await call(['why', '-'], line)).toMatchObject({
    status: 2,
    stdout: expect.stringContaining('no verdict') as string,
  });
});

test('why begins with the end of the logs, and puts advice that can lose data last', async () => {
  const logs = fileURLToPath(new URL('../logs/', import.meta.url));
  const { status, stdout } = await call(['why', `${logs}etcd-second-failure`]);
  expect(status).toBe(1);
  expect(stdout).toMatch(/^There is no leader at the end of these logs/);
  expect(stdout).toMatch(
    /What to do: Start the members.*\n.* https:\S+\n {2}Last resort: .*can lose committed writes.*\n.* https:\S+\/recovery\/\n/,
  );
  const never = await call(['why', `${logs}consul-two-of-three`, '--json']);
  expect(never.status).toBe(1);
  expect(JSON.parse(never.stdout)).toMatchObject({
    end: { state: 'no-leader', seeking: ['m1', 'm2'] },
    problems: [{ cause: 'no-peers' }],
    losses: [],
  });
});
