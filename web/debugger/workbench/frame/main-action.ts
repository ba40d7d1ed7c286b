/** Which of the workbench's buttons is the primary one. */
import { computed } from '@preact/signals';
import { protocolOf } from '../../protocols/protocols';
import { draft, postponed } from '../draft';
import { hasPassed } from '../steps/stepping';
import { areAllFixed, knownBugs } from '../checks/known-bugs';
import { openWork } from '../storage/works';
import { passesAll } from '../checks/testing';
import { tab } from '../panes';

export const mainAction = computed(() => {
  if (postponed.value) return 'save';
  if (draft.value?.step !== undefined) return hasPassed.value ? 'next' : 'check';
  if (tab.value === 'Progress') return 'check';
  if (tab.value === 'Tests') return passesAll.value ? 'search' : 'tests';
  if (tab.value === 'Bugs' || areAllFixed.value) return 'search';
  // People who drop their own file come to have it checked.
  const isUnsearched = openWork.value?.isOwn === true && knownBugs.value.length === 0;
  if (!isUnsearched) return 'run';
  return protocolOf(draft.value).hasTests ? 'check' : 'first search';
});

/** The class of the button for an action. */
export const lookOf = (action: typeof mainAction.value): string =>
  mainAction.value === action ? 'primary' : '';
