/** "Search for a failure": one panel for the random search and the exhaustive one. */
import { computed } from '@preact/signals';
import { workbench, openWorkbench, closeWorkbench } from '../panels/layout/workbench';
import { Segments } from '../ui/fields';
import { Icon } from '../ui/icons';
import { ManualLink } from '../ui/manual-link';
import { cancelExploration, ExhaustiveSearch, loadChoices } from './explore-panel';
import { cancelRandomSearch, RandomSearch } from './scenario-panel';

type Method = 'random' | 'exhaustive';

/** A reload reopens a workbench by its name, so each method has its own. */
const BENCHES = {
  random: { name: 'Search for a failure: random schedules', Panel },
  exhaustive: { name: 'Search for a failure: every schedule', Panel },
};

const isRandom = computed((): boolean => workbench.value === BENCHES.random);

// A result must not take the stage once the person has moved on.
workbench.subscribe((open) => {
  if (open !== BENCHES.random) cancelRandomSearch();
  if (open !== BENCHES.exhaustive) cancelExploration();
});

export function openSearch(method: Method): void {
  openWorkbench(BENCHES[method]);
  if (method === 'exhaustive') void loadChoices();
}

function Panel() {
  return (
    <div class="bench">
      <div class="bench-head">
        <h2>Search for a failure</h2>
        <ManualLink topic={isRandom.value ? 'search' : 'explore'} />
        <button class="quiet square" aria-label="Close the search" onClick={closeWorkbench}>
          <Icon name="close" />
        </button>
      </div>
      <div class="search-method">
        <Segments<Method>
          label="Schedules to try"
          value={isRandom.value ? 'random' : 'exhaustive'}
          options={[
            ['random', 'Random schedules'],
            ['exhaustive', 'Every schedule'],
          ]}
          set={openSearch}
        />
      </div>
      {isRandom.value ? <RandomSearch /> : <ExhaustiveSearch />}
    </div>
  );
}
