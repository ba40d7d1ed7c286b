/** The dialog that cuts every link between two groups of replicas. */
import { useSignal } from '@preact/signals';
import { replicaNames } from '../../engine/protocol/packed';
import { majority } from '../../state/controls/roles';
import { act } from '../../state/run/run';
import { crossing, type Direction } from './crossing';
import { Dialog } from '../../ui/dialog';
import { Segments } from '../../ui/fields';
import { EachReplica } from './each-replica';
import { replicas } from '../../state/run/paced-frame';
import { closeDialog } from '../../ui/dialogs';

type Side = 'A' | 'B' | 'out';

export function CutGroups() {
  const names = replicaNames(replicas.value);
  const quorum = majority(names.length);
  // Defaults to a majority on one side and the rest on the other.
  const sides = useSignal<Record<number, Side>>({});
  const direction = useSignal<Direction>('both');
  const sideOf = (i: number): Side => sides.value[i] ?? (i < quorum ? 'A' : 'B');
  const group = (side: Side) => names.filter((_, i) => sideOf(i) === side);
  const links = crossing(group('A'), group('B'), direction.value);
  const refused = useSignal('');

  const cut = async (): Promise<void> => {
    const why = await act({ do: 'cut', links });
    if (why) refused.value = why.message;
    else closeDialog();
  };
  return (
    <Dialog title="Partition the network">
      <form
        class="cut-groups"
        onSubmit={(e) => {
          e.preventDefault();
          void cut();
        }}
      >
        <p class="quiet-text">
          Cuts every link between the two groups. Links within a group are not affected.
        </p>
        <EachReplica
          label="Group"
          options={[
            ['A', 'A'],
            ['B', 'B'],
            ['out', 'Leave out'],
          ]}
          of={sideOf}
          set={(i, side) => (sides.value = { ...sides.value, [i]: side })}
        />
        <h3>Direction</h3>
        <Segments
          label="Direction"
          value={direction.value}
          options={[
            ['both', 'Both'],
            ['AB', 'Only A to B'],
            ['BA', 'Only B to A'],
          ]}
          set={(d) => (direction.value = d)}
        />
        {refused.value ? (
          <p class="wrong" role="alert">
            {refused.value}
          </p>
        ) : null}
        <div class="dialog-end">
          <span class="quiet-text">
            {links.length === 0 ? 'Each group needs at least one replica.' : `${links.length} directed links`}
          </span>
          <button type="button" onClick={closeDialog}>
            Cancel
          </button>
          <button class="primary" type="submit" disabled={links.length === 0}>
            Cut
          </button>
        </div>
      </form>
    </Dialog>
  );
}
