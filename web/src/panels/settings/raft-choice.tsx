/** The choice between the paper's Raft and etcd's. It only fills in ordinary settings. */
import rafts from '../../../../crate/src/compare/rafts.json';
import type { ModeledRaft, RaftChoice } from '../../engine/pkg/raft_playground.js';
import { tune } from '../../state/controls/offers';
import { settings } from '../../state/run/run';
import { useInquiry } from '../../state/inquiries/use-inquiry';
import { Select } from '../../ui/select';

const NAMES: Record<RaftChoice, string> = { paper: 'The paper’s', etcd: 'etcd’s' };

export function raftName({ closest, is_exact }: ModeledRaft): string {
  return `${NAMES[closest]} Raft${is_exact ? '' : ', changed'}`;
}

function tuneRaft(choice: RaftChoice): void {
  void tune(rafts[choice] as Parameters<typeof tune>[0]);
}

export function RaftSelect({ raft, set }: { raft: ModeledRaft; set: (choice: RaftChoice) => void }) {
  // A choice sets no rules, so the menu compares only settings.
  const { is_exact } = raft.by_settings ?? raft;
  const options = Object.entries(NAMES) as [RaftChoice | 'changed', string][];
  if (!is_exact) options.push(['changed', `${NAMES[raft.closest]}, changed`]);

  return (
    <Select
      label="Which Raft"
      value={is_exact ? raft.closest : 'changed'}
      options={options}
      set={(choice) => {
        if (choice !== 'changed') set(choice);
      }}
    />
  );
}

export function RaftSettings() {
  const answer = useInquiry(
    () => ({ ask: 'raft' }),
    () => settings.value,
  );
  if (!answer) return null;

  return (
    <div class="group">
      <RaftSelect raft={answer.raft} set={tuneRaft} />
      <p class="quiet-text">
        This fills in the timers, PreVote, CheckQuorum, reads, the window and waiting for the disk below.
      </p>
    </div>
  );
}

export function SwitchToEtcd() {
  return (
    <button class="go" onClick={() => tuneRaft('etcd')}>
      Use etcd’s Raft
    </button>
  );
}
