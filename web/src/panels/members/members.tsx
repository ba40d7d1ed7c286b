/** The dialog that changes the membership, through a joint configuration if needed (§6). */
import { useSignal } from '@preact/signals';
import { replicaName, replicaNames } from '../../engine/protocol/packed';
import { isTestFile } from '../../files/test-file';
import { currentPartOf, wantedPartOf, type Edit, type MemberRole } from '../../state/controls/member-goal';
import { changeMembers, type MemberRequest } from '../../state/controls/members';
import { majority } from '../../state/controls/roles';
import { rulesOff } from '../../state/controls/rules-off';
import { hidesRules, playback, scenarioText, settings } from '../../state/run/run';
import { Dialog } from '../../ui/dialog';
import { addReplica } from './add-member';
import { hasTask } from '../../state/places/activity-card';
import { closeDialog } from '../../ui/dialogs';
import { EachReplica } from '../controls/each-replica';
import { Select } from '../../ui/select';
import { changedFrame, replicas } from '../../state/run/paced-frame';

const OPTIONS: [MemberRole, string][] = [
  ['voter', 'Voter'],
  ['learner', 'Learner'],
  ['none', 'Outside'],
];

function AddReplica({ add }: { add(): void }) {
  const run = settings.value;
  const isFixed =
    playback.value !== null || hasTask.value || hidesRules.value || isTestFile(scenarioText.value ?? '');
  if (!run || isFixed || run.replicas >= run.limits.replicas) return null;

  const replica = replicaName(run.replicas);
  return (
    <div class="add-replica">
      <button type="button" onClick={add}>{`Add ${replica}`}</button>
      <span class="quiet-text">A new replica joins with an empty log.</span>
    </div>
  );
}

export function Members() {
  const names = replicaNames(replicas.value);
  /** Only what the user has chosen. The other replicas follow the run, which goes on behind the dialog. */
  const chosen = useSignal<Edit>({});
  /** The replica to ask. Empty means the leader. */
  const asked = useSignal('');
  const refusal = useSignal<string | null>(null);
  const isSending = useSignal(false);

  const now = changedFrame.value;
  if (now === null) return null;

  const shownPart = (row: number): MemberRole => chosen.value[replicaName(row)] ?? wantedPartOf(now, row);
  const voters = names.filter((_, row) => shownPart(row) === 'voter');
  const changed = names.filter((_, row) => shownPart(row) !== wantedPartOf(now, row)).length;
  const pending = names.filter((_, row) => wantedPartOf(now, row) !== currentPartOf(now, row));

  const isOneByOne = playback.value?.presentation.changesOneVoter === true;
  let obstacle: string | null = null;
  if (voters.length === 0) obstacle = 'The cluster needs at least one voter.';
  else if (isOneByOne && changed > 1) obstacle = 'Change only one member at a time.';

  async function send(how: (request: MemberRequest) => Promise<string | null>): Promise<void> {
    if (isSending.peek()) return;

    isSending.value = true;
    refusal.value = await how({ ...(changed > 0 && { edit: chosen.peek() }), ask: asked.peek() });
    isSending.value = false;
    if (refusal.peek() === null) closeDialog();
  }

  return (
    <Dialog title="Change members">
      <form
        onSubmit={(e) => {
          e.preventDefault();
          if (changed > 0 || asked.peek()) void send(changeMembers);
          else closeDialog();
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
          of={shownPart}
          set={(row, part) => (chosen.value = { ...chosen.value, [replicaName(row)]: part })}
        />
        {pending.length > 0 && (
          <p class="quiet-text">{`Your last change is still pending for ${pending.join(', ')}.`}</p>
        )}
        <AddReplica add={() => void send(addReplica)} />
        {refusal.value && (
          <p class="wrong" role="alert">
            {refusal.value}
          </p>
        )}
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
          <button type="button" onClick={closeDialog}>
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
