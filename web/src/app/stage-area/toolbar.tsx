/** The top of the stage: requests, load, network and faults on the left, the state of the cluster on the right. */
import { computed, useComputed } from '@preact/signals';
import { useLayoutEffect } from 'preact/hooks';
import { hasCutLinks } from '../../state/controls/broken';
import { shown, showPanel } from '../../panels/layout/open-panels';
import { focusRequestField, noteToolbarField } from '../../panels/layout/request-field';
import { workbench } from '../../panels/layout/workbench';
import { room } from '../../state/browser/screen-size';
import { isGuided } from '../../state/places/activity-card';
import { presenting } from '../../state/places/presenting';
import { editRegions, settingsOpen } from '../../state/places/settings-sheet';
import { askWhy } from '../../state/run/selection';
import { showDialog } from '../../ui/dialogs';
import { Icon } from '../../ui/icons';
import { Loading } from '../../ui/loading';
import { Menu, type MenuFormProps } from '../../ui/menu';
import { onDemand } from '../../ui/on-demand';
import { lossPercent, plural } from '../../ui/format';
import { importOrNotify } from '../../state/browser/parts';
import { hasRunControls } from '../../state/controls/run-controls';
import { embedded } from '../../state/browser/storage';
import { shortened } from '../../stage/draw/text';
import { startCutting } from '../../stage/input/tool';
import { captions } from '../../state/controls/captions';
import { changedFrame, clients } from '../../state/run/paced-frame';
import { clusterStatus, explainsState, visibleLines } from '../../stage/guide/narration';
import { act, can, hasOwnMachine, playback, settings, notifyAboutMoment } from '../../state/run/run';
import { forbids } from '../../state/controls/offers';
import { nextGet, nextPut, sendRequest } from '../../panels/client/quick-request';
import { OperatorMenu } from '../../panels/members/operator-menu';

/** The introduction has no field. Meanwhile, an empty box keeps the menus in their places. */
const CommandField = onDemand(
  () => import('../../panels/client/command-field').then((m) => m.CommandField),
  importOrNotify,
  () => <div class="command compact" />,
);
const LoadForm = onDemand<MenuFormProps>(
  () => import('../../panels/controls/load').then((m) => m.LoadForm),
  importOrNotify,
  Loading,
);
const NetworkForm = onDemand<MenuFormProps>(
  () => import('../../panels/controls/network').then((m) => m.NetworkForm),
  importOrNotify,
  Loading,
);
const FaultsForm = onDemand(
  () => import('../../panels/controls/faults').then((m) => m.FaultsForm),
  importOrNotify,
  Loading,
);

/** Otherwise the toolbar has only a corner or a narrow row, and the field is in the Client panel. */
const hasRoomForField = computed(() => {
  if (!hasRunControls.value || presenting.value || workbench.value) return false;
  if (room.value === 'wide') return !shown.value.includes('client');
  return room.value === 'medium' && shown.value.length === 0 && !settingsOpen.value;
});

