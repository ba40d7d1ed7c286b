/**
 * Pointer gestures on the stage:
 *
 * - press a message to select it, or drag it along its path to speed it up or delay it
 * - drag the leader's crown onto a replica to transfer the leadership
 * - press an entry to select it, and swipe or turn the wheel to scroll the logs
 * - press a link for its menu
 * - press a region, or a link between regions, to edit it
 * - draw a stroke to cut links
 * - press the empty stage to deselect
 */

import { flightOf, replicaName } from '../../engine/protocol/packed';
import { FLIGHT, type Frame } from '../../engine/protocol/protocol';
import { act, pause, play, playing } from '../../state/run/run';
import { canEditRegions } from '../../state/controls/run-controls';
import { editRegions, type RegionEditorTarget } from '../../state/places/settings-sheet';
import { embedded } from '../../state/browser/storage';
import { importOrNotify } from '../../state/browser/parts';
import { crownAt, entryAt, pointedMessage, linkAt, messageAt, REACH, regionPartAt, replicaAt } from './hit';
import {
  clearSelection,
  hover,
  hovered,
  inspect,
  samePick,
  selected,
  type Pick,
} from '../../state/run/selection';
import type { HeldCrown } from './crown';
import { zoomOf, type Layout, type Point } from '../layout/geometry';
import type { Links } from '../network/links';
import { scrolledStart } from '../layout/log-window';
import type { StageMoment } from '../messages/picture';
import { openMenu, tool } from './tool';
import { heldAt, type Held } from '../messages/held';
import { linksCrossed } from '../layout/stroke';
import type { Scene } from '../scene/scene';
import { scrolledTo, scrollLogsTo } from '../../state/controls/view-choice';

/** The parts of the stage that gestures work on. */
export interface GestureTargets {
  root: HTMLElement;
  links: Links;
  nodes: SVGGElement;
  stroke: SVGPolylineElement;
  layout(): Layout | null;
  frame(): Frame | null;
  scene(): Scene | null;
  moment(): StageMoment | null;
  /** Shows a message as held; null releases it. */
  hold(held: Held | null): void;
}

type Gesture =
  | { kind: 'message'; id: number; from: Point; resume: boolean; held: Held | null }
  | { kind: 'crown'; leader: string; from: Point; carried: boolean }
  | { kind: 'stroke'; points: Point[] }
  | { kind: 'press'; from: Point; link: [number, number] | null };

/** A press that moves less than this is a click. */
const SLACK = 4;
/** The wheel scrolls the logs by one entry for this many pixels. */
const WHEEL_STEP = 60;
const LONG_PRESS = 550;
/** Smaller shifts, in µs, count as accidental. */
const NO_SHIFT = 50;

export class Gestures {
  readonly #targets: GestureTargets;
  /** Loaded with the first press on a leader. */
  #crown: HeldCrown | null = null;
  #gesture: Gesture | null = null;
  /** The press that the next click belongs to. */
  #pressed: (Gesture & { kind: 'press' }) | null = null;
  #wheeled = 0;
  #lookAt: Point | null = null;
  #longPress: ReturnType<typeof setTimeout> | undefined;

  constructor(targets: GestureTargets) {
    this.#targets = targets;
  }

