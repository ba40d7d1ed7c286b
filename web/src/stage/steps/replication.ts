/** The steps of the entry that a leader replicates (§5.3). */

import {
  commitIndexOf,
  durableIndexOf,
  isLeader,
  lastIndexOf,
  leaderRow,
  replicaName,
  rowsOf,
  termOf,
} from '../../engine/protocol/packed';
import { KIND, type EntryKind, type Frame } from '../../engine/protocol/protocol';
import { namerOf } from '../labels/facts';
import { commandOf } from '../replicas/entries';
import { hasLayer } from '../labels/layers';
import { canSucceed, isLasting, lacksMajority, reaches } from './reach';
import { fitted, periodAfter, type Sentence } from './sentence';
import { isOneOfSeveral, ONLY_ONCE, requestStory } from './requests';
import { filledBy, LONG_AGO, messagesOf, neededText, travelOf } from './step';
import type { NarrationInput, NarrationStep, Story } from './step';

/** The kind of story that a new leader's first entry has. */
export const NO_OP = 'no-op';

/** What follows from a second copy of a write in the log. */
const RETRY_CLAIMS = {
  'applied-once': 'It takes effect only once.',
  'applied-again': 'It may take effect twice.',
};

/** An entry as its tile, if the frame has it. */
function entryOf({ trays }: Frame, row: number, index: number): NonNullable<Sentence['tile']> | undefined {
  const [term, text] = trays?.logs[row]?.entries[index - trays.first] ?? [];
  if (!term || !text) return undefined;
  return { term, command: fitted(commandOf(text)) };
}

/** The words before an entry's tile. They name the entry if there is no tile. */
function entryWords(
  kind: EntryKind | undefined,
  tile: Sentence['tile'],
  index: number,
  isRetry: boolean,
): string {
  if (isRetry) return tile ? 'the retried ' : `the retried entry ${index}`;
  if (!tile) return `entry ${index}`;
  if (kind === 'configuration') return 'the membership change ';
  return tile.command === 'session' ? 'the new ' : '';
}

/** The story that a leader's entry belongs to: that of the waiting request, or else its own. */
function entryStory(moment: NarrationInput, kind: EntryKind | undefined, id: string): Story | undefined {
  // Each configuration is another stage of a membership change, and never a repeat.
  if (kind === 'configuration') return { kind: id, id };

  const request = moment.frame.answers.at(-1);
  return request?.outcome === '' ? requestStory(moment, request) : { kind: 'entry', id };
}

/** Only the newest request has steps of its own. Without these words, an older one's retry would seem to be new. */
function olderRequestText({ answers, situation }: Frame, tile: Sentence['tile']): string | undefined {
  const newest = answers.at(-1);
  const request = answers.findLast(
    ({ op, outcome }) => outcome === '' && fitted(commandOf(op)) === tile?.command,
  );
  const isInOrder = newest?.outcome === '' && !situation?.request?.isOverdue;
  if (!situation || !request || request === newest || isInOrder) return undefined;

  return `${request.client} asked for this earlier, and has no answer yet.`;
}

/** The newest leader's last entry, on its way to the followers. */
export function copySteps(moment: NarrationInput): NarrationStep[] {
  const { frame, before, messages, options } = moment;
  const leader = leaderRow(frame);
  if (leader < 0 || options.choice?.logs === false) return [];

  const name = namerOf(options)(leader);
  const [index, term] = [lastIndexOf(frame, leader), termOf(frame, leader)];
  const tile = entryOf(frame, leader, index);
  const entryKind = frame.situation?.lastEntry;
  const isCounted = frame.mechanisms?.commits?.some(
    (one) => one.leader === leader && one.state === 'counting',
  );

  const copies = messages.filter(({ kind, from, to, note, index: first }) => {
    if (kind === KIND.APPEND) return from === leader && first + note > index && reaches(frame, from, to);
    return kind === KIND.APPEND_ANSWER && to === leader && note > 0 && first >= index;
  });
  const id = `copy ${term} ${index}`;
  const question = { about: 'entry', replica: replicaName(leader), index } as const;
  const common = { id, question, entry: { row: leader, index }, ...travelOf(isCounted ? copies : []) };

  if (entryKind === 'no-op' && tile?.term === term) {
    const why = 'This entry changes no data.';
    const generalReason = 'Committing it also commits all entries before it.';
    const story = { kind: NO_OP, id };
    // Without a majority, the copies may leave long after the election, so the sentence names no time.
    return [
      {
        ...common,
        what: `${name}’s first entry as leader is a `,
        tile,
        rest: '.',
        why,
        generalReason,
        story,
      },
    ];
  }
  if (!isCounted) return [];

  const retry = frame.situation?.lastRetry;
  const words = entryWords(entryKind, tile, index, retry !== undefined);
  const isNew = before !== undefined && lastIndexOf(before, leader) < index;
  const hasFollowers = frame.cuts.length > 1;
  const copying = {
    ...common,
    what: `${name} ${hasFollowers ? 'copies' : 'appends'} ${words}`,
    tile,
    rest: hasFollowers && !retry ? ' to its followers.' : periodAfter(tile?.command ?? ''),
    story: retry ? { kind: id, id } : entryStory(moment, entryKind, id),
  };
  // The entry may have waited long for a majority, and then only its copies are news.
  const later = { ...travelOf(copies), id: `${id} later` };

  const older = olderRequestText(frame, tile);
  if (!canSucceed(frame, leader)) {
    // A lesson may ask whether this entry is committed.
    const claim =
      lacksMajority(frame, leader) && !options.choice?.layers ? 'But too few of them can answer.' : undefined;
    const isQuiet = frame.situation?.request?.hasRetried === true || older !== undefined;
    const stuck = { ...copying, id: `${id} stuck`, claim, isQuiet };
    if (isNew) return [{ ...stuck, at: frame.now }];
    return [{ ...stuck, later: copies.length > 0 ? { ...later, isQuiet: true } : undefined }];
  }

  const rule = `It commits once ${neededText(frame, leader, options)} have confirmed.`;
  const explanation = older
    ? { claim: older }
    : { generalReason: retry === 'applied-once' ? ONLY_ONCE : rule };
  const reason = hasLayer(options.choice ?? {}, 'commit') && explanation;
  const { request, cause } = frame.situation ?? {};
  // If the entry takes long, the summary says why, also in a paused frame.
  const isHindered = request?.isOverdue === true && (isLasting(frame) || cause?.loss !== 0);
  if (isHindered && !isNew) return [{ ...copying, ...reason, at: LONG_AGO, isQuiet: true }];

  return [
    {
      ...copying,
      // While the disks write, no message travels.
      at: frame.now,
      goesOn: true,
      later: isNew ? undefined : later,
      ...reason,
      isQuiet: isHindered || (frame.answers.at(-1)?.outcome === '' && isOneOfSeveral(frame)),
    },
  ];
}

