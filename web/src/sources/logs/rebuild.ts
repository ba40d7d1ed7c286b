/** Rebuilds what logs tell as a scenario for our own replicas, runs it, and says what came out differently. */
import type { Instance } from '../../engine/core/core';
import { replicaName, rowOf } from '../../engine/protocol/packed';
import { MAX_MEMBERS } from '../../engine/playback/events';
import { Queue } from '../../engine/run/queue';
import { Unreadable } from '../input';
import type { Traced } from '../own-run';
import { momentsOf } from './playback';
import { Axis } from './axis';
import type { Loss, Report } from './answer/why';
import { listed, span, wallTime } from './facts/words';

export interface Rebuilt {
  /** The scenario file. */
  text: string;
  /** Which replica is which member, and what had to be simplified. */
  about: string;
  /** One for each loss. */
  comparisons: { isSame: boolean; text: string }[];
}

/** Election timeouts are random, so a few seeds are tried for the run that is closest to the logs. */
const SEEDS = 12;

type Step = { at_ms: number; do: string } & Record<string, unknown>;

export function rebuild(report: Report, instance: Instance): Rebuilt {
  const { members, timeout, heartbeat } = report;
  const losses = report.losses.filter(({ leader }) => leader !== undefined);
  if (losses.length === 0)
    throw new Unreadable('We found no lost leader in these logs, so there is nothing to rebuild');
  if (members.length > MAX_MEMBERS) throw new Unreadable(`A scenario has at most ${MAX_MEMBERS} replicas`);
  const moments = losses.flatMap((loss) => [...momentsOf(loss), loss.elected ?? loss.at]);
  const axis = new Axis(moments);
  const ms = (wall: number) => Math.round(axis.of(wall) / 1000);
  const replica = (member: string) => replicaName(members.indexOf(member));
  const scenario = {
    title: 'Rebuilt from logs',
    replicas: Math.max(3, members.length),
    end_ms: ms(Math.max(...moments)) + 5 * timeout,
    raft: {
      election_timeout_ms: [timeout, 2 * timeout],
      heartbeat_ms: heartbeat,
      pre_vote: report.hasPreVote,
      check_quorum: true,
    },
    network: { latency_ms: [1, 5] },
    disk: { sync_ms: 1, blocks: true },
    actions: [
      { at_ms: 20, do: 'time_out', replica: replica(losses[0]!.leader!) },
      ...losses.flatMap((loss) => stepsOf(loss, ms, replica)),
      ...losses
        .flatMap(({ earlier = [], successor }) => (successor === undefined ? earlier : []))
        .map(({ member, at }) => ({ at_ms: Math.max(ms(at), 500), do: 'crash', replica: replica(member) })),
    ].sort((a, b) => a.at_ms - b.at_ms),
  };

  function compared(elections: Traced[]): Rebuilt['comparisons'] {
    const begin = (loss: Loss | undefined) =>
      loss ? ms(Math.min(loss.fault?.from ?? Infinity, loss.at)) * 1000 : Infinity;
    return losses.map((loss, i) => {
      const own = elections.filter(({ at }) => at >= begin(loss) && at < begin(losses[i + 1]));
      const winners = own.map(({ node }) => members[rowOf(node!)] ?? node!);
      const isSame = winners.join() === (loss.successor ?? '');
      const late = own[0] && loss.elected !== undefined ? own[0].at / 1000 - ms(loss.elected) : 0;
      const when =
        Math.abs(late) < heartbeat
          ? 'as in the logs'
          : `${span(Math.abs(late))} ${late > 0 ? 'later' : 'earlier'} than in the logs`;
      const here = `${winners.join(', then ') || 'nobody'} is elected`;
      return {
        isSame,
        text: `${wallTime(loss.at, report.clock)}: ${isSame ? `${here}, ${when}` : `${here}; in the logs it was ${loss.successor ?? 'nobody'}`}.`,
      };
    });
  }

  let best: (Omit<Rebuilt, 'about'> & { same: number }) | undefined;
  for (let seed = 1; seed <= SEEDS && best?.same !== losses.length; seed++) {
    const text = JSON.stringify({ ...scenario, seed }, null, 2);
    const comparisons = compared(electionsOf(instance, text, scenario.end_ms * 1000));
    const same = comparisons.filter(({ isSame }) => isSame).length;
    if (same > (best?.same ?? -1)) best = { text, comparisons, same };
  }
  const isGuessed = losses.some(({ cause }) =>
    ['stalled', 'unknown', 'no-quorum', 'later-term'].includes(cause),
  );
  const about = [
    `${listed(members.map((member) => `${replica(member)} is ${member}`))}.`,
    ...(isGuessed ? ['A member that fell silent is cut off here.'] : []),
    `Each winner’s timer fires at the time of its election, and the seed is the closest of up to ${SEEDS}.`,
  ].join(' ');
  return { text: best!.text, comparisons: best!.comparisons, about };
}

function stepsOf(loss: Loss, ms: (wall: number) => number, replica: (member: string) => string): Step[] {
  const { cause, at, elected, successor } = loss;
  const { members, from, to } = loss.fault ?? { members: [loss.leader!], from: at - 900, to: elected };
  const each = (wall: number | undefined, action: string): Step[] =>
    wall === undefined
      ? []
      : members.map((member) => ({ at_ms: ms(wall), do: action, replica: replica(member) }));
  const election = (action: string, wall = elected): Step[] =>
    successor === undefined || wall === undefined
      ? []
      : [{ at_ms: ms(wall), do: action, replica: replica(successor) }];
  const disk = (wall: number, sync: number | null): Step => ({
    at_ms: ms(wall),
    do: 'tune',
    disk: { sync_ms_of: Object.fromEntries(members.map((member) => [replica(member), sync])) },
  });
  switch (cause) {
    case 'transfer':
    case 'not-established':
      return election('transfer', at);
    case 'removed':
      return [...each(from, 'remove'), ...election('time_out')];
    case 'shutdown':
      if (elected !== undefined && elected - from < 500)
        return [...election('transfer', from), ...each(from + 100, 'crash'), ...each(to, 'restart')];
      return [...each(from, 'crash'), ...each(to, 'restart'), ...election('time_out')];
    case 'crash':
    case 'gone':
    case 'disk-error':
    case 'no-majority':
      return [...each(from, 'crash'), ...each(to, 'restart'), ...election('time_out')];
    case 'slow-disk': {
      // A disk only holds a replica up if there is something to write.
      const write = {
        at_ms: ms(from),
        do: 'request',
        client: 'C1',
        to: replica(loss.leader!),
        op: 'put',
        key: 'x',
        value: '1',
      };
      return [disk(from, ms(to!) - ms(from)), write, disk(from + 100, null), ...election('time_out')];
    }
    default:
      return [
        ...each(from, 'isolate'),
        ...(to === undefined ? [] : [{ at_ms: ms(to), do: 'heal' }]),
        ...election('time_out'),
      ];
  }
}

function electionsOf(instance: Instance, text: string, end: number): Traced[] {
  const core = instance.open(text, undefined);
  core.keep_journal('ndjson');
  const queue = new Queue(core, instance.memory);
  const elections: Traced[] = [];
  for (let done = false; !done;) {
    done = queue.runUntil(end, 4096);
    const lines = core
      .take_journal()
      .split('\n')
      .filter((line) => line.includes('"BecomeLeader"'));
    elections.push(...lines.map((line) => JSON.parse(line) as Traced));
  }
  core.free();
  return elections;
}