  /** Listens until `signal` aborts. */
  listen(signal: AbortSignal): void {
    const { root } = this.#targets;
    const on = <Name extends keyof HTMLElementEventMap>(
      name: Name,
      handle: (event: HTMLElementEventMap[Name]) => void,
    ) => root.addEventListener(name, handle, { signal });
    on('mousedown', keepFocusOff);
    // Ignore every finger but the first.
    const first = (handle: (event: PointerEvent) => void) => (event: PointerEvent) => {
      if (event.isPrimary) handle(event);
    };
    on(
      'pointerdown',
      first((event) => this.#down(event)),
    );
    on(
      'pointermove',
      first((event) => this.#move(event)),
    );
    on(
      'pointerup',
      first((event) => this.#up(event)),
    );
    on(
      'pointercancel',
      first(() => this.#cancel()),
    );
    on('pointerleave', () => this.#look(null));
    root.addEventListener('touchmove', (event) => this.#preventScroll(event), { signal, passive: false });
    root.addEventListener('wheel', (event) => this.#wheel(event), { signal, passive: true });
    on('click', (event) => this.#click(event));
    on('contextmenu', (event) => this.#menu(event));
    on('keydown', (event) => this.#key(event));
    window.addEventListener(
      'keydown',
      (event) => {
        if (event.key !== 'Escape' || !this.#gesture) return;
        this.#cancel();
        event.preventDefault();
        event.stopPropagation();
      },
      { signal, capture: true },
    );
  }

  /** The offset of its record in the frame, which may be newer than the picture; −1 if there is none. */
  #messageAt({ flights }: Frame, point: Point, reach: number): number {
    const moment = this.#targets.moment();
    const id = moment && messageAt(moment, point, reach);
    return id === null ? -1 : flightOf(flights, id);
  }

  #crownAt(point: Point): number {
    const [layout, scene] = [this.#targets.layout(), this.#targets.scene()];
    return layout && scene ? crownAt(layout, scene, point) : -1;
  }

  #takeCrown(leader: string, from: Point): void {
    this.#gesture = { kind: 'crown', leader, from, carried: false };
    void this.#fetchCrown();
  }

  #entryAt(point: Point): Pick {
    const [layout, scene] = [this.#targets.layout(), this.#targets.scene()];
    return layout && scene && entryAt(layout, scene, point);
  }

  /** Where a finger may scroll, as in an embed, scrolling would cancel the drag of a message or the crown. */
  #preventScroll(event: TouchEvent): void {
    const gesture = this.#gesture;
    const holdsMessage = gesture?.kind === 'message' && gesture.held !== null;
    const holdsCrown = gesture?.kind === 'crown' && gesture.carried;
    if ((holdsMessage || holdsCrown) && event.cancelable) event.preventDefault();
  }

  /** In an embed, a vertical turn belongs to the surrounding page. */
  #wheel({ deltaX, deltaY, ctrlKey }: WheelEvent): void {
    if (ctrlKey) return;

    this.#wheeled += deltaX || (embedded ? 0 : deltaY);
    const steps = Math.trunc(this.#wheeled / WHEEL_STEP);
    this.#wheeled -= steps * WHEEL_STEP;
    this.#scroll(steps);
  }

  #scroll(steps: number): void {
    const [trays, now] = [this.#targets.layout()?.trays, this.#targets.frame()];
    if (steps === 0 || !trays || trays.hasStubs || !now?.trays) return;

    scrollLogsTo(scrolledStart(now, trays.columns, (scrolledTo.peek() ?? now.trays.first) + steps));
  }

  #down(event: PointerEvent): void {
    const { root, links, layout, frame } = this.#targets;
    const [space, now] = [layout(), frame()];
    if (event.button !== 0 || !space || !now || this.#gesture) return;
    const point = this.#point(event);
    const node = nodeOf(event.target);
    if (!node && (tool.value === 'cut' || event.shiftKey)) {
      this.#gesture = { kind: 'stroke', points: [point] };
    } else if (node) {
      this.#awaitLongPress(event, node);
      if (node.getAttribute('data-state') === 'leader') this.#takeCrown(nameOf(node), point);
      // Do not capture the pointer yet: a press that does not move is a click on the node.
      return;
    } else if (this.#crownAt(point) >= 0 && this.#messageAt(now, point, 0) < 0) {
      this.#takeCrown(replicaName(this.#crownAt(point)), point);
    } else {
      const at = this.#messageAt(now, point, reachOf(event));
      const id = at < 0 ? null : now.flights[at + FLIGHT.ID]!;
      this.#gesture =
        id === null
          ? {
              kind: 'press',
              from: point,
              link: linkAt(space, point, event.pointerType === 'touch' ? 16 : REACH.link, links.isDrawn),
            }
          : { kind: 'message', id, from: point, resume: false, held: null };
    }
    root.setPointerCapture(event.pointerId);
  }

  #move(event: PointerEvent): void {
    const point = this.#point(event);
    const gesture = this.#gesture;
    if (!gesture) {
      this.#look(point, nodeOf(event.target));
      return;
    }
    if (gesture.kind === 'stroke') this.#draw(gesture.points, point);
    if (gesture.kind === 'message') this.#drag(gesture, point);
    if (gesture.kind === 'crown') this.#carry(gesture, point, event.pointerId);
  }

  #up(event: PointerEvent): void {
    clearTimeout(this.#longPress);
    const gesture = this.#gesture;
    this.#gesture = null;
    if (gesture?.kind === 'stroke') this.#cutAcross(gesture.points);
    if (gesture?.kind === 'message') this.#release(gesture);
    const space = this.#targets.layout();
    if (gesture?.kind === 'crown' && gesture.carried && space) {
      this.#crown?.drop(space, this.#point(event), gesture.leader);
    }
    if (gesture?.kind === 'press' && apart(gesture.from, this.#point(event)) <= SLACK)
      this.#pressed = gesture;
    else if (gesture?.kind === 'press' && space?.trays && this.#entryAt(gesture.from))
      this.#scroll(Math.round((gesture.from.x - this.#point(event).x) / space.trays.tile.width));
  }

  #cancel(): void {
    clearTimeout(this.#longPress);
    const gesture = this.#gesture;
    this.#gesture = null;
    this.#targets.hold(null);
    this.#crown?.putBack();
    this.#targets.stroke.removeAttribute('points');
    this.#targets.links.light([], 'crossed');
    if (gesture?.kind === 'message' && gesture.resume) play();
  }

  /** Drags a message. This pauses the run, since the message would otherwise arrive while it is held. */
  #drag(gesture: Gesture & { kind: 'message' }, point: Point): void {
    if (!gesture.held && apart(gesture.from, point) <= SLACK) return;
    const [layout, frame] = [this.#targets.layout(), this.#targets.frame()];
    const at = frame ? flightOf(frame.flights, gesture.id) : -1;
    if (!layout || !frame || at < 0) {
      this.#cancel();
      return;
    }
    if (playing.value) {
      gesture.resume = true;
      pause();
    }
    const held = heldAt(layout, frame, at, point);
    const over = replicaAt(layout, point);
    held.home ||= over >= 0 && over === frame.flights[at + FLIGHT.TO];
    gesture.held = held;
    inspect({ kind: 'message', id: gesture.id });
    this.#targets.hold(held);
  }

  async #fetchCrown(): Promise<void> {
    const part = this.#crown ? null : await importOrNotify(() => import('./crown'));
    if (part) this.#crown ??= new part.HeldCrown(this.#targets.nodes);
  }

  #carry(gesture: Gesture & { kind: 'crown' }, point: Point, pointer: number): void {
    const space = this.#targets.layout();
    if (!space || (!gesture.carried && apart(gesture.from, point) <= SLACK)) return;
    clearTimeout(this.#longPress);
    if (!gesture.carried) this.#targets.root.setPointerCapture(pointer);
    gesture.carried = true;
    this.#crown?.carry(space, point);
  }

  #release(gesture: Gesture & { kind: 'message' }): void {
    const { id, held, resume } = gesture;
    this.#targets.hold(null);
    if (!held) {
      // Otherwise it would arrive before anyone can press a button beside it.
      pause();
      inspect({ kind: 'message', id });
      return;
    }
    const done = held.home
      ? act({ do: 'deliver', message: id })
      : Math.abs(held.by) < NO_SHIFT
        ? Promise.resolve(null)
        : act({ do: 'delay', message: id, by_ms: Math.round(held.by) / 1000 });
    void done.then(() => {
      if (resume) play();
    });
  }

  #draw(points: Point[], point: Point): void {
    const last = points.at(-1);
    if (last && apart(last, point) < 2) return;
    points.push(point);
    const { stroke, links, layout } = this.#targets;
    stroke.setAttribute('points', points.map(({ x, y }) => `${x.toFixed(1)},${y.toFixed(1)}`).join(' '));
    const space = layout();
    if (space) links.light(linksCrossed(space, points), 'crossed');
  }

  #cutAcross(points: Point[]): void {
    const { stroke, links, layout } = this.#targets;
    stroke.removeAttribute('points');
    links.light([], 'crossed');
    const space = layout();
    const crossed = space ? linksCrossed(space, points).filter(([a, b]) => !links.isCut(a, b)) : [];
    if (crossed.length === 0) return;
    void act({ do: 'cut', links: crossed.map(([a, b]) => [replicaName(a), replicaName(b)]) });
  }

  /** Highlights what the pointer is on. Moves come faster than frames, so only the last one before a frame counts. */
  #look(point: Point | null, node: Element | null = null): void {
    const { root, links, layout, frame } = this.#targets;
    const [space, now] = [layout(), frame()];
    const name = node?.getAttribute('data-name');
    if (!point || !space || !now || node) {
      this.#lookAt = null;
      links.light([], 'hovered');
      root.dataset['over'] = '';
      hover(node && name ? { kind: node.classList.contains('client') ? 'client' : 'replica', name } : null);
      return;
    }
    if (this.#lookAt === null) {
      requestAnimationFrame(() => {
        const last = this.#lookAt;
        this.#lookAt = null;
        if (last) this.#lookNow(last);
      });
    }
    this.#lookAt = point;
  }

  #lookNow(point: Point): void {
    const { root, links, layout, frame } = this.#targets;
    const [space, now] = [layout(), frame()];
    if (!space || !now || this.#gesture) return;
    const at = tool.value === 'cut' ? -1 : this.#messageAt(now, point, REACH.mouse);
    const id = at < 0 ? null : now.flights[at + FLIGHT.ID]!;
    const old = hovered.peek();
    const entry = id === null && tool.value !== 'cut' ? this.#entryAt(point) : null;
    const pointed = id === null ? entry : ({ kind: 'message', id } as const);
    if (old?.kind === 'operation' || !samePick(old, pointed)) {
      hover(id === null ? entry : pointedMessage(now.flights, at));
    }
    const link = !pointed && tool.value !== 'cut' ? linkAt(space, point, REACH.link, links.isDrawn) : null;
    links.light(link ? [link] : [], 'hovered');
    const canDrag = id !== null || (tool.value !== 'cut' && this.#crownAt(point) >= 0);
    root.dataset['over'] = canDrag ? 'message' : entry || link || this.#editableAt(point) ? 'link' : '';
  }

  /** Opens menus and selects. A menu that opened any earlier would be closed by the same press that opened it. */
  #click(event: MouseEvent): void {
    const pressed = this.#pressed;
    this.#pressed = null;
    const node = nodeOf(event.target);
    // With a selection, a press beside it only deselects.
    const edited = pressed && !selected.peek() && this.#editableAt(pressed.from);
    const entry = pressed && this.#entryAt(pressed.from);
    if (entry) inspect(entry);
    else if (pressed?.link)
      openMenu({ kind: 'link', ends: pressed.link, x: event.clientX, y: event.clientY });
    else if (edited) editRegions(edited);
    else if (pressed) clearSelection();
    else if (node) choose(node);
  }

  #editableAt(point: Point): RegionEditorTarget | undefined {
    const layout = this.#targets.layout();
    return layout && canEditRegions.peek() && tool.peek() === 'select'
      ? regionPartAt(layout, point)
      : undefined;
  }

  #menu(event: MouseEvent): void {
    const node = nodeOf(event.target);
    if (!node) return;
    event.preventDefault();
    clearTimeout(this.#longPress);
    // The context-menu key has no position.
    const box = node.getBoundingClientRect();
    const placed = event.clientX !== 0 || event.clientY !== 0;
    this.#openFor(node, placed ? event.clientX : box.right, placed ? event.clientY : box.top);
  }

  #key(event: KeyboardEvent): void {
    const node = nodeOf(event.target);
    if (!node || (event.key !== 'Enter' && event.key !== ' ')) return;
    // If the node is already selected, Space plays or pauses.
    if (event.key === ' ' && samePick(selected.peek(), pickOf(node))) return;
    event.preventDefault();
    choose(node);
    const box = node.querySelector('.body')?.getBoundingClientRect();
    if (event.key === 'Enter' && box) this.#openFor(node, box.right + 6, box.top);
  }

  #openFor(node: Element, x: number, y: number): void {
    const name = nameOf(node);
    choose(node);
    if (!node.classList.contains('client')) openMenu({ kind: 'replica', name, x, y });
  }

  #awaitLongPress(event: PointerEvent, node: Element): void {
    if (event.pointerType !== 'touch') return;
    const { clientX, clientY } = event;
    clearTimeout(this.#longPress);
    this.#longPress = setTimeout(() => {
      this.#openFor(node, clientX, clientY);
      ignoreLift();
    }, LONG_PRESS);
  }

