/** The column beside the stage, for the user's own program, logs or a tool such as Compare, and what it adds to the stage. */
import { computed, signal } from '@preact/signals';
import type { ComponentType } from 'preact';
import type { Origin } from '../../engine/playback/origins';
import type { Player } from '../../engine/playback/player';
import { readOnly } from '../../state/read-only';
import { playback } from '../../state/run/run';

export interface Bench {
  name: string;
  Panel: ComponentType;
  /** On the stage. */
  Overlay?: ComponentType;
  /** Whether it belongs to the site's Debug section. The others are tools of the current run. */
  isDebug?: boolean;
  /** Whether it covers the stage now, so that Play has to close it. */
  hidesStage?(): boolean;
  /** The fragment that opens it again. */
  address?: string;
}

type PlaceLink = ComponentType<Origin & { alone: boolean }>;

const state = {
  /** Null while the column is closed. */
  workbench: signal<Bench | null>(null),
  /** A note below the stage, such as that its run is out of date. It outlasts the workbench. */
  runNote: signal<ComponentType | null>(null),
  /** Shows a place in the user's code as a link into the editor. */
  placeLink: signal<PlaceLink | null>(null),
  /** The playback without replicas that stands on the stage until the user's code runs. */
  emptyPlayback: signal<Player | null>(null),
};

export const { workbench, runNote, placeLink } = readOnly(state);

/** Whether the stage waits for a run of the user's code. */
export const isStageEmpty = computed(
  () => playback.value !== null && playback.value === state.emptyPlayback.value,
);

/** Replaces the workbench that is open. */
export function openWorkbench(bench: Bench): void {
  state.workbench.value = bench;
}

export function closeWorkbench(): void {
  state.workbench.value = null;
}

/** Returns a function that brings back the earlier note, unless a third one has come since. */
export function showRunNote(Note: ComponentType): () => void {
  const earlier = runNote.peek();
  state.runNote.value = Note;

  return () => {
    if (runNote.peek() === Note) state.runNote.value = earlier;
  };
}

export function linkPlacesWith(Link: PlaceLink): void {
  state.placeLink.value = Link;
}

export function noteEmptyPlayback(player: Player): void {
  state.emptyPlayback.value = player;
}
