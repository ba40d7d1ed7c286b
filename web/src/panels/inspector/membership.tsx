/** Changes to a replica's membership go to the newest leader, unless the user picks one of several. */
import { useSignal } from '@preact/signals';
import { isLeader, replicaNames, rowOf } from '../../engine/protocol/packed';
import { currentPartOf, wantedPartOf, type MemberRole } from '../../state/controls/member-goal';
import type { Member } from '../../state/controls/roles';
import { showDialog } from '../../ui/dialogs';
import { Select } from '../../ui/select';
import { changedFrame, replicas } from '../../state/run/paced-frame';
import { take, type Offer } from '../../state/controls/offers';
import { Offers } from './parts';

const WORDS: Record<Member, string> = {
  voter: 'voter',
  learner: 'learner',
  outside: 'outside the cluster',
  old: 'outgoing voter',
  both: 'voter, old and new',
};

const PENDING: Record<MemberRole, string> = {
  voter: 'about to become a voter',
  learner: 'about to become a learner',
  none: 'about to be removed',
};

export function Membership({ name, is }: { name: string; is: Member }) {
  const now = changedFrame.value!;
  const wanted = wantedPartOf(now, rowOf(name));
  const isPending = wanted !== currentPartOf(now, rowOf(name));
  const voter = wanted === 'voter';
  const outside = replicaNames(replicas.value).filter((_, i) => wantedPartOf(now, i) === 'none');
  const leaders = replicaNames(replicas.value).filter((_, i) => isLeader(now, i));
  const asked = useSignal('');
  const ask = leaders.includes(asked.value) && leaders.length > 1 ? { ask: asked.value } : {};
  const promote: Offer = {
    text: wanted === 'none' ? 'Add as a voter' : 'Make it a voter',
    does: { do: 'add', replica: name, ...ask },
  };
  const other: Offer =
    wanted === 'none'
      ? { text: 'Add as a learner', does: { do: 'add', replica: name, as: 'learner', ...ask } }
      : { text: 'Remove', does: { do: 'remove', replica: name, ...ask } };
  return (
    <section>
      <h3>
        Membership{' '}
        <span class="quiet-text">{isPending ? `${WORDS[is]}, ${PENDING[wanted]}` : WORDS[is]}</span>
      </h3>
      <div class="actions">
        <Offers of={voter ? [other] : [promote, other]} />
        {voter && outside.length > 0 ? (
          <Select
            bare
            label={`Replace ${name} with`}
            value=""
            options={[['', 'Replace with…'], ...outside.map((other): [string, string] => [other, other])]}
            set={(by) => {
              if (by) take({ text: by, does: { do: 'replace', replica: name, by, ...ask } });
            }}
          />
        ) : (
          <button onClick={() => showDialog('members')}>Change members…</button>
        )}
        {leaders.length > 1 ? (
          <Select
            bare
            label="Leader to ask"
            value={asked.value}
            options={[
              ['', 'Ask the newest leader'],
              ...leaders.map((leader): [string, string] => [leader, `Ask ${leader}`]),
            ]}
            set={(leader) => (asked.value = leader)}
          />
        ) : null}
      </div>
    </section>
  );
}
