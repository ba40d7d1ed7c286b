/**
 * A playback as JSON Lines: the header with the format's version, then one event per line. Readers skip types and
 * fields that they do not know, so the version only rises if an older page would show something wrong.
 */
import { isObject } from '../../files/json-object';
import type { BadInput } from '../protocol/protocol';
import { plural } from '../words/grammar';
import { MAX_CLIENTS, MAX_MEMBERS, type Header, type Playback, type PlaybackEvent } from './events';
import { firstMisfit } from './misfits';
import {
  CHANGE,
  either,
  FLAG,
  listOf,
  mistakeInFields,
  NULL,
  objectOf,
  oneOf,
  optional,
  pairOf,
  PLACE,
  TEXT,
  WHOLE,
  type Fields,
  type Rule,
} from './rules';

export { isObject };

const FORMAT = 'raft_playground_playback';
const VERSION = 1;

/** The most bytes of a file. */
export const LARGEST_PLAYBACK = 200_000_000;

export const isPlayback = (start: string): boolean => start.slice(0, 10_000).includes(`"${FORMAT}"`);

export function* linesOf({
  header,
  events,
}: {
  header: Header;
  events: Iterable<PlaybackEvent>;
}): Generator<string> {
  yield `${JSON.stringify({ [FORMAT]: VERSION, ...header })}\n`;
  for (const event of events) yield `${JSON.stringify(event)}\n`;
}

/** Reads a file. Events may come in any order, and the last line may be cut short, as when its writer was killed. */
export function readPlayback(text: string): Playback | BadInput {
  const lines = text.split(/\r\n?|\n/);
  const first = lines.findIndex(isPlayback);
  const start = parsed(lines[first] ?? '');
  const wrongAt = (line: number, message: string): BadInput => ({ place: `line ${line + 1}`, message });
  if (!isObject(start)) return wrongAt(Math.max(first, 0), `must be one JSON object with "${FORMAT}": 1`);
  const { [FORMAT]: version, ...rest } = start;
  if (version !== VERSION) {
    return wrongAt(
      first,
      `has format version ${JSON.stringify(version)}, but this page reads version ${VERSION}`,
    );
  }
  const header = { title: 'Playback', ...rest } as Header;
  const wrong = mistakeInHeader(header);
  if (wrong !== null) return wrongAt(first, wrong);
  const mistakeIn = eventChecker(header);
  const lineOf = new Map<PlaybackEvent, number>();
  for (let line = first + 1; line < lines.length; line++) {
    if (lines[line]!.trim() === '') continue;
    const event = parsed(lines[line]!);
    if (event === undefined && line === lines.length - 1) break;
    const mistake = mistakeIn(event);
    if (mistake !== null) return wrongAt(line, mistake);
    lineOf.set(event as PlaybackEvent, line);
  }

  const events = [...lineOf.keys()].sort((one, other) => one.at - other.at);
  const misfit = firstMisfit(events);
  return misfit ? wrongAt(lineOf.get(misfit.event)!, misfit.reason) : { header, events };
}

function parsed(line: string): unknown {
  try {
    return JSON.parse(line.trim());
  } catch {
    return undefined;
  }
}

const names = (max: number): Rule => [
  `a list of up to ${max} different names`,
  (value) =>
    Array.isArray(value) &&
    value.length <= max &&
    value.every(TEXT[1]) &&
    new Set(value).size === value.length,
];

export const mistakeInHeader = (header: unknown): string | null =>
  mistakeInFields(header, {
    title: TEXT,
    about: optional(TEXT),
    members: names(MAX_MEMBERS),
    clients: optional(names(MAX_CLIENTS)),
    seed: optional(WHOLE),
    end: optional(WHOLE),
    opensAt: optional(WHOLE),
    epoch: optional(WHOLE),
    zone: optional(['a whole number of minutes', Number.isSafeInteger]),
    skips: optional(listOf(pairOf(WHOLE, WHOLE))),
    doubt: optional(TEXT),
    initial: optional(
      either(TEXT, [
        'an object of strings',
        (value) => isObject(value) && Object.values(value).every(TEXT[1]),
      ]),
    ),
  }) ?? mistakeInFields(header, { yours: optional(listOf(oneOf(...(header as Header).members))) });

