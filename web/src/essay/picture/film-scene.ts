/** One moment of a figure as a scene. It depends only on the run and the time, so it can be scrubbed and printed. */
import { layOutFigure, type FigureLayout } from '../../stage/figure/layout';
import { comparedMarks, comparisonOf, stubOf, type Refusal } from '../../stage/figure/refusal';
import type { RemovedTile } from '../../stage/scene/removed';
import type { FigureScene } from '../../stage/figure/waiting';
import type { SceneClient, SceneLog, SceneReplica, Seats, Tile } from '../../stage/scene/scene';
import { timerLeft } from '../../stage/painter/timers';
import { isRaft, watchedIn, type Figure } from '../figures/figure';
import type { Take } from '../figures/take';
import type { Change } from '../runs/changes';
import { isInFlight, lastRequestOf, momentAt, type Film, type Replica, type Request } from '../runs/film';
import { filled, WORDS } from '../words';
import { CHANGE_TIME, changeSentencesOf } from './change-sentences';
import { comparedAt } from './compared';
import { flightsAt, tileOf } from './flights';
import { requestLabel, roleLabel } from './labels';
import { majoritiesAt } from './majorities';
import { sessionAt } from './session';

export function layoutOf(figure: Figure, take: Take | undefined, isNarrow: boolean): FigureLayout {
  const { source, layers, columns = 2 } = figure;
  const replicas = take?.film.moments[0]!.replicas.length ?? (isRaft(source) ? source : source.on).replicas;
  const clients = take ? activeClients(take).map((name) => take.film.clients.indexOf(name)) : [];
  return layOutFigure({ replicas, clients, columns: layers.includes('logs') ? columns : 0 }, isNarrow);
}

/** A client that does nothing while the reader watches is left out. */
const activeClients = (take: Take): string[] => requestsAt(take, Infinity).map(({ client }) => client);

/** Each client's last request. The reader has not seen those that set the figure up. */
export function requestsAt({ film, stops }: Take, time: number): Request[] {
  const moment = momentAt(film, time);
  const requests = film.clients.flatMap((name) => lastRequestOf(moment, name) ?? []);
  return requests.filter(({ asked }) => asked >= stops[0]!);
}

export function sceneAt(figure: Figure, take: Take, time: number): FigureScene {
  const { layers, firstIndex = 1 } = figure;
  const moment = momentAt(take.film, time);
  const hasLogs = layers.includes('logs');
  const harmed = time === take.stops.at(-1) ? take.harmed : [];
  const clients = clientsAt(take, time, harmed);
  const slots = [...moment.replicas, ...clients].map(({ name }) => name);
  const watched = watchedIn(figure);
  const refusals = hasLogs ? refusalsAt(take, time, slots) : [];
  const refusal = refusals.find(({ receiver }) => slots[receiver] === watched) ?? refusals[0];
  const leaderTerm = latestLeaderTerm(take.film, time);
  // They take the room of the seats and the comparison.
  const majorities = majoritiesAt(figure, take.film, time, time === take.pause);

  const replicas = moment.replicas.map((replica, slot) => {
    const { name, up, term, timer, x } = replica;
    const role = roleOf(replica, leaderTerm);
    const shown: SceneReplica = {
      name,
      role,
      label: role === 'deposed' ? WORDS.scene.deposed : roleLabel(replica),
    };
    if (layers.includes('terms')) shown.term = term;
    const session = take.variant === 'on' ? sessionAt(replica, slot, figure.sessionOf) : undefined;
    if (hasLogs) {
      const marks = [
        ...comparedMarks(refusals, slot),
        ...marksOf(name, figure, take, time),
        ...(session?.marks ?? []),
      ];
      const { tiles, last } = logOf(replica, layers.includes('disks'));
      shown.log = { tiles: tiles.slice(firstIndex - 1), last, marks };
    }
    if (!up) return shown;

    const text = x === null ? WORDS.scene.emptyStore : filled(WORDS.scene.store, { value: x });
    shown.store = { text, isWrong: harmed.includes(name) };
    if (session) shown.note = session.note;
    if (figure.showsCommitIndexes)
      shown.note = { text: filled(WORDS.replica.commitIndex, { index: replica.commit }), ink: 'ok' };
    else if (!majorities) shown.seats = seatsOf(replica);
    if (timer && layers.includes('timers')) shown.timer = timerLeft(timer.set, timer.due, time);
    return shown;
  });

  return {
    replicas,
    clients,
    first: firstIndex,
    flights: flightsAt(withLateDepartures(figure, take), time, slots, figure),
    cuts: moment.cuts.map(([a, b]) => [slots.indexOf(a), slots.indexOf(b)]),
    comparison: refusal && !majorities ? comparisonOf(refusal, WORDS.scene) : undefined,
    removed: hasLogs ? removedAt(take, time, slots) : [],
    majorities,
    isAsking: time === take.pause,
  };
}

