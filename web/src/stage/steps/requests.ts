/** The steps of a client's request (§8). */

import { isDeposed, isFrozen, isLeader, isUp, lastIndexOf, leaderRow } from '../../engine/protocol/packed';
import { KIND, type AnswerView, type Frame } from '../../engine/protocol/protocol';
import { namerOf } from '../labels/facts';
import { shortened } from '../draw/text';
import { commandOf } from '../replicas/entries';
import { hasLayer } from '../labels/layers';
import { lacksMajority, tooFew, workingLeader } from './reach';
import { eventSentence, fitted, requestName, requestText, withPeriod, type Sentence } from './sentence';
import { travelOf, type NarrationInput, type NarrationStep, type Story } from './step';

export const ONLY_ONCE = 'It takes effect only once, even if a log holds it twice.';

const isRead = ({ situation }: Frame): boolean => situation?.request?.reads !== undefined;

/** Whether the newest request was sent before the one before it was answered. */
export function isOneOfSeveral({ answers }: Frame): boolean {
  const [previous, newest] = [answers.at(-2), answers.at(-1)];
  if (!previous || !newest) return false;
  return previous.answered === null ? previous.outcome === '' : previous.answered > newest.asked;
}

/** Whether a replica has the newest request, is about to get it, or has just answered it. */
function isAt({ frame, messages }: NarrationInput, row: number): boolean {
  const progress = frame.situation?.request;
  if (progress?.to !== row || progress.isRedirected) return false;

  const isOnItsWay = !progress.isCutOff && messages.some(({ id }) => id === progress.message);
  return progress.isHeld || progress.answer !== undefined || isOnItsWay;
}

export function requestStory(moment: NarrationInput, request: AnswerView): Story | undefined {
  const { frame, options } = moment;
  const leader = workingLeader(frame);
  if (leader < 0) return undefined;

  const story = { kind: isRead(frame) ? 'read' : 'write', id: `request ${request.number}` };
  const question = { about: 'request', client: request.client, number: request.number } as const;
  if (isOneOfSeveral(frame))
    return { ...story, brief: { what: 'Several requests follow one another.', question } };
  if (!isAt(moment, leader)) return story;

  const what = withPeriod(`${namerOf(options)(leader)} handles ${requestName(request)}`);
  return { ...story, brief: { what, question } };
}

/** The most characters of a failure with its reason. */
const MAX_FAILURE_LETTERS = 56;

/** A failure is news every time, so it is part of no story. Time holds on it, or a newer request would hide it. */
export function failureSteps({ frame, options }: NarrationInput): NarrationStep[] {
  if (!hasLayer(options.choice ?? {}, 'answers')) return [];

  return frame.answers.flatMap((request): NarrationStep[] => {
    const { client, number, outcome, result, answered } = request;
    if (outcome !== 'fail' || answered === null) return [];

    const what = withPeriod(`${requestName(request)} has ${shortened(result, MAX_FAILURE_LETTERS)}`);
    const question = { about: 'request', client, number } as const;
    return [{ id: `answered ${number}`, at: answered, what, question, isDecisive: true }];
  });
}

