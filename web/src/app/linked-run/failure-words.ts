/** What the page says at the moment of a link whose program has failed. */
import type { AdviceView, FailedCallView } from '../../engine/pkg/raft_playground';
import type { MachineFinding } from '../../engine/protocol/machine';
import type { Frame } from '../../engine/protocol/protocol';
import { summaryOf } from '../../stage/guide/summary';
import { hasLastingWait, isLasting } from '../../stage/steps/reach';
import { reasonOf, textOf, type Sentence } from '../../stage/steps/sentence';
import { logOptions } from '../../stage/view/shown-facts';
import type { LinkFailure } from '../../state/run/linked-run';
import type { question } from '../../state/run/selection';
import { withQuotedCode } from '../../ui/code-spans';
import { count } from '../../ui/format';

/** What the button "Why?" asks. */
export type Why = NonNullable<typeof question.value>;

/** A line in small print. */
export interface Aside {
  text: string;
  why?: Why | undefined;
}

export interface FailureWords {
  /** Without it, the usual sentence stays. With `hasCode`, code stands between backticks. */
  headline?: { bold: string; rest: string; why?: Why; hasCode?: boolean };
  asides: Aside[];
  advice?: AdviceView | undefined;
}

type Panic = NonNullable<LinkFailure['panic']>;

export function failureWords(failure: LinkFailure, frame: Frame): FailureWords {
  const { panic, story, waitError, isAboutCall, now, faults } = failure;

  if (faults && panic && !isAboutCall) {
    // The faults explain the calls that have failed.
    const others = faults.firstAt === undefined ? lineAfterPanic(failure) : [];
    return { headline: faultsHeadline(faults.sentence), asides: [{ text: panicText(panic) }, ...others] };
  }
  if (story && isAboutCall) {
    const headline = { bold: story.outcome, rest: story.reason, why: whyOf(story, now) };
    const quoted = panic ? [{ text: panicText(panic) }] : [];
    return { headline, asides: [...quoted, ...earlierLine(failure)], advice: story.advice };
  }
  if (waitError !== undefined && isAboutCall) return waitWords(failure, frame);
  if (panic) return { headline: panicHeadline(panic), asides: lineAfterPanic(failure) };
  return { asides: earlierLine(failure) };
}

/** The test's own state machine has failed. */
export function machineWords(finding: MachineFinding, { panic, faults }: LinkFailure): FailureWords {
  const asides: Aside[] = [];
  if (faults?.firstAt !== undefined) asides.push({ text: withQuotedCode(faults.sentence) });

  // A mismatch is the panic's whole message.
  const hasPanicked = finding.answer === undefined && finding.state === undefined;
  if (panic && hasPanicked) asides.push({ text: panicText(panic) });

  if (!hasPanicked) {
    const place = panic?.place ? `Found at ${panic.place}. ` : '';
    const spare = finding.replica ? '' : 'The test tried this on a spare copy of your machine.';
    if (place || spare) asides.push({ text: place + spare });
  }

  const headline = { bold: `${finding.title}:`, rest: finding.detail, hasCode: true };
  return { headline, asides };
}

/** A wait such as `leader` has no story of its own, but the frame may show what is wrong with the cluster. */
function waitWords(failure: LinkFailure, frame: Frame): FailureWords {
  const { panic, waitError } = failure;
  const stopped = panic
    ? panicHeadline(panic)
    : { bold: 'The program stopped waiting:', rest: `“${waitError}”` };
  const summary = frame.situation && summaryOf(frame, logOptions.value);

  if (summary && (isLasting(frame) || hasLastingWait(frame))) {
    const headline = { bold: summary.what, rest: reasonOf(summary), why: whyOfSummary(summary) };
    return { headline, asides: [{ text: `${stopped.bold} ${stopped.rest}` }, ...earlierLine(failure)] };
  }

  // The cluster tolerates this fault, but the condition may have been about the replica that has it.
  const fault = summary?.claim ? [{ text: textOf(summary), why: whyOfSummary(summary) }] : [];
  return { headline: stopped, asides: [...fault, ...earlierLine(failure)] };
}

/** The one line about the failed calls that are not the headline. */
function earlierLine({ earlier, story, now }: LinkFailure): Aside[] {
  if (!earlier) return [];

  const calls = story ? 'other calls' : 'calls';
  const start =
    earlier.count === 1 ? 'Earlier,' : `Earlier, ${count(earlier.count)} ${calls} failed. The last:`;
  return [storyLine(start, earlier.story, now)];
}

/** The panic has another reason, so the last call is one of the earlier failures. */
function lineAfterPanic(failure: LinkFailure): Aside[] {
  const { story, waitError, earlier, now } = failure;

  if (story) {
    const start = earlier ? `Earlier, ${count(earlier.count + 1)} calls failed. The last:` : 'Its last call:';
    return [storyLine(start, story, now)];
  }
  if (waitError === undefined) return earlierLine(failure);

  const lastCall = `Its last call: “${waitError}”`;
  const [before] = earlierLine(failure);
  return [before ? { ...before, text: `${lastCall}. ${before.text}` } : { text: lastCall }];
}

function storyLine(start: string, story: FailedCallView, now: number): Aside {
  // "The change to S1 and S2" no longer starts the sentence.
  const outcome = story.outcome.replace(/^The /, 'the ');
  return { text: `${start} ${outcome} ${story.reason}`, why: whyOf(story, now) };
}

const whyOf = ({ explanation }: FailedCallView, at: number): Why => ({ about: 'call', at, explanation });

const whyOfSummary = (summary: Sentence): Why => summary.question ?? { about: 'leader' };

/** The sentence is written for a terminal. Its part before the first colon has the seed and the number of faults. */
function faultsHeadline(sentence: string): { bold: string; rest: string } {
  const text = withQuotedCode(sentence).replaceAll(' -> ', ' → ');
  const end = text.indexOf(': ');
  return end < 0 ? { bold: text, rest: '' } : { bold: text.slice(0, end + 1), rest: text.slice(end + 2) };
}

function panicHeadline({ place, message }: Panic): { bold: string; rest: string } {
  const bold = `The test panicked${place ? ` at ${place}` : ''}`;
  return message ? { bold: `${bold}:`, rest: `“${message}”` } : { bold: `${bold}.`, rest: '' };
}

export function panicText(panic: Panic): string {
  const { bold, rest } = panicHeadline(panic);
  return `${bold} ${rest}`.trim();
}