/** A message that is just leaving covers its sender, so it waits while a sentence says what has changed there. */
function withLateDepartures(figure: Figure, take: Take): Take {
  const sentences = changeSentencesOf(figure, take);
  const messages = take.messages.map((message) => {
    const isCause = (change: Change) =>
      change.kind !== 'network' && change.replica.name === message.from && change.moment.at === message.sent;
    const sentence = sentences.findLast(({ changes }) => changes.some(isCause));
    return sentence ? { ...message, sent: sentence.end } : message;
  });
  return { ...take, messages };
}

/** Rings around the entries that a prediction compares, and on a follower's log, the leader's indexes for it. */
function marksOf(name: string, { pause, nextIndexOf, showsCommitIndexes }: Figure, take: Take, time: number) {
  const marks: SceneLog['marks'] = [];
  for (const [side, fact] of time === take.pause ? pause!.compares.entries() : []) {
    const { stub } = comparedAt(fact, take.film, time);
    if (stub && fact[0] === name) marks.push({ index: stub.index, ink: side === 0 ? 'k-vote' : 'ink' });
  }

  const leader = momentAt(take.film, time).replicas.find(({ up, role }) => up && role === 'leader');
  const progress = leader?.progress?.find(({ replica }) => replica === name);
  if (!progress || name === leader?.name) return marks;

  if (name === nextIndexOf) marks.push({ index: progress.nextIndex, ink: 'accent', word: 'nextIndex' });
  if (showsCommitIndexes) marks.push({ index: progress.matchIndex, ink: 'accent', word: 'matchIndex' });
  return marks;
}

function removedAt({ changes }: Take, time: number, slots: string[]): RemovedTile[] {
  return changes.flatMap((change) => {
    const progress = (time - change.moment.at) / CHANGE_TIME;
    if ((change.kind !== 'deletes' && change.kind !== 'loses') || progress < 0 || progress >= 1) return [];

    const replica = slots.indexOf(change.replica.name);
    return change.entries.map((entry) => ({ replica, index: entry.index, tile: tileOf(entry, 0), progress }));
  });
}

function latestLeaderTerm({ moments }: Film, time: number): number {
  const past = moments.filter(({ at }) => at <= time).flatMap(({ replicas }) => replicas);
  return Math.max(0, ...past.filter(({ role }) => role === 'leader').map(({ term }) => term));
}

function roleOf({ up, role, member, term }: Replica, leaderTerm: number): SceneReplica['role'] {
  if (!up) return 'down';
  if (role === 'leader') return term < leaderTerm ? 'deposed' : 'leader';
  return member === 'voter' ? (role ?? 'follower') : 'outsider';
}

function logOf({ log, commit, durable, snapshot }: Replica, showsDisks: boolean): SceneLog {
  const tiles = Array.from({ length: snapshot }, (): Tile => ({ state: 'snapshot' }));
  for (const entry of log) {
    const tile = tileOf(entry, commit);
    if (showsDisks && entry.index > durable) tile.state = 'unsynced';
    tiles.push(tile);
  }

  const last = log.at(-1);
  return { tiles, last: last ? stubOf(last, commit) : null };
}

function seatsOf({ role, counts }: Replica): Seats[] | undefined {
  const { vote, votes, copy, copies } = WORDS.seats;
  const [one, many] = role === 'leader' ? [copy, copies] : [vote, votes];
  return counts?.map(({ has, needs }) => ({
    has,
    needs,
    text: filled(has === 1 ? one : many, { has, needs }),
  }));
}

function clientsAt(take: Take, time: number, harmed: string[]): SceneClient[] {
  const requests = requestsAt(take, time);
  const isMoving = !take.stops.includes(time) || take.messages.some((message) => isInFlight(message, time));

  return activeClients(take).map((name) => {
    const request = requests.find(({ client }) => client === name);
    if (!request) return { name };

    const text = requestLabel(request, isMoving);
    if (harmed.includes(name)) return { name, note: { text, ink: 'bad' } };
    return { name, note: { text, ink: request.status === 'ok' ? 'ok' : 'ink-2' } };
  });
}

/** The compared entries are shown while the refusal is on its way. */
function refusalsAt({ messages }: Take, time: number, slots: string[]): Refusal[] {
  return messages.flatMap((message): Refusal[] => {
    const { kind, from, to, compared } = message;
    if (!compared || !isInFlight(message, time)) return [];

    const request = kind === 'denied' ? 'RequestVote' : 'AppendEntries';
    return [{ request, sender: slots.indexOf(to), receiver: slots.indexOf(from), ...compared }];
  });
}
