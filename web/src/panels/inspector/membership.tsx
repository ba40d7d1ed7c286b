/** Changes to a replica's membership go to the newest leader, unless the user picks one of several. */
import { useSignal } from '@preact/signals';
import { isLeader, membershipOf, replicaNames } from '../../engine/protocol/packed';
import { memberOf, type Member } from '../../state/controls/roles';
import { act, frame } from '../../state/run/run';
import { openDialog } from '../../ui/dialogs';
import { Select } from '../../ui/select';
import { replicas } from '../../state/run/paced-frame';
import type { Offer } from '../../state/controls/offers';
import { Offers } from './parts';

const WORDS: Record<Member, string> = {
  voter: 'voter',
  learner: 'learner',
  outside: 'outside the cluster',
  old: 'outgoing voter',
  both: 'voter, old and new',
};

export function Membership({ name, is }: { name: string; is: Member }) {
  const voter = is === 'voter' || is === 'both';
  const outside = replicaNames(replicas.value).filter((_, i) => {
    const now = frame.peek();
    return now !== null && memberOf(membershipOf(now, i)) === 'outside';
  });
  const now = frame.peek();
  const leaders = replicaNames(replicas.value).filter((_, i) => now !== null && isLeader(now, i));
  const asked = useSignal('');
  const ask = leaders.includes(asked.value) && leaders.length > 1 ? { ask: asked.value } : {};
  const promote: Offer = {
    text: is === 'outside' ? 'Add as a voter' : 'Make it a voter',
    does: { do: 'add', replica: name, ...ask },
  };
  const other: Offer =
    is === 'outside'
      ? { text: 'Add as a learner', does: { do: 'add', replica: name, as: 'learner', ...ask } }
      : { text: 'Remove', does: { do: 'remove', replica: name, ...ask } };
  return (
    <section>
      <h3>
        Membership <span class="quiet-text">{WORDS[is]}</span>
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
              if (by) void act({ do: 'replace', replica: name, by, ...ask });
            }}
          />
        ) : (
          <button onClick={() => (openDialog.value = 'members')}>Change members…</button>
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
