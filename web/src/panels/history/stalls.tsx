/** Tells of the run's longest stall and lasting troubles, beside the verdict: a history in which nothing happens is linearizable too. */
import { byLength, stallText } from '../../engine/words/stalls';
import { goTo } from '../../state/run/moment';
import { past } from '../../state/inquiries/recording';
import { plural, withFreezes } from '../../ui/format';
import { Icon } from '../../ui/icons';

export function Stalls() {
  return (
    <>
      <LongestStall />
      {past.value?.notes?.map((note) => (
        <div key={note} class="history-verdict open">
          <span class="badge">
            <Icon name="warn" size={14} />
            Note
          </span>
          <p>{withFreezes(note)}</p>
        </div>
      ))}
    </>
  );
}

function LongestStall() {
  const [longest, ...others] = byLength(past.value?.stalls ?? []);
  if (!longest) return null;
  return (
    <div class="history-verdict open">
      <span class="badge">
        <Icon name="warn" size={14} />
        Stalled
      </span>
      <p>
        {stallText(longest, past.value!.at)}{' '}
        {others.length > 0 ? `The run also has ${plural(others.length, 'shorter stall')}. ` : ''}
        <button class="go" onClick={() => void goTo(longest.from)}>
          Go to its start
        </button>
      </p>
    </div>
  );
}
