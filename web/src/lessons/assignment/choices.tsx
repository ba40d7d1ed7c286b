/** Asks which answers to keep when a dropped file has others, above the assignment's tasks. */
import { useSignal } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import { notify } from '../../state/browser/notices';
import {
  differencesOf,
  settleDifferences,
  suggestionFor,
  type Difference,
  type Side,
} from '../answers/differences';
import type { Owner } from '../answers/owner';
import { focusSave } from './submit';

const DATE = new Intl.DateTimeFormat('en', { dateStyle: 'medium', timeStyle: 'short' });

const SIDES: [Side, string][] = [
  ['browser', 'This browser'],
  ['file', 'The file'],
];

export function Differences({ owner }: { owner: Owner }) {
  const chosen = useSignal<ReadonlyMap<Difference, Side>>(new Map());
  const heading = useRef<HTMLHeadingElement>(null);
  const differences = differencesOf(owner);

  useEffect(() => heading.current?.focus(), [differences.length]);
  if (differences.length === 0) return null;

  const sideOf = (one: Difference): Side => chosen.value.get(one) ?? suggestionFor(one).side;

  // Without a reason for a suggestion, a preselected answer would only look like one.
  const isDecided = (one: Difference): boolean => chosen.value.has(one) || 'reason' in suggestionFor(one);

  async function confirm(): Promise<void> {
    await settleDifferences(owner, sideOf);
    notify('Your submission now has the answers that you chose.', 'good');
    focusSave();
  }

  return (
    <div class="assignment-differences">
      <h4 ref={heading} tabIndex={-1}>
        Which answers do you want to keep?
      </h4>
      <p>The file and this browser differ in these tasks. The dates come from each computer’s clock.</p>
      {differences.map((one, nth) => (
        <div key={one.title} role="radiogroup" aria-label={one.title}>
          <b>{one.title}</b>
          {SIDES.map(([side, label]) => (
            <label key={side}>
              <input
                type="radio"
                name={`difference-${nth}`}
                checked={isDecided(one) && sideOf(one) === side}
                onChange={() => (chosen.value = new Map(chosen.value).set(one, side))}
              />
              <span>
                {label} <small>{describe(one, side)}</small>
              </span>
            </label>
          ))}
        </div>
      ))}
      <button class="primary" disabled={!differences.every(isDecided)} onClick={() => void confirm()}>
        Keep the selected answers
      </button>
    </div>
  );
}

function describe(difference: Difference, side: Side): string {
  const { at } = difference[side];
  const date = at === undefined ? 'No date' : DATE.format(at);

  const suggestion = suggestionFor(difference);
  return suggestion.side === side && suggestion.reason ? `${date} · ${suggestion.reason}` : date;
}
