import { fileURLToPath } from 'node:url';
import { loadPyodide } from 'pyodide';
import { expect } from 'vitest';
import { eventChecker } from '../../../src/engine/playback/format';
import { Player, type Source } from '../../../src/engine/playback/player';
import { ProgramSearch, type StoredSchedule } from '../../core/pkg/raft_debugger.js';
import type { Schedule } from '../../grading/found-schedule';
import { FAULTS } from '../../../src/grading/step-checks';
import { searchProgram, type SearchPlan } from '../../grading/search-program';
import type { Settings, Stamped } from '../../../src/engine/protocol/protocol';
import type { Program } from '../../../src/files/program';
import { Python } from '../../runtimes/python/runtime';
import { PYTHON_FOLDER } from '../../../src/share/python-files';
import { Service, type Setup } from '../../runtimes/service';
import { CS3700 } from '../../protocols/cs3700/descriptor';
import type { SearchOptions, StoredSettings } from '../../protocols/descriptor';
import { LAB } from '../../protocols/lab/descriptor';
import { protocolOf } from '../../protocols/protocols';
import { Pool } from '../../../src/workers/pool';
import { realCore } from '../real-core';
import { expectConsistentBug } from './contradictions';

const PYTHON = fileURLToPath(new URL(`../../../dist/${PYTHON_FOLDER}`, import.meta.url));

await realCore();

const loadPython = () => Python.load(loadPyodide, { indexURL: PYTHON });

let loading: Promise<Python> | undefined;

/** An interpreter holds one program at a time, and the service's may still hold an earlier test file's run. */
export const python = () => (loading ??= loadPython());

export const service = new Service(loadPython);

export const testFile = (keys: object = {}): string =>
  JSON.stringify({ lifetime: 5, replicas: 3, requests: 0, start_wait: 2, end_wait: 1, ...keys });

/** A setup whose protocol is given as stored schedules give it. */
export type Flat = Partial<Omit<Setup, 'protocol'> & StoredSettings> & { variables?: Record<string, string> };

export function setupOf(
  program: Program,
  { test = testFile(), seed = 1, hop, variables, ...stored }: Flat = {},
): Setup {
  const protocol = protocolOf(program).toCore({ amongOurs: false, ...stored }, variables);
  return { program, protocol, test, seed, ...(hop && { hop }) };
}

/** A search with all faults, and with Raft's rules. */
export const planForCs3700 = (options: SearchOptions) => CS3700.plan({ faults: FAULTS, ...options });

export const planForLab = (seeds: number) => LAB.plan({ seeds });

/** A program behind a player, as on the page. */
export async function staged(program: Program, more: Flat = {}, actions: Stamped[] = []): Promise<Player> {
  const setup = setupOf(program, more);
  const started = await service.start(setup, true);
  if ('place' in started) throw new Error(started.message);
  const source: Source = {
    can: [
      'request',
      'crash',
      'restart',
      'pause',
      'resume',
      'isolate',
      'heal',
      'drop',
      'delay',
      'add',
      'remove',
      'transfer',
    ],
    rewind: () => service.start(setup, true).then(() => undefined),
    run: (to, untilEvent) => service.run(to, untilEvent),
    act: (action) => service.act(action),
    replaying: () => undefined,
  };
  const check = () => Promise.reject(new Error('nobody asks for the history'));
  return new Player(
    { header: { title: '', ...started }, events: [] },
    { settings: {} as Settings, check, source, actions, presentation: protocolOf(program).presentation },
  );
}

export async function goTo(player: Player, seconds: number): Promise<Player> {
  for (let before = -1; player.now !== before;) {
    before = player.now;
    await player.request({ type: 'go', to: seconds * 1e6 });
  }
  expect(player.playbackIndex.events.map(eventChecker(player.header)).filter(Boolean)).toEqual([]);
  return player;
}

/** What a copy has printed. */
export const printed = ({ playbackIndex }: Player, id = '0000'): string[] =>
  playbackIndex.events.flatMap((event) => (event.type === 'note' && event.member === id ? event.text : []));

export async function judged(program: Program, test: string, more: Flat = {}) {
  await service.start(setupOf(program, { test, ...more }), false);
  while (!(await service.run(Infinity, false)).over);
  return service.verdict();
}

/** The whole search, with one worker. No report of it may contradict its own evidence. */
export async function searched(program: Program, plan: SearchPlan, again?: Schedule) {
  const result = await searchProgram(
    new Pool(() => ({ isOpen: true, close() {} }), 1),
    (_, job) => service.trial(program, job),
    plan,
    again && { again },
  );
  for (const { found } of result.bugs) expectConsistentBug(program, found);
  return result;
}

/** Runs a schedule once. It must need no baseline run. */
export function outcomeOf(program: Program, schedule: StoredSchedule) {
  const search = new ProgramSearch({ protocol: schedule.protocol, faults: [], seeds: 0 }, schedule);
  const job = search.job(0)!;
  search.free();
  return service.trial(program, job);
}

export const tried = async (program: Program, schedule: StoredSchedule) =>
  (await outcomeOf(program, schedule)).bugs[0]?.finding ?? null;
