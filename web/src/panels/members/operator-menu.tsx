/** The menu for a program whose leader takes an operator's requests: a transfer of leadership, and a change of members. */
import { useComputed } from '@preact/signals';
import { isLeader, membershipOf, replicaNames, rowsOf } from '../../engine/protocol/packed';
import { changedFrame } from '../../state/run/paced-frame';
import { take } from '../../state/controls/offers';
import { memberOf } from '../../state/controls/roles';
import { shownName } from '../../state/run/run';
import { showDialog } from '../../ui/dialogs';
import { Icon } from '../../ui/icons';
import { Menu } from '../../ui/menu';

export function OperatorMenu() {
  // As a text, so that the menus only change when a replica's part does.
  const parts = useComputed(() => {
    const now = changedFrame.value;
    if (!now) return '';

    const partOf = (row: number) => (isLeader(now, row) ? 'leader' : memberOf(membershipOf(now, row)));
    return rowsOf(now).map(partOf).join();
  }).value.split(',');
  const items = (what: 'transfer' | 'add' | 'remove', text: string, ...fitting: string[]) =>
    replicaNames(parts.length).map(
      (replica, row) =>
        fitting.includes(parts[row]!) && {
          text: `${text} ${shownName(replica)}`,
          run: () => take({ text, does: { do: what, replica } }),
        },
    );
  return (
    <Menu
      name="Cluster"
      look=""
      groups={[
        items('transfer', 'Transfer leadership to', 'voter'),
        items('add', 'Add', 'outside', 'learner'),
        items('remove', 'Remove', 'leader', 'voter', 'learner'),
        [{ text: 'Change members…', shortcut: 'M', run: () => showDialog('members') }],
      ]}
    >
      <Icon name="leader" />
    </Menu>
  );
}