/**
 * With a constant latency all replies arrive at once, and it would seem that the leader waits for all. It handles
 * them in the order of their IDs, so this leaves out those that came after the majority.
 */
function withoutLate(confirmed: number[], leader: number, moment: NarrationInput): number[] {
  const { frame, before } = moment;
  if (!before) return confirmed;

  const index = commitIndexOf(frame, leader);
  const replies = messagesOf(before)
    .filter(({ kind, to, arrives }) => kind === KIND.APPEND_ANSWER && to === leader && arrives === frame.now)
    .filter((reply) => reply.index >= index && before.progress[2 * reply.from + 1]! < index)
    .sort((a, b) => a.id - b.id);

  let rows = confirmed;
  for (const late of [...new Set(replies.map(({ from }) => from))].toReversed()) {
    const others = rows.filter((row) => row !== late);
    if (!filledBy(others, leader, moment)) break;
    rows = others;
  }
  return rows;
}

/** The entry that the newest leader has committed last. */
export function commitSteps(moment: NarrationInput): NarrationStep[] {
  const { frame, before, messages, options } = moment;
  const leader = leaderRow(frame);
  if (leader < 0 || !hasLayer(options.choice ?? {}, 'commit')) return [];

  const [index, term] = [commitIndexOf(frame, leader), termOf(frame, leader)];
  const confirmed = rowsOf(frame).filter(
    (row) => (row === leader ? durableIndexOf(frame, row) : frame.progress[2 * row + 1]!) >= index,
  );
  const filled = index > 0 ? filledBy(withoutLate(confirmed, leader, moment), leader, moment) : undefined;
  if (!filled) return [];

  const tile = entryOf(frame, leader, index);
  const { committedEntry: entryKind, commitAnswered = LONG_AGO, overlapsWith } = frame.situation ?? {};
  const isNew = before && isLeader(before, leader) && commitIndexOf(before, leader) < index;

  const hasMoreToCome =
    index < lastIndexOf(frame, leader) || messages.some(({ kind }) => kind === KIND.CLIENT_REQUEST);

  const id = `copy ${term} ${index}`;
  const retry = frame.situation?.committedRetry;
  const copying = retry ? { kind: id, id } : entryStory(moment, entryKind, id);
  // Counted apart, since the reader may have seen puts that never came this far.
  const story = copying && { ...copying, kind: `committed ${copying.kind}` };

  const sentAnswers = messages.filter(
    ({ kind, from, sent }) => kind === KIND.CLIENT_ANSWER && from === leader && sent === commitAnswered,
  );
  const answers = hasLayer(options.choice ?? {}, 'answers') ? sentAnswers : [];

  // After a jump through time, late replies have added to those that decided.
  const isMoreThanNeeded = confirmed.some((late) =>
    filledBy(
      confirmed.filter((row) => row !== late),
      leader,
      moment,
    ),
  );
  const who = !isNew && isMoreThanNeeded && filled.rule ? 'A majority' : filled.who;

  const name = namerOf(options)(leader);
  const words = entryWords(entryKind, tile, index, retry !== undefined);
  const commit: NarrationStep = {
    ...travelOf(answers),
    id: `commit ${term} ${index}`,
    // After a jump through time, only the answer to a put tells when its entry was committed.
    at: isNew ? frame.now : commitAnswered,
    what: `${who} confirmed ${words}`,
    tile,
    rest: `, so ${name} commits it${answers.length > 0 ? ' and answers' : ''}.`,
    generalReason: filled.rule,
    question: { about: 'entry', replica: replicaName(leader), index },
    entry: { row: leader, index },
    seats: { ...filled.seats, index },
    isDecisive: true,
    // Of several puts in a row, only the last one is held.
    isQuiet: hasMoreToCome && isOneOfSeveral(frame) && entryKind !== 'configuration',
    story: entryKind === 'no-op' ? { kind: NO_OP, id } : story,
  };
  if (retry && !overlapsWith) {
    // The retry's effect is the news here, and the seats show the majority.
    const head = { what: `${name} commits ${words}`, rest: periodAfter(tile?.command ?? '') };
    return [{ ...commit, ...head, claim: RETRY_CLAIMS[retry], generalReason: undefined }];
  }
  if (!overlapsWith) return [commit];

  // A reader would conclude that Raft has lost the newer write, so this is told every time.
  const claim = `This request overlapped with ${fitted(overlapsWith)}, so either order is allowed.`;
  return [{ ...commit, claim, generalReason: undefined, isQuiet: false, story: story && { kind: id, id } }];
}
