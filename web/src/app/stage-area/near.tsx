/** The button bar beside the selected replica, client or message. */
import { computed, signal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { addStyles } from '../../add-styles';
import { rowOf } from '../../engine/protocol/packed';
import type { MessageView } from '../../engine/protocol/protocol';
import { Icon } from '../../ui/icons';
import { Offers } from '../../panels/inspector/parts';
import { shown, togglePanel } from '../../panels/layout/open-panels';
import { focusRequestField, hasToolbarField } from '../../panels/layout/request-field';
import { workbench } from '../../panels/layout/workbench';
import { arrange, boxOfMessage } from '../../stage/messages/arrangement';
import type { Box, Point } from '../../stage/layout/geometry';
import { centerOf } from '../../stage/layout/label-layout';
import { sizesOf } from '../../stage/layout/trays';
import { stageLayout, stageMoment } from '../../stage/view/stage-view';
import { placedLabels } from '../../stage/view/late-parts';
import { openMenu, tool } from '../../stage/input/tool';
import { notices } from '../../state/browser/notices';
import { embedded } from '../../state/browser/storage';
import { messageOffers, replicaOffers } from '../../state/controls/offers';
import { changedFrame } from '../../state/run/paced-frame';
import { selected, type Pick } from '../../state/run/selection';
import { placeBar } from './near-place';
import css from './near.css?inline';
import { can, playback, playing, shownName } from '../../state/run/run';

addStyles(css);

/** The buttons of the selection, and whatever the workbench shows beside the replicas. */
export function Beside() {
  const Overlay = workbench.value?.Overlay;
  return (
    <>
      {Overlay && <Overlay />}
      <NearSelection />
    </>
  );
}

/**
 * After a click or a shortcut the bar hides, to show the action's effect. Selecting the replica again brings it
 * back.
 */
const actedOn = signal<Pick>(null);

export const hideBar = (): void => void (actedOn.value = selected.peek());

function NearSelection() {
  const pick = selected.value;
  if (pick === null || pick === actedOn.value || pick.kind === 'entry' || tool.value === 'cut') return null;
  const [now, layout] = [changedFrame.value, stageLayout.value];
  if (!now || !layout) return null;
  // An embed shows only the panels that its address names.
  const details = embedded ? null : (
    <button aria-pressed={shown.value.includes('inspector')} onClick={() => togglePanel('inspector')}>
      Details
    </button>
  );
  if (pick.kind === 'message') {
    // The label on the stage tells what our own messages hold, but not those of a program.
    const showsFields = playback.value !== null && !shown.value.includes('inspector');
    const message = showsFields && now.message?.id === pick.id ? now.message : undefined;
    const box = boxOf(pick.id);
    if (!box) return null;

    const reach = Math.max(box.width / 2 + MESSAGE_GAP.beside, box.height / 2 + MESSAGE_GAP.above);
    return (
      <Near name="the message" at={centerOf(box)} reach={reach} size={message?.id}>
        {message && <Fields message={message} />}
        <Offers of={messageOffers(pick.id)} />
        {details}
      </Near>
    );
  }
  const { name } = pick;
  const nth = rowOf(name);
  if (pick.kind === 'client') {
    return (
      (details || hasToolbarField.value) && (
        <Near name={name} at={layout.clients[nth]} reach={34}>
          {can('request') && (
            <button onClick={() => focusRequestField({ client: name })}>Send a request…</button>
          )}
          {details}
        </Near>
      )
    );
  }
  const { power, network, timeOut } = replicaOffers(now, name);
  return (
    <Near name={name} at={layout.replicas[nth]}>
      <b aria-hidden="true">{shownName(name, 6)}</b>
      <Offers of={[power, network, timeOut]} clicked={hideBar} />
      {details}
      {can('act') && (
        <button
          class="square"
          aria-label={`More for ${name}`}
          aria-haspopup="menu"
          onClick={({ currentTarget }) => {
            const { left, bottom } = currentTarget.getBoundingClientRect();
            openMenu({ kind: 'replica', name, x: left, y: bottom + 6 });
          }}
        >
          <Icon name="more" />
        </button>
      )}
    </Near>
  );
}

function Fields({ message: { name, from, to, fields } }: { message: MessageView }) {
  return (
    <div class="near-fields">
      <p>
        <b>{name}</b> {shownName(from)} → {shownName(to)}
      </p>
      <dl>
        {fields.map(([field, value]) => (
          <div key={field}>
            <dt>{field}</dt>
            <dd title={value}>{value}</dd>
          </div>
        ))}
      </dl>
    </div>
  );
}

/** Room for a selected message's ring, and for its title. */
const MESSAGE_GAP = { beside: 14, above: 30 };

function boxOf(id: number): Box | undefined {
  // While the run plays, buttons that followed each picture could not be pressed.
  const moment = playing.value ? stageMoment.peek() : stageMoment.value;
  const message = moment && arrange(moment).messages.find((one) => one.id === id);
  return message ? boxOfMessage(message) : undefined;
}

interface NearProps {
  name: string;
  at: Point | undefined;
  /** The distance to keep from `at`; by default that of a replica's timer. */
  reach?: number;
  /** Changes when the content changes the bar's size. */
  size?: unknown;
  children: ComponentChildren;
}

/** The labels follow a new layout a moment later, and the bar must not cover them. */
const labeledLayout = computed(() => placedLabels.value?.madeFor);

function Near({ name, at, reach, size, children }: NearProps) {
  const box = useRef<HTMLDivElement>(null);
  const layout = stageLayout.value;
  useLayoutEffect(() => {
    if (!box.current || !at || !layout) return;

    const isReplica = reach === undefined;
    placeBar(box.current, { at, reach: reach ?? sizesOf(layout).leaderRadius + 10, isReplica }, layout);
  }, [at?.x, at?.y, reach, layout, labeledLayout.value, size, notices.value]);
  return at ? (
    <div ref={box} class="near" role="group" aria-label={`Actions for ${name}`}>
      {children}
    </div>
  ) : null;
}
