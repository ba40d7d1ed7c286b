/** What a process in Go does with Rafts of other styles and habits. Go must be on the PATH. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { buildRaft } from '../../cli/lab/build';
import { readLab } from '../../cli/lab/folder';
import type { SourceLocation } from '../../../src/engine/playback/events';
import { compiled } from '../../runtimes/go/built';
import { goGuest } from '../../runtimes/go/process';
import type { Guest, Output } from '../../runtimes/guest';
import type { Program } from '../../../src/files/program';
import { inVariant } from './lab-variants';
import { planForLab, searched } from './run';
import { source, writeStyledLab } from './styled-lab';

let program: Required<Program>;

beforeAll(async () => {
  const folder = mkdtempSync(join(tmpdir(), 'raft-go-'));
  writeStyledLab(folder);
  program = await buildRaft(await readLab(folder)).finally(() => rmSync(folder, { recursive: true }));
}, 600_000);

const search = (variant: string, seeds: number) => searched(inVariant(program, variant), planForLab(seeds));

/** The line of `lab-habits.go` that has the variant's name as its comment. */
const placeOf = (variant: string) => ({
  file: 'lab-habits.go',
  line:
    source('lab-habits.go')
      .split('\n')
      .findIndex((line) => line.endsWith(`// ${variant}`)) + 1,
});

/** Runs one process by itself until it ends, or reports a busy loop. */
async function outputsOf(variant: string): Promise<Output[]> {
  const guest = goGuest(await compiled(inVariant(program, variant).go!));
  const process = guest.start({ id: '0', peers: ['1', '2'], seed: 1, now: 0, records: false });
  for (let now = 0; now < 3_000_000;) {
    const { wake, output } = await process.step(now, null);
    if (wake === Infinity || reportsIn(output).some(({ spins }) => spins)) return [...output];
    now = wake;
  }
  return [];
}

const endOf = async (variant: string) => (await outputsOf(variant)).at(-1);

interface Report {
  spins?: { place: number };
  place?: { id: number; lines: SourceLocation[] };
  state?: { kept: number; added: [term: number, command: string][] };
  call?: { to: number };
  reply?: { to: number; args: { command: string | null }; reply: { flags: { success: boolean } } };
}

const reportsIn = (outputs: readonly Output[]): Report[] =>
  outputs.flatMap((output) => (output[0] === 'report' ? (JSON.parse(output[1]) as Report) : []));

/** Runs two of three peers with many commands. Returns each acknowledged command, with the reported log. */
async function replicate(guest: Guest, seed: number) {
  const ids = ['0', '1', '2'];
  const peers = [0, 1].map((nth) => {
    const launch = { id: ids[nth]!, peers: ids.toSpliced(nth, 1), seed: (seed + nth * 0x7654_3211) >>> 0 };
    const process = guest.start({ ...launch, now: 0, records: false });
    return { process, wake: 0, inbox: [] as string[], log: [] as string[] };
  });
  const acknowledged: { command: string; log: string[] }[] = [];
  for (let now = 0; now < 3_000_000 && acknowledged.length < 25; now += 1000)
    for (const peer of peers) {
      if (now % 20_000 === 0) peer.inbox.push(`{"wire":"start v${now + peers.indexOf(peer) + 1}"}`);
      if (peer.wake > now && peer.inbox.length === 0) continue;
      const { wake, output } = await peer.process.step(now, peer.inbox.shift() ?? null);
      peer.wake = wake;
      for (const report of reportsIn(output)) {
        const { state, call, reply } = report;
        if (state) {
          const log = [...peer.log.slice(0, state.kept), ...state.added.map(([, command]) => command)];
          expect(log.length, 'no entry conflicts, so the log only grows').toBeGreaterThanOrEqual(
            peer.log.length,
          );
          peer.log = log;
        }
        if (reply?.args.command && reply.reply.flags.success)
          acknowledged.push({ command: reply.args.command, log: peer.log });
        peers[(call ?? reply)?.to ?? -1]?.inbox.push(JSON.stringify(report));
      }
    }
  for (const { process } of peers) await process.kill(false);
  return acknowledged;
}

