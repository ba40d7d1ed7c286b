/** All steps of a frame. */

import { leaderRow, replicaName, upRowsOf } from '../../engine/protocol/packed';
import { FLIGHT, type EventKind, type Frame, type Stamped } from '../../engine/protocol/protocol';
import { listed } from '../../engine/words/words';
import { namerOf, type FactOptions } from '../labels/facts';
import { eventSentence } from './sentence';
import { candidateSteps, refusalSteps, splitSteps, stepDownSteps, winSteps } from './elections';
import { catchUpSteps, installedSteps, repairSteps, snapshotSteps } from './repairs';
import { commitSteps, copySteps } from './replication';
import { failureSteps, requestSteps } from './requests';
import { messagesOf, type NarrationStep } from './step';

/** Of two steps at the same time, the one from the earlier source is told first. */
const SOURCES = [
  ...[stepDownSteps, winSteps, splitSteps, commitSteps, failureSteps, refusalSteps, repairSteps],
  ...[candidateSteps, snapshotSteps, installedSteps, catchUpSteps, requestSteps, copySteps],
];

/** With more messages in flight, nobody can follow one story. */
const MAX_MESSAGES = 200;

export function stepsAt(frame: Frame, options: FactOptions, before?: Frame): NarrationStep[] {
  if (frame.flights.length > MAX_MESSAGES * FLIGHT.STRIDE) return eventSteps(frame, options);

  const moment = { frame, before, options, messages: messagesOf(frame) };
  const steps = SOURCES.flatMap((source) => source(moment));
  const events = eventSteps(frame, options).map((event) => {
    const restart = asRestart(event, frame, options);
    if (restart) return restart;

    const isCovered = steps.some(({ at, isDecisive }) => isDecisive && at === event.at);
    if (isCovered) return { ...event, isQuiet: true };

    // The next stage of a membership change soon follows, so a leader's event is held at its moment, or not told.
    return event.isQuiet || isAction(frame) ? event : { ...event, isDecisive: true };
  });

  // Of an action and what it causes, the action comes first.
  return isAction(frame) ? [...events, ...steps] : [...steps, ...events];
}

/** What is done to the cluster, as opposed to what it does. */
const ACTIONS: readonly EventKind[] = ['fault', 'network', 'setting'];

export const isAction = ({ caption }: Frame): boolean => ACTIONS.some((kind) => kind === caption?.kind);

/** The latest event that the core finds worth a sentence. */
export function eventSteps(frame: Frame, options: FactOptions): NarrationStep[] {
  const { caption } = frame;
  if (!caption) return [];

  // A lesson tells Raft's events in words that it has introduced.
  if (options.choice?.layers && !isAction(frame)) return [];

  // A leader's own events are the stages of a membership change or a transfer, and a commit that it holds back.
  const isLeaders = caption.subject === replicaName(leaderRow(frame));
  const isTold = isAction(frame) || (isLeaders && (caption.kind === 'election' || caption.kind === 'commit'));

  // A replica may repeat itself, but a person who repeats an action wants to read about it again.
  const id = `event ${isAction(frame) ? caption.number : caption.text}`;
  return [{ ...eventSentence(caption), id, at: caption.at, isQuiet: !isTold }];
}

/** Explains why a restarted replica's store is empty. Time holds on it, or catching up would pass untold. */
function asRestart(
  event: NarrationStep,
  { situation }: Frame,
  options: FactOptions,
): NarrationStep | undefined {
  const restart = situation?.restart;
  if (!restart || options.choice?.layers) return undefined;

  const what = `${namerOf(options)(restart.replica)} restarts as a follower.`;
  const generalReason = restart.hasKeptLog
    ? 'It has kept its log, but must learn again what is committed.'
    : undefined;
  return { ...event, what, why: '', generalReason, question: null, isDecisive: true };
}

/** In µs. Actions that are taken together are one apart. */
const SAME_MOMENT = 100;

/** An action moves time on by a moment. A failure that was still waiting for its turn must not pass untold. */
export function keptThroughActions(step: NarrationStep, { now }: Frame): NarrationStep {
  const isFailure = step.isDecisive && step.question?.about === 'request';
  return isFailure && step.at > now - SAME_MOMENT ? { ...step, at: now } : step;
}

/** A frame has only its latest event, so this names the replicas that restarted with that one. */
export function withAllRestarts(
  step: NarrationStep,
  frame: Frame,
  actions: readonly Stamped[],
): NarrationStep {
  if (!frame.situation?.restart || !step.event || !step.isDecisive) return step;

  const restarted = actions.flatMap(({ at, action }) =>
    at <= step.at && at > step.at - SAME_MOMENT && action.do === 'restart' ? [action.replica] : [],
  );
  const names = upRowsOf(frame)
    .map(replicaName)
    .filter((name) => restarted.includes(name));
  if (names.length < 2) return step;

  const what = `${listed(names)} restart as followers.`;
  // Each restart is a step of its own, so a general reason would be used up before the last one.
  return { ...step, what, claim: 'They must learn again what is committed.', generalReason: undefined };
}
