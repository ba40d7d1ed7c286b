/** The dialog that changes the membership, through a joint configuration if needed (§6). */
import { useSignal } from '@preact/signals';
import { membershipOf, replicaName, replicaNames } from '../engine/protocol/packed';
import { isTestFile } from '../files/test-file';
import { majority, memberOf, type Member } from '../state/controls/roles';
import { rulesOff } from '../state/controls/rules-off';
import { act, frame, hidesRules, playback, scenarioText, settings } from '../state/run/run';
import { close, Dialog } from '../ui/dialog';
import { addSpare } from './add-member';
import { hasTask } from './view';
import { EachReplica } from './each-replica';
import { Select } from '../ui/select';
import { replicas } from '../state/run/paced-frame';

type Part = 'voter' | 'learner' | 'none';

/** A replica's role in the membership once any pending change completes. */
const PARTS: Record<Member, Part> = {
  voter: 'voter',
  both: 'voter',
  learner: 'learner',
  old: 'none',
  outside: 'none',
};

const OPTIONS: [Part, string][] = [
  ['voter', 'Voter'],
  ['learner', 'Learner'],
  ['none', 'Outside'],
];

function partOf(i: number): Part {
  const now = frame.peek();
  return PARTS[memberOf(now ? membershipOf(now, i) : 0)];
}

function AddReplica() {
  const run = settings.value;
  const isFixed =
    playback.value !== null || hasTask.value || hidesRules.value || isTestFile(scenarioText.value ?? '');
  if (!run || isFixed || run.replicas >= run.most.replicas) return null;

  const replica = replicaName(run.replicas);
  const add = async (): Promise<void> => {
    close();
    if (await addSpare()) await act({ do: 'add', replica });
  };

  return (
    <div class="add-replica">
      <button type="button" onClick={() => void add()}>{`Add ${replica}`}</button>
      <span class="quiet-text">A new replica joins with an empty log.</span>
    </div>
  );
}

export function Members() {
  const names = replicaNames(replicas.value);
  const parts = useSignal<Part[]>(names.map((_, i) => partOf(i)));
  const who = (part: Part) => names.filter((_, i) => parts.value[i] === part);
  const voters = who('voter');
  /** The replica to ask. Empty means the leader. */
  const asked = useSignal('');

  const isOneByOne = playback.value?.presentation.changesOneVoter === true;
  const changed = parts.value.filter((part, i) => part !== partOf(i)).length;
  let obstacle: string | null = null;
  if (voters.length === 0) obstacle = 'The cluster needs at least one voter.';
  else if (isOneByOne && changed > 1) obstacle = 'Change only one member at a time.';

  const change = async (): Promise<void> => {
    const ask = asked.value ? { ask: asked.value } : {};
    const why = await act({ do: 'configure', voters, learners: who('learner'), ...ask });
    if (!why) close();
  };
  return (
    <Dialog title="Change members">
      <form
        onSubmit={(e) => {
          e.preventDefault();
          void change();
        }}
      >
        <p class="quiet-text">
          {playback.value ? null : 'The leader catches up new voters first. '}
          {isOneByOne
            ? 'This Raft adds or removes one voter at a time.'
            : 'If several voters change, decisions need both the old and the new majority until the joint configuration commits (§6).'}
        </p>
        <EachReplica
          label="Role"
          options={isOneByOne ? OPTIONS.filter(([part]) => part !== 'learner') : OPTIONS}
          of={(i) => parts.value[i] ?? 'none'}
          set={(i, part) => (parts.value = parts.value.with(i, part))}
        />
        <AddReplica />
        {playback.value ? null : (
          <Select
            label="Ask"
            value={asked.value}
            options={[['', 'The leader'], ...names.map((name): [string, string] => [name, name])]}
            set={(name) => (asked.value = name)}
          />
        )}
        <div class="dialog-end">
          <span class="quiet-text">
            {obstacle ?? `Quorum: ${majority(voters.length, rulesOff.value)} of ${voters.length}`}
          </span>
          <button type="button" onClick={close}>
            Cancel
          </button>
          <button class="primary" type="submit" disabled={obstacle !== null}>
            Change
          </button>
        </div>
      </form>
    </Dialog>
  );
}
