import { gzipSync } from 'node:zlib';
import { decompressSync } from 'fflate';
import { expect, test } from 'vitest';
import { timeOfWall, wallClock } from '../../../../src/engine/playback/events';
import { linesOf, readPlayback } from '../../../../src/engine/playback/format';
import { Unreadable } from '../../../../src/sources/input';
import { rebuild } from '../../../../src/sources/logs/rebuild';
import { open, sample, SAMPLES } from '../../log-samples';
import { randomBelow, seeds } from '../../random';
import { realCore } from '../../real-core';

const shifted = (log: string, seconds: number): string =>
  log.replace(/(\d{4})[-/](\d\d)[-/](\d\d)[T ](\d\d:\d\d:\d\d)/g, (time) =>
    new Date(Date.parse(`${time.replaceAll('/', '-').replace(' ', 'T')}Z`) + seconds * 1000)
      .toISOString()
      .slice(0, 19),
  );

const eachLine = (logs: string[], wrap: (line: string, host: string) => string) =>
  logs.map((log, i) => log.replace(/.+/g, (line) => wrap(line, `host${i}`)));

const FORMS: Record<string, (logs: string[]) => (string | Buffer)[]> = {
  'packed, in two parts': (logs) =>
    logs.map((log) => Buffer.concat([gzipSync(log.slice(0, 99)), gzipSync(log.slice(99))])),
  'saved by PowerShell': (logs) =>
    logs.map((log) => Buffer.from(`\ufeff${log.replaceAll('\n', '\r\n')}`, 'utf16le')),
  'pasted one after the other': (logs) => [logs.join('\nand the next:\n')],
  'newest first': (logs) => logs.map((log) => log.split('\n').reverse().join('\n')),
  twice: (logs) => [...logs, ...logs.map((log) => log + log)],
  'beside other files': (logs) => [...logs, 'PK\x03\x04', 'notes'],
  'in journalctl': (logs) => [
    eachLine(logs, (line, host) => `Jan 05 10:00:00 ${host} server[7]: ${line}`).join(''),
  ],
  'in kubectl logs': (logs) => [eachLine(logs, (line, host) => `[pod/${host}/server] ${line}`).join('')],
  'in docker compose': (logs) => [
    eachLine(logs, (line, host) => `\x1b[36m${host}  |\x1b[0m ${line}`).join(''),
  ],
  'in Docker’s JSON': (logs) => eachLine(logs, (log) => JSON.stringify({ log, stream: 'stderr' })),
};

test.each(Object.entries(FORMS))('logs give the same answer %s', async (_, form) => {
  for (const name of ['zap-slow-disk', 'capnslog-paused', 'hashicorp-cut']) {
    expect((await open(form(sample(name)))).causes, name).toEqual(SAMPLES[name]!.losses);
  }
  for (const name of ['etcd-older-disk', 'consul-two-of-three']) {
    expect((await open(form(sample(name)))).problems, name).toEqual(SAMPLES[name]!.problems);
  }
});

test.each([
  ['zap-cut', -7, '7.0 s behind'],
  ['hashicorp-cut', 7, '7.0 s ahead'],
  ['capnslog-cut', 19_800, '5 h 30 min ahead'],
])('%s: a clock that is off by %d s is corrected', async (name, seconds, words) => {
  const { causes, notes } = await open(sample(name).map((log, i) => (i === 0 ? shifted(log, seconds) : log)));
  expect(causes).toEqual(SAMPLES[name]!.losses);
  expect(notes.join()).toContain(words);
});

test('a leader that stood still is not taken for a clock that is ahead', async () => {
  expect((await open(sample('zap-paused'))).notes).toEqual([]);
});

test('the sentences of HashiCorp’s raft before 2019 are read, with the times of syslog', async () => {
  const { report } = await open([
    `Dec 31 23:59:50 aa consul[1]: agent: Synced node info
     Dec 31 23:59:58 aa consul[1]: raft: Failed to contact 10.0.0.2:8300 in 500.1ms
     Dec 31 23:59:58 aa consul[1]: raft: Failed to contact quorum of nodes, stepping down
     Dec 31 23:59:58 aa consul[1]: raft: Node at 10.0.0.1:8300 [Follower] entering Follower state (Leader: "")
     Jan  1 00:00:01 bb consul[1]: raft: Heartbeat timeout from "10.0.0.1:8300" reached, starting election
     Jan  1 00:00:01 bb consul[1]: raft: Node at 10.0.0.2:8300 [Candidate] entering Candidate state in term 9
     Jan  1 00:00:01 bb consul[1]: raft: Node at 10.0.0.2:8300 [Leader] entering Leader state
     Jan  1 00:00:01 cc consul[1]: raft: Node at 10.0.0.3:8300 [Follower] entering Follower state (Leader: "")`,
  ]);
  expect(report.losses).toMatchObject([
    { cause: 'no-quorum', outcome: 'There was no leader for about 3.5 s, until bb was elected for term 9.' },
  ]);
});

