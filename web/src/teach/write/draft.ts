/**
 * The exercise being edited. Its text is the only state: the form displays it and edits one value at a time.
 * The browser stores the text, and the core parses it after each change.
 */
import { batch, computed, effect, signal } from '@preact/signals';
import { isObject } from '../../files/json-object';
import type { OpenExercise } from '../../engine/protocol/exercise-protocol';
import type { BadInput } from '../../engine/protocol/protocol';
import { beginExercise } from '../../lessons/exercise/open';
import { showPlace } from '../../ui/dialogs';
import { download } from '../../ui/download';
import { markDownloaded, sharedText } from '../../state/browser/saved-work';
import { settings } from '../../state/run/run';
import { readOnly } from '../../state/read-only';
import { parseExercise } from '../assignment/assignment-files';
import { copyAssignment } from '../assignment/share';
import type { FeedbackMessage } from '../assignment/form-message';
import { sharedForPractice } from '../assignment/keys';
import { warningsAbout } from './warnings';
import {
  clusterSizeOf,
  laidOut,
  objectIn,
  valueAt,
  withValue,
  type ClusterSize,
  type Json,
  type JsonObject,
  type Path,
} from '../own-task/json';
import example from './example.exercise.json?raw';

const STORAGE_KEY = 'raft-playground.draft';

/** The delay between the last keystroke and parsing, in ms. */
const DEBOUNCE_MS = 300;

export const EXAMPLE: string = example;

export type View = 'stage' | 'form' | 'json' | 'step';

const state = {
  draft: sharedText(STORAGE_KEY, EXAMPLE),
  view: signal<View>('stage'),
  /** Earlier drafts that were replaced as a whole, newest last. */
  replaced: signal<readonly string[]>([]),
  /** Counts replacements, so that the form resets for each exercise. */
  replaceCount: signal(0),
  /** The core's result for the draft, or null until known. */
  validation: signal<{ opened: OpenExercise; warnings: string[] } | { wrong: BadInput } | null>(null),
  /** The error to jump to in the JSON editor. */
  errorToShow: signal<BadInput | null>(null),
};

export const { draft, view, replaced, replaceCount, validation, errorToShow } = readOnly(state);

/** The parsed draft, or null if it is not a JSON object. */
export const written = computed(() => objectIn(draft.value));

export function typeDraft(text: string): void {
  state.draft.value = text;
}

/** Sets the value at a path. `undefined` removes it. */
export function write(path: Path, value: Json | undefined): void {
  const now = written.peek();
  if (now !== null) state.draft.value = textOf(withValue(now, path, value));
}

export const at = (path: Path): Json | undefined => valueAt(written.value ?? undefined, path);

export const textOf = (exercise: Json): string => `${laidOut(exercise, '', Infinity)}\n`;

export function replace(text: string): void {
  if (text === draft.peek()) return;
  batch(() => {
    state.replaced.value = [...replaced.peek(), draft.peek()];
    state.draft.value = text;
    state.replaceCount.value += 1;
  });
}

export function chooseView(chosen: View): void {
  state.view.value = chosen;
}

/** Opens the JSON editor, which then jumps to the error. */
export function showErrorInJson(error: BadInput): void {
  state.view.value = 'json';
  state.errorToShow.value = error;
}

export function markErrorShown(): void {
  state.errorToShow.value = null;
}

/** Opens an exercise in its form or, if its kind has none, as JSON. */
export function editInForm(text: string): void {
  replace(text);
  if (view.peek() !== 'json') state.view.value = objectIn(text)?.['kind'] === 'schedule' ? 'json' : 'form';
}

export function undoReplace(): void {
  const before = replaced.peek().at(-1);
  if (before === undefined) return;
  batch(() => {
    state.draft.value = before;
    state.replaced.value = replaced.peek().slice(0, -1);
    state.replaceCount.value += 1;
  });
}

/** The numbers of replicas and clients. The core resolves a scenario given by name. */
export const clusterSize = computed((): ClusterSize => {
  const given = at(['scenario']);
  const read = validation.value;
  const scenario = isObject(given)
    ? given
    : read && 'opened' in read
      ? (JSON.parse(read.opened.scenario) as JsonObject)
      : {};
  // `settings` is set by now: a run opens before any dialog does.
  return clusterSizeOf(scenario, settings.value?.limits ?? { replicas: 0, clients: 0 });
});

/** Keeps `validation` up to date. Returns a function that stops it. */
export function watchDraft(): () => void {
  let later: ReturnType<typeof setTimeout> | undefined;
  const end = effect(() => {
    const text = draft.value;
    clearTimeout(later);
    later = setTimeout(() => void read(text), validation.peek() === null ? 0 : DEBOUNCE_MS);
  });
  return () => {
    end();
    clearTimeout(later);
  };
}

async function read(text: string): Promise<void> {
  const reply = await parseExercise(text);
  const warnings = reply && 'answer' in reply ? await warningsAbout(text, reply.answer) : [];
  if (reply === null || draft.peek() !== text) return;
  state.validation.value = 'answer' in reply ? { opened: reply.answer, warnings } : { wrong: reply.refused };
}

/** Previews the draft on the stage, as a student would practise it. */
export const tryIt = (): Promise<void> => beginExercise({ exercise: draft.peek() }, () => showPlace('teach'));

export function saveDraft({ id }: Pick<OpenExercise, 'id'>): FeedbackMessage {
  download(`${id}.exercise.json`, 'application/json', draft.peek());
  markDownloaded([STORAGE_KEY]);
  return noteShared(draft.peek(), { text: '', good: true });
}

/** Copies the link to an assignment that holds only this exercise. */
export async function copyExercise(
  title: string,
  pending: Promise<string | null>,
): Promise<FeedbackMessage | null> {
  // Do not await first: some browsers allow copying only within the click itself.
  const result = await copyAssignment(
    pending.then((text) => (text === null ? null : { title, lessons: [], exercises: [{ text }] })),
  );

  const text = await pending;
  return text !== null && result?.good ? noteShared(text, result) : result;
}

/** Remembers an exercise that was shared by itself, so that it can be graded here, and adds any warning about that. */
export function noteShared(exercise: string, result: FeedbackMessage): FeedbackMessage {
  const warning = [sharedForPractice(exercise), result.warning].filter(Boolean).join(' ');
  return { ...result, warning };
}
