/** Shows what went wrong at the moment of a link whose program has failed, and how its advice plays. */
import { computed } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { addStyles } from '../../add-styles';
import { announce } from '../../panels/page/announcer';
import { Caption, useVisibleLine } from '../../stage/guide/caption';
import { hidesAnswers, line } from '../../stage/guide/narration';
import { textOf } from '../../stage/steps/sentence';
import { guard } from '../../state/run/limits';
import { linkFailure, linkMachine } from '../../state/run/linked-run';
import { frame, playing } from '../../state/run/run';
import { askWhy } from '../../state/run/selection';
import { splitAtCode } from '../../ui/code-spans';
import css from './failure-line.css?inline';
import {
  failureWords,
  machineWords,
  panicText,
  type Aside,
  type FailureWords,
  type Why,
} from './failure-words';
import { isTrying, triedAdvice, tryAdvice } from './try-advice';

addStyles(css);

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

const only = (bold: string, rest: string): FailureWords => ({ headline: { bold, rest }, asides: [] });

function currentWords(): FailureWords | undefined {
  const [failure, advice] = [linkFailure.value!, triedAdvice.value!];
  const finding = linkMachine.value?.finding;

  switch (phase.value) {
    case 'none':
      return undefined;
    case 'trying':
      return only('Playing on to the answer…', '');
    case 'answered':
      return only(advice.outcome, advice.delay);
    case 'violation':
      return failure.panic && only('', panicText(failure.panic));
    case 'failed':
      if (finding) return machineWords(finding, failure);
      if (!failure.isLoading) return failureWords(failure, frame.value!);
      return failure.isAboutCall || failure.panic ? only('', '') : undefined;
  }
}

/** `children` are the usual sentence. */
export function FailureLine({ children }: { children: ComponentChildren }) {
  const words = currentWords();

  const spoken = words && spokenOf(words);
  useEffect(() => {
    if (spoken) announce(spoken);
  }, [spoken]);

  if (!words) return <>{children}</>;

  const { headline, advice } = words;
  const asides = words.asides.map((aside) => <SmallLine key={aside.text} {...aside} />);
  if (!headline) return <Caption>{asides}</Caption>;

  return (
    <>
      <Headline {...headline}>{asides}</Headline>
      {advice && (
        <button class="primary advice" onClick={() => void tryAdvice(advice)}>
          {advice.label}
        </button>
      )}
    </>
  );
}

function spokenOf({ headline, asides }: FailureWords): string {
  const first = headline ? [headline.bold, headline.rest] : [line.value && textOf(line.value)];
  const text = [...first, ...asides.map((aside) => aside.text)].filter(Boolean).join(' ');
  return headline?.hasCode ? splitAtCode(text).join('') : text;
}

type HeadlineProps = NonNullable<FailureWords['headline']> & { children: ComponentChildren };

function Headline({ bold, rest, why, hasCode, children }: HeadlineProps) {
  const element = useRef<HTMLParagraphElement>(null);
  useVisibleLine(element);

  return (
    <p ref={element} class="scene-caption failure-line" data-plays={false}>
      <span class="scene-words">
        <b>{hasCode ? withCode(bold) : bold}</b> {hasCode ? withCode(rest) : rest}
      </span>
      {why && <WhyButton why={why} label="Why is that?" />}
      {children}
    </p>
  );
}

const withCode = (sentence: string): ComponentChildren =>
  splitAtCode(sentence).map((part, nth) =>
    nth % 2 === 0 ? (
      part
    ) : (
      <code key={nth} translate={false}>
        {part}
      </code>
    ),
  );

function SmallLine({ text, why }: Aside) {
  return (
    <span class="failure-aside">
      {text}
      {why && (
        <WhyButton why={why} label={why.about === 'call' ? 'Why did that call fail?' : 'Why is that?'} />
      )}
    </span>
  );
}

function WhyButton({ why, label }: { why: Why; label: string }) {
  return (
    <button class="go" aria-label={label} onClick={() => askWhy({ ...why })}>
      Why?
    </button>
  );
}
