/** "What if?": a question or a level, the rules to change, and what a change breaks. */
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { addStyles } from '../add-styles';
import type { WhatIfPlace } from '../share/what-if-link';
import { DESTINATIONS } from '../site/destinations';
import { onAnotherStudent } from '../state/learner/student';
import { Icon } from '../ui/icons';
import { ChallengePage, ChangePage, QuestionPage, SwitchPage } from './pages';
import { loadCatalog, useModel, type Catalog } from './model';
import { copyLink, goTo, place } from './place';
import { RuleCard } from './rule-card';
import './styles';
import css from './what-if.css?inline';

addStyles(css);

export function WhatIf() {
  const [attempt, setAttempt] = useState(0);
  const { output: catalog, error } = useModel(loadCatalog, attempt);
  const shown = place.value;
  return (
    <div class="whatif">
      {catalog && shown ? (
        <Views catalog={catalog} shown={shown} />
      ) : (
        <p class="whatif-wait" role="status">
          {error ?? 'Loading…'}
          {error && <button onClick={() => setAttempt(attempt + 1)}>Try again</button>}
        </p>
      )}
    </div>
  );
}

interface Props {
  catalog: Catalog;
  shown: WhatIfPlace;
}

/** The user's own change, which waits while they look at the questions. */
let draft = '';

onAnotherStudent(() => (draft = ''));

function Views({ catalog, shown }: Props) {
  const root = useRef<HTMLDivElement>(null);
  const isOwn = 'change' in shown;
  if (isOwn) draft = shown.change;
  const key = shown.view === 'rules' ? 'rules' : JSON.stringify(shown);

  // A new view starts at its top.
  useLayoutEffect(() => {
    root.current!.closest('.place-body')!.scrollTop = 0;
    root.current!.focus({ preventScroll: true });
  }, [key]);

  return (
    <>
      <nav class="place-tabs" aria-label="Rules and link">
        <button class="quiet" aria-current={isOwn} onClick={() => goTo({ view: 'rules', change: draft })}>
          {DESTINATIONS.changeRule.title}
        </button>
        <button class="quiet" onClick={() => void copyLink(shown)}>
          <Icon name="network" />
          Copy link
        </button>
      </nav>
      <div ref={root} tabIndex={-1}>
        <View key={key} catalog={catalog} shown={shown} />
      </div>
    </>
  );
}

function View({ catalog, shown }: Props) {
  switch (shown.view) {
    case 'rules':
      return <RuleCard card={catalog.card} change={shown.change} />;
    case 'answer':
      return <ChangePage change={shown.change} />;
    case 'entry':
      return <Entry catalog={catalog} id={shown.id} />;
  }
}

function Entry({ catalog, id }: { catalog: Catalog; id: string }) {
  const question = catalog.questions.find((one) => one.id === id);
  if (question) return <QuestionPage question={question} />;
  const switched = catalog.switches.find((one) => one.id === id);
  if (switched) return <SwitchPage question={switched} />;
  const challenge = catalog.challenges.find((one) => one.id === id);
  if (challenge) return <ChallengePage challenge={challenge} />;
  return (
    <p class="whatif-callout" data-tone="warn" role="alert">
      This link points to a question that this page does not have.{' '}
      <a href={DESTINATIONS.whatIf.address}>See all questions</a>
    </p>
  );
}
