/** The upper corners of the stage: requests and the network on the left, the state of the cluster on the right. */
import { useComputed } from '@preact/signals';
import { openDialog } from '../ui/dialogs';
import { Icon } from '../ui/icons';
import { Menu } from '../ui/menu';
import { cutCount } from '../panels/packed';
import { ask } from '../panels/view';
import { tool } from '../scene/tool';
import { changedFrame } from '../state/paced-frame';
import { lostQuorum, clusterStatus } from '../panels/cluster-status';
import { act, can, playback, tellOfMoment } from '../state/run';
import { question } from '../state/selection';
import { forbids } from '../state/offers';
import { Orders } from '../panels/orders';

export function Toolbar() {
  const whole = useComputed(() => !changedFrame.value || cutCount(changedFrame.value) === 0).value;
  const limits = forbids.value;
  const noPut = limits?.kinds('request');
  const { startsCommands, takesOrders } = playback.value?.presentation ?? {};
  const verb = takesOrders ? 'Propose' : 'Start';
  const network = [
    [
      can('cut') && {
        text: 'Cut links',
        shortcut: 'X',
        not: limits?.kinds('cut'),
        run: () => (tool.value = 'cut'),
      },
      {
        text: 'Partition…',
        shortcut: 'G',
        not: limits?.kinds('cut', 'partition'),
        run: () => (openDialog.value = 'groups'),
      },
      {
        text: 'Heal all',
        shortcut: 'H',
        not: whole ? 'No links are cut.' : limits?.action({ do: 'heal' }),
        run: () => act({ do: 'heal' }),
      },
    ],
    [
      can('configure') &&
        !takesOrders && {
          text: 'Change members…',
          shortcut: 'M',
          not: limits?.kinds('configure'),
          run: () => (openDialog.value = 'members'),
        },
    ],
  ];
  return (
    <>
      {can('request') && (
        <button
          aria-disabled={noPut !== undefined}
          title={noPut ?? (startsCommands ? `${verb} a command (P)` : 'Store or read a value (P)')}
          onClick={() => (noPut ? tellOfMoment(noPut) : ask({ op: 'put' }))}
        >
          <Icon name="key" />
          {startsCommands ? `${verb}…` : 'Put a key…'}
        </button>
      )}
      {can('heal') && (
        <Menu name="Network" look="" groups={network}>
          <Icon name="network" />
        </Menu>
      )}
      {takesOrders ? <Orders /> : null}
      {can('explain') && <Standing />}
    </>
  );
}

function Standing() {
  const text = useComputed(() => changedFrame.value && clusterStatus(changedFrame.value.replicas));
  const lost = useComputed(() => changedFrame.value && lostQuorum(changedFrame.value.replicas) !== null);
  return (
    <button
      class={`quiet standing ${lost.value ? 'lost' : ''}`}
      onClick={() => (question.value = { about: 'leader' })}
    >
      {text} <b>Why?</b>
    </button>
  );
}
