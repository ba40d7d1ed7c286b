/**
 * The page's one voice for screen readers. It tells each manual step in full, and while the run plays, each step of
 * guided pace once. At a fixed speed it tells only the important events, at a limited rate.
 * It always tells the answers to the user's own requests.
 */
import { effect, signal, untracked } from '@preact/signals';
import { useState } from 'preact/hooks';
import type { AnswerView, EventKind, Frame } from '../../engine/protocol/protocol';
import { duration, eventText, withoutMicroseconds } from '../../ui/format';
import { inquire } from '../../state/inquiries/inquire';
import { hasJustArrived } from '../../state/run/linked-run';
import { slowFrame } from '../../state/run/paced-frame';
import { actions, frame, lastMove, playback, playing, runsSeen } from '../../state/run/run';

/** A violation is left to its banner, or to the workbench. */
const SPOKEN: ReadonlySet<EventKind> = new Set(['election', 'fault', 'setting', 'network']);
const MIN_INTERVAL_MS = 2500;

/** The number makes a repeated sentence a new one, which screen readers then say again. */
const announcement = signal({ number: 0, text: '' });

/** The latest answers have a line of their own, so that a sentence in the same render cannot replace them. */
const answerLine = signal({ number: 0, text: '', since: 0 });

/** Whether the steps of guided pace are announced. They cover the important events. */
let announcesSteps = false;

/** Call this while the steps of guided pace are announced. Returns a function that announces the events again. */
export function muteEvents(): () => void {
  announcesSteps = true;
  return () => void (announcesSteps = false);
}

let lastEvent = -1;
let lastSpoken = -Infinity;
let later: ReturnType<typeof setTimeout> | undefined;

interface OwnRequest {
  client: string;
  /** The earliest time of sending. */
  from: number;
  /** Its place among the run's requests, once a frame has shown it. */
  number?: number | undefined;
}

const pending = new Set<OwnRequest>();

runsSeen.subscribe(() => pending.clear());

/** Call this right after the action. `shownAt` is the time that was on screen before it. */
export function announceAnswer(client: string, shownAt: number): void {
  // The engine may have been ahead of the picture, and the load uses the same clients.
  const sentAt = playback.peek() ? undefined : actions.peek().at(-1)?.at;
  pending.add({ client, from: sentAt ?? shownAt });

  const shown = frame.peek();
  if (shown) listenForAnswers(shown);
}

/** Says this at once, instead of any event that is still waiting. */
export function announce(text: string): void {
  clearTimeout(later);
  lastSpoken = performance.now();
  announcement.value = { number: announcement.peek().number + 1, text: withoutMicroseconds(text) };

  // Some screen readers repeat the whole region, so an answer leaves once it has been heard.
  const answer = answerLine.peek();
  if (lastSpoken >= answer.since + MIN_INTERVAL_MS) answerLine.value = { ...answer, text: '' };
}

/** Only the newest waiting event is announced. The event list has the rest. */
function announceInTurn(text: string, of: Frame): void {
  clearTimeout(later);
  const wait = Math.max(0, lastSpoken + MIN_INTERVAL_MS - performance.now());
  later = setTimeout(() => {
    // A link's latest event may be long past, so its sentence is announced instead.
    if (hasJustArrived.peek()) return;

    // A move by hand has its own, fuller announcement.
    if (playing.peek() || lastMove.peek()?.after !== of) announce(text);
  }, wait);
}

function describe({ op, result, value, from, asked, answered }: AnswerView): string {
  const took = answered === null ? '' : `, after ${duration(answered - asked)}`;
  return `${op}: ${value === null ? '' : 'ok '}${result}${from ? `, from ${from}` : ''}${took}.`;
}

function sayAnswers(answers: AnswerView[]): void {
  if (answers.length === 0) return;

  lastSpoken = performance.now();
  const text = withoutMicroseconds(answers.map(describe).join(' '));
  answerLine.value = { number: answerLine.peek().number + 1, text, since: lastSpoken };
}

function numberOf({ client, from }: OwnRequest, { answers }: Frame): number | undefined {
  const taken = new Set(Array.from(pending, ({ number }) => number));
  return answers.find((one) => one.client === client && one.asked >= from && !taken.has(one.number))?.number;
}

/** A frame lists only the latest requests. Under load, the user's may be gone by the next one. */
async function lookUp(request: OwnRequest): Promise<void> {
  if (request.number === undefined || playback.peek()) return;

  const reply = await inquire({ ask: 'answer', request: request.number });
  const answer = reply?.ask === 'answer' ? reply.found : undefined;
  if (answer?.outcome && pending.delete(request)) sayAnswers([answer]);
}

function listenForAnswers(shown: Frame): void {
  for (const request of pending) {
    if (request.from > shown.now) pending.delete(request);
    else request.number ??= numberOf(request, shown);
  }

  const arrived: AnswerView[] = [];
  for (const request of pending) {
    const answer = shown.answers.find(({ number }) => number === request.number);
    if (answer === undefined) void lookUp(request);
    if (!answer?.outcome) continue;
    pending.delete(request);
    arrived.push(answer);
  }
  sayAnswers(arrived);
}

function listenForEvents(shown: Frame): void {
  const { caption } = shown;
  if (!caption || caption.number === lastEvent) return;
  lastEvent = caption.number;
  if (SPOKEN.has(caption.kind) && !announcesSteps) announceInTurn(eventText(caption), shown);
}

effect(() => {
  const now = slowFrame.value;
  if (!now) return;

  listenForEvents(now);
  untracked(() => listenForAnswers(now));
});

/** A modal dialog silences the page behind it, so one in which the run can move needs its own. */
export function Announcer() {
  const { number, text } = announcement.value;
  const answer = answerLine.value;
  // What was said before a dialog opened may be about another run.
  const [earlier] = useState(number);
  const [earlierAnswer] = useState(answer.number);
  const hasAnswer = answer.number !== earlierAnswer && answer.text !== '';

  return (
    <div class="unseen announcer" role="status" aria-live="polite" aria-atomic="false">
      {hasAnswer && <p key={`answer ${answer.number}`}>{answer.text}</p>}
      <p key={number}>{number === earlier ? '' : text}</p>
    </div>
  );
}
