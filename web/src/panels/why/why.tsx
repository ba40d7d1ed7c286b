/** An explanation: a one-sentence answer, its reasons, and links to the moments behind them. */
import { effect, useSignal, useSignalEffect } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import type { Explanation, Question, Reason } from '../../engine/protocol/protocol';
import { frame, playing } from '../../state/run/run';
import { closeAnswer, question, selected } from '../../state/run/selection';
import { addStyles } from '../../add-styles';
import { count, withFreezes } from '../../ui/format';
import { room } from '../../state/browser/screen-size';
import { bringToFront } from '../layout/open-panels';
import { answer, askHere, follow, held, isOutdated, syncAnswer } from './answer';
import { timesOf, type Times } from './times';
import css from './why.css?inline';
import { ruleSentence } from '../../engine/words/rule-sentences';
import { embedded } from '../../state/browser/storage';

addStyles(css);

/** Further reasons are behind "More". */
const FIRST_REASONS = 3;

export function Why({ of }: { of: Question }) {
  const head = useRef<HTMLElement>(null);
  useEffect(() => {
    head.current?.focus();
    return syncAnswer(of);
  }, [of]);
  closeWithAnotherChoice();
  useEffect(() => closeWithAnotherBranch(of), [of]);
  const now = answer.value;
  return (
    <div class="why" data-outdated={isOutdated.value}>
      <header class="card-head" ref={head} tabIndex={-1}>
        <div>
          <p class="eyebrow">Why?</p>
          {/* The page has this button in the panel's frame. */}
          {embedded && (
            <button class="go" onClick={closeAnswer}>
              Close the answer
            </button>
          )}
        </div>
        <h2>{wordsOf(of)}</h2>
      </header>
      {now ? <Answer key={JSON.stringify(of)} {...now} isFixed={of.about === 'call'} /> : null}
    </div>
  );
}

interface AnswerProps {
  at: number;
  explanation: Explanation;
  /** Whether the question belongs to one moment, and cannot be asked at another. */
  isFixed: boolean;
}

function Answer({ at, explanation, isFixed }: AnswerProps) {
  const isWhole = useSignal(false);
  const { verdict, reasons } = explanation;
  const shown = isWhole.value ? reasons : reasons.slice(0, FIRST_REASONS);
  const times = timesOf(explanation, at);

  return (
    <>
      <p class="why-verdict" role="status">
        {withFreezes(times.shorten(verdict))}
      </p>
      {isFixed ? <WayBack at={at} /> : <Asked at={at} times={times} />}
      <ul class="why-reasons" aria-label="Reasons">
        {shown.map((reason) => (
          <Because key={reason.text} reason={reason} times={times} />
        ))}
      </ul>
      {reasons.length > FIRST_REASONS && (
        <button class="go why-more" onClick={() => (isWhole.value = !isWhole.value)}>
          {isWhole.value ? 'Less' : 'More'}
        </button>
      )}
    </>
  );
}

/** A new selection closes the answer, unless it comes with its own question. */
function closeWithAnotherChoice(): void {
  const before = useRef({ pick: selected.peek(), asked: question.peek() });
  useSignalEffect(() => {
    const { pick, asked } = before.current;
    before.current = { pick: selected.value, asked: question.value };
    if (selected.value === pick || question.value !== asked) return;
    // If the panel closed, the stage would widen and the replica would jump away from the pointer.
    if (selected.value !== null && room.peek() !== 'phone' && !embedded) bringToFront('inspector');
    closeAnswer();
  });
}

/** Another branch reuses the numbers for other events. */
function closeWithAnotherBranch({ about }: Question): () => void {
  const asked = frame.peek()?.branch;
  return effect(() => {
    if (about === 'event' && frame.value?.branch !== asked) closeAnswer();
  });
}

function WayBack({ at }: { at: number }) {
  if (frame.value?.now === at) return null;

  return (
    <p class="why-asked">
      <button class="go" onClick={() => follow(at)}>
        Go back to the link’s moment
      </button>
    </p>
  );
}

function Asked({ at, times }: { at: number; times: Times }) {
  return (
    <p class="why-asked">
      {isOutdated.value && <b>This may be outdated. </b>}
      {isOutdated.value ? 'It was true at ' : 'at '}
      <span class="mono">{times.format(at)} ms</span>
      {held.value ? (
        <>
          {' '}
          <button class="go" onClick={() => follow(at)}>
            Go back there
          </button>{' '}
          <button class="go" onClick={askHere}>
            Ask here
          </button>
        </>
      ) : playing.value ? (
        <>
          {' '}
          <button class="go" onClick={askHere}>
            Ask again
          </button>
        </>
      ) : null}
    </p>
  );
}

function Because({
  reason: { text, rule, section, reason, moments },
  times,
}: {
  reason: Reason;
  times: Times;
}) {
  return (
    <li>
      <p>{withFreezes(times.shorten(text))}</p>
      {rule ? (
        <details class="why-rule">
          <summary>{ruleSentence({ rule, section })}</summary>
          {reason} The rule is called <code>{rule}</code>.
        </details>
      ) : null}
      {moments.map(({ at, event, text: what }) => (
        <button key={event} class="go why-moment" onClick={() => follow(at)}>
          <span class="mono">{times.format(at)} ms</span>
          {text.startsWith(what) ? null : ` ${withFreezes(times.shorten(what))}`}
        </button>
      ))}
    </li>
  );
}

function wordsOf(of: Question): string {
  switch (of.about) {
    case 'entry':
      return `Is entry ${count(of.index)} committed?`;
    case 'vote':
      return `How did ${of.voter} vote?`;
    case 'leader':
      return 'Who leads?';
    case 'outage':
      return 'What caused the outage?';
    case 'election':
      return `Why did ${of.replica} start an election?`;
    case 'request':
      return `What happened to ${of.client}’s request?`;
    case 'replica':
      return `What is ${of.replica} waiting for?`;
    case 'message':
      return `What happened to message ${count(of.message)}?`;
    case 'call':
      return 'Why did the call fail?';
    case 'event':
      return 'Why did this happen?';
  }
}
