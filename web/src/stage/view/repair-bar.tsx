/** The controls of "Step through the repair", and the notes on the logs for screen readers. */

import { useComputed } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import { replicaName } from '../../engine/protocol/packed';
import { changedFrame } from '../../state/run/paced-frame';
import { playing, shownName } from '../../state/run/run';
import { Select } from '../../ui/select';
import { hasLayer, stageChoice } from '../labels/layers';
import {
  endRepairSteps,
  isRepaired,
  nextRepairStep,
  previousRepairStep,
  recentRepairs,
  repairFocus,
  repairStep,
  stepThroughRepair,
} from './repair-steps';
import { shownNotes } from './shown-facts';

export function RepairButton() {
  const isOffered = useComputed(() => {
    // A leader that lacks a committed entry overwrites it, which is no repair.
    if (changedFrame.value?.violation?.invariant === 'LeaderCompleteness') return false;
    return hasLayer(stageChoice.value, 'repair') && recentRepairs(changedFrame.value).length > 0;
  });
  if (!isOffered.value || repairFocus.value || playing.value) return null;
  return (
    <button type="button" class="repair-start" onClick={() => void stepThroughRepair()}>
      Step through<span> the repair</span>
    </button>
  );
}

const TITLES = {
  check: 'send',
  rejected: 'reject',
  retry: 'go back',
  match: 'accept',
  removed: 'remove',
  appended: 'append',
};

export function RepairBar() {
  const next = useRef<HTMLButtonElement>(null);
  useEffect(() => next.current?.focus({ preventScroll: true }), []);
  const { follower = 0, part = 'match' } = repairFocus.value ?? {};
  const { repair, note } = shownNotes.value.rows[follower] ?? {};
  const others = changedFrame.value?.mechanisms?.repairs?.map((repair) => repair.follower) ?? [];
  const followers = [...new Set([follower, ...others])].sort((a, b) => a - b);
  const end = (): void => {
    // The buttons disappear, so keyboard users need the focus somewhere else.
    next.current?.closest<HTMLElement>('[data-region]')?.focus();
    endRepairSteps();
  };
  return (
    <div class="repair-bar" role="group" aria-label="Step through the repair">
      <Select
        bare
        label="Follower"
        value={String(follower)}
        options={followers.map((row) => [String(row), `Repair of ${shownName(replicaName(row), 12)}`])}
        set={(row) => void stepThroughRepair(Number(row))}
      />
      <p aria-live="polite">
        <b>
          Step {repairStep.value}
          {repair && `: ${TITLES[repair.step === 'accepted' ? part : repair.step]}`}.
        </b>{' '}
        {note?.text}
      </p>
      <button type="button" aria-disabled={repairStep.value <= 1} onClick={() => void previousRepairStep()}>
        Back
      </button>
      <button
        type="button"
        class="primary"
        ref={next}
        onClick={() => (isRepaired.value ? end() : void nextRepairStep())}
      >
        {isRepaired.value ? 'Done' : 'Next'}
      </button>
      <button type="button" onClick={end}>
        Close
      </button>
    </div>
  );
}

export function SpokenNotes() {
  const text = useComputed(() => shownNotes.value.rows.flatMap(({ note }) => note?.text ?? []).join(' '));
  return <p class="unseen logs-spoken">{text}</p>;
}