/** Members go by their place in the header. The stage draws a mark for each one that a count includes. */
function quorumFields(members: number): Fields {
  const upTo = (max: number): Rule => [
    `a whole number up to ${max}`,
    (value) => WHOLE[1](value) && (value as number) <= max,
  ];
  const [row, amount] = [upTo(members - 1), upTo(members)];
  const counts = listOf(objectOf({ has: amount, needs: amount, of: amount }));
  const last = optional(pairOf(WHOLE, WHOLE));
  const reason = oneOf('voted', 'log', 'term', 'leader', 'changed-rule', 'unknown');
  const state = oneOf('counting', 'earlier-term', 'committed');
  return {
    tallies: listOf(objectOf({ candidate: row, counts })),
    denials: listOf(
      objectOf({
        voter: row,
        candidate: row,
        reason,
        votedFor: optional(row),
        candidateLast: last,
        voterLast: last,
      }),
    ),
    commits: listOf(
      objectOf({ leader: row, index: WHOLE, term: WHOLE, holders: listOf(row), counts, state }),
    ),
  };
}

function fieldsByType({ members, clients = [] }: Header): Record<PlaybackEvent['type'], Fields> {
  const member = oneOf(...members);
  const anyone = oneOf(...members, ...clients);
  const place = optional(PLACE);
  const commonFields = { text: optional(TEXT), inferred: optional(FLAG), place };
  const textOrNull = either(TEXT, NULL);
  return {
    state: {
      member,
      role: optional(oneOf('follower', 'pre-candidate', 'candidate', 'leader')),
      term: optional(WHOLE),
      votedFor: optional(either(member, NULL)),
      leader: optional(either(member, NULL)),
      commitIndex: optional(WHOLE),
      membership: optional(oneOf('voter', 'learner', 'none')),
      voters: optional(listOf(listOf(member))),
      ...commonFields,
    },
    log: {
      member,
      from: WHOLE,
      entries: listOf(objectOf({ term: WHOLE, text: TEXT })),
      snapshot: optional(WHOLE),
      place,
    },
    store: {
      member,
      key: optional(TEXT),
      value: optional(TEXT),
      version: optional(WHOLE),
      applied: optional(WHOLE),
    },
    send: {
      id: WHOLE,
      from: anyone,
      to: anyone,
      name: TEXT,
      arrives: optional(WHOLE),
      body: optional(TEXT),
      place,
    },
    receive: { id: WHOLE },
    lose: { id: WHOLE, why: oneOf('lost', 'cut', 'down', 'dropped') },
    delay: { id: WHOLE, arrives: WHOLE },
    crash: { member, ...commonFields },
    restart: { member, ...commonFields },
    pause: { member },
    resume: { member },
    links: { cut: listOf(pairOf(member, member)), ...commonFields },
    request: {
      id: WHOLE,
      client: oneOf(...clients),
      op: oneOf('get', 'put', 'delete', 'compare_and_set', 'append'),
      key: TEXT,
      value: optional(TEXT),
      expected: optional(textOrNull),
      version: optional(WHOLE),
      call: optional(TEXT),
    },
    answer: {
      id: WHOLE,
      outcome: oneOf('ok', 'fail', 'unknown'),
      value: optional(textOrNull),
      version: optional(WHOLE),
      error: optional(TEXT),
      from: optional(member),
    },
    note: {
      ...commonFields,
      text: TEXT,
      member: optional(anyone),
      kind: optional(
        oneOf(
          ...'election vote replication commit client network fault setting disk violation output'.split(' '),
        ),
      ),
    },
    band: { text: TEXT, until: optional(WHOLE) },
    variables: { member, changes: listOf(CHANGE), place },
    quorums: quorumFields(members.length),
    violation: { name: TEXT, text: TEXT, members: optional(listOf(member)), place },
  };
}

/** Returns a function that says what is wrong with an event, or null. */
export function eventChecker(header: Header): (event: unknown) => string | null {
  const types = fieldsByType(header);
  const common = { at: WHOLE, type: TEXT };
  return (event) => {
    const mistake = mistakeInFields(event, common);
    if (mistake !== null) return mistake;
    const { type } = event as PlaybackEvent;
    return Object.hasOwn(types, type) ? mistakeInFields(event, types[type]) : null;
  };
}

const MAX_NAMED_TYPES = 3;
const MAX_TYPE_LENGTH = 40;

/** Says how many events the page skips, since a misspelled type would otherwise just vanish. */
export function notesOnSkipped({ header, events }: Playback): string[] {
  const types = fieldsByType(header);
  const skipped = events.map(({ type }) => type).filter((type) => !Object.hasOwn(types, type));
  if (skipped.length === 0) return [];

  const examples = [...new Set(skipped)].slice(0, MAX_NAMED_TYPES);
  const named = examples.map((type) => JSON.stringify(type.slice(0, MAX_TYPE_LENGTH))).join(', ');
  return [
    `Skipped: ${plural(skipped.length, 'event')} with a type that this page does not know, such as ${named}. It knows ${Object.keys(types).join(', ')}.`,
  ];
}
