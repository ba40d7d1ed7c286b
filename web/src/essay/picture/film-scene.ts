/** One moment of a figure as a scene. It depends only on the run and the time, so it can be scrubbed and printed. */
import { layOutFigure, type FigureLayout } from '../../stage/figure/layout';
import { comparedMarks, comparisonOf, stubOf, type Refusal } from '../../stage/figure/refusal';
import type { Scene, SceneClient, SceneLog, SceneReplica, Seats, Tile } from '../../stage/scene/scene';
import { timerLeft } from '../../stage/timers';
import { isRaft, type Figure } from '../figures/figure';
import type { Take } from '../figures/take';
import { isInFlight, lastRequestOf, momentAt, type Film, type Replica, type Request } from '../runs/film';
import { filled, WORDS } from '../words';
import { flightsAt, tileOf } from './flights';
import { requestLabel, roleLabel } from './labels';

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

export function sceneAt({ layers }: Figure, take: Take, time: number): Scene {
  const moment = momentAt(take.film, time);
  const hasLogs = layers.includes('logs');
  const harmed = time === take.stops.at(-1) ? take.harmed : [];
  const clients = clientsAt(take, time, harmed);
  const slots = [...moment.replicas, ...clients].map(({ name }) => name);
  const refusals = hasLogs ? refusalsAt(take, time, slots) : [];
  const leaderTerm = latestLeaderTerm(take.film, time);

  const replicas = moment.replicas.map((replica, slot) => {
    const { name, up, term, timer, x } = replica;
    const role = roleOf(replica, leaderTerm);
    const shown: SceneReplica = {
      name,
      role,
      label: role === 'deposed' ? WORDS.scene.deposed : roleLabel(replica),
    };
    if (layers.includes('terms')) shown.term = term;
    if (hasLogs)
      shown.log = { ...logOf(replica, layers.includes('disks')), marks: comparedMarks(refusals, slot) };
    if (!up) return shown;

    const text = x === null ? WORDS.scene.emptyStore : filled(WORDS.scene.store, { value: x });
    shown.store = { text, isWrong: harmed.includes(name) };
    shown.seats = seatsOf(replica);
    if (timer && layers.includes('timers')) shown.timer = timerLeft(timer.set, timer.due, time);
    return shown;
  });

  return {
    replicas,
    clients,
    first: 1,
    flights: flightsAt(take, time, slots, hasLogs),
    cuts: moment.cuts.map(([a, b]) => [slots.indexOf(a), slots.indexOf(b)]),
    comparison: refusals[0] && comparisonOf(refusals[0], WORDS.scene),
  };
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
  const { vote, votes, copy, copies, newList, oldList } = WORDS.seats;
  const [one, many] = role === 'leader' ? [copy, copies] : [vote, votes];

  return counts?.map(({ has, needs }, nth) => {
    if (counts.length > 1) return { has, needs, text: nth === 0 ? newList : oldList };
    return { has, needs, text: filled(has === 1 ? one : many, { has, needs }) };
  });
}

function clientsAt(take: Take, time: number, harmed: string[]): SceneClient[] {
  const requests = requestsAt(take, time);

  return activeClients(take).map((name) => {
    const request = requests.find(({ client }) => client === name);
    if (!request) return { name };

    const text = requestLabel(request, !take.stops.includes(time));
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
