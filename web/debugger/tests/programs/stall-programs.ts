/** One program for each protocol, with the same planted bugs that stop all progress. Go must be on the PATH. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readService } from '../../cli/kv/folder';
import { buildRaft } from '../../cli/lab/build';
import { readLab } from '../../cli/lab/folder';
import { buildRawNode } from '../../cli/rawnode/build';
import { readRawNode } from '../../cli/rawnode/folder';
import { ProgramSearch } from '../../core/pkg/raft_debugger.js';
import type { Schedule } from '../../grading/found-schedule';
import { FAULTS } from '../../../src/grading/step-checks';
import { planFor } from '../../grading/search-program';
import type { Program } from '../../../src/files/program';
import { protocolOf } from '../../protocols/protocols';
import { writeService } from './kv-folders';
import { writeLab, type Edit } from './lab-folders';
import { inVariant, VARIANT } from './lab-variants';
import { writeRawNode } from './rawnode-folders';
import { searched, service } from './run';
import { edited } from './wrong-solutions';

export type Protocol = 'course' | 'lab' | 'kv' | 'rawNode';

type Actions = Schedule['actions'];

export const is = (name: string): string => `variant() == "${name}"`;

const IN_STARTER: Record<string, [right: string | RegExp, wrong: string]> = {
  'never backs up': [/ else if \(this\.nextIndex\[peer\] > msg.*?-= 1;\n {4}}/s, ''],
  'never starts an election': ['else this.startElection();', 'else this.resetTimer();'],
  'never commits': ['if (isOwn && ', 'if (false && '],
  'never applies': ['if (!this.waiting.has(MID)) continue;', 'continue;'],
  'never retries': ['else this.startElection();', "else if (this.role === 'follower') this.startElection();"],
  'leaves itself out': ['copies.length + 1', 'copies.length'],
  correct: ['  tick() {', '$&\n'],
  storm: ['    const peer = msg.src;\n', '$&    this.replicate();\n'],
};

/** These go into the Raft of the lab, and into that below the key-value service. */
const IN_LAB_RAFT: Edit[] = [
  [
    'rf.next[to] = rf.match[to] + 1',
    `if ${is('storm')} { rf.broadcast() }\nif success || !(${is('never backs up')}) { $& }`,
  ],
  ['} else if time.Now().After(rf.deadline)', `$& && !(${is('never starts an election')})`],
  ['if 2*holders > len(rf.peers)', `$& && !(${is('never commits')})`],
  ['rf.applied >= rf.commitIndex', `$& || ${is('never applies')}`],
  ['time.Now().After(rf.deadline)', `$& && !(${is('never retries')} && rf.role == candidate)`],
  ['holders := 1', `$&\nif ${is('leaves itself out')} { holders = 0 }`],
  [
    '\t\trf.mu.Unlock()\n\t\tapplyCh <-',
    `if ${is('applies the entry')} { message.Command = Entry{1, message.Command} }\n$&`,
  ],
  VARIANT,
];

const IN_RAW_NODE: Edit[] = [
  ['type RawNode struct', VARIANT[1]],
  // A message gets its line only if the outbox names its type as TinyKV does.
  ['[]message\n', '[]queued\n'],
  ['func (r *Raft) send(', 'type queued struct { MsgType messageType; To uint64; own message }\n\n$&'],
  ['append(r.msgs, m)', 'append(r.msgs, queued{m.Type, m.To, m})'],
  [
    'pendingSnapshot, r.msgs, r.readStates\n',
    'pendingSnapshot, mapped(r.msgs, func(m queued) message { return m.own }), r.readStates\n',
  ],
  ['r.elapsed >= r.timeout', `$& && !(${is('never starts an election')})`],
  ['r.elapsed >= r.timeout', `$& && !(${is('never retries')} && r.State == StateCandidate)`],
  [
    'id == r.id || r.Prs[id].Match',
    `id == r.id && !(${is('leaves itself out')}) || id != r.id && r.Prs[id].Match`,
  ],
  ['progress.Next = max(progress.Match, m.Index) + 1', `if !(${is('never backs up')}) { $& }`],
  ['func (r *Raft) maybeCommit() {', `$&\nif ${is('never commits')} { return }`],
  [
    '\tw.snapshot, w.messages, w.reads =',
    `if ${is('never applies')} && log.applied > 5 { w.committed = nil }\n$&`,
  ],
  ['\tif m.reject {\n', `if ${is('storm')} { r.broadcast(r.sendAppend) }\n$&`],
];

async function inFolder(build: (folder: string) => Promise<Required<Program>>): Promise<Required<Program>> {
  const folder = mkdtempSync(join(tmpdir(), 'raft-stalls-'));
  return build(folder).finally(() => rmSync(folder, { recursive: true }));
}