  #point(event: PointerEvent): Point {
    const { root } = this.#targets;
    const [box, zoom] = [root.getBoundingClientRect(), zoomOf(root)];
    return { x: (event.clientX - box.left) / zoom, y: (event.clientY - box.top) / zoom };
  }
}

/** The menu opens under the finger, so lifting the finger would click one of its items. */
function ignoreLift(): void {
  const done = new AbortController();
  const options = { signal: done.signal, capture: true, passive: false };
  const lifted = (event: TouchEvent): void => {
    if (event.cancelable) event.preventDefault();
    done.abort();
  };
  addEventListener('touchend', lifted, options);
  // The browser may have canceled this touch. The next one must click again.
  addEventListener('touchstart', () => done.abort(), options);
}

const apart = (a: Point, b: Point): number => Math.hypot(a.x - b.x, a.y - b.y);

const reachOf = (event: PointerEvent): number => (event.pointerType === 'touch' ? REACH.touch : REACH.mouse);

const nodeOf = (target: EventTarget | null): Element | null =>
  target instanceof Element ? target.closest('[data-name]') : null;

const nameOf = (node: Element): string => node.getAttribute('data-name') ?? '';

/** A press on the empty stage takes the focus away from whatever has it. */
function keepFocusOff(event: MouseEvent): void {
  if (nodeOf(event.target)) return;
  event.preventDefault();
  if (document.activeElement instanceof HTMLElement) document.activeElement.blur();
}

const pickOf = (node: Element): Pick => ({
  kind: node.classList.contains('client') ? 'client' : 'replica',
  name: nameOf(node),
});

function choose(node: Element): void {
  inspect(pickOf(node));
}
