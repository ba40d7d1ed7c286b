/** The upper corners of the stage: requests and the network on the left, the state of the cluster on the right. */
import { useComputed } from '@preact/signals';
import { openDialog } from '../panels/dialogs';
import { Icon } from '../panels/icons';
import { Menu } from '../panels/menu';
import { cutCount } from '../panels/packed';
import { ask } from '../panels/view';
import { tool } from '../scene/tool';
import { changedFrame } from '../state/paced-frame';
import { lostQuorum, standingOf } from '../panels/standing';
import { act, can } from '../state/run';
import { question } from '../state/selection';

export function Toolbar() {
  const whole = useComputed(() => !changedFrame.value || cutCount(changedFrame.value) === 0).value;
  const network = [
    [
      can('cut') && { text: 'Cut links', shortcut: 'X', run: () => (tool.value = 'cut') },
      { text: 'Cut groups…', shortcut: 'G', run: () => (openDialog.value = 'groups') },
      { text: 'Heal all', shortcut: 'H', disabled: whole, run: () => act({ do: 'heal' }) },
    ],
    [
      can('configure') && {
        text: 'Change members…',
        shortcut: 'M',
        run: () => (openDialog.value = 'members'),
      },
    ],
  ];
  return (
    <>
      {can('request') && (
        <button title="Store or read a value (P)" onClick={() => ask({ op: 'put' })}>
          <Icon name="key" />
          Put a key…
        </button>
      )}
      {can('heal') && (
        <Menu name="Network" look="" groups={network}>
          <Icon name="network" />
        </Menu>
      )}
      {can('explain') && <Standing />}
    </>
  );
}

function Standing() {
  const text = useComputed(() => changedFrame.value && standingOf(changedFrame.value.replicas));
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