/** Only the newest request is followed. */
export function requestSteps(moment: NarrationInput): NarrationStep[] {
  const { frame, messages, options } = moment;
  const request = frame.answers.at(-1);
  const progress = frame.situation?.request;
  if (!request || !progress || !hasLayer(options.choice ?? {}, 'answers')) return [];

  const { client, number, outcome } = request;
  const name = namerOf(options);
  const story = requestStory(moment, request);
  const tellsCommits = hasLayer(options.choice ?? {}, 'commit');
  const common = { story, question: { about: 'request', client, number } } as const;

  if (request.answered !== null && outcome === 'ok' && progress.reads !== undefined) {
    // The value is news every time, so it is part of no story.
    const what = withPeriod(
      `${client} has its answer: ${fitted(progress.reads)} is ${fitted(request.result)}`,
    );
    return [{ ...common, id: `answered ${number}`, at: request.answered, what, story: undefined }];
  }

  if (story?.brief && isOneOfSeveral(frame) && !progress.isOverdue) {
    const travel = travelOf(messages.filter(({ kind }) => kind !== KIND.HEARTBEAT));
    const timing = outcome === '' ? { ...travel, goesOn: true } : {};
    return [{ ...story.brief, ...timing, story, id: story.id, at: request.asked }];
  }

  if (request.answered !== null && outcome === 'ok') {
    const answered = { ...common, id: `answered ${number}`, at: request.answered };
    // The commit's sentence and the client's bubble have said it.
    return [{ ...answered, what: `${client} has its answer.`, story: undefined, isQuiet: tellsCommits }];
  }
  if (outcome !== '') return [];

  // A request that goes to another replica may never reach the leader, so the brief sentence does not cover it.
  const detour: Story | undefined = story && { kind: 'redirect', id: story.id };

  const answer = messages.find(({ id }) => id === progress.answer);
  if (answer) {
    const timing = { ...travelOf([answer]), isOneWay: true };
    if (answer.note) {
      if (tellsCommits && answer.sent === frame.situation?.commitAnswered) return [];

      const what = `${name(answer.from)} sends ${client} its answer.`;
      return [{ ...common, ...timing, id: `answer ${number}`, what }];
    }
    if (progress.isRedirected && !isLeader(frame, answer.from)) {
      const { namedLeader } = progress;
      const namesOther = namedLeader !== undefined && namedLeader !== answer.from;
      const advice = namesOther ? `to ask ${name(namedLeader)}` : 'so';
      const what = `${name(answer.from)} is not the leader, and tells ${client} ${advice}.`;
      // Without a leader, the client goes from replica to replica for as long as it takes.
      const isQuiet = leaderRow(frame) < 0 || progress.isOverdue;
      return [{ ...common, ...timing, id: `redirect ${number}`, what, story: detour, isQuiet }];
    }
  }

  const sent = messages.find(({ id }) => id === progress.message);
  if (sent) {
    const timing = { ...travelOf([sent]), isOneWay: true };
    const goesToLeader = sent.to === leaderRow(frame) && !isDeposed(frame, sent.to);

    // On its way to the leader, a client may ask every other replica, again and again.
    const isQuiet = sent.sent > request.asked && !goesToLeader;
    if (progress.hasRetried) {
      const what = `${client} sends ${requestText(request)} again, to ${name(sent.to)}.`;
      const id = `retry ${number} ${sent.to}`;
      const retry = { id, what, generalReason: retryReason(frame), story: { kind: id, id } };
      return [{ ...common, ...timing, ...retry, isQuiet: isQuiet || isRetryNeedless(frame, request) }];
    }

    const what = `${client} sends ${requestText(request)} to ${name(sent.to)}.`;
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
  if (
    isAt(moment, workingLeader(frame)) &&
    isRead(frame) &&
    caption?.kind === 'client' &&
    caption.subject === client
  ) {
    const round = messages.filter(({ kind }) => kind === KIND.HEARTBEAT || kind === KIND.APPEND_ANSWER);
    const timing = { ...travelOf(round), at: request.asked };
    return [{ ...eventSentence(caption), ...common, ...timing, id: `check ${number}` }];
  }
  return [];
}

/** What awaits a request at this replica. */
function receiverWords(
  { frame, options }: NarrationInput,
  row: number,
): Pick<Sentence, 'why' | 'claim' | 'generalReason'> {
  const name = namerOf(options)(row);
  if (!isUp(frame, row)) return { why: `But ${name} is down.` };
  if (isFrozen(frame, row)) return { why: `But ${name} is frozen.` };
  if (isDeposed(frame, row)) return { why: `${name} thinks it still leads.` };
  if (!isLeader(frame, row)) return {};

  // A lesson may ask whether the request succeeds.
  if (lacksMajority(frame, row) && !options.choice?.layers)
    return { claim: `But ${name} reaches ${tooFew(frame, row)}.` };
  return { generalReason: 'Clients talk to the leader.' };
}

/** Whether the leader's last entry is already this request, so that its retry changes nothing. */
function isRetryNeedless(frame: Frame, { op }: AnswerView): boolean {
  const { trays, situation } = frame;
  const leader = workingLeader(frame);
  if (leader < 0 || !trays || !situation?.request?.appliesOnce) return false;

  const [, text = ''] = trays.logs[leader]?.entries[lastIndexOf(frame, leader) - trays.first] ?? [];
  return commandOf(text) === commandOf(op);
}

function retryReason(frame: Frame): string {
  const { isInNoLog, appliesOnce } = frame.situation!.request!;
  if (appliesOnce && !isInNoLog && !isRead(frame)) return ONLY_ONCE;
  return 'A client retries when no answer comes.';
}
