/**
 * Whether lessons and exercises are loaded: once the user has asked for them, or if one was open before a reload.
 * The tab remembers which one until it is closed.
 */
import { signal } from '@preact/signals';
import { writeStorage, readStorageOnReload } from '../browser/storage';
import { importOrNotify } from '../browser/parts';
import { readOnly } from '../read-only';

const STORAGE_KEY = 'raft-playground.at-hand';

const state = {
  learning: signal(false),
  /** The address of the lesson or exercise whose run is on the stage. */
  activityOnStage: signal<string | null>(null),
};

export const { learning, activityOnStage } = readOnly(state);

/** The lessons are a layer above, and report here what they have put on the stage. */
export function reportActivityOnStage(address: string | null): void {
  state.activityOnStage.value = address;
}

interface Activities {
  openLesson(target: string): Promise<void>;
  openExercise(id: string): Promise<void>;
  openStep(id: string): Promise<void>;
  leave(): void;
}

let load: () => Promise<Activities>;

/** The lessons are a layer above the routes, so `main.tsx` says how to load them. */
export const setActivityLoader = (loader: typeof load): void => void (load = loader);

/** From now on, the page shows the cards of lessons and exercises. */
export function beginLearning(): void {
  state.learning.value = true;
}

/** Null if the code could not be fetched, which is reported. */
export function activities(): Promise<Activities | null> {
  beginLearning();
  return importOrNotify(load);
}

/** Closes the lesson or exercise, if one is open. */
export async function leaveActivity(): Promise<void> {
  if (learning.peek()) (await activities())?.leave();
}

/** Stores which lesson or exercise is open; null for none. */
export const storeOpenLesson = (text: string | null): void =>
  writeStorage(STORAGE_KEY, text, 'sessionStorage');

/** What was open before the page was reloaded. */
export const openLessonBefore = (): string | null => readStorageOnReload(STORAGE_KEY);
