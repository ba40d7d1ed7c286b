/** Tells screen readers each step of guided pace, what a manual step or action did, and where a move through time has led. */
import { effect } from '@preact/signals';
import { addressName, flightOf } from '../../engine/protocol/packed';
import { FLIGHT, type EventView, type Frame } from '../../engine/protocol/protocol';
import { DROPPED_FLIGHT, OUTCOME } from '../../engine/protocol/outcomes';
import { announce, muteEvents } from '../../panels/page/announcer';
import { spokenName } from '../../stage/messages/message-names';
import { CAPTION, clusterStatus, isGuiding, line, ownSummary } from '../../stage/guide/narration';
import { textOf, withPeriod } from '../../stage/steps/sentence';
import { isSummary, type NarrationStep } from '../../stage/steps/step';
import { inquire } from '../../state/inquiries/inquire';
import { hasJustArrived, linkFailure } from '../../state/run/linked-run';
import { lastMove, playing, shownName, wallClock, type Move } from '../../state/run/run';
import { eventText, ms } from '../../ui/format';

/** A step seldom has more. The event list has them all. */
const MAX_EVENTS = 6;

/** Speaks until the returned function is called. */
export function speakSteps(): () => void {
  const earlier = lastMove.peek();
  const ends = [
    lastMove.subscribe((move) => {
      if (move && move !== earlier) void speak(move);
    }),
    effect(() => (playing.value && isGuiding.value ? muteEvents() : undefined)),
    line.subscribe(speakLine),
    hasJustArrived.subscribe(() => setTimeout(speakArrival)),
  ];
  return () => ends.forEach((end) => end());
}

/** The summary returns after every story, and is worth saying only when it has changed. */
const lastSaid = { step: '', summary: '' };

function speakLine(step: NarrationStep | undefined): void {
  if (!step || !playing.peek() || !isGuiding.peek()) return;
  // The introduction and a tour's captions have live regions of their own.
  if (ownSummary.peek() || step.id.startsWith(CAPTION)) return;

  const kind = isSummary(step) ? 'summary' : 'step';
  const said = `${step.id} ${textOf({ ...step, generalReason: undefined })}`;
  if (said !== lastSaid[kind]) announce(textOf(step));
  lastSaid[kind] = said;
}

/** Runs once the sentence has followed the arrival. A link whose program has failed speaks for itself. */
function speakArrival(): void {
  const step = line.peek();
  if (step && hasJustArrived.peek() && !linkFailure.peek()) announce(textOf(step));
}

async function speak(move: Move): Promise<void> {
  // While the run plays, the announcer picks the important events.
  if (playing.peek()) return;

  const isForward = move.by === 'step' || move.by === 'act';
  const text = isForward ? await whatHappened(move) : whereNow(move.after);
  if (text !== '') announce(text);
}

const timeOf = ({ now }: Frame): string => wallClock(now) ?? `${ms(now)} ms`;

const whereNow = (now: Frame): string => `Now at ${timeOf(now)}. ${clusterStatus(now)}`;

async function whatHappened({ by, before, after }: Move): Promise<string> {
  const count = Math.min(after.events - before.events, MAX_EVENTS);
  const events = count > 0 ? await eventsBefore(after.events, count) : [];
  const sentences = [...arrivals(before, after), ...events.map((event) => withPeriod(eventText(event)))];

  // The trace leaves out routine messages, such as heartbeats.
  if (events.length === 0) sentences.push(...departures(before, after));
  if (sentences.length === 0 && by === 'step') return `Now at ${timeOf(after)}. Nothing visible changes.`;
  return sentences.join(' ');
}

async function eventsBefore(before: number, count: number): Promise<EventView[]> {
  const answer = await inquire({ ask: 'events', before, count });
  return answer?.ask === 'events' ? answer.events : [];
}

/** The offsets of the messages that are in flight in one frame, but not in the other. */
function onlyIn({ flights }: Frame, other: Frame): number[] {
  const offsets: number[] = [];
  for (let at = 0; at < flights.length; at += FLIGHT.STRIDE) {
    if (flightOf(other.flights, flights[at + FLIGHT.ID]!) < 0) offsets.push(at);
  }
  return offsets;
}

const endpoint = ({ flights }: Frame, offset: number): string => shownName(addressName(flights[offset]!));

function isLost({ dropped }: Frame, message: number): boolean {
  for (let at = 0; at < dropped.length; at += DROPPED_FLIGHT.STRIDE) {
    if (dropped[at] === message) return dropped[at + DROPPED_FLIGHT.OUTCOME] !== OUTCOME.DELIVERED;
  }
  return false;
}

function arrivals(before: Frame, after: Frame): string[] {
  return onlyIn(before, after).map((at) => {
    const name = spokenName(before, at);
    const [from, to] = [endpoint(before, at + FLIGHT.FROM), endpoint(before, at + FLIGHT.TO)];
    if (isLost(after, before.flights[at + FLIGHT.ID]!)) return `“${name}” from ${from} does not reach ${to}.`;
    return `${to} receives “${name}” from ${from}.`;
  });
}

/** One sentence for all copies of a message. */
function departures(before: Frame, after: Frame): string[] {
  const recipients = new Map<string, string[]>();
  for (const at of onlyIn(after, before)) {
    const sends = `${endpoint(after, at + FLIGHT.FROM)} sends “${spokenName(after, at)}”`;
    recipients.set(sends, [...(recipients.get(sends) ?? []), endpoint(after, at + FLIGHT.TO)]);
  }
  return [...recipients].map(([sends, to]) => `${sends} to ${to.toSorted().join(', ')}.`);
}
