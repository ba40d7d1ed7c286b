/** The page of one question, challenge or change: its words on the left, and what happens on the right. */
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { WhatIfChallenge, WhatIfQuestion, WhatIfSwitch } from '../engine/pkg/raft_playground';
import { openAtStart } from '../panels/gallery/open-at-start';
import { ActivityFrame } from '../site/frame';
import { usePlaceTitle } from '../site/place-title';
import { wasAnswered } from '../site/position';
import { importOrNotify } from '../state/browser/parts';
import { bundledScenarios } from '../state/run/scenarios';
import { closeDialog } from '../ui/dialogs';
import { Icon } from '../ui/icons';
import { Answer, OwnAttempt } from './answer';
import { ChangeDiff } from './diff';
import { Challenge } from './figure/challenge';
import { checkChange, questionAbout, useModel } from './model';
import { goTo } from './place';
import { predict, predictionOf, type Prediction } from './predictions';
import { choiceOf, CHOICES } from './verdicts';
import { isFocusFree } from '../ui/focus';

interface PageProps {
  /** Null for the user's own change. */
  id: string | null;
  isDone?: boolean;
  title: string;
  text?: string | undefined;
  change?: string | undefined;
  /** Whether it only asks a question so far. */
  isAsking?: boolean;
  /** Shown under the words, or on a phone after the figure. */
  explanation?: ComponentChildren;
  children: ComponentChildren;
}

function Page(props: PageProps) {
  const { id, isDone = false, title, text, change, isAsking = false, explanation, children } = props;
  const main = useRef<HTMLDivElement>(null);

  // A prediction removes the button that made it. The keyboard continues with what took its place.
  useLayoutEffect(() => {
    if (isFocusFree()) main.current!.focus({ preventScroll: true });
  });

  const wasAsking = useRef(isAsking);
  useLayoutEffect(() => {
    if (wasAsking.current && !isAsking) main.current!.scrollIntoView();
    wasAsking.current = isAsking;
  }, [isAsking]);

  const work = (
    <div class="whatif-main" ref={main} tabIndex={-1}>
      {children}
    </div>
  );

  return (
    <ActivityFrame
      kind="what-if"
      class="whatif-page"
      label={id === null ? 'Your change' : undefined}
      tools={change !== undefined && <Edit change={change} />}
      {...{ id, isDone, title, work, explanation }}
    >
      {text && <p class="whatif-prose">{text}</p>}
      {change !== undefined && id === null && <ChangeDiff change={change} />}
      {/* The exact rule may use ideas from a later chapter than its question. */}
      {change !== undefined && id !== null && (
        <details class="whatif-words">
          <summary>The exact rule</summary>
          <ChangeDiff change={change} />
        </details>
      )}
    </ActivityFrame>
  );
}

function Edit({ change }: { change: string }) {
  return (
    <button class="quiet" onClick={() => goTo({ view: 'rules', change })}>
      Edit this change
    </button>
  );
}

function Argument({ question }: { question: WhatIfQuestion }) {
  const { title, argument, source, disputed, rule, scenario } = question;
  return (
    <>
      <h4 class="whatif-label">{disputed ? 'Why it is disputed' : 'Why'}</h4>
      <p class="whatif-prose">{argument}</p>
      {source && <p class="quiet-text">Source: {source}</p>}
      {scenario && (
        <p class="quiet-text">
          The full Raft has a switch for this change, <code translate={false}>{rule}</code>. Watch its
          scenario, <a href={`#scenario.${scenario}`}>{title}</a>.
        </p>
      )}
    </>
  );
}

export function QuestionPage({ question }: { question: WhatIfQuestion }) {
  const { id, title, change } = question;
  const prediction = predictionOf(id);

  return (
    <Page
      id={id}
      isDone={prediction !== undefined}
      title={title}
      text={question.question}
      isAsking={!prediction}
      change={change}
      explanation={prediction && <Argument question={question} />}
    >
      {prediction ? (
        <Answer
          change={change}
          known={question.verdict}
          feedback={<Feedback question={question} prediction={prediction} />}
        />
      ) : (
        <Predict question={question} />
      )}
    </Page>
  );
}

