/** A question or goal in a student's result: the answer, and what it earns. */
import type { ComponentChildren } from 'preact';
import { awaitsKeeping, decisionOn, isWritten, outcomeOf, type Item } from '../../grading/class/marks/items';
import { Icon } from '../../ui/icons';
import { withoutTables } from '../../share/text-blocks';
import { EarlierVersion } from './earlier-version';

interface ItemRowProps {
  item: Item;
  nth: number;
  children?: ComponentChildren;
  /** Buttons, on a line of their own. */
  actions?: ComponentChildren;
}

function iconOf({ share }: Item) {
  if (share === undefined) return 'wait';
  return share === 1 ? 'ok' : 'fail';
}

const DECISIONS = { override: 'Set by you', accepted: 'Accepted by you', kept: 'Kept by you' };

export function ItemRow({ item, nth, children, actions }: ItemRowProps) {
  const decision = decisionOn(item);
  return (
    <li class={`graded-item graded-item-${iconOf(item)}`}>
      <Icon name={iconOf(item)} size={12} />
      <span>
        {nth + 1}. {withoutTables(item.says)}{' '}
        {item.answer === '' && item.kind !== 'goal' ? <i>No answer</i> : null}
        {isWritten(item) ? null : <b>{item.answer}</b>} {children}
      </span>
      <span class="quiet-text">{outcomeOf(item)}</span>
      {decision || actions || item.earlier !== undefined ? (
        <div class="graded-actions">
          <EarlierVersion of={item} />
          {awaitsKeeping(item) ? (
            <span class="mark-changed">
              {item.newer ? 'Your private file may be older' : 'From before your edit'}
            </span>
          ) : null}
          {decision ? <span class="your-decision">{DECISIONS[decision]}</span> : null}
          {decision && item.comment ? <q>{item.comment}</q> : null}
          {actions}
        </div>
      ) : null}
    </li>
  );
}
