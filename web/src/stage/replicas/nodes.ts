/**
 * Replicas and clients as SVG: named, focusable buttons that are updated only where they changed.
 *
 * The canvas below draws a replica's circle and log. Its button adds the role in words, and the rings of focus and faults.
 */

import { clientName, replicaName } from '../../engine/protocol/packed';
import { NOTE, ROLE, type Frame } from '../../engine/protocol/protocol';
import type { Hover, Pick } from '../../state/run/selection';
import { playback, playing, shownName, wallClock } from '../../state/run/run';
import type { ClientSpot, Layout, ReplicaSpot } from '../layout/geometry';
import { linksText, regionOf, timerText } from './replica-words';
import {
  NOTES,
  roleFontSize,
  roleLabel,
  roleWord,
  sinceText,
  statesOf,
  type PlacedRole,
  type ReplicaState,
  type RoleLabel,
} from './role-label';
import { sizesOf, type Sizes } from '../layout/trays';

const SVG = 'http://www.w3.org/2000/svg';

export function svg<Name extends keyof SVGElementTagNameMap>(
  name: Name,
  attributes: Record<string, string | number> = {},
  ...children: Node[]
): SVGElementTagNameMap[Name] {
  const element = document.createElementNS(SVG, name);
  for (const [key, value] of Object.entries(attributes)) element.setAttribute(key, String(value));
  element.append(...children);
  return element;
}

interface Look extends ReplicaState {
  violated: boolean;
  /** Its region and its cut links, in words. */
  links: string;
}

class ReplicaNode {
  readonly element: SVGGElement;
  readonly #name: string;
  readonly #spot: ReplicaSpot;
  readonly #sizes: Sizes;
  readonly #halo = svg('circle', { class: 'halo' });
  readonly #body = svg('circle', { class: 'body' });
  readonly #role = svg('text', { class: 'role' });
  readonly #note = svg('tspan', { class: 'note' });
  readonly #word = svg('tspan');
  readonly #yours: SVGTSpanElement | null;
  #look: Look | null = null;
  #isLong = false;
  #description = '';
  label!: RoleLabel;

  constructor(name: string, spot: ReplicaSpot, layout: Layout) {
    this.#name = shownName(name);
    this.#spot = spot;
    this.#sizes = sizesOf(layout);
    this.#moveRole(spot.label);
    this.#role.setAttribute('font-size', String(roleFontSize(layout)));
    this.#yours = playback.peek()?.isYours(name) ? svg('tspan', { class: 'yours' }) : null;
    this.#role.append(this.#word, this.#note, this.#yours ?? '');
    this.element = svg(
      'g',
      {
        class: 'replica',
        role: 'button',
        tabindex: -1,
        'aria-haspopup': 'menu',
        'data-name': name,
        transform: `translate(${spot.x} ${spot.y})`,
      },
      this.#halo,
      this.#body,
      this.#role,
    );
  }

