/** The steps of a client's request (§8). */

import { KIND, REPLICA, type AnswerView, type Frame } from '../../engine/protocol';
import { isDeposed, isLeader, leaderRow } from '../../state/roles';
import { fieldOf, namerOf } from '../draw/facts';
import { hasLayer } from '../view/layers';
import { isFrozen, lacksMajority, tooFew, workingLeader } from '../guide/reach';
import { eventSentence, fitted, type Sentence } from '../guide/sentence';
import { neededText, TIME_TO_READ, travelOf, type Moment, type Step, type Story } from './step';

const isRead = ({ situation }: Frame): boolean => situation?.request?.reads !== undefined;

/** Whether the newest request was sent before the one before it was answered. */
export function isOneOfSeveral({ answers }: Frame): boolean {
  const [previous, newest] = [answers.at(-2), answers.at(-1)];
  if (!previous || !newest) return false;
  return previous.answered === null ? previous.outcome === '' : previous.answered > newest.asked;
}

export function requestStory({ frame, options }: Moment, request: AnswerView): Story | undefined {
  const leader = workingLeader(frame);
  if (leader < 0) return undefined;

  const name = namerOf(options)(leader);
  const isSeveral = isOneOfSeveral(frame);
  const waitsFor = `once ${neededText(frame, leader, options)} have stored it`;
  const claim = isSeveral ? `${name} answers each write ${waitsFor}.` : `It answers ${waitsFor}.`;
  const explainsCommit = hasLayer(options.choice ?? {}, 'commit') && (isSeveral || !isRead(frame));

  const brief: Sentence = {
    what: isSeveral
      ? 'Several requests follow one another.'
      : `${name} handles ${request.client}’s ${fitted(request.op)}.`,
    claim: explainsCommit ? claim : undefined,
    question: { about: 'request', client: request.client, number: request.number },
  };
  return { kind: isRead(frame) ? 'read' : 'write', id: `request ${request.number}`, brief };
}

/** Only the newest request is followed. */
export function requestSteps(moment: Moment): Step[] {
  const { frame, messages, options } = moment;
  const request = frame.answers.at(-1);
  const progress = frame.situation?.request;
  if (!request || !progress || !hasLayer(options.choice ?? {}, 'answers')) return [];

  const { client, number, op, outcome } = request;
  const name = namerOf(options);
  const story = requestStory(moment, request);
  const common = { story, question: { about: 'request', client, number } } as const;

  if (story?.brief && isOneOfSeveral(frame) && !progress.isOverdue) {
    const travel = travelOf(messages.filter(({ kind }) => kind !== KIND.HEARTBEAT));
    const timing = outcome === '' ? { ...travel, goesOn: true } : {};
    return [{ ...story.brief, ...timing, story, id: story.id, at: request.asked }];
  }

  if (request.answered !== null && outcome === 'ok') {
    const answered = { ...common, id: `answered ${number}`, at: request.answered };
    if (progress.reads !== undefined) {
      // The value is news every time, so it is part of no story.
      const what = `${client} has its answer: ${fitted(progress.reads)} is ${fitted(request.value || 'not set')}.`;
      return [{ ...answered, what: what.replace(/…\.$/, '…'), story: undefined }];
    }
    // The brief sentence is about a request that still waits.
    return [
      { ...answered, what: `${client} has its answer.`, story: story && { ...story, brief: undefined } },
    ];
  }
  if (outcome !== '') return [];

  // A request that goes to another replica may never reach the leader, so the brief sentence does not cover it.
  const detour: Story | undefined = story && { kind: 'redirect', id: story.id };

  const answer = messages.find(({ id }) => id === progress.answer);
  if (answer) {
    const timing = { ...travelOf([answer]), crossing: TIME_TO_READ };
    if (answer.note) {
      const what = `${name(answer.from)} sends ${client} its answer.`;
      const showsDashes = !isRead(frame) && frame.cuts.length > 1 && hasLayer(options.choice ?? {}, 'commit');
      const claim = showsDashes ? 'A follower’s tile stays dashed until it learns of the commit.' : undefined;
      return [{ ...common, ...timing, id: `answer ${number}`, what, claim }];
    }
    if (!isLeader(frame.replicas, answer.from)) {
      const what = `${name(answer.from)} is not the leader, and tells ${client} so.`;
      // Without a leader, the client goes from replica to replica for as long as it takes.
      const isQuiet = leaderRow(frame.replicas) < 0 || progress.isOverdue;
      return [{ ...common, ...timing, id: `redirect ${number}`, what, story: detour, isQuiet }];
    }
  }

  const sent = messages.find(({ id }) => id === progress.message);
  if (sent) {
    const timing = { ...travelOf([sent]), crossing: TIME_TO_READ };
    const goesToLeader = sent.to === leaderRow(frame.replicas) && !isDeposed(frame.replicas, sent.to);

    // On its way to the leader, a client may ask every other replica, again and again.
    const isQuiet = sent.sent > request.asked && !goesToLeader;
    if (progress.hasRetried) {
      const what = `${client} got no answer, so it sends ${fitted(op)} again, to ${name(sent.to)}.`;
      const id = `retry ${number} ${sent.to}`;
      const retry = { kind: id, id };
      return [{ ...common, ...timing, id, what, claim: retryClaim(frame), isQuiet, story: retry }];
    }

    const what = `The client ${client} sends ${fitted(op)} to ${name(sent.to)}.`;
    const step = {
      ...common,
      ...timing,
      ...receiverWords(moment, sent.to),
      id: `sent ${number} ${sent.to}`,
      what,
      isQuiet,
    };
    return [goesToLeader ? step : { ...step, story: detour }];
  }

  // The core knows what a get waits for, which depends on how the cluster serves reads (§8).
  const { caption } = frame;
  if (story && isRead(frame) && caption?.kind === 'client' && caption.subject === client) {
    const round = messages.filter(({ kind }) => kind === KIND.HEARTBEAT || kind === KIND.APPEND_ANSWER);
    const timing = { ...travelOf(round), at: request.asked };
    return [{ ...eventSentence(caption), ...common, ...timing, id: `check ${number}` }];
  }
  return [];
}

/** What awaits a request at this replica. */
function receiverWords({ frame, options }: Moment, row: number): Pick<Sentence, 'why' | 'claim'> {
  const name = namerOf(options)(row);
  if (!fieldOf(frame, row, REPLICA.UP)) return { why: `But ${name} is down.` };
  if (isFrozen(frame, row)) return { why: `But ${name} is frozen.` };
  if (isDeposed(frame.replicas, row)) return { why: `${name} thinks it still leads.` };
  if (!isLeader(frame.replicas, row)) return {};

  const claim = lacksMajority(frame, row) ? `But it reaches ${tooFew(frame, row)}.` : undefined;
  return { why: `${name} is the leader.`, claim: options.choice?.layers ? undefined : claim };
}

function retryClaim(frame: Frame): string | undefined {
  const { isInNoLog, appliesOnce } = frame.situation!.request!;
  if (isRead(frame)) return undefined;
  if (isInNoLog) return 'No log has it yet.';
  return appliesOnce ? 'It takes effect only once, even if a log holds it twice.' : undefined;
}
