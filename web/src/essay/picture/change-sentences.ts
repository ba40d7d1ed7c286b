/** The sentences for crashes, partitions, elections, commits and repairs. */
import type { Figure, Routine } from '../figures/figure';
import type { Take } from '../figures/take';
import type { Change } from '../runs/changes';
import { isCut, type FilmMoment } from '../runs/film';
import { filled, WORDS } from '../words';
import { commandOf, listed } from './labels';

/** A change takes no time, so the figure slows down for this many ms after it. */
export const CHANGE_TIME = 1.5;

export interface TimedText {
  start: number;
  end: number;
  text: string;
  /** A step tells each topic once. */
  topic: string;
  /** Undefined for an event that is always worth telling. */
  routine: Routine | undefined;
}

export interface ChangeSentence extends TimedText {
  /** The same change of one or more replicas. */
  changes: Change[];
}

export function changeSentencesOf(figure: Figure, take: Take): ChangeSentence[] {
  const groups = new Map<string, Change[]>();
  for (const change of take.changes.filter((one) => matters(one, figure, take))) {
    const key = `${change.moment.at} ${textOf(change, [], figure)}`;
    groups.set(key, [...(groups.get(key) ?? []), change]);
  }

  const sentences: ChangeSentence[] = [];
  for (const changes of groups.values()) {
    const first = changes[0]!;
    const names = changes.flatMap((change) => (change.kind === 'network' ? [] : change.replica.name));
    const start = Math.max(first.moment.at, sentences.at(-1)?.end ?? 0);
    const text = textOf(first, names.sort(), figure);
    const routine = first.kind === 'commits' || first.kind === 'holdsBack' ? first.kind : undefined;
    sentences.push({ start, end: start + CHANGE_TIME, text, topic: text, routine, changes });
  }
  return sentences;
}

/** A figure mentions only what it draws. Stores change all the time, so only the first to get a harmful value is news. */
function matters(change: Change, { layers, nextIndexOf }: Figure, { film, harmed, changes }: Take): boolean {
  if (['commits', 'holdsBack', 'deletes'].includes(change.kind)) return layers.includes('logs');
  if (change.kind === 'backsUp') return change.follower === nextIndexOf;
  if (change.kind !== 'applies') return true;

  const end = film.moments.at(-1)!;
  const alike = harmed.filter((name) =>
    end.replicas.some((one) => one.name === name && one.x === change.replica.x),
  );
  const lastWrites = alike.map((name) =>
    changes.findLast((one) => one.kind === 'applies' && one.replica.name === name),
  );
  return change === changes.find((one) => lastWrites.includes(one));
}

function textOf(change: Change, names: string[], { layers }: Figure): string {
  if (change.kind === 'network') return networkText(change.moment, change.reconnects);

  // Only the last entry is counted, which is the point of Figure 8.
  if (change.kind === 'commits' && change.entries.length > 1) {
    const commands = change.entries.map(commandOf);
    const [earlier, last] = [listed(commands.slice(0, -1)), commands.at(-1)!];
    return filled(WORDS.change.commitsEarlier, { names: listed(names), earlier, last });
  }

  const { term, x, snapshot } = change.replica;
  const kind = change.kind === 'wins' && !layers.includes('terms') ? 'elected' : change.kind;
  return filled(WORDS.change[kind], {
    names: listed(names),
    term,
    value: x ?? '',
    commands: 'entries' in change ? listed(change.entries.map(commandOf)) : '',
    number: 'entries' in change ? (change.entries[0]!.command.sequence ?? 0) : 0,
    index: change.kind === 'backsUp' ? change.nextIndex : snapshot,
  });
}

function networkText(moment: FilmMoment, reconnects: boolean): string {
  const { cuts, replicas } = moment;
  if (cuts.length === 0) return WORDS.change.healed;

  const names = replicas.map(({ name }) => name);
  const lostBy = (name: string) => names.filter((other) => other !== name && isCut(moment, name, other));
  const isolated = names.filter((name) => lostBy(name).length === names.length - 1);
  if (isolated.length > 0) {
    const areOthersConnected = cuts.every((cut) => cut.some((name) => isolated.includes(name)));
    const kind = reconnects && areOthersConnected ? 'onlyIsolated' : 'isolated';
    return filled(WORDS.change[kind], { names: listed(isolated) });
  }

  const others = lostBy(cuts[0]![0]);
  const side = names.filter((name) => others.every((other) => lostBy(name).includes(other)));
  return filled(cuts.length === 1 ? WORDS.change.oneCut : WORDS.change.split, {
    names: listed(side),
    others: listed(others),
  });
}