/** `STYLE_SEEDS=1000` looks harder. */
const SEEDS = Number(process.env['STYLE_SEEDS'] ?? 8);

test.each([
  'event loop, saves again, log lock, atomics',
  'event loop in batches, saves again',
  'channel as lock, a slow Make',
  'wrapped lock, log lock',
  'RWMutex, log lock, a lock that is always held',
  'mutex, persister goroutine, atomics',
  'mutex, saves later',
])('a correct Raft is not accused: %s', async (style) => {
  const result = await search(style, SEEDS);
  expect(result.found?.fault).toBeUndefined();
  expect(result).toMatchObject({ tried: SEEDS, part: 'D', isComplete: true });
  expect(Object.keys(result.variables)).toHaveLength(5);
});

// The search meets these cases in few schedules, so this test delivers each request at once and looks at the reports.
test.each(['event loop, saves again', 'event loop in batches, saves again', 'wrapped lock, log lock'])(
  'a reply follows the state behind it, and no state is half-made: %s',
  async (style) => {
    const built = await compiled(inVariant(program, style).go!);
    for (let seed = 0; seed < 12; seed++) {
      const acknowledged = await replicate(goGuest(built), seed * 0x1357_9bdf);
      expect(acknowledged.length, `seed ${seed}`).toBeGreaterThan(10);
      expect(acknowledged.filter(({ command, log }) => !log.includes(command))).toEqual([]);
    }
  },
);

test('an event loop that does not save its vote is found', async () => {
  expect((await search('event loop, unsaved vote', 100)).found?.fault).toMatchObject({
    name: 'Vote forgotten',
    place: { function: 'requestVote' },
  });
});

test.each(['debug set-up', 'polls the clock', 'polls a context'])(
  'nothing breaks with: %s',
  async (habit) => {
    const result = await search(habit, 2);
    expect(result.found?.fault).toBeUndefined();
    expect(result).toMatchObject({ tried: 2, part: 'D', isComplete: true });
  },
);

test('endless printing is a busy loop with its line', async () => {
  expect((await search('prints', 2)).found?.fault).toMatchObject({
    name: 'Busy loop',
    place: placeOf('prints'),
  });
});

test.each([
  'polls for ever',
  'logs',
  'saves',
  'makes garbage',
  'appends',
  'starts goroutines',
  'starts itself',
])('a process reports the line of a busy loop: %s', async (habit) => {
  const reports = reportsIn(await outputsOf(habit));
  const id = reports.find(({ spins }) => spins)?.spins?.place;
  expect(reports.find(({ place }) => place && place.id === id)?.place?.lines[0]).toMatchObject(
    placeOf(habit),
  );
});

test.each(['allocates', 'leaks goroutines'])('memory has a limit: %s', async (habit) => {
  const text: unknown = expect.stringContaining('each peer may use 512 MB');
  expect(await endOf(habit)).toMatchObject(['exit', text, placeOf(habit), 'memory']);
});

test('a process runs the same in the instance of one that ran out of memory', async () => {
  const built = await compiled(inVariant(program, 'allocates').go!);
  const launch = { id: '0', peers: ['1', '2'], seed: 1, now: 0, records: true };
  const [first, second] = [1, 2].map(() => goGuest(built).start(launch).step(0, null));
  expect((await first!).output.at(-1)![3]).toBe('memory');
  expect(second).toEqual(first);
});

test.each([
  ['dials', /^opens a network socket/, placeOf('dials')],
  ['reads input', /^reads standard input$/, null],
  ['reads a file', /open settings\.json/, placeOf('reads a file')],
  ['makes a pipe', /^panics: pipe/, placeOf('makes a pipe')],
])('what a process lacks is no bug: %s', async (habit, text, place) => {
  expect(await endOf(habit)).toMatchObject(['exit', expect.stringMatching(text), place, 'unsupported']);
});

test.each([
  ['sends a function', /^panics: gob: /],
  ['calls nil', /nil \*labrpc\.ClientEnd$/],
])('an RPC that the lab would refuse too is a bug: %s', async (habit, text) => {
  expect(await endOf(habit)).toMatchObject(['exit', expect.stringMatching(text), placeOf(habit)]);
});
