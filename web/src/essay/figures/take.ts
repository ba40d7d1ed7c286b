/** Runs a figure with its rule off or on. */
import type { Instance } from '../../engine/core/core';
import { changesOf, type Change } from '../runs/changes';
import {
  isInFlight,
  lastRequestOf,
  LATENCY,
  type Film,
  type Message,
  type TimedAction,
  type Variant,
} from '../runs/film';
import { HARMS } from '../runs/harm';
import { runModel } from '../runs/models';
import { recordRaft } from '../runs/record-raft';
import { isRaft, joined, stepsOf, type Figure, type RaftSource, type FigureStep } from './figure';

/** One run of a figure. */
export interface Take {
  variant: Variant;
  film: Film;
  /** The film's messages that are drawn. */
  messages: Message[];
  /** Those that the reader sees. */
  changes: Change[];
  steps: FigureStep[];
  /** The times at which the figure waits for the reader: the start, and the end of each step. */
  stops: number[];
  /** The time of the figure's prediction, if this run has it. */
  pause: number | undefined;
  /** The replicas and clients that show the figure's harm at the end. */
  harmed: string[];
}

export function scheduleOf(figure: Figure, variant: Variant): { script: TimedAction[]; stops: number[] } {
  const parts = [figure.setup ?? { actions: [], ms: 0 }, ...stepsOf(figure, variant)];
  const stops = parts.map((_, nth) => joined(parts.slice(0, nth + 1)).ms);
  return { script: joined(parts).actions, stops };
}

/** How a run ends. "broken" is about safety and "stuck" about liveness; the next two are the price of safety. */
export function verdictOf(
  { harm }: Figure,
  { harmed, film }: Take,
): 'broken' | 'stuck' | 'waiting' | 'refused' | 'fixed' {
  if (harmed.length > 0) return harm === 'unanswered' ? 'stuck' : 'broken';

  const statuses = film.clients.map((client) => lastRequestOf(film.moments.at(-1)!, client)?.status);
  if (statuses.includes('waiting')) return 'waiting';
  return statuses.includes('refused') ? 'refused' : 'fixed';
}

/**
 * Timers run out only when a step says so. Followers hear of a commit at once, and logs hold no no-ops, so that
 * there is less to watch.
 */
const QUIET_RAFT = {
  election_timeout_ms: [3000, 6000],
  heartbeat_ms: 150,
  commit_at_once: true,
  no_op: false,
};

/** The scenario file of a Raft figure. */
export function scenarioOf(figure: Figure, source: RaftSource, variant: Variant): object {
  return {
    replicas: source.replicas,
    clients: figure.clients,
    seed: 1,
    // The text describes these exact runs.
    revision: 1,
    network: { latency_ms: [LATENCY, LATENCY] },
    ...source.settings,
    raft: { ...QUIET_RAFT, ...source.settings?.raft },
    rules_off: variant === 'off' ? source.rules : [],
    actions: scheduleOf(figure, variant).script.map(({ at, action }) => ({ at_ms: at, ...action })),
  };
}

/** `engine` is only called for a Raft figure. */
export function takeOf(figure: Figure, variant: Variant, engine: () => Instance): Take {
  const { source, pause } = figure;
  const steps = stepsOf(figure, variant);
  const { script, stops } = scheduleOf(figure, variant);
  const end = stops.at(-1)!;
  const film = isRaft(source)
    ? recordRaft(engine(), JSON.stringify(scenarioOf(figure, source, variant)), end)
    : runModel(source[variant], figure.clients, script, end);
  const pauseTime =
    pause?.variant === variant
      ? stops[steps.findIndex(({ id }) => id === pause.step)]! + pause.at
      : undefined;

  return {
    variant,
    film,
    messages: shownMessages(film, stops, pauseTime),
    changes: changesOf(film).filter(({ moment }) => moment.at > stops[0]!),
    steps,
    stops,
    pause: pauseTime,
    harmed: figure.harm ? HARMS[figure.harm](film) : [],
  };
}

/**
 * The messages worth drawing. Routine answers to heartbeats are left out, and so are heartbeats that would hang in
 * the air while the figure waits for the reader.
 */
function shownMessages({ messages }: Film, stops: readonly number[], pause = -1): Message[] {
  const hasNews = ({ from, to, sent }: Message) =>
    messages.some(
      (asked) =>
        (asked.kind === 'copy' || asked.kind === 'snapshot') &&
        asked.from === to &&
        asked.to === from &&
        asked.arrives === sent,
    );
  const hangs = ({ sent, arrives }: Message) => stops.some((stop) => sent <= stop && stop < arrives);
  return messages.filter((message) => {
    if (message.kind === 'stored' && !hasNews(message)) return false;
    if (message.arrives > stops.at(-1)!) return false;
    if (message.kind === 'heartbeat' && message.lost && isInFlight(message, pause)) return false;
    const isRoutine = (message.kind === 'heartbeat' && !message.isRefused) || message.lost !== undefined;
    return !(isRoutine && hangs(message));
  });
}
