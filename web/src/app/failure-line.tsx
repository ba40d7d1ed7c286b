/** Takes the place of the sentence at the moment of a link whose program has failed, and while its advice plays. */
import { computed } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { adopt } from '../adopt';
import type { AdviceView, FailedCallView } from '../engine/pkg/raft_playground';
import { announce } from '../panels/announcer';
import { useVisibleLine } from '../stage/guide/caption';
import { hidesAnswers } from '../stage/guide/narration';
import { guard } from '../state/run/limits';
import { linkFailure, type LinkFailure } from '../state/run/linked-run';
import { frame, playing } from '../state/run/run';
import { question } from '../state/run/selection';
import css from './failure-line.css?inline';
import { isTrying, triedAdvice, tryAdvice } from './try-advice';

adopt(css);

interface Line {
  bold: string;
  rest: string;
  /** A third sentence, in small print. */
  aside?: string | undefined;
  /** What "Why?" tells. */
  story?: FailedCallView | undefined;
  advice?: AdviceView | undefined;
}

const isAt = (hash: string, now: number): boolean =>
  !playing.value && frame.value?.hash === hash && frame.value.now === now;

const phase = computed(() => {
  const [failure, advice] = [linkFailure.value, triedAdvice.value];
  if (!failure || hidesAnswers.value || guard.value) return 'none';

  if (isTrying.value) return 'trying';
  if (advice && isAt(advice.hash, advice.until)) return 'answered';
  if (!isAt(failure.hash, failure.now)) return 'none';

  // A broken invariant comes first, and has its own banner.
  return frame.value?.violation ? 'violation' : 'failed';
});

function currentLine(): Line | undefined {
  const [failure, advice] = [linkFailure.value!, triedAdvice.value!];

  switch (phase.value) {
    case 'none':
      return undefined;
    case 'trying':
      return { bold: 'Playing on to the answer…', rest: '' };
    case 'answered':
      return { bold: advice.outcome, rest: advice.delay };
    case 'violation':
      return failure.panic && { bold: '', rest: `${panicked(failure.panic)} “${failure.panic.message}”` };
    case 'failed':
      return failure.isLoading ? { bold: '', rest: '' } : failedLine(failure);
  }
}

function failedLine({ panic, story, waitError, isAboutCall }: LinkFailure): Line {
  const quotation = panic?.message ? `“${panic.message}”` : '';

  if (story && isAboutCall) {
    const aside = panic && `${panicked(panic)} ${quotation}`;
    return { bold: story.outcome, rest: story.reason, aside, story, advice: story.advice };
  }
  if (!panic) return { bold: 'The program stopped waiting:', rest: `“${waitError}”` };

  const earlier = story?.outcome ?? (isAboutCall || waitError === undefined ? undefined : `“${waitError}”`);
  return { bold: panicked(panic), rest: quotation, aside: earlier && `Its last call: ${earlier}`, story };
}

function panicked({ place, message }: NonNullable<LinkFailure['panic']>): string {
  return `The test panicked${place ? ` at ${place}` : ''}${message ? ':' : '.'}`;
}

/** `children` are the usual sentence. */
export function FailureLine({ children }: { children: ComponentChildren }) {
  const line = currentLine();
  return line ? <Shown {...line} /> : <>{children}</>;
}

function Shown({ bold, rest, aside, story, advice }: Line) {
  const element = useRef<HTMLParagraphElement>(null);
  useVisibleLine(element);

  const spoken = [bold, rest, aside].filter(Boolean).join(' ');
  useEffect(() => {
    if (spoken) announce(spoken);
  }, [spoken]);

  const why = story && (
    <button
      class="go"
      aria-label="Why is that?"
      onClick={() =>
        (question.value = { about: 'call', at: frame.peek()!.now, explanation: story.explanation })
      }
    >
      Why?
    </button>
  );

  // The button follows the sentence that it explains.
  const isAsideExplained = story !== undefined && story.outcome !== bold;
  return (
    <>
      <p ref={element} class="scene-caption failure-line" data-plays={false}>
        <span class="scene-words">
          <b>{bold}</b> {rest}
        </span>
        {!isAsideExplained && why}
        {aside && <span class="failure-aside">{aside}</span>}
        {isAsideExplained && why}
      </p>
      {advice && (
        <button class="primary advice" onClick={() => void tryAdvice(advice)}>
          {advice.label}
        </button>
      )}
    </>
  );
}