/** A build takes seconds, so each holds all variants of its protocol, and is made when a test first needs it. */
export function plantedPrograms(more: { lab: Edit[]; service: Edit[] }) {
  const builders = {
    async lab(folder: string) {
      writeLab(folder, 2025, ...IN_LAB_RAFT, ...more.lab);
      return buildRaft(await readLab(folder));
    },
    async kv(folder: string) {
      const service: Edit[] = [['type KVServer struct', VARIANT[1]], ...more.service];
      return buildRaft(await readService(writeService(folder, 'appends', { raft: IN_LAB_RAFT, service })));
    },
    async rawNode(folder: string) {
      writeRawNode(folder, 'tinykv', ...IN_RAW_NODE);
      return buildRawNode(await readRawNode(folder));
    },
  };
  const built: Partial<Record<Protocol, Promise<Required<Program>>>> = {};
  return async (protocol: Protocol, variant: string): Promise<Program> => {
    if (protocol === 'course') return edited('javascript', ...IN_STARTER[variant]!);
    built[protocol] ??= inFolder(builders[protocol]);
    return inVariant(await built[protocol], variant);
  };
}

export const at = (ms: number, action: object): Actions[number] =>
  ({ at: 1000 * ms, action }) as Actions[number];

export const put = (ms: number, value: string, to = 'leader'): Actions[number] =>
  at(ms, { do: 'request', client: 'C1', to, op: 'put', key: 'x', value });

/** S1 misses a command, and then the others lose their leader. Whoever leads next has to back up for S1. */
export const withLaggingFollower = (protocol: Protocol): Actions => [
  at(100, { do: 'crash', replica: 'S1' }),
  protocol === 'kv' ? at(2000, { do: 'call', client: 'C1', op: 'put', key: 'x', count: 1 }) : put(2000, 'v1'),
  at(3000, { do: 'restart', replica: 'S1' }),
  at(3000, { do: 'crash', replica: 'S2' }),
  at(3000, { do: 'crash', replica: 'S3' }),
  at(3000, { do: 'restart', replica: 'S3' }),
];

function scheduleOf(protocol: Protocol, actions: Actions, lab: object): Schedule {
  const calmMs = (actions.at(-1)?.at ?? 900_000) / 1000 + 100;
  const calm = 1000 * calmMs;
  // The CS 3700 schedules hold their own probes.
  const probes = [put(calmMs + 3000, 'v8'), put(calmMs + 7000, 'v9')];
  const ofProtocol = {
    course: { actions: [...actions, ...probes] },
    lab: { lab: { calm, ...lab } },
    kv: { kv: { calm } },
    rawNode: { rawNode: { calm } },
  };
  return { replicas: 3, seed: 1, amongOurs: false, checks: [], actions, ...ofProtocol[protocol] };
}

/** Runs one schedule on three replicas. A given schedule is not shrunk, which saves most of a search's time. */
export async function foundIn(protocol: Protocol, program: Program, actions: Actions = [], lab = {}) {
  const schedule = scheduleOf(protocol, actions, lab);
  const { found } = await searched(program, planFor(schedule, {}), schedule);
  return found;
}

/** Traces only the schedules at these positions of a search. */
export async function findingsIn(program: Program, ...positions: number[]) {
  const search = new ProgramSearch({
    ...protocolOf(program).plan({ seeds: 100, faults: FAULTS }),
    all: true,
  });
  for (let nth = 0; nth < search.count(); nth++)
    search.take(nth, await service.trial(program, search.job(nth)!));
  search.advance();
  const jobs = positions.map((nth) => search.job(nth)!);
  search.free();
  const findings = [];
  for (const job of jobs) {
    const { bugs } = await service.trial(program, { ...job, plan: { ...job.plan, traces: true } });
    findings.push(...bugs.map(({ finding }) => finding));
  }
  return findings;
}

/** A storm takes 50,000 messages, so this makes only one traced run, where a search would make three. */
export async function stormIn(protocol: Protocol, program: Program) {
  const schedule = scheduleOf(protocol, [], {});
  const search = new ProgramSearch(planFor(schedule, {}));
  const job = search.job(0)!;
  search.free();
  const plan = { ...job.plan, purpose: 'Search' as const, traces: true };
  return (await service.trial(program, { ...job, plan })).bugs[0]!.finding;
}

/** The source of the line that a place names. */
export const textAt = ({ files }: Program, place?: { file: string; line: number }): string | undefined =>
  place && files[place.file]?.split('\n')[place.line - 1];
