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
import { clamp, type Box, type Layout, type Point } from '../../stage/layout/geometry';
import { centerOf, trayOutlines } from '../../stage/layout/label-layout';
import { sizesOf } from '../../stage/layout/trays';
import { stageLayout, stageMoment } from '../../stage/view/stage-view';
import { placedLabels } from '../../stage/view/late-parts';
import { openMenu, tool } from '../../stage/input/tool';
import { notices } from '../../state/browser/notices';
import { embedded } from '../../state/browser/storage';
import { messageOffers, replicaOffers } from '../../state/controls/offers';
import { changedFrame } from '../../state/run/paced-frame';
import { selected, type Pick } from '../../state/run/selection';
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

export function NearSelection() {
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

export function Near({ name, at, reach, size, children }: NearProps) {
  const box = useRef<HTMLDivElement>(null);
  const layout = stageLayout.value;
  useLayoutEffect(() => {
    if (box.current && at && layout)
      place(box.current, at, reach ?? sizesOf(layout).leaderRadius + 10, layout);
  }, [at?.x, at?.y, reach, layout, labeledLayout.value, size, notices.value]);
  return at ? (
    <div ref={box} class="near" role="group" aria-label={`Actions for ${name}`}>
      {children}
    </div>
  ) : null;
}

/** Elements that the bar should not cover, with the cost per covered pixel. */
const OBSTACLES = {
  '.body, .toolbar > :is(button, form)': 40,
  '.name, .notice, .story, [role="alert"]': 60,
  '.stage-card': 8,
  '.role': 6,
  '.scene-links > g:first-child': 0.1,
};

/** The cost per pixel of extra distance from the selection. */
const COST_OF_DISTANCE = 100;

/** Puts the bar on the side of a point where it covers the least. */
function place(bar: HTMLElement, at: Point, reach: number, layout: Layout): void {
  const room = bar.parentElement!.getBoundingClientRect();
  const { width, height } = bar.getBoundingClientRect();
  // The scene may be zoomed.
  const zoom = room.width / layout.width;
  const [x, y, gap] = [room.left + at.x * zoom, room.top + at.y * zoom, reach * zoom];
  // The bar stays above the sentence and its notes. On a phone, a long note grows upward from its line.
  const line = bar.closest('.stage')!.querySelectorAll('.say, .say :is(.notice, .hint)');
  const boxes = [...line].map((one) => one.getBoundingClientRect()).filter((box) => box.height > 0);
  const floor = Math.min(
    bar.closest('.stage')!.getBoundingClientRect().bottom,
    ...boxes.map(({ top }) => top),
  );
  const obstacles = Object.entries(OBSTACLES).flatMap(([selector, weight]) =>
    [...bar.closest('.stage')!.querySelectorAll(selector)].map((one) => ({
      box: one.getBoundingClientRect(),
      weight,
    })),
  );
  obstacles.push({ box: new DOMRect(x - 12, y - 12, 24, 24), weight: 200 });
  for (const { x: left, y: top, ...size } of [
    ...trayOutlines(layout),
    ...(placedLabels.peek()?.taken ?? []),
  ]) {
    const box = new DOMRect(
      room.left + left * zoom,
      room.top + top * zoom,
      size.width * zoom,
      size.height * zoom,
    );
    obstacles.push({ box, weight: 10 });
  }

  const beside = [y - height / 2, y + 12 * zoom, y - 12 * zoom - height].flatMap((top) => [
    [x + gap, top],
    [x - gap - width, top],
  ]);
  // Where its own replica has no room around it, the bar goes above or below another one.
  const rows = [y, ...layout.replicas.map((spot) => room.top + spot.y * zoom)];
  rows.push(floor);
  const around = rows
    .flatMap((row) => [gap, gap + 28].flatMap((away) => [row + away, row - away - height]))
    .flatMap((top) =>
      [x - width / 2, x - gap, x + gap - width, x + gap, x - gap - width].map((left) => [left, top]),
    );
  const places = [...beside, ...around].map(([wantedLeft = 0, wantedTop = 0]) => {
    const left = clamp(wantedLeft, room.left + 4, room.right - width - 4);
    const top = clamp(wantedTop, room.top + 2, floor - height - 2);
    const covered = (box: DOMRect): number =>
      Math.max(0, Math.min(left + width, box.right) - Math.max(left, box.left)) *
      Math.max(0, Math.min(top + height, box.bottom) - Math.max(top, box.top));
    const away = Math.max(0, top - y - gap, y - gap - top - height) * COST_OF_DISTANCE;
    return { left, top, cost: obstacles.reduce((sum, { box, weight }) => sum + covered(box) * weight, away) };
  });
  const best = places.reduce((min, other) => (other.cost < min.cost ? other : min));
  bar.style.translate = `${Math.round(best.left - room.left)}px ${Math.round(best.top - room.top)}px`;
}