test('a slow write long before the loss is not its cause, and a quoted key is no message', async () => {
  const { causes } = await open([
    `2024-01-01 10:00:00.0 I | raft: a1 became leader at term 2
     2024-01-01 10:01:00.0 W | wal: sync duration of 4s, expected less than 1s
     2024-01-01 10:02:00.0 W | etcdserver: request "key: b2 became leader at term 9" took too long (1s) to execute
     2024-01-01 10:05:00.0 I | raft: a1 became follower at term 3`,
  ]);
  expect(causes).toEqual(['a1 unknown']);
});

test('quiet hours are skipped, and the clock still shows the time of the logs', async () => {
  const { playback, report } = await open([
    `{"ts":"2024-01-01T10:00:00.000+0200","msg":"a1 became leader at term 2"}
     {"ts":"2024-01-01T17:30:00.250+0200","msg":"a1 became follower at term 3"}`,
  ]);
  const { at } = playback.events.at(-1)!;
  expect(at).toBeLessThan(15e6);
  expect(timeOfWall(playback.header, report.losses[0]!.at)).toBe(at);
  expect(wallClock(playback.header, at)).toBe('17:30:00.250');
});

test('a flood of warnings is thinned out, and the answer stays', async () => {
  const logs = sample('zap-slow-disk');
  logs[0] = logs[0]!.replace(/.*slow fdatasync.*\n/, (line) => line.repeat(2000));
  const { causes, notes } = await open(logs);
  expect(causes).toEqual(['m1 slow-disk']);
  expect(notes.join()).toContain('1,800 lines');
});

test.each([
  ['2024-01-01 10:00:00 GET /index.html', /info level/],
  ['r\0a\0f\0t\0', /UTF-16 without a byte order mark/],
])('%j is refused with the reason', async (text, reason) => {
  await expect(open([text])).rejects.toThrow(reason);
});

test.each([
  ['zip', 'PK\x03\x04'],
  ['tar', `${'m1.log'.padEnd(257, '\0')}ustar`],
  ['xz', '\xfd7zXZ'],
  ['zstd', '\x28\xb5\x2f\xfd'],
  ['bzip2', 'BZh91AY&SY'],
  ['journal', 'LPKSHHRH'],
])('a refusal names the format %s, which fflate cannot', async (format, start) => {
  const file = Buffer.from(start.padEnd(512, '\0'), 'latin1');

  expect(() => decompressSync(file)).toThrow(/^(invalid|unexpected) /);
  await expect(open([file])).rejects.toThrow(format);
});

test.each(seeds(120))('cut and damaged logs give a valid playback or a refusal, seed %d', async (seed) => {
  const below = randomBelow(seed);
  const names = Object.keys(SAMPLES);
  const logs = sample(names[below(names.length)]!).map((log) =>
    log
      .slice(below(log.length), -below(500) - 1)
      .replace(/\w+|[^]/g, (word) => (below(60) > 0 ? word : ['', '\n', '"', '99', '0000', '}{'][below(6)]!)),
  );
  const opened = await open(logs).catch((thrown: unknown) => {
    expect(thrown).toBeInstanceOf(Unreadable);
  });
  if (!opened) return;
  expect(readPlayback([...linesOf(opened.playback)].join(''))).toEqual(opened.playback);
  expect(JSON.stringify(opened.report)).not.toMatch(/undefined|NaN|Infinity/);
});

test('a rebuilt scenario elects the same leaders, and says so where it does not', async () => {
  const instance = (await realCore())();
  for (const name of ['zap-killed', 'zap-slow-disk', 'zap-restarted', 'zap-no-majority', 'capnslog-cut']) {
    const { report } = await open(sample(name));
    expect(rebuild(report, instance).comparisons, name).toMatchObject(
      report.losses.map(() => ({ isSame: true })),
    );
  }
  const { report } = await open(sample('zap-no-majority'));
  report.losses[0]!.successor = 'm3';
  expect(rebuild(report, instance).comparisons[0]!.text).toMatch(/nobody is elected; in the logs it was m3/);
});

test('a line of systemd in local time takes its place among lines in UTC', async () => {
  const { report } = await open([
    `Jan 01 12:00:00 host etcd[1]: {"ts":"2024-01-01T10:00:00.100Z","msg":"a1 became leader at term 2"}
     Jan 01 12:05:00 host systemd[1]: etcd.service: Main process exited, code=killed, status=9/KILL`,
  ]);
  expect(report.problems).toMatchObject([
    { members: ['host'], cause: 'fatal', at: Date.UTC(2024, 0, 1, 10, 5) },
  ]);
});
