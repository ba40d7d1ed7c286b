import { computed, effect, useComputed } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import {
  busy,
  found,
  full,
  goToFound,
  lookedFor,
  looking,
  searchRun,
  predicate,
  present,
  typed,
  way,
  wrong,
} from '../../state/inquiries/find';
import { changes, wallClock } from '../../state/run/run';
import { count, ms, plural } from '../../ui/format';
import { slowFrame } from '../../state/run/paced-frame';

/** The max number listed, centred on the current moment. */
const LISTED = 100;

/** Whether the results belong to the text now in the field. */
const isOfField = computed(() => lookedFor.value !== '' && lookedFor.value === predicate.value);

/** Extends the search as the run continues. */
function syncWithRun(): () => void {
  let known = '';
  return effect(() => {
    const now = slowFrame.value;
    if (now === null || busy.value || !isOfField.value || wrong.peek() !== null) return;
    const run = `${changes.value} ${now.branch} ${now.end}`;
    if (run === known) return;
    known = run;
    void searchRun();
  });
}

export function Moments({ said }: { said: string | null }) {
  useEffect(syncWithRun, []);
  const all = isOfField.value ? found.value : [];
  const before = useComputed(
    () => found.value.filter(({ processed }) => processed <= present.value).length,
  ).value;
  const first = Math.max(0, Math.min(before - LISTED / 2, all.length - LISTED));
  return (
    <div class="find-moments">
      <h3>
        Moments{' '}
        <span class="quiet-text">
          {all.length > 0 ? `${count(all.length)}${full.value ? ' or more' : ''}` : ''}
        </span>
      </h3>
      <p class="quiet-text" role="status">
        {said ?? status(all.length)}
      </p>
      <ol class="find-list" aria-label="Moments found">
        {first > 0 ? <li class="quiet-text">{plural(first, 'earlier one')}</li> : null}
        {all.slice(first, first + LISTED).map((one, i) => (
          <li key={one.processed}>
            <button
              class="quiet"
              aria-current={first + i === before - 1 && one.processed === present.value ? 'true' : undefined}
              onClick={() => void goToFound(one)}
            >
              <span class="mono">{wallClock(one.at) ?? `${ms(one.at)} ms`}</span> {one.description}
            </button>
          </li>
        ))}
        {all.length > first + LISTED ? (
          <li class="quiet-text">{plural(all.length - first - LISTED, 'later one')}</li>
        ) : null}
      </ol>
    </div>
  );
}

/** Prompts for an empty field. */
const asked = {
  predicate: 'Type a condition, or build one from the menus.',
  words: 'Type words from an event, such as "wins" or "S3 crashes".',
};

function status(moments: number): string {
  if (looking.value !== null) return `Searched up to ${ms(looking.value)} ms.`;
  if (wrong.value !== null) return '';
  if (typed.value.trim() === '') return asked[way.value];
  if (moments > 0) return 'The predicate becomes true at each of these moments.';
  return isOfField.value ? 'The predicate has not become true in this run.' : 'Press Enter to search.';
}
