/** The steps of a client's request, and of the entry that a leader replicates (§5.3). */

import { CLIENT_BASE, KIND, REPLICA, type AnswerView, type Frame } from '../../engine/protocol';
import { isLeader, leaderRow } from '../../state/roles';
import { fieldOf, namerOf } from '../draw/facts';
import { shortened } from '../draw/text';
import { commandOf } from '../entries';
import { replicaName } from '../geometry';
import { hasLayer } from '../layers';
import { eventSentence, reaches, reachesMajority, workingLeader, type Sentence } from '../sentence';
import { filledBy, LONG_AGO, messagesOf, neededText, TIME_TO_READ, travelOf } from './step';
import type { Moment, Step, Story } from './step';

/** The most characters of a command that a sentence has room for. */
const MAX_LETTERS = 24;

const NO_OP = 'no-op';

const isRead = ({ op }: AnswerView): boolean => op.startsWith('get ');

/** Whether the newest request was sent before the one before it was answered. */
function isOneOfSeveral({ answers }: Frame): boolean {
  const [previous, newest] = [answers.at(-2), answers.at(-1)];
  if (!previous || !newest) return false;
  return previous.answered === null ? previous.outcome === '' : previous.answered > newest.asked;
}

function requestStory({ frame, options }: Moment, request: AnswerView): Story | undefined {
  const leader = workingLeader(frame, options);
  if (leader < 0) return undefined;

  const name = namerOf(options)(leader);
  const isSeveral = isOneOfSeveral(frame);
  const waitsFor = `once ${neededText(frame, leader, options)} have stored it`;
  const claim = isSeveral ? `${name} answers each write ${waitsFor}.` : `It answers ${waitsFor}.`;
  const explainsCommit = hasLayer(options.choice ?? {}, 'commit') && (isSeveral || !isRead(request));

  const brief: Sentence = {
    what: isSeveral
      ? 'Several requests follow one another.'
      : `${name} handles ${request.client}’s ${shortened(request.op, MAX_LETTERS)}.`,
    claim: explainsCommit ? claim : undefined,
    question: { about: 'request', client: request.client, number: request.number },
  };
  return { kind: isRead(request) ? 'read' : 'write', id: `request ${request.number}`, brief };
}

