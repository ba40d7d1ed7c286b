/** A step of the model as a scene. The receiver changes when the request arrives, and the sender when the reply does. */
import type { WhatIfMessage, WhatIfReplica, WhatIfState } from '../../engine/pkg/raft_playground';
import { comparedMarks, comparisonOf, stubOf, type Refusal } from '../../stage/figure/refusal';
import type { FigureScene } from '../../stage/figure/waiting';
import type { Comparison, SceneLog, SceneReplica, Stub, Tile } from '../../stage/scene/scene';
import { filled } from '../../ui/filled';
import { flightsOf, hasMotion, namedEntry, turnOf } from './flights';
import type { WhatIfMoment } from './moment';
import { lossNote, noteOf } from './notes';
import type { Words } from './words';

export interface StepView {
  /** The moments before and after the step. */
  previous: WhatIfMoment;
  moment: WhatIfMoment;
  /** How much of the step has passed, from 0 to 1. */
  clock: number;
  hasLogs: boolean;
}

export const roleOf = ({ up, role }: WhatIfReplica) => (up ? role : 'down');

export function sceneOfStep({ previous, moment, clock, hasLogs }: StepView, words: Words): FigureScene {
  const isOver = clock >= 1 || !hasMotion(moment);
  const hasArrived = isOver || clock >= turnOf(moment);
  const refusals = hasArrived && hasLogs ? refusalsOf(moment) : [];
  const vote = hasArrived ? winningLastTerm(moment, words) : undefined;
  const comparison = refusals[0] ? comparisonOf(refusals[0], words.scene) : vote;
  const { latestLeaderTerm, loss } = isOver ? moment : previous;

  const replicas = moment.state.replicas.map((_, at) => {
    const hasChanged = isOver || (hasArrived && at === moment.step?.message?.to);
    const own = { ...(hasChanged ? moment : previous), latestLeaderTerm, loss };
    const replica = replicaOf(own, at, words);
    if (!hasLogs) return replica;

    // The comparison says the same as the note, and needs its room.
    if (comparison?.replica === at) replica.note = undefined;

    const marks = comparedMarks(refusals, at);
    if (loss && lossNote(own, at, words)) marks.push({ index: loss.index, ink: 'bad' });
    return { ...replica, log: { ...logOf(own.state.replicas[at]!), marks } };
  });

  return {
    replicas,
    removed: hasLogs && hasArrived && !isOver ? removedIn(previous, moment, clock) : [],
    clients: [],
    first: 1,
    flights: flightsOf(moment, clock, hasLogs, words),
    comparison,
  };
}

function replicaOf(
  { state, stores, latestLeaderTerm, loss }: WhatIfMoment,
  at: number,
  words: Words,
): SceneReplica {
  const { name, term, up } = state.replicas[at]!;
  const role = roleOf(state.replicas[at]!);
  const replica: SceneReplica = { name, term, role, label: words.roles[role] };
  if (role === 'leader' && term < latestLeaderTerm) {
    replica.role = 'deposed';
    replica.label = words.scene.deposed;
  }

  const lost = lossNote({ loss, state }, at, words);
  const value = stores[at]?.split('=')[1];
  const text = value === undefined ? words.scene.emptyStore : filled(words.scene.store, { value });
  if (up) replica.store = { text, isWrong: lost !== undefined };

  const note = lost ?? noteOf(state, at, words);
  if (note?.count) replica.seats = [{ has: note.count.has, needs: note.count.needs, text: note.text }];
  else replica.note = note;
  return replica;
}

/** The entries that a request has made its receiver delete fall out while the reply travels. */
function removedIn(
  previous: WhatIfMoment,
  moment: WhatIfMoment,
  clock: number,
): NonNullable<FigureScene['removed']> {
  const replica = moment.step?.message?.to;
  if (replica === undefined) return [];

  const { log } = moment.state.replicas[replica]!;
  const progress = (clock - turnOf(moment)) / (1 - turnOf(moment));
  return logOf(previous.state.replicas[replica]!).tiles.flatMap((tile, offset) =>
    tile && tile.term !== log[offset]?.term ? [{ replica, index: offset + 1, tile, progress }] : [],
  );
}

function entryAt({ log, commitIndex }: WhatIfReplica, index: number): Stub {
  return stubOf({ index, term: log[index - 1]?.term ?? 0 }, commitIndex);
}

function logOf(replica: WhatIfReplica): SceneLog {
  const { log, commitIndex } = replica;
  const tiles = log.map(({ term, text }, offset): Tile => {
    return { term, command: text, state: offset < commitIndex ? 'committed' : 'pending' };
  });
  return { tiles, last: log.length > 0 ? entryAt(replica, log.length) : null };
}

function comparedEntries(message: WhatIfMessage, before: WhatIfState): Refusal {
  const { name, from, to, logIndex } = message;
  const receiver = before.replicas[to]!;
  const own = entryAt(receiver, name === 'RequestVote' ? receiver.log.length : logIndex);
  return { request: name, sender: from, receiver: to, named: namedEntry(message, before), own };
}

/** A changed rule may refuse for any reason, so entries are compared only where Raft's own rule refuses too. */
function refusalsOf({ step, before }: WhatIfMoment): Refusal[] {
  return step?.message && step.refusal === 'log' ? [comparedEntries(step.message, before)] : [];
}

/** This is the vote that surprises, because the candidate may lack the voter's entries. */
function winningLastTerm({ step, before }: WhatIfMoment, words: Words): Comparison | undefined {
  const ground = step?.grounds.find((one) => one.kind === 'later-last-term');
  if (!ground || !step?.message) return undefined;

  const entries = comparisonOf(comparedEntries(step.message, before), words.scene);
  return { ...entries, sign: '>', ink: 'ok', verdict: filled(words.picture.laterTerm, ground) };
}
