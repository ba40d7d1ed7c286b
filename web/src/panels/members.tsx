/** The dialog that changes the membership, through a joint configuration if needed (§6). */
import { useSignal } from '@preact/signals';
import { membershipOf, replicaName, replicaNames, rowOf } from '../engine/protocol/packed';
import type { Action } from '../engine/protocol/protocol';
import { isTestFile } from '../files/test-file';
import { majority, memberOf, type Member } from '../state/controls/roles';
import { rulesOff } from '../state/controls/rules-off';
import { act, actions, frame, hidesRules, playback, scenarioText, settings } from '../state/run/run';
import { close, Dialog } from '../ui/dialog';
import { addReplica } from './add-member';
import { hasTask } from './view';
import { EachReplica } from './each-replica';
import { Select } from '../ui/select';
import { changedFrame, replicas } from '../state/run/paced-frame';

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

/** Whether the last change of members asked for this voter. It is a learner until it has caught up. */
function isAwaitedAsVoter(replica: string): boolean {
  const now = frame.peek()?.now ?? 0;
  const isChange = ({ do: what }: Action): boolean =>
    ['add', 'remove', 'replace', 'configure'].includes(what);
  const last = actions.peek().findLast(({ at, action }) => at <= now && isChange(action))?.action;

  if (last?.do === 'configure') return last.voters.includes(replica);
  return last?.do === 'add' && last.replica === replica && last.as !== 'learner';
}

const currentPartOf = (row: number): Part => PARTS[memberOf(membershipOf(frame.peek()!, row))];

const isCatchingUp = (replica: string): boolean =>
  currentPartOf(rowOf(replica)) === 'learner' && isAwaitedAsVoter(replica);

const partOf = (row: number): Part => (isCatchingUp(replicaName(row)) ? 'voter' : currentPartOf(row));

function AddReplica({ add }: { add(replica: string): Promise<void> }) {
  const run = settings.value;
  const isFixed =
    playback.value !== null || hasTask.value || hidesRules.value || isTestFile(scenarioText.value ?? '');
  if (!run || isFixed || run.replicas >= run.most.replicas) return null;

  const replica = replicaName(run.replicas);
  return (
    <div class="add-replica">
      <button type="button" onClick={() => void add(replica)}>{`Add ${replica}`}</button>
      <span class="quiet-text">A new replica joins with an empty log.</span>
    </div>
  );
}

export function Members() {
  const names = replicaNames(replicas.value);
  /** Only what the user has chosen, by row. The other replicas follow the run, which goes on behind the dialog. */
  const chosen = useSignal<Record<number, Part>>({});
  const shownPart = (row: number): Part => chosen.value[row] ?? partOf(row);
  const who = (part: Part) => names.filter((_, row) => shownPart(row) === part);
  /** The replica to ask. Empty means the leader. */
  const asked = useSignal('');
  const refusal = useSignal<string | null>(null);
  const isAdding = useSignal(false);

  // Subscribes to the run.
  if (changedFrame.value === null) return null;

  const voters = who('voter');

  const isOneByOne = playback.value?.presentation.changesOneVoter === true;
  const changed = names.filter((_, row) => shownPart(row) !== partOf(row)).length;
  let obstacle: string | null = null;
  if (voters.length === 0) obstacle = 'The cluster needs at least one voter.';
  else if (isOneByOne && changed > 1) obstacle = 'Change only one member at a time.';

  const ask = asked.value ? { ask: asked.value } : {};

  const configuration = (...added: string[]): Action => ({
    do: 'configure',
    voters: [...who('voter'), ...added],
    learners: who('learner'),
    ...ask,
  });

  async function change(): Promise<void> {
    if (!(await act(configuration()))) close();
  }

  async function add(replica: string): Promise<void> {
    if (isAdding.peek()) return;

    // Any change replaces one whose new voter is still catching up, so that one is named again.
    const isOnlyChange = changed === 0 && !names.some(isCatchingUp);
    isAdding.value = true;
    refusal.value = await addReplica(isOnlyChange ? { do: 'add', replica, ...ask } : configuration(replica));
    isAdding.value = false;
    if (refusal.peek() === null) close();
  }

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
          of={shownPart}
          set={(row, part) => (chosen.value = { ...chosen.value, [row]: part })}
        />
        <AddReplica add={add} />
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
