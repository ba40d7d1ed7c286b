/** Raft's rules on one card, arranged like Figure 2. Selecting a rule opens its alternatives and its editor. */
import { useEffect, useRef, useState } from 'preact/hooks';
import type { WhatIfCard, WhatIfLine } from '../engine/pkg/raft_playground';
import { Intro } from '../site/cards';
import { plural } from '../ui/format';
import { onDemand } from '../ui/on-demand';
import { CardSections } from './card-sections';
import { LineDiff, WordList } from './diff';
import { mistakeIn, typedFor, withExpression, type Mistake } from './draft';
import { checkChange, useModel } from './model';
import { goTo, replacePlace } from './place';
import { isInputMethodKey } from '../ui/input-method';

const ExpressionEditor = onDemand(() => import('./expression-editor').then((m) => m.ExpressionEditor));

export function RuleCard({ card, change }: { card: WhatIfCard; change: string }) {
  const [opened, setOpened] = useState<string>();
  const { input: checked, output: check, error: failure } = useModel(checkChange, change);
  const errors = check?.errors ?? [];
  const changed = check?.lines.length ?? 0;
  const wrong = card.sections
    .flatMap(({ lines }) => lines)
    .find(({ name }) => mistakeIn(checked, name, errors));

  async function submit(): Promise<void> {
    // The check on the screen may be a keystroke behind.
    const latest = await checkChange(change);
    if ('answer' in latest && latest.answer.errors.length === 0) {
      goTo({ view: 'answer', change: latest.answer.change });
    } else if (wrong) setOpened(wrong.name);
  }

  const problem = wrong
    ? `${wrong.name}: ${mistakeIn(checked, wrong.name, errors)!.message}`
    : (errors[0]?.message ?? failure);
  const summary = changed === 0 ? 'No rule changed yet' : `${plural(changed, 'rule')} changed`;
  return (
    <div class="whatif-rules">
      <Intro title="Change a rule yourself">
        Select a rule, then pick an alternative or type your own. You can also{' '}
        <a href="#rules">read or print the rules</a>.
      </Intro>
      <CardSections sections={card.sections}>
        {(rule) => (
          <Rule
            key={rule.name}
            card={card}
            rule={rule}
            expression={typedFor(change, rule.name)?.expression ?? rule.expression}
            mistake={mistakeIn(checked, rule.name, errors)}
            isOpen={opened === rule.name}
            setOpen={(isOpen) => setOpened(isOpen ? rule.name : undefined)}
            onChange={(typed) => replacePlace({ view: 'rules', change: withExpression(change, rule, typed) })}
          />
        )}
      </CardSections>
      <p class="quiet-text">{card.limits}</p>
      <div class="whatif-bar">
        <p role="status" data-tone={problem ? 'bad' : 'plain'}>
          {problem ?? summary}
        </p>
        {change !== '' && <button onClick={() => goTo({ view: 'rules', change: '' })}>Reset</button>}
        <button class="primary" onClick={() => void submit()}>
          See what breaks
        </button>
      </div>
    </div>
  );
}

interface RuleProps {
  card: WhatIfCard;
  rule: WhatIfLine;
  expression: string;
  mistake: Mistake | undefined;
  isOpen: boolean;
  setOpen(isOpen: boolean): void;
  onChange(expression: string): void;
}

function Rule({ card, rule, expression, mistake, isOpen, setOpen, onChange }: RuleProps) {
  const toggle = useRef<HTMLButtonElement>(null);
  const editing = useRef<HTMLDivElement>(null);
  const isChanged = expression.trim() !== rule.expression;
  const words = card.words.filter(({ name }) => rule.words.includes(name));
  const choices = [{ sentence: 'Keep Raft’s rule.', expression: rule.expression }, ...rule.alternatives];
  const finish = (): void => {
    setOpen(false);
    toggle.current!.focus();
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    // Escape closes the completions first, then the editor, and only then the place.
    if (event.key !== 'Escape' || isInputMethodKey(event) || event.defaultPrevented || !isOpen) return;
    event.preventDefault();
    finish();
  };
  useEffect(() => {
    editing.current?.scrollIntoView({ block: 'nearest' });
  }, [isOpen]);
  const diff = <LineDiff raft={rule.expression} expression={expression} />;
  const message = <p class="whatif-mistake">{mistake?.message}</p>;
  return (
    <div class="whatif-rule" data-name={rule.name} data-changed={isChanged} onKeyDown={onKeyDown}>
      <button ref={toggle} aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        <span>
          {rule.sentence} <small>{rule.paper}</small>
        </span>
        {isChanged && !isOpen ? (
          diff
        ) : (
          <code>
            <span>{rule.name} = </span>
            {rule.expression}
          </code>
        )}
      </button>
      {!isOpen && mistake && message}
      {isOpen && (
        <div class="whatif-editing" ref={editing}>
          <fieldset>
            <legend class="unseen">Alternatives</legend>
            {choices.map((choice) => (
              <label key={choice.expression}>
                <input
                  type="radio"
                  name={rule.name}
                  checked={choice.expression === expression.trim()}
                  onChange={() => onChange(choice.expression)}
                />
                {choice.sentence}
              </label>
            ))}
          </fieldset>
          <p class="quiet-text">Or type your own:</p>
          <ExpressionEditor
            label={rule.name}
            value={expression}
            words={words}
            mistake={mistake}
            onChange={onChange}
            onDone={finish}
          />
          {message}
          {/* Below the editor, which would otherwise move while the user types. */}
          {isChanged && diff}
          <WordList summary="Names that you can use here" words={words} />
        </div>
      )}
    </div>
  );
}
