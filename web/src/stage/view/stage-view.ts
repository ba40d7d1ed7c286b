/**
 * Keeps the stage in step with the state. It draws when it is resized, and otherwise at most once per refresh of the
 * screen, if something has changed. There are no components in between: attributes are set where they differ. Gestures,
 * the painter, regions and the marks of cut links are loaded once the cluster runs.
 */

import { computed, effect, signal } from '@preact/signals';
import { carries, replicaName } from '../../engine/protocol/packed';
import { FLIGHT, type Frame } from '../../engine/protocol/protocol';
import { frame, onceRunning, playback, playing, settings, shownName } from '../../state/run/run';
import { hovered, selected, watchEntries, type Hover } from '../../state/run/selection';
import type { ShownStage } from '../labels/stage-labels';
import { readOnly } from '../../state/read-only';
import { sceneOf } from '../replicas/frame-scene';
import { stageChoice } from '../labels/layers';
import { boxedRegions } from '../layout/boxed-regions';
import { zoomOf, type Layout, type StageSize } from '../layout/geometry';
import type { GestureTargets } from '../input/gestures';
import { Links } from '../network/links';
import type { Held } from '../messages/held';
import type { Network } from '../network/network';
import type * as Marks from '../labels/network-marks';
import { Nodes, svg } from '../replicas/nodes';
import type { Painter } from '../painter/painter';
import { palette, watchPalette } from '../draw/palette';
import {
  lastCutOf,
  NO_LABELS,
  trafficOf,
  type PainterUpdate,
  type Picture,
  type StageMoment,
} from '../messages/picture';
import type { Scene } from '../scene/scene';
import { layOutStage, type LayoutOptions } from '../layout/stage-layout';
import {
  comparedIndex,
  hasLongCommands,
  hidesMessages,
  needsLogs,
  scrolledTo,
  showsMarkers,
  wantedView,
} from '../../state/controls/view-choice';
import { factOptions, holdsCaption, placedLabels, toldStep, typefaceFile } from './late-parts';

export interface Parts {
  root: HTMLElement;
  links: SVGGElement;
  marks: SVGGElement;
  canvas: HTMLCanvasElement;
  nodes: SVGGElement;
  stroke: SVGPolylineElement;
}

const state = {
  /** Where replicas and clients are, for the buttons that stand beside them. */
  stageLayout: signal<Layout | null>(null),
  /** What the stage shows. `cards.tsx` lays out the labels for it. */
  shownStage: signal<ShownStage | null>(null),
  /** What the painter was last given. */
  stageMoment: signal<StageMoment | null>(null),
};

export const { stageLayout, shownStage, stageMoment } = readOnly(state);

const hidesLogs = computed(() => stageChoice.value.logs === false || frame.value?.hasNoLogs === true);
const hasLetters = computed(() => stageChoice.value.letters !== undefined);

export const layoutOptions = computed((): LayoutOptions => ({
  view: wantedView.value,
  hidesLogs: hidesLogs.value,
  hasMarkers: showsMarkers.value,
  needsLogs: needsLogs.value,
  hasLongCommands: hasLongCommands.value,
  hasLetters: hasLetters.value,
}));

export const circleName = (row: number): string => shownName(replicaName(row), 10);

export class StageView {
  readonly #root: HTMLElement;
  readonly #links: Links;
  readonly #nodes: Nodes;
  readonly #circles = svg('g', { class: 'plain-circles' });
  readonly #canvas: HTMLCanvasElement;
  /** Until the painter has loaded, its updates are collected. */
  readonly #unpainted: PainterUpdate = {};
  #painter: Painter = { send: (update) => void Object.assign(this.#unpainted, update), end: () => undefined };
  readonly #targets: GestureTargets;
  readonly #still = matchMedia('(prefers-reduced-motion: reduce)');
  #layout: Layout | null = null;
  /** Undefined while it loads, and null if that failed. */
  #marks: typeof Marks | null | undefined;
  #network: Network | null = null;
  /** What the layout and the network were made from. */
  #keys = { layout: '', network: '' };
  #size: StageSize = { width: 0, height: 0 };
  #ratio = 1;
  #scene: Scene | null = null;
  /** What the scene was made from, and the scene as text. */
  #sceneSources: unknown[] = [];
  #sceneText = '';
  #held: Held | null = null;
  /** The dropped messages of frames that have not been drawn yet. */
  #dropped: Float64Array[] = [];
  #waiting = 0;

  constructor({ root, links, marks, canvas, nodes, stroke }: Parts) {
    this.#root = root;
    this.#links = new Links(links, marks);
    marks.after(this.#circles);
    this.#nodes = new Nodes(nodes);
    this.#canvas = canvas;
    this.#targets = {
      root,
      links: this.#links,
      nodes,
      stroke,
      layout: () => this.#layout,
      frame: shownFrame,
      scene: () => this.#scene,
      moment: () => stageMoment.peek(),
      hold: (held) => {
        this.#held = held;
        this.#ask();
      },
    };
  }