/** An embed shows only the panels that its address names, so it decides where the field is. */
export function Toolbar({ hasField = hasRoomForField.value }: { hasField?: boolean }) {
  const hasControls = hasRunControls.value;
  const status = useComputed(networkStatus).value;
  const whole = useComputed(() => !changedFrame.value || !hasCutLinks(changedFrame.value)).value;
  const limits = forbids.value;
  const hasStore = !playback.value && !hasOwnMachine.value;
  const noPut = limits?.kinds('request');
  const { startsCommands, takesOperatorRequests } = playback.value?.presentation ?? {};
  const verb = takesOperatorRequests ? 'Propose' : 'Start';
  const network = [
    [
      hasControls && { text: 'Regions and links…', run: editRegions },
      can('cut') && {
        text: 'Cut links',
        shortcut: 'X',
        not: limits?.kinds('cut'),
        run: startCutting,
      },
      {
        text: 'Partition…',
        shortcut: 'G',
        not: limits?.kinds('cut', 'partition'),
        run: () => showDialog('groups'),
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
        !takesOperatorRequests && {
          text: 'Change members…',
          shortcut: 'M',
          not: limits?.kinds('configure'),
          run: () => showDialog('members'),
        },
    ],
  ];
  return (
    <>
      {hasStore && <QuickRequests refusal={noPut} hasField={hasField} />}
      {hasField && hasStore && <ToolbarField />}
      {playback.value && can('request') && (
        <button
          aria-disabled={noPut !== undefined}
          title={noPut ?? (startsCommands ? `${verb} a command (P)` : 'Store or read a value (P)')}
          onClick={() => (noPut ? notifyAboutMoment(noPut) : focusRequestField({}))}
        >
          <Icon name="key" />
          {startsCommands ? `${verb}…` : 'Put a key…'}
        </button>
      )}
      {hasControls && hasStore && <LoadMenu />}
      {can('heal') && (
        <Menu
          name="Network"
          look=""
          groups={network}
          Form={hasControls ? NetworkForm : undefined}
          status={status}
        >
          {hasControls ? null : <Icon name="network" />}
        </Menu>
      )}
      {hasControls && <FaultsMenu />}
      {takesOperatorRequests ? <OperatorMenu /> : null}
      {can('explain') && !embedded && <LeaderStatus />}
    </>
  );
}

function networkStatus(): string | undefined {
  const regions = settings.value?.layout?.regions.length ?? 0;
  if (regions > 0) return plural(regions, 'region');

  // Unlike a cut link, loss leaves no lasting mark on the stage.
  const loss = hasRunControls.value ? (settings.value?.network.loss ?? 0) : 0;
  return loss > 0 ? `${lossPercent(loss)} loss` : undefined;
}

function LoadMenu() {
  const rate = settings.value?.workload.rate ?? 0;
  const status = rate > 0 ? `${Number(rate.toPrecision(3))}/s` : undefined;
  return <Menu name="Load" look="" groups={[]} Form={LoadForm} status={status} />;
}

function FaultsMenu() {
  const running = settings.value?.faults?.length ?? 0;
  const status = running > 0 ? `${running} on` : undefined;
  return <Menu name="Faults" look="" groups={[]} Form={FaultsForm} status={status} />;
}

function ToolbarField() {
  useLayoutEffect(noteToolbarField, []);

  return (
    <CommandField isCompact>
      {!embedded && (
        <footer>
          <button type="button" class="quiet" tabIndex={-1} onClick={() => showPanel('client')}>
            Show all answers
          </button>
        </footer>
      )}
    </CommandField>
  );
}

const MAX_KEY_LETTERS = 8;

function QuickRequests({ refusal, hasField }: { refusal: string | undefined; hasField: boolean }) {
  const put = nextPut.value;
  const get = nextGet.value;
  const reason = refusal ?? (clients.value === 0 ? 'This run has no clients.' : undefined);

  const button = (title: string, press: () => unknown) => ({
    'aria-disabled': reason !== undefined,
    title: reason ?? title,
    onClick: () => (reason ? notifyAboutMoment(reason) : void press()),
  });

  return (
    <div class="quick-requests" role="group" aria-label="Requests">
      <button {...button(`${put.client} stores this value`, () => sendRequest(put))}>
        Put {put.key}={put.value}
      </button>
      <button {...button(`${get.client} reads ${get.key}`, () => sendRequest(get))}>
        {/* Beside the field, a bare "Get" would seem to send what is typed there. */}
        {hasField ? `Get ${shortened(get.key, MAX_KEY_LETTERS)}` : 'Get'}
      </button>
      {/* A phone has a tab for the field. */}
      {room.value !== 'phone' && !hasField && (
        <button aria-label="Type a request…" {...button('Type a request… (P)', () => focusRequestField({}))}>
          <Icon name="more" size={14} />
        </button>
      )}
    </div>
  );
}

/** Who leads, and "Why?", where the sentence below the stage does not have them. */
function LeaderStatus() {
  const text = useComputed(() => {
    const now = changedFrame.value;
    if (!now) return null;

    // The steps of a repair replace the sentence only briefly, which is no reason to move the toolbar.
    const isCovered = visibleLines.value === 0 && (isGuided.value || now.violation !== null);
    return !explainsState.value || isCovered || captions.value.length > 0 ? clusterStatus(now) : null;
  }).value;
  if (text === null) return null;

  return (
    <button class="quiet leader-status" onClick={() => askWhy({ about: 'leader' })}>
      {text} <b>Why?</b>
    </button>
  );
}
