/** The words for a film's replicas, entries and requests: in the picture, and for screen readers. */
import type { Figure } from '../figures/figure';
import type { Entry, Message, FilmMoment, Replica, Request } from '../runs/film';
import { filled, WORDS } from '../words';

export function entryLabel({ command: { kind, value = '' } }: Entry): string {
  return kind === 'put' ? `x=${value}` : WORDS.log[kind];
}

/** Within a sentence, a tile's single word needs more around it. */
export function commandOf(entry: Entry): string {
  const { kind } = entry.command;
  return kind === 'put' ? entryLabel(entry) : WORDS.entry[kind];
}

/** The commands that a copy carries. The designs before Raft copy a value, and have no entries. */
export function commandsOf({ entries, value = '' }: Message): string[] {
  return entries?.map(commandOf) ?? [`x=${value}`];
}

/** Empty in a design without roles. */
export function roleLabel({ up, role, member }: Replica): string {
  if (member !== 'voter') return WORDS.replica[member];
  if (!up) return WORDS.replica.down;
  return role === null ? '' : WORDS.replica[role];
}

/** What a client asked, and on a second line what it has heard. While the figure moves, an answer may yet come. */
export function requestLabel({ op, value, status }: Request, isMoving: boolean): string {
  const { message } = WORDS;
  const answers = {
    waiting: isMoving ? message.pending : message.waiting,
    refused: message.refusal,
    ok: op === 'get' ? message.value : message.ok,
  };
  return filled(`${message[op]}\n${answers[status]}`, { value: value ?? '' });
}

function describeReplica(replica: Replica, { layers, firstIndex = 1 }: Figure): string {
  const { name, up, role, votes, term, x, log, commit, durable, snapshot } = replica;
  const { scene } = WORDS;

  const facts = [name, roleLabel(replica)];
  if (up && role === 'candidate')
    facts.push(filled(votes === 1 ? WORDS.replica.vote : WORDS.replica.votes, { votes }));
  if (up && layers.includes('terms')) facts.push(filled(scene.term, { x: term }));
  if (up) facts.push(x === null ? WORDS.replica.empty : `x=${x}`);
  if (snapshot > 0) facts.push(scene.snapshot);

  const drawn = layers.includes('logs') ? log.filter(({ index }) => index >= firstIndex) : [];
  for (const entry of drawn) {
    const state = entry.index <= commit ? scene.committed : scene.notKnownCommitted;
    facts.push(
      `${scene.index} ${entry.index} ${entryLabel(entry)} ${filled(scene.term, { x: entry.term })} ${state}`,
    );
    if (layers.includes('disks') && entry.index > durable) facts.push(scene.saving);
  }
  return facts.filter(Boolean).join(', ');
}

export function describe(figure: Figure, { replicas, cuts }: FilmMoment, requests: Request[]): string {
  return [
    ...replicas.map((replica) => describeReplica(replica, figure)),
    ...requests.map((request) => `${request.client}, ${requestLabel(request, false).replace('\n', ', ')}`),
    ...cuts.map(([a, b]) => filled(WORDS.replica.cut, { a, b })),
  ].join('. ');
}

/** "S1, S2 and S3". */
export function listed(items: string[]): string {
  if (items.length < 2) return items.join('');
  return items.slice(0, -1).join(WORDS.comma) + WORDS.and + items.at(-1)!;
}
