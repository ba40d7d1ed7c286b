/** Which sentence to show beside a frame. Nothing here keeps state or knows real time. */

import type { Frame } from '../../engine/protocol/protocol';
import { textOf } from '../steps/sentence';
import { isSummary, LONG_AGO, OPENING, type NarrationStep } from '../steps/step';

/** All that can be said of a frame. The most urgent step comes first. */
export interface Choices {
  frame: Pick<Frame, 'now'>;
  steps: NarrationStep[];
  summary: NarrationStep | undefined;
}

/** A sentence that has been `read` may give way to a step, and a `settled` one also to the summary. */
export type Progress = 'unread' | 'read' | 'settled';

/** What the reader has seen so far. */
export interface Reader {
  current: NarrationStep | undefined;
  progress: Progress;
  /** The IDs of the steps that were told. */
  told: ReadonlySet<string>;
  /** A step that ended before this virtual time is no longer news. */
  oldest: number;
}

/** A step as this frame has it, if its sentence is true of the frame. */
export function stillTrue(
  step: NarrationStep | undefined,
  { steps, summary }: Choices,
): NarrationStep | undefined {
  if (!step) return undefined;

  const same = isSummary(step) ? summary : steps.find(({ id }) => id === step.id);
  // Late replies fill no more seats, so the sentence keeps its count.
  return same && (same.seats || textOf(same) === textOf(step)) ? same : undefined;
}

function nextUntold({ told, oldest }: Reader, { frame, steps }: Choices): NarrationStep | undefined {
  return steps.find(({ id, at, isQuiet, isOvertaken, isDecisive, goesOn }) => {
    if (isQuiet || isOvertaken || at === LONG_AGO || told.has(id)) return false;
    return isDecisive ? at === frame.now : goesOn || at >= oldest;
  });
}

/**
 * While the run plays, the first of these wins:
 *
 * 1. the current sentence, until it is read;
 * 2. the current step while it goes on, unless a newer one waits;
 * 3. the most urgent step that has not been told;
 * 4. the current step until it has settled, since the next one often follows at once;
 * 5. the summary.
 */
export function choosePlaying(reader: Reader, choices: Choices): NarrationStep | undefined {
  const { current, progress } = reader;
  const same = stillTrue(current, choices);

  // At a fixed speed, time does not wait. Then the summary stands in, so that steps do not flicker past.
  if (progress === 'unread') return same || current?.isDated ? current : choices.summary;

  const next = nextUntold(reader, choices);
  if (same?.goesOn && !same.isQuiet && (!next || next.at < current!.at)) return current;
  if (next) return next;

  return same && (progress === 'read' || isSummary(same)) ? current : choices.summary;
}

/** While the run is paused: the newest step since `oldest`, even a quiet one, or else the summary. */
export function choosePaused(
  current: NarrationStep | undefined,
  oldest: number,
  choices: Choices,
): NarrationStep | undefined {
  const newest = choices.steps.find(({ at }) => at >= oldest);

  // Stepping on from a commit or a win keeps its sentence and seats, until something newer happens.
  const isNewest = current && current.at <= choices.frame.now && current.at >= (newest?.at ?? oldest);
  if (isNewest && current.seats && stillTrue(current, choices)) return current;

  // One message can depose a leader and repair its log. "Why?" pauses, and must stay beside the repair.
  const isRepair = current?.isDecisive && current.repaired !== undefined && newest?.repaired === undefined;
  if (isNewest && isRepair && stillTrue(current, choices)) return current;

  return newest ?? choices.summary;
}

/** A link shows no step that is older than this, in µs of virtual time. */
const RECENT = 300_000;

/** Where a link opens: why a request waits, or else the latest event if it is recent, or else the summary. */
export function chooseOnArrival(
  isWaitExplained: boolean,
  latestEvent: number,
  choices: Choices,
): NarrationStep | undefined {
  if (isWaitExplained && choices.summary) return choices.summary;

  const oldest = Math.max(latestEvent, choices.frame.now - RECENT);
  return choosePaused(undefined, oldest, choices);
}

/** Whether a frame has to stay off the screen until the current sentence is read. */
export function mustWait(reader: Reader, choices: Choices): boolean {
  const { current, progress } = reader;
  if (!current || progress !== 'unread') return false;

  const same = stillTrue(current, choices);
  if (!same) return true;

  const next = nextUntold(reader, choices);
  return next !== undefined && wouldPassUntold(next, { ...same, story: current.story });
}

/** Whether time has to stand still on this frame until the current sentence is read. */
export function mustHold(reader: Reader, choices: Choices): boolean {
  if (reader.progress !== 'unread') return false;
  if (reader.current?.id === OPENING) return nextUntold(reader, choices)?.isDecisive === true;
  return reader.current?.isDecisive === true;
}

function wouldPassUntold(next: NarrationStep, current: NarrationStep): boolean {
  // The first leader appears at once, and time holds on that frame.
  if (current.id === OPENING) return false;

  if (next.isDecisive || isSummary(current)) return true;

  // An action has no story, and the reader wants to see its effect at once.
  if (!current.story) return false;

  // A frame has only its latest event, so the next one would hide a scenario's fault for good.
  const isFault = next.event?.kind === 'fault' || next.event?.kind === 'network';
  if (isFault) return true;

  // While a step goes on, time is slow.
  if (current.goesOn) return false;

  const changesPicture = next.goesOn === true || next.event !== undefined;
  return changesPicture && current.story.kind !== next.story?.kind;
}