  /** Follows the state until the returned function is called. */
  follow(): () => void {
    const over = new AbortController();
    const sizes = new ResizeObserver(() => this.#measure());
    sizes.observe(this.#root);
    void onceRunning(() => import('../input/gestures')).then(
      (part) => part && new part.Gestures(this.#targets).listen(over.signal),
    );
    void onceRunning(() => import('../painter/painter')).then((part) => {
      if (!part || over.signal.aborted) return;
      this.#painter = part.painterFor(this.#canvas);

      const { typeface, ...state } = this.#unpainted;
      this.#painter.send(state);
      if (typeface) this.#painter.send({ typeface });
    });
    void onceRunning(() => import('../labels/network-marks')).then((part) => {
      this.#marks = part;
      this.#root.style.opacity = '';
      this.#keys.network = '';
      this.#ask();
    });
    const ends = [
      watchPalette(),
      typefaceFile.subscribe((typeface) => typeface && this.#painter.send({ typeface })),
      // Another playback has other names.
      playback.subscribe(() => this.#place()),
      layoutOptions.subscribe(() => this.#place()),
      effect(watchTrays),
      effect(() => this.#take(frame.value)),
      ...[playing, toldStep, holdsCaption, needsLogs, settings, factOptions].map((source) =>
        source.subscribe(() => this.#ask()),
      ),
      placedLabels.subscribe((labels) => {
        if (!labels) return;

        this.#nodes.placeRoles(labels.roles);
        const { taken, inFront, ofClients } = labels;
        this.#painter.send({ labels: { taken, inFront, ofClients } });
        this.#ask();
      }),
      effect(() => {
        this.#nodes.mark(selected.value, hovered.value);
        this.#ask();
      }),
      effect(() => {
        if (!palette.value) return;
        this.#painter.send({ palette: palette.value });
        this.#ask();
      }),
      () => sizes.disconnect(),
      () => over.abort(),
      () => cancelAnimationFrame(this.#waiting),
      () => this.#painter.end(),
    ];
    return () => {
      for (const end of ends) end();
    };
  }

  /** Takes every frame, even those too fast to draw, because each lists its own dropped messages. */
  #take(now: Frame | null): void {
    if (now) {
      if (now.dropped.length > 0 && !hidesMessages.peek()) this.#dropped.push(now.dropped);
      const { replicas, clients } = this.#layout ?? { replicas: [], clients: [] };
      if (replicas.length !== now.cuts.length || clients.length !== now.clients) this.#place();

      // The ring must not stand in for regions whose code is still loading.
      this.#root.style.opacity = this.#marks === undefined && now.layout ? '0' : '';
    }
    this.#ask();
  }

  #measure(): void {
    const { clientWidth: width, clientHeight: height } = this.#root;
    if (width === 0 || height === 0) return;

    const toolbar = this.#root.closest('.stage-ring')?.querySelector('.toolbar, .whole-page');
    const style = toolbar ? getComputedStyle(toolbar) : undefined;
    const hasToolbar = style !== undefined && style.display !== 'none' && style.position === 'absolute';
    this.#size = { width, height, hasToolbar };
    this.#ratio = Math.min(3, (devicePixelRatio || 1) * zoomOf(this.#root));
    this.#place();

    // The browser paints before the next animation frame. It would show the new nodes without role and term, and
    // then with the labels of the last layout.
    this.#draw();
  }

  #place(): void {
    const now = frame.peek();
    const options = layoutOptions.peek();
    if (!now || this.#size.width === 0) return;

    this.#keys = { layout: this.#marks?.layoutKey(now) ?? '', network: '' };
    this.#layout =
      this.#marks?.layOutFrame(this.#size, now, options) ??
      layOutStage(this.#size, { replicas: now.cuts.length, clients: now.clients }, options);
    // Regions get more height. The run decides that, and not the layout: a table that fits only with that
    // height has no regions, so the two would take turns forever.
    this.#root.classList.toggle('has-regions', boxedRegions(now.layout).length > 0);
    const { trays, hasChips } = this.#layout;
    this.#root.dataset['logs'] = trays ? `${trays.view} of ${trays.columns}` : hasChips ? 'chips' : 'none';
    this.#painter.send({ layout: this.#layout, size: { ...this.#size, ratio: this.#ratio } });
    this.#links.place(this.#layout);
    this.#circles.replaceChildren(...plainCircles(this.#layout));
    this.#nodes.place(this.#layout);
    this.#nodes.show(now);
    state.stageLayout.value = this.#layout;
    this.#ask();
  }

  #ask(): void {
    if (this.#waiting !== 0) return;
    this.#waiting = requestAnimationFrame(() => {
      this.#waiting = 0;
      this.#draw();
    });
  }

  /** Returns whether it has changed. */
  #showNetwork(now: Frame): boolean {
    const usual = settings.peek()?.network;
    const key = now.cuts.join() + (now.layout ? JSON.stringify([now.layout, usual]) : '');
    if (!this.#marks || key === this.#keys.network) return false;

    // The first layout was a plain ring. Rebuilding it without need would lose a click on a replica.
    const plain = { cuts: new Uint32Array(now.cuts.length), clients: now.clients };
    if (this.#marks.layoutKey(now) !== (this.#keys.layout || this.#marks.layoutKey(plain))) this.#place();

    this.#keys.network = key;
    this.#network = this.#marks.networkOf(now, usual);
    this.#links.show(this.#network.cuts, this.#marks.networkMarks(this.#layout!, this.#network));
    return true;
  }

  /** The scene, if it has changed. While nothing happens, frames share their records. */
  #changedScene(now: Frame): PainterUpdate {
    const [options, pick, hover] = [factOptions.peek(), selected.peek(), hovered.peek()];
    const told = shownStep();
    const sources = [now.replicas, options, told, pick, hover, this.#marks];
    if (sources.every((source, nth) => source === this.#sceneSources[nth])) return {};
    this.#sceneSources = sources;

    const scene = sceneOf(now, circleName);
    this.#marks?.markScene(scene, now, options, pick, hover, told);
    const text = JSON.stringify(scene);
    if (text === this.#sceneText) return {};

    this.#scene = scene;
    this.#sceneText = text;
    return { scene };
  }

  #draw(): void {
    const now = shownFrame();
    if (!this.#layout || !now) return;

    const changes = this.#changedScene(now);
    const hasNewNetwork = this.#showNetwork(now);
    const hasNewRoles = this.#nodes.show(now);
    if (this.#network && (hasNewNetwork || hasNewRoles)) {
      state.shownStage.value = {
        layout: this.#layout,
        network: this.#network,
        replicas: this.#nodes.labels(),
      };
    }

    const pick = selected.peek();
    const kept = playback.peek()?.keptAt(now.now)?.event.id;
    const chosen = pick?.kind === 'message' ? pick.id : kept;
    const picture: Picture = {
      ...trafficOf(now),
      kept,
      dropped: joined(this.#dropped),
      marked: [
        ...new Set([...messagesOf(hovered.peek(), now.flights), ...(chosen === undefined ? [] : [chosen])]),
      ],
      focus: factOptions.peek().focus?.follower,
      held: this.#held,
      told: shownStep(),
      lastCut: lastCutOf(now, stageMoment.peek()?.picture),
      pose: poseNow(),
      reducedMotion: this.#still.matches,
    };
    this.#painter.send({ ...changes, picture });
    this.#dropped = [];

    const labels = placedLabels.peek() ?? NO_LABELS;
    state.stageMoment.value = { layout: this.#layout, scene: this.#scene!, picture, labels };
  }
}

function poseNow(): Picture['pose'] {
  if (playing.peek()) return holdsCaption.peek() ? 'resting' : 'moving';
  return needsLogs.peek() || factOptions.peek().focus ? 'resting' : 'paused';
}

/** A caption or a task may speak of any message, and not only of the step's. */
const shownStep = (): Picture['told'] => (poseNow() === 'resting' ? undefined : toldStep.peek());

function shownFrame(): Frame | null {
  const now = frame.peek();
  return now && hidesMessages.peek() ? { ...now, flights: new Float64Array() } : now;
}

/** These stand for the replicas until the painter has loaded, and covers them. */
const plainCircles = ({ replicas, radius }: Layout): Node[] =>
  replicas.map(({ x, y }) => svg('circle', { cx: x, cy: y, r: radius - 1 }));

/** Asks for the entries that the trays have room for. */
function watchTrays(): void {
  const count = stageLayout.value?.trays?.columns ?? 1;
  const compared = comparedIndex.value;
  const first = scrolledTo.value ?? (compared === null ? undefined : startAround(compared, count));
  watchEntries(first, count);
}

/** The first index of a window that shows an entry and a few after it. */
function startAround(index: number, count: number): number {
  if (index < count) return 1;
  return Math.max(1, index - count + Math.floor(count / 5) + Math.min(2, count - 1));
}

/** The hovered message, or all messages that carry the hovered entry. */
function messagesOf(pick: Hover, flights: Float64Array): number[] {
  if (pick?.kind === 'message') return [pick.id];
  const found: number[] = [];
  for (let at = 0; pick?.kind === 'entry' && at < flights.length; at += FLIGHT.STRIDE) {
    if (carries(flights, at, pick.index)) found.push(flights[at + FLIGHT.ID]!);
  }
  return found;
}

function joined(parts: readonly Float64Array[]): Float64Array {
  const whole = new Float64Array(parts.reduce((sum, part) => sum + part.length, 0));
  let at = 0;
  for (const part of parts) {
    whole.set(part, at);
    at += part.length;
  }
  return whole;
}
