/** The Find panel: searches for moments by predicate or by words, and watches expressions. */
import { useSignal } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import { replicaNames } from '../../engine/protocol/packed';
import {
  cancel,
  chooseWay,
  found,
  goOn,
  lookedFor,
  looking,
  runUntil,
  typed,
  typeSearch,
  way,
  wrong,
} from '../../state/inquiries/find';
import { inquire } from '../../state/inquiries/inquire';
import { expressions, syncValues, watchExpression } from '../../state/inquiries/values';
import { addStyles } from '../../add-styles';
import { Builder } from '../expression/builder';
import { closeBottomPanel, areBottomPanelsRestored } from '../layout/open-panels';
import { Segments } from '../../ui/fields';
import { ms } from '../../ui/format';
import { Icon } from '../../ui/icons';
import { ManualLink } from '../../ui/manual-link';
import { replicas, slowFrame } from '../../state/run/paced-frame';
import css from './find.css?inline';
import { Moments } from './moments';
import { Watched } from './watched';
import { ExpressionField, type Completion } from '../expression/expression-field';

addStyles(css);

/** The result of the last command, if the list does not show it. */
type Feedback = string | null;

/** Whether the panel has had nothing to list so far. It never shrinks again, or its field would move with each edit. */
function useIsEmpty(): boolean {
  const isEmpty = useRef(true);

  // A predicate needs room for its completions.
  const hasPredicate = way.value === 'predicate' && typed.value !== '';
  if (hasPredicate || lookedFor.value !== '' || expressions.value.length > 0) isEmpty.current = false;
  return isEmpty.current;
}

export function Find() {
  const isEmpty = useIsEmpty();
  const said = useSignal<Feedback>(null);
  useEffect(() => syncValues(slowFrame), []);
  useEffect(() => cancel, []);
  return (
    <section class="logs-panel find" aria-label="Find" data-empty={isEmpty} data-region tabIndex={-1}>
      <header class="find-head">
        <h2 class="eyebrow">Find</h2>
        <Segments
          label="Look for"
          value={way.value}
          options={[
            ['words', 'Event text'],
            ['predicate', 'Predicate'],
          ]}
          set={chooseWay}
        />
        <ManualLink topic="predicates" />
        <button
          class="quiet square"
          aria-label="Close find"
          title="Back to the logs (F)"
          onClick={() => closeBottomPanel('find')}
        >
          <Icon name="close" />
        </button>
      </header>
      <div class="find-line">
        <Field next={() => void goFurther(said)} />
        <Buttons said={said} />
      </div>
      {way.value === 'predicate' && wrong.value !== null ? <OrWords said={said} /> : null}
      {way.value === 'words' && LIKE_PREDICATE.test(typed.value) ? <OrPredicate said={said} /> : null}
      {way.value === 'predicate' ? (
        <Builder text={typed.value} names={replicaNames(replicas.value)} set={typeSearch} />
      ) : null}
      <div class="find-lists">
        <Moments said={said.value} />
        <Watched />
      </div>
    </section>
  );
}

interface FeedbackSignal {
  value: Feedback;
}

async function goFurther(said: FeedbackSignal, back = false): Promise<void> {
  said.value = null;
  if ((await goOn(back)) || wrong.value !== null) return;
  if (found.value.length > 0) said.value = back ? 'No earlier match.' : 'No later match so far.';
}

async function goUntil(said: FeedbackSignal): Promise<void> {
  said.value = null;
  const upTo = await runUntil();
  if (upTo !== null) said.value = `The predicate does not become true by ${ms(upTo)} ms.`;
}

/** Offers to search an invalid predicate as words: "commits" probably means events with that word. */
function OrWords({ said }: { said: FeedbackSignal }) {
  return (
    <p class="find-other">
      Not a predicate?{' '}
      <button
        class="go"
        onClick={() => {
          chooseWay('words');
          void goFurther(said);
        }}
      >
        Look for “{typed.value.trim()}” in the event text
      </button>
    </p>
  );
}

/** A field such as `S3.role`, or a comparison. Events write "x=1" without spaces. */
const LIKE_PREDICATE = /\b[SC]\d+\.\w|[<>]| !?= /;

function OrPredicate({ said }: { said: FeedbackSignal }) {
  return (
    <p class="find-other">
      <button
        class="go"
        onClick={() => {
          chooseWay('predicate');
          void goFurther(said);
        }}
      >
        Treat it as a predicate
      </button>
    </p>
  );
}

function Buttons({ said }: { said: FeedbackSignal }) {
  const nothing = typed.value.trim() === '';
  return (
    <div class="find-buttons">
      <button
        disabled={nothing}
        title="Previous match (Shift+Enter)"
        onClick={() => void goFurther(said, true)}
      >
        Previous
      </button>
      <button
        class="primary"
        disabled={nothing}
        title="Next match (Enter)"
        onClick={() => void goFurther(said)}
      >
        Next
      </button>
      <button
        disabled={nothing}
        title="Play until it becomes true, then pause"
        onClick={() => void goUntil(said)}
      >
        Run until
      </button>
      {way.value === 'predicate' ? (
        <button
          disabled={nothing}
          title="Show its value at every moment"
          onClick={() => watchExpression(typed.value.trim())}
        >
          Watch
        </button>
      ) : null}
      {looking.value === null ? null : <button onClick={cancel}>Stop</button>}
    </div>
  );
}

async function complete(text: string): Promise<Completion | null> {
  const answer = await inquire({ ask: 'complete', text });
  return answer?.ask === 'complete' ? answer : null;
}

function Field({ next }: { next(): void }) {
  const predicates = way.value === 'predicate';
  return (
    <ExpressionField
      first={!areBottomPanelsRestored()}
      label={predicates ? 'Predicate' : 'Words'}
      placeholder={predicates ? 'S3.role = leader and S3.commitIndex >= 5' : 'rejects the vote'}
      value={typed.value}
      error={wrong.value}
      complete={predicates ? complete : null}
      set={typeSearch}
      entered={(withShift) => {
        if (withShift) void goOn(true);
        else next();
      }}
    />
  );
}