/** Only the newest request is followed. */
export function requestSteps(moment: Moment): Step[] {
  const { frame, messages, options } = moment;
  const request = frame.answers.at(-1);
  if (!request || !hasLayer(options.choice ?? {}, 'answers')) return [];

  const { client, number, op, outcome } = request;
  const name = namerOf(options);
  const story = requestStory(moment, request);
  const common = { story, question: { about: 'request', client, number } } as const;
  const address = CLIENT_BASE + Number(client.slice(1)) - 1;

  if (story?.brief && isOneOfSeveral(frame)) {
    const travel = travelOf(messages.filter(({ kind }) => kind !== KIND.HEARTBEAT));
    const timing = outcome === '' ? { ...travel, goesOn: true } : {};
    return [{ ...story.brief, ...timing, story, id: story.id, at: request.asked }];
  }

  if (request.answered !== null && outcome === 'ok') {
    return [
      {
        ...common,
        id: `answered ${number}`,
        at: request.answered,
        what: `${client} has its answer.`,
        // The brief sentence is about a request that still waits.
        story: story && { ...story, brief: undefined },
      },
    ];
  }
  if (outcome !== '') return [];

  // A request that goes to another replica may never reach the leader, so the brief sentence does not cover it.
  const detour: Story | undefined = story && { kind: 'redirect', id: story.id };

  const answer = messages.find(
    ({ kind, to, label }) => kind === KIND.CLIENT_ANSWER && to === address && label,
  );
  if (answer) {
    const timing = { ...travelOf([answer]), crossing: TIME_TO_READ };
    if (answer.note) {
      const what = `${name(answer.from)} sends ${client} its answer.`;
      const showsDashes =
        !isRead(request) && frame.cuts.length > 1 && hasLayer(options.choice ?? {}, 'commit');
      const claim = showsDashes ? 'A follower’s tile stays dashed until it learns of the commit.' : undefined;
      return [{ ...common, ...timing, id: `answer ${number}`, what, claim }];
    }
    if (!isLeader(frame.replicas, answer.from)) {
      const what = `${name(answer.from)} is not the leader, and tells ${client} so.`;
      // Without a leader, the client goes from replica to replica for as long as it takes.
      return [{ ...common, ...timing, id: `redirect ${number}`, what, story: detour, isQuiet: !story }];
    }
  }

  const sent = messages.find(
    ({ kind, from, label }) => kind === KIND.CLIENT_REQUEST && from === address && label === op,
  );
  if (sent) {
    const what = `The client ${client} sends ${shortened(op, MAX_LETTERS)} to ${name(sent.to)}.`;
    const goesToLeader = sent.to === workingLeader(frame, options);
    let why = goesToLeader ? `${name(sent.to)} is the leader.` : '';
    if (!fieldOf(frame, sent.to, REPLICA.UP)) why = `But ${name(sent.to)} is down.`;

    const isVainRetry = sent.sent > request.asked && !goesToLeader;
    const timing = { ...travelOf([sent]), crossing: TIME_TO_READ };
    const step = { ...common, ...timing, id: `sent ${number} ${sent.to}`, what, why, isQuiet: isVainRetry };
    return [goesToLeader ? step : { ...step, story: detour }];
  }

  // The core knows what a get waits for, which depends on how the cluster serves reads (§8).
  const { caption } = frame;
  if (story && isRead(request) && caption?.kind === 'client' && caption.subject === client) {
    const round = messages.filter(({ kind }) => kind === KIND.HEARTBEAT || kind === KIND.APPEND_ANSWER);
    const timing = { ...travelOf(round), at: request.asked };
    return [{ ...eventSentence(caption), ...common, ...timing, id: `check ${number}` }];
  }
  return [];
}

/** An entry as its tile, if the frame has it. */
function entryOf({ trays }: Frame, row: number, index: number): NonNullable<Sentence['tile']> | undefined {
  const [term, text] = trays?.logs[row]?.entries[index - trays.first] ?? [];
  if (!term || !text) return undefined;
  return { term, command: shortened(commandOf(text), MAX_LETTERS) };
}

/** How `crate/src/wasm/views/changes.rs` names a configuration entry. No client's command starts like this. */
const CONFIGURATION = /^(joint|only|add|promote|demote|remove|voters)\b/;

const isConfiguration = ({ trays }: Frame, row: number, index: number): boolean =>
  CONFIGURATION.test(trays?.logs[row]?.entries[index - trays.first]?.[1] ?? '');

/** The words before an entry's tile. They name the entry if there is no tile. */
function entryWords(frame: Frame, row: number, index: number): string {
  if (isConfiguration(frame, row, index)) return 'the membership change ';
  return entryOf(frame, row, index) ? '' : `entry ${index}`;
}

/** The story that a leader's entry belongs to: that of the waiting request, or else its own. */
function entryStory(moment: Moment, leader: number, index: number): Story | undefined {
  const id = `copy ${fieldOf(moment.frame, leader, REPLICA.TERM)} ${index}`;

  // Each configuration is another stage of a membership change, and never a repeat.
  if (isConfiguration(moment.frame, leader, index)) return { kind: id, id };

  const request = moment.frame.answers.at(-1);
  return request?.outcome === '' ? requestStory(moment, request) : { kind: 'entry', id };
}