function Predict({ question: { id, change } }: { question: WhatIfQuestion }) {
  const [isTrying, setTrying] = useState(false);
  useLayoutEffect(() => {
    if (isTrying) document.querySelector('.whatif .whatif-figure')?.scrollIntoView();
  }, [isTrying]);
  return (
    <>
      <div class="whatif-panel">
        <fieldset class="whatif-choices">
          <legend>Predict first: what is the worst that can happen with 3, 4 or 5 replicas?</legend>
          {CHOICES.map(({ verdict, label, meaning, tone, icon }) => (
            <button key={verdict} class="whatif-choice" data-tone={tone} onClick={() => predict(id, verdict)}>
              <Icon name={icon} size={20} />
              <strong>{label}</strong> <span>{meaning}</span>
            </button>
          ))}
        </fieldset>
        <div class="whatif-actions">
          <button class="quiet" aria-expanded={isTrying} onClick={() => setTrying(!isTrying)}>
            Try to break it first
          </button>
          <button class="quiet" onClick={() => predict(id, 'skipped')}>
            Skip to the answer
          </button>
        </div>
      </div>
      {isTrying && <OwnAttempt change={change} replicas={3} />}
    </>
  );
}

function Feedback({ question, prediction }: { question: WhatIfQuestion; prediction: Prediction }) {
  const isRight = prediction === question.verdict && !question.disputed;
  // An empty search confirms nothing. Only the written argument does.
  const agreement = question.verdict === 'nothing found' ? 'Our argument agrees.' : 'That’s right.';
  const judgment = isRight ? agreement : 'Not quite.';
  return (
    <p class="whatif-feedback" data-tone={isRight ? 'ok' : 'plain'}>
      {prediction !== 'skipped' && (
        <>
          <strong>{question.disputed ? 'People disagree on this one.' : judgment}</strong> You predicted “
          {choiceOf(prediction).label}.”{' '}
        </>
      )}
      <button class="go" onClick={() => predict(question.id, null)}>
        Hide the answer
      </button>
    </p>
  );
}

export function ChangePage({ change }: { change: string }) {
  const check = useModel(checkChange, change).output;
  const isValid = check?.errors.length === 0;
  const known = useModel(questionAbout, change).output;
  const title = isValid && check.lines.length === 0 ? 'Raft, unchanged' : 'What if Raft worked like this?';
  const sentences = check?.lines.map(({ sentence }) => sentence);
  const text = sentences?.every(Boolean) ? sentences.join(' ') : undefined;
  return (
    <Page
      id={null}
      title={title}
      text={text}
      change={change}
      explanation={known && <Argument question={known} />}
    >
      <Answer change={change} />
    </Page>
  );
}

export function ChallengePage({ challenge }: { challenge: WhatIfChallenge }) {
  const { id, title, goal, change, untaught } = challenge;
  const [isWon, setWon] = useState(() => wasAnswered(id));
  usePlaceTitle('Level');

  let text = 'You play the network. You decide who times out, and which messages arrive.';
  if (untaught.length > 0) text += ' The rules that the essay teaches after this level are off too.';

  return (
    <Page id={id} isDone={isWon} title={title} text={text} change={change || undefined}>
      <Challenge challenge={challenge} text={{ title: 'Your goal', goal }} onWon={() => setWon(true)} />
    </Page>
  );
}

/** A question that the model cannot express. The built-in Raft has a switch and a scenario for it. */
export function SwitchPage({ question }: { question: WhatIfSwitch }) {
  const { id, title, argument } = question;
  const isAnswered = predictionOf(id) !== undefined;
  const watch = async (): Promise<void> => {
    const scenario = (await importOrNotify(bundledScenarios))?.find((one) => one.id === question.scenario);
    if (scenario) await openAtStart(scenario, closeDialog);
  };

  return (
    <Page id={id} isDone={isAnswered} title={title} text={question.question} isAsking>
      <div class="whatif-panel">
        <h4>Predict first: what could go wrong, and what would it take?</h4>
        <p>This rule is not on the card. The stage plays the full Raft with the rule switched off.</p>
        <div class="whatif-actions">
          <button class={isAnswered ? '' : 'primary'} onClick={() => void watch()}>
            Watch it on the stage
          </button>
          <button aria-expanded={isAnswered} onClick={() => predict(id, isAnswered ? null : 'skipped')}>
            {isAnswered ? 'Hide the answer' : 'Show the answer'}
          </button>
        </div>
        {isAnswered && <p class="whatif-prose">{argument}</p>}
      </div>
    </Page>
  );
}