  /** Returns whether anything has changed. */
  show(look: Look): boolean {
    const fields = Object.keys(look) as (keyof Look)[];
    if (fields.every((field) => look[field] === this.#look?.[field])) return false;

    this.#look = look;
    this.#render(look);
    return true;
  }

  placeRole(place: PlacedRole | undefined): void {
    this.element.classList.toggle('unlabelled', !place);
    if (place)
      this.#moveRole({ x: place.x + place.width / 2, y: place.y + 0.75 * place.height, anchor: 'middle' });
    else this.#moveRole({ ...this.#spot, anchor: 'middle' });

    const isLong = place?.isLong ?? false;
    if (isLong === this.#isLong) return;
    this.#isLong = isLong;
    if (this.#look) this.#render(this.#look);
  }

  #moveRole({ x, y, anchor }: ReplicaSpot['label']): void {
    const attributes = { x: String(x - this.#spot.x), y: String(y - this.#spot.y), 'text-anchor': anchor };
    for (const [name, value] of Object.entries(attributes)) {
      if (this.#role.getAttribute(name) !== value) this.#role.setAttribute(name, value);
    }
  }

  describe(description: string): void {
    if (description === this.#description) return;
    this.#description = description;
    this.element.setAttribute('aria-description', description);
  }

  #render(look: Look): void {
    const { up, role, term, downSince, member, host, deposed, violated, links } = look;
    const word = roleWord(look);
    const set = member === 'old' || member === 'new' ? `${member} voter` : '';
    const state = !up ? 'down' : role === ROLE.PRE_CANDIDATE ? 'candidate' : word;
    const { dataset } = this.element;
    dataset['state'] = state;
    dataset['violated'] = String(violated);
    const [trouble, refuses] = [NOTES[host]!, host >= NOTE.EMPTY_DISK];
    dataset['held'] = String(host === NOTE.WAITS_FOR_DISK || host === NOTE.PAUSED);
    dataset['fault'] = String(host >= NOTE.PAUSED);
    dataset['deposed'] = String(deposed);

    const radius = state === 'leader' && !deposed ? this.#sizes.leaderRadius : this.#sizes.radius;
    this.#body.setAttribute('r', String(radius - 2));
    this.#halo.setAttribute('r', String(radius + 4));

    const since = sinceText(look, wallClock(downSince)?.slice(0, 8));
    this.label = roleLabel(look, this.#yours !== null);
    const parts = this.#isLong ? this.label.long : this.label.short;
    for (const [nth, span] of [this.#word, this.#note, this.#yours].entries())
      span?.replaceChildren(parts[nth]!);

    const note = trouble || 'deposed';
    const yours = this.#yours ? ' yours' : '';
    // The accessible name contains the visible text, in the same order.
    const down = refuses ? `down ${note}, refuses to start` : `down${yours}, crashed ${since}`;
    const status = up
      ? `${word}${trouble || deposed ? ` ${note}` : set && ` ${set}`}${yours}, term ${term < 0 ? 'unknown' : term}, up`
      : `${down}, term ${term < 0 ? 'unknown' : term}`;
    this.element.setAttribute(
      'aria-label',
      `${this.#name}, ${status}${links && `, ${links}`}${violated ? ', violates an invariant' : ''}`,
    );
  }
}

class ClientNode {
  readonly element: SVGGElement;

  constructor(name: string, spot: ClientSpot, region: string | undefined) {
    const { halfWidth: w, halfHeight: h } = spot;
    const text = svg('text', { class: 'name', y: 0.33 * h, 'font-size': Math.max(11.5, 0.94 * h) });
    text.textContent = shownName(name, 5);
    this.element = svg(
      'g',
      {
        class: 'client',
        role: 'button',
        tabindex: -1,
        'data-name': name,
        'aria-label': `${shownName(name)}, client${region ? `, in ${region}` : ''}`,
        transform: `translate(${spot.x} ${spot.y})`,
      },
      svg('rect', { class: 'halo', x: -w - 4, y: -h - 4, width: 2 * w + 8, height: 2 * h + 8, rx: 12 }),
      svg('rect', { class: 'body', x: -w, y: -h, width: 2 * w, height: 2 * h, rx: 9 }),
      text,
    );
  }
}

/** All nodes of a layout. Only one of them is a tab stop; arrow keys move between them. */
export class Nodes {
  readonly #group: SVGGElement;
  #replicas: ReplicaNode[] = [];
  #all: SVGGElement[] = [];
  #stop = 0;
  #marked: [Pick, Hover] = [null, null];

  constructor(group: SVGGElement) {
    this.#group = group;
    group.addEventListener('keydown', (event) => this.#move(event));
    group.addEventListener('focusin', (event) => {
      const at = this.#all.indexOf(event.target as SVGGElement);
      if (at >= 0) this.#rest(at);
    });
  }

  /** Rebuilds the nodes for a layout. The focus stays with the node that had it. */
  place(layout: Layout): void {
    const focused = this.#all.indexOf(document.activeElement as SVGGElement);
    this.#replicas = layout.replicas.map((spot, i) => new ReplicaNode(replicaName(i), spot, layout));
    const clients = layout.clients.map((spot, k) => {
      const region = layout.regions.find(({ slots }) => slots.includes(layout.replicas.length + k));
      return new ClientNode(clientName(k), spot, region?.name);
    });
    this.#all = [...this.#replicas, ...clients].map((node) => node.element);
    this.#group.replaceChildren(...this.#all);
    this.#rest(Math.min(this.#stop, Math.max(0, this.#all.length - 1)));
    if (focused >= 0) this.#all[focused]?.focus();
    this.mark(...this.#marked);
  }

  /** Returns whether a replica has changed, so that its label may need another place. */
  show(frame: Frame): boolean {
    const states = statesOf(frame);
    const hasCuts = frame.cuts.some((cut) => cut !== 0);
    let hasChanged = false;

    for (const [i, node] of this.#replicas.entries()) {
      const region = regionOf(frame, replicaName(i));
      const links = [region && `in ${region}`, hasCuts && linksText(frame.cuts, i)]
        .filter(Boolean)
        .join(', ');
      const violated = frame.violation?.replicas.includes(replicaName(i)) ?? false;
      if (node.show({ ...states[i]!, violated, links })) hasChanged = true;
      node.describe(timerText(frame, i, playing.peek()));
    }
    for (const [k, client] of this.#all.slice(this.#replicas.length).entries()) {
      const program = frame.mechanisms?.clients?.find((facts) => facts.client === k)?.program;
      client.classList.toggle('idle', playback.peek()?.isIdle(k, frame.now) ?? false);
      client.classList.toggle('dead', program === 'dead');
      client.classList.toggle('held-up', program === 'paused' || program === 'cut off');
    }
    if (this.#all[this.#stop]?.classList.contains('idle')) this.#rest(0);
    return hasChanged;
  }

  /** What the layout of labels needs to know about each replica. */
  labels() {
    return this.#replicas.map(({ label, element }, row) => ({
      name: shownName(replicaName(row), 8),
      label,
      hasCrown: element.dataset['state'] === 'leader',
      isDeposed: element.dataset['deposed'] === 'true',
    }));
  }

  placeRoles(places: readonly (PlacedRole | undefined)[]): void {
    for (const [row, node] of this.#replicas.entries()) node.placeRole(places[row]);
  }

  mark(selected: Pick, hovered: Hover): void {
    this.#marked = [selected, hovered];
    for (const element of this.#all) {
      const name = element.dataset['name'];
      const isOf = (pick: Hover) => pick !== null && 'name' in pick && pick.name === name;
      element.classList.toggle('selected', isOf(selected));
      element.classList.toggle(
        'hovered',
        isOf(hovered) || (hovered?.kind === 'entry' && hovered.replica === name),
      );
      element.setAttribute('aria-pressed', String(isOf(selected)));
    }
  }

  focus(name: string): void {
    this.#all.find((element) => element.dataset['name'] === name)?.focus();
  }

  #rest(at: number): void {
    this.#stop = at;
    for (const [i, element] of this.#all.entries()) element.setAttribute('tabindex', i === at ? '0' : '-1');
  }

  #move(event: KeyboardEvent): void {
    const seen = this.#all.filter((element) => !element.classList.contains('idle'));
    const count = seen.length;
    const steps: Record<string, number> = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 };
    const step = steps[event.key];
    const to =
      event.key === 'Home'
        ? 0
        : event.key === 'End'
          ? count - 1
          : step
            ? (seen.indexOf(this.#all[this.#stop]!) + step + count) % count
            : -1;
    if (to < 0) return;
    event.preventDefault();
    seen[to]?.focus();
  }
}