/** The newest leader's last entry, on its way to the followers. */
export function copySteps(moment: Moment): Step[] {
  const { frame, before, messages, options } = moment;
  const leader = leaderRow(frame.replicas);
  if (leader < 0 || options.choice?.logs === false) return [];

  const name = namerOf(options)(leader);
  const [index, term] = [fieldOf(frame, leader, REPLICA.LAST), fieldOf(frame, leader, REPLICA.TERM)];
  const tile = entryOf(frame, leader, index);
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

  if (tile?.command === NO_OP && tile.term === term) {
    const why = 'This entry changes no data.';
    const claim = 'Committing it also commits all entries before it.';
    const story = { kind: 'no-op', id };
    // Without a majority, the copies may leave long after the election, so the sentence names no time.
    return [{ ...common, what: `${name}’s first entry as leader is a `, tile, rest: '.', why, claim, story }];
  }
  if (!isCounted) return [];

  const rest = frame.cuts.length > 1 ? ', and copies it to its followers.' : '.';
  const claim = `It commits the entry once ${neededText(frame, leader, options)} have confirmed it.`;
  // While the disks write, no message travels.
  const willCommit = reachesMajority(frame, leader, options);

  // The entry may have waited long for a majority, and then only its copies are news.
  const isNew = before && fieldOf(before, leader, REPLICA.LAST) < index;
  const later = {
    ...travelOf(copies),
    id: `${id} later`,
    what: `${name} copies ${entryWords(frame, leader, index)}`,
    rest: ' to its followers.',
  };
  return [
    {
      ...common,
      ...(willCommit && { at: frame.now, goesOn: true }),
      what: `${name} appends ${entryWords(frame, leader, index)}`,
      tile,
      rest,
      later: isNew ? undefined : later,
      claim: hasLayer(options.choice ?? {}, 'commit') ? claim : undefined,
      story: entryStory(moment, leader, index),
      isQuiet: frame.answers.at(-1)?.outcome === '' && isOneOfSeveral(frame) && willCommit,
    },
  ];
}

/**
 * With a constant latency all replies arrive at once, and it would seem that the leader waits for all. It handles
 * them in the order of their IDs, so this leaves out those that came after the majority.
 */
function withoutLate(confirmed: number[], leader: number, moment: Moment): number[] {
  const { frame, before } = moment;
  if (!before) return confirmed;

  const index = fieldOf(frame, leader, REPLICA.COMMIT);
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
export function commitSteps(moment: Moment): Step[] {
  const { frame, before, messages, options } = moment;
  const leader = leaderRow(frame.replicas);
  if (leader < 0 || !hasLayer(options.choice ?? {}, 'commit')) return [];

  const [index, term] = [fieldOf(frame, leader, REPLICA.COMMIT), fieldOf(frame, leader, REPLICA.TERM)];
  const confirmed = [...frame.cuts.keys()].filter(
    (row) => (row === leader ? fieldOf(frame, row, REPLICA.DURABLE) : frame.progress[2 * row + 1]!) >= index,
  );
  const filled = index > 0 ? filledBy(withoutLate(confirmed, leader, moment), leader, moment) : undefined;
  if (!filled) return [];

  // After a jump through time, only the answer to a put tells when its entry was committed.
  const tile = entryOf(frame, leader, index);
  const answer = messages.find(
    ({ kind, from, label }) =>
      kind === KIND.CLIENT_ANSWER && from === leader && label === `put ${tile?.command}: ok`,
  );
  const isNew =
    before && isLeader(before.replicas, leader) && fieldOf(before, leader, REPLICA.COMMIT) < index;

  const hasMoreToCome =
    index < fieldOf(frame, leader, REPLICA.LAST) || messages.some(({ kind }) => kind === KIND.CLIENT_REQUEST);
  const isNoOp = tile?.command === NO_OP;
  const story = isNoOp ? undefined : entryStory(moment, leader, index);
  return [
    {
      id: `commit ${term} ${index}`,
      at: isNew ? frame.now : (answer?.sent ?? LONG_AGO),
      what: `${filled.who} confirmed ${entryWords(frame, leader, index)}`,
      tile,
      rest: `, so ${namerOf(options)(leader)} commits it.`,
      claim: filled.claim,
      question: { about: 'entry', replica: replicaName(leader), index },
      entry: { row: leader, index },
      seats: { ...filled.seats, index },
      isDecisive: true,
      // Of several puts in a row, only the last one is held.
      isQuiet: isNoOp || (hasMoreToCome && isOneOfSeveral(frame) && !isConfiguration(frame, leader, index)),
      // Counted apart, since the reader may have seen puts that never came this far.
      story: story && { ...story, kind: `committed ${story.kind}` },
    },
  ];
}
