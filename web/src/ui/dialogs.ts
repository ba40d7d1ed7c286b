/** What covers the stage: a dialog, or a place. A place is a page of its own, with an address and a title. */
import { computed, signal } from '@preact/signals';
import { readOnly } from '../state/read-only';

export const PLACES = {
  lessons: { title: 'Learn', section: 'learn' },
  rules: { title: 'The rules of Raft', section: 'learn' },
  gallery: { title: 'Scenarios', section: 'play' },
  practice: { title: 'All practice', section: 'learn' },
  puzzles: { title: 'Log puzzles', section: 'learn' },
  replica: { title: 'You are the replica', section: 'learn' },
  'what-if': { title: 'What if?', section: 'learn' },
  debug: { title: 'Debug', section: 'debug' },
  grader: { title: 'Course tests on our Raft', section: 'debug' },
  teach: { title: 'For teachers', section: 'teach' },
} as const;

export type PlaceName = keyof typeof PLACES;

export type DialogName =
  | PlaceName
  | 'help'
  | 'state'
  | 'paste'
  | 'groups'
  | 'members'
  | 'share'
  | 'copy'
  | 'export'
  | 'language';

const state = {
  /** The one dialog or place that is open. */
  openDialog: signal<DialogName | null>(null),
  /** Replaces the place's title while the place shows an activity of another kind, such as a level. */
  placeTitle: signal<string | null>(null),
  /** Whether a modal dialog is on screen. It may also stand over a place. */
  isModal: signal(false),
};

export const { openDialog, placeTitle, isModal } = readOnly(state);

export const openPlace = computed(() => {
  const name = openDialog.value;
  return name !== null && name in PLACES ? (name as PlaceName) : null;
});

/** Replaces the dialog or place that is open. */
export function showDialog(name: Exclude<DialogName, PlaceName>): void {
  state.openDialog.value = name;
}

/** Replaces the dialog or place that is open. */
export function showPlace(name: PlaceName): void {
  state.openDialog.value = name;
}

/** Closes the dialog or place, which leads back to the stage. */
export function closeDialog(): void {
  state.openDialog.value = null;
}

export function toggleDialog(name: DialogName): void {
  state.openDialog.value = openDialog.peek() === name ? null : name;
}

/** Returns a function that gives the place its own title back. */
export function retitlePlace(title: string): () => void {
  state.placeTitle.value = title;
  return () => void (state.placeTitle.value = null);
}

/** Returns the function to call when the modal dialog is gone. */
export function noteModal(): () => void {
  state.isModal.value = true;
  return () => void (state.isModal.value = false);
}
